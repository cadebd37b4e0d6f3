import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { diff3Merge } from "node-diff3";
import { canKeepBoth, mergeTexts, type Conflict } from "../../main/web/text/merge";
import { seeded } from "./random";

const resolve = (pieces: (string | Conflict)[], side: keyof Conflict) =>
  pieces.map((piece) => (typeof piece === "string" ? piece : piece[side])).join("");

test("added and removed lines without keys merge as in diff3", () => {
  const random = seeded(4);
  const base = Array.from({ length: 10 }, (_, i) => `line${i}\r\n`);
  const edit = (side: string) =>
    base.flatMap(
      (line, i) => [[], [`${side}${i}\n`], [`${side}${i}\n`, line], [line, `both${i}\n`]][random(16)] ?? [line],
    );
  for (let i = 0; i < 3_000; i++) {
    const [mine, theirs] = [edit("mine"), edit("theirs")];
    const expected = diff3Merge(mine, base, theirs);
    const pieces = mergeTexts(base.join(""), mine.join(""), theirs.join(""));
    equal(resolve(pieces, "mine"), expected.flatMap(({ ok, conflict }) => ok ?? conflict?.a).join(""));
    equal(resolve(pieces, "theirs"), expected.flatMap(({ ok, conflict }) => ok ?? conflict?.b).join(""));
  }
});

test("both sides can be kept unless they set the same key", () => {
  equal(canKeepBoth({ mine: "greeting: a\n", theirs: "# why\ngreeting: b\n" }), false);
  equal(canKeepBoth({ mine: "a = 1\nb=2\n", theirs: "a=3\n" }), false);
  equal(canKeepBoth({ mine: "a:\n  port: 1\n", theirs: "b:\n  port: 2\n" }), true);
  equal(canKeepBoth({ mine: "  - name: a\n    port: 1\n", theirs: "  - name: b\n    port: 2\n" }), true);
});

test("changed values conflict only on the same line", () => {
  const random = seeded(5);
  const write = (values: number[]) => values.map((value, i) => `k${i}: ${value}`).join("\n");
  const values = (below: number) => Array.from({ length: 6 }, () => random(below));
  for (let i = 0; i < 3_000; i++) {
    const [mine, theirs] = [values(3), values(3)];
    const pieces = mergeTexts(write(values(1)), write(mine), write(theirs));
    equal(resolve(pieces, "mine"), write(mine.map((value, line) => value || theirs[line]!)));
    equal(resolve(pieces, "theirs"), write(theirs.map((value, line) => value || mine[line]!)));
  }
});

test("a line that one side removes and the other changes is a conflict", () => {
  deepEqual(mergeTexts("a=1\n", "", "a=2\n").filter(Boolean), [{ mine: "", theirs: "a=2\n" }]);
});

test("keys that are added, changed or removed next to each other conflict only with themselves", () => {
  const random = seeded(6);
  const values = () => Array.from({ length: 5 }, () => random(3));
  const list = (side: number[]) => side.flatMap((value, i) => (value ? `k${i}=${value}` : []));
  for (let i = 0; i < 3_000; i++) {
    const [base, mine, theirs] = [values(), values(), values()];
    const write = (side: number[]) => ["first=1", ...list(side)].join("\r\n") + (i % 2 ? "\r\n" : "");
    const merged = resolve(mergeTexts(write(base), write(mine), write(theirs)), "mine");
    deepEqual(
      merged.trimEnd().split("\r\n").slice(1).sort(),
      list(mine.map((value, key) => (value === base[key] ? theirs[key]! : value))),
    );
  }
});

test("appended blocks merge, unless they belong to different parents", () => {
  equal(resolve(mergeTexts("a: 1\n", "a: 2\n", "a: 1\n# new\nb:\n  c: 1\n"), "theirs"), "a: 2\n# new\nb:\n  c: 1\n");
  deepEqual(mergeTexts("", "[db]\na=1\n", "b=1\n").filter(Boolean), [{ mine: "[db]\na=1\n", theirs: "b=1\n" }]);
});
