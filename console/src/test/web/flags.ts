import { deepEqual, equal, ok } from "node:assert/strict";
import { test } from "node:test";
import { fromJsonLogic, toJsonLogic, type Targeting } from "../../main/web/pages/flags/model";
import { writeMember } from "../../main/web/text/json-edit";
import { seeded } from "./random";

test("writing a JSON member changes nothing else", () => {
  const random = seeded(6);
  const names = ["a", "a.b", 'q"', "开关"];
  for (let i = 0; i < 200; i++) {
    const flags: Record<string, unknown> = { a: 1 };
    let text = `{"big": 9223372036854775807,\n"flags": ${JSON.stringify(flags, null, random(3))}}`.replaceAll(
      "\n",
      "\r\n",
    );
    for (let step = 0; step < 8; step++) {
      const name = names[random(names.length)]!;
      flags[name] = [undefined, "},", { a: [null] }][random(3)];
      text = writeMember(text, ["flags", name], JSON.stringify(flags[name], null, 1));
      deepEqual((JSON.parse(text) as { flags: unknown }).flags, JSON.parse(JSON.stringify(flags)));
      ok(text.includes("9223372036854775807") && !/[^\r]\n/.test(text), text);
    }
  }
});

test("the form reads the rules that it writes", () => {
  const targeting: Targeting = {
    rules: [{ attribute: "plan", operator: "in", value: "pro, team", variant: "on" }],
    split: [
      ["off", 9],
      ["on", 1],
    ],
  };
  for (const each of [targeting, { ...targeting, rules: [] }, { ...targeting, split: [] }])
    deepEqual(fromJsonLogic(toJsonLogic(each)), each);
});

test("the form declines a rule that it would change", () => {
  for (const rule of [
    { $ref: "staff" },
    { fractional: [{ var: "email" }, ["on", 1]] },
    { if: [{ "==": [{ var: "age" }, 18] }, "on"] },
    { if: [{ in: [{ var: "city" }, ["Paris, Texas"]] }, "on"] },
    { if: [{ "==": [{ var: "a" }, "b"] }, "on", "off"] },
  ])
    equal(fromJsonLogic(rule), undefined);
});
