import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { compare, differenceOf } from "../../main/web/text/lines";
import { seeded } from "./random";

test("the differences lead from one text to the other", () => {
  const random = seeded(7);
  const text = () => Array.from({ length: random(12) }, () => "abcd"[random(4)]!);
  for (let i = 0; i < 5_000; i++) {
    const before = text();
    const after = text();
    const made = [...before];
    for (const each of compare(before, after).reverse())
      made.splice(each.oldFrom, each.oldTo - each.oldFrom, ...after.slice(each.newFrom, each.newTo));
    deepEqual(made, after);
  }
});

test("texts that have little in common count as one difference", () => {
  const before = Array.from({ length: 5_000 }, (_, i) => `a${i}`);
  const after = Array.from({ length: 5_000 }, (_, i) => `b${i}`);
  deepEqual(compare(before, after), [{ oldFrom: 0, oldTo: 5_000, newFrom: 0, newTo: 5_000 }]);
});

test("equal, removed and added lines come in their order", () => {
  const shown = differenceOf("a\nb\nc", "a\nB\nc").lines.map((each) => `${each.kind} ${each.text}`);
  deepEqual(shown, ["same a", "removed b", "added B", "same c"]);
});

test("the end of the last line counts only where it is the difference", () => {
  equal(differenceOf("", "a\n").lines.length, 1);
  equal(differenceOf("a\n", "a\n").lines.length, 1);
  deepEqual(
    differenceOf("a", "a\n").lines.map((each) => each.kind),
    ["same", "added"],
  );
});
