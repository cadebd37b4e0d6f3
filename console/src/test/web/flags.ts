import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { fromJsonLogic, hasUnknownDefault, toJsonLogic, type Targeting } from "../../main/web/flags/model";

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

test("a default that names no variant is pointed out", () => {
  deepEqual(
    ["of", "toString", "off", "", "${a.yaml#v}"].map((defaultVariant) =>
      hasUnknownDefault({ variants: ["off"], defaultVariant }),
    ),
    [true, true, false, false, false],
  );
});

test("a rule compares with numbers and booleans, unless the user chooses strings or digits would be lost", () => {
  const check = (
    rule: { operator: "in" | "=="; value: string; type?: "string" },
    operator: string,
    operand: unknown,
  ) => {
    const logic = { if: [{ [operator]: [{ var: "a" }, operand] }, "on"] };
    deepEqual(toJsonLogic({ rules: [{ attribute: "a", variant: "on", ...rule }], split: [] }), logic);
    deepEqual(toJsonLogic(fromJsonLogic(logic)!), logic);
  };
  check({ operator: "in", value: "42, 43" }, "in", [42, 43]);
  check({ operator: "in", value: "42", type: "string" }, "in", ["42"]);
  check({ operator: "==", value: "true" }, "===", true);
  for (const value of ["007", "1.10", "9007199254740993", "NaN"]) check({ operator: "==", value }, "==", value);
});
