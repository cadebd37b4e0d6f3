import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import {
  editDescription,
  fromJsonLogic,
  hasUnknownDefault,
  toJsonLogic,
  type Flag,
  type FlagEdit,
  type Targeting,
} from "../../main/web/flags/model";
import { summarizeKeys } from "../../main/web/flags/changes";
import { describeServing } from "../../main/web/flags/serving";
import { isOn, readRules, turnOff, turnOn } from "../../main/web/flags/switch";

const BOOLEAN = { on: true, off: false };
const textOf = ({ targeting }: Flag) => (targeting ? JSON.stringify(targeting) : "");
const apply = (flag: Flag, edits: FlagEdit[]) =>
  edits.reduce<Flag>(
    (edited, [[, member], json]) => ({ ...edited, [member!]: json && (JSON.parse(json) as unknown) }),
    flag,
  );

test("a switch is on only if somebody gets the feature", () => {
  const flags: Partial<Flag>[] = [
    { defaultVariant: "off" },
    { defaultVariant: null },
    { defaultVariant: "on", state: "DISABLED" },
    {
      defaultVariant: "on",
      targeting: {
        fractional: [
          ["on", 0],
          ["off", 100],
        ],
      },
    },
    { defaultVariant: "no", variants: { yes: true, no: false } },
    { defaultVariant: "on" },
    { defaultVariant: "off", targeting: { if: [{ in: [{ var: "plan" }, ["pro"]] }, "on"] } },
  ];
  deepEqual(
    flags.map((flag) => isOn({ variants: BOOLEAN, ...flag })),
    [false, false, false, false, false, true, true],
  );
});

test("a flag that is turned off serves its off variant, and turning it on restores it", () => {
  for (const flag of [
    { variants: BOOLEAN, defaultVariant: "on" },
    {
      variants: BOOLEAN,
      defaultVariant: "on",
      targeting: {
        fractional: [
          ["on", 10],
          ["off", 90],
        ],
      },
    },
    { variants: BOOLEAN, defaultVariant: "off", targeting: { $ref: "staff" } },
    { variants: BOOLEAN, defaultVariant: "${shared/a.yaml#variant}" },
    { variants: { blue: "b", green: "g", off: "" }, defaultVariant: "green" },
  ] as Flag[]) {
    const off = apply(flag, turnOff("f", flag, textOf(flag)));
    deepEqual([isOn(off), describeServing(off)], [false, ["off"]]);
    equal(JSON.stringify(apply(off, turnOn("f", off, textOf(off)).edits)), JSON.stringify(flag));
  }
});

test("a flag without an off variant is disabled", () => {
  deepEqual(turnOff("f", { variants: { a: 1, b: 2 }, defaultVariant: "a" }, ""), [[["f", "state"], '"DISABLED"']]);
});

test("the switch does not turn 0% into everybody", () => {
  const flag = {
    variants: BOOLEAN,
    defaultVariant: "off",
    targeting: {
      fractional: [
        ["on", 0],
        ["off", 100],
      ],
    },
  };
  deepEqual(turnOn("f", flag, textOf(flag)), { edits: [], needsAudience: true });
});

test("suspended rules keep their digits", () => {
  const rules = '{"if": [{"==": [{"var": "id"}, 9007199254740993]},\r\n "on"]}';
  const edits = turnOff("f", { variants: BOOLEAN, targeting: JSON.parse(rules) }, rules);
  equal(readRules(apply({ variants: BOOLEAN }, edits), edits[0]![1]!), rules);
});

test("a description leaves other metadata as it is", () => {
  const edit = (metadata: unknown, text: string) => editDescription("f", { variants: BOOLEAN, metadata }, text);
  deepEqual(edit(undefined, 'a "b"'), [["f", "metadata"], '{"description": "a \\"b\\""}']);
  deepEqual(edit({ team: "shop", description: "a" }, ""), [["f", "metadata", "description"], undefined]);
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

test("a default that names no variant is pointed out", () => {
  deepEqual(
    ["of", "toString", "off", null, "${a.yaml#v}"].map((defaultVariant) =>
      hasUnknownDefault({ variants: { off: false }, defaultVariant }),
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

test("a review lists what a flag serves, and the keys that are not about its audience", () => {
  const content = (flag: Partial<Flag>) => ({
    encoding: "utf-8" as const,
    text: JSON.stringify({ flags: { f: { variants: BOOLEAN, defaultVariant: "on", ...flag } } }),
  });
  const keys = [
    { key: "flags.f.targeting.if[0]", after: "true" },
    { key: "flags.f.variants.on", before: "false", after: "true" },
  ];
  const [before, after] = [content({}), content({ targeting: { if: [true, "off"] } })];
  deepEqual(summarizeKeys("flags.json", before, after, keys), [{ key: "f", before: "on", after: "off" }, keys[1]]);
  equal(summarizeKeys("other.json", before, after, keys), keys);
});
