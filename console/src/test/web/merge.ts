import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { diff3Merge } from "node-diff3";
import { mergeTexts, type Conflict } from "../../main/web/text/merge";
import { seeded } from "./random";

const resolve = (pieces: (string | Conflict)[], side: keyof Conflict) =>
  pieces.map((piece) => (typeof piece === "string" ? piece : piece[side])).join("");

test("added and removed lines merge as in diff3", () => {
  const random = seeded(4);
  const base = Array.from({ length: 10 }, (_, i) => `k${i}=0\r\n`);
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
