import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { decodeContent, encodeContent, fromContentBody, toContentBody } from "../../main/web/text/content";
import { restoreLineEnds } from "../../main/web/text/line-ends";
import { lines } from "../../main/web/text/lines";
import { seeded } from "./random";

const ENDS = ["\n", "\r\n", "\r"];

test("any bytes survive decoding and a JSON body", () => {
  const random = seeded(1);
  const pieces = [
    [0xef, 0xbb, 0xbf],
    [0xff, 0xfe],
    [0xfe, 0xff],
    [0x61, 0],
    [13, 10],
    [0xc3, 0xa9],
    [0xe9],
    [0xd8, 0xd8],
    [0xdc, 0xdc],
  ];
  for (let i = 0; i < 5_000; i++) {
    const bytes = new Uint8Array(Array.from({ length: random(6) }, () => pieces[random(pieces.length)]!).flat());
    deepEqual(encodeContent(fromContentBody(toContentBody(decodeContent(bytes)))), bytes);
  }
});

test("editing, adding or removing a line keeps the ends of all other lines", () => {
  const random = seeded(2);
  for (let i = 0; i < 5_000; i++) {
    const original = Array.from({ length: 2 + random(6) }, (_, line) => `k${line}${ENDS[random(3)]}`);
    const line = random(original.length);
    const edited = [
      original.with(line, `x${original[line]}`),
      original.toSpliced(line, 1),
      original.toSpliced(line, 0, `new${original[0]!.slice(2)}`),
    ][random(3)]!.join("");
    equal(restoreLineEnds(original.join(""), lines(edited).join("\n")), edited);
  }
});

test("restoring line ends never joins or splits lines", () => {
  const random = seeded(3);
  const text = () => Array.from({ length: random(12) }, () => ["a", "b", ...ENDS][random(5)]).join("");
  for (let i = 0; i < 5_000; i++) {
    const edited = lines(text());
    deepEqual(lines(restoreLineEnds(text(), edited.join("\n"))), edited);
  }
});
