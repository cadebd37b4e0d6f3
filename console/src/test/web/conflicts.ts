import { deepEqual, equal, ok } from "node:assert/strict";
import { test } from "node:test";
import { EditConflict, applyEdit } from "../../main/web/ui/conflicts";

interface Settings {
  approvals?: number;
  keepDays?: number;
  protect?: boolean;
  tags?: string[];
  rules?: Record<string, number>;
}

function apply(shown: Settings, edited: Settings, current: Settings, choices: Record<string, string> = {}): Settings {
  return applyEdit(current, { shown, edited, values: { all: (name) => (name in choices ? [choices[name]!] : []) } });
}

function findConflicts(run: () => unknown): string[] {
  try {
    run();
    return [];
  } catch (failure) {
    ok(failure instanceof EditConflict);
    return failure.fields.map(({ name }) => name);
  }
}

test("only the fields that the user changed are applied", () => {
  deepEqual(apply({ approvals: 2, keepDays: 9 }, { approvals: 2, keepDays: 0 }, { approvals: 3, keepDays: 9 }), {
    approvals: 3,
    keepDays: 0,
  });
});

test("an omitted value and another order of members are no change", () => {
  const current = { protect: true, tags: ["a"], rules: { c: 0 } };
  deepEqual(apply({ rules: { a: 1, b: 0 } }, { protect: false, tags: [], rules: { b: 0, a: 1 } }, current), current);
});

test("the same change by both is no conflict", () => {
  deepEqual(apply({ approvals: 1 }, { approvals: 2 }, { approvals: 2 }), { approvals: 2 });
});

test("a conflict needs a choice, which covers only the value that was shown", () => {
  const save = (theirs: number, choices?: Record<string, string>) =>
    apply({ approvals: 1 }, { approvals: 0 }, { approvals: theirs }, choices);
  const [name = ""] = findConflicts(() => save(3));
  deepEqual(save(3, { [name]: "mine" }), { approvals: 0 });
  deepEqual(save(3, { [name]: "theirs" }), { approvals: 3 });
  equal(findConflicts(() => save(4, { [name]: "mine" })).length, 1);
});
