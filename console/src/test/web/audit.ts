import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import type { AuditRecord } from "../../main/web/api/types";
import { findSettingField, listSettingEdits } from "../../main/web/pages/admin/audit-settings";

const list = (detail: string, action = "environment.settings") =>
  listSettingEdits({ action, detail } as AuditRecord).map(({ label, before, after }) => [label, before, after]);

test("an audited setting has the label of its form, or else its API name", () => {
  deepEqual(
    list("applicationApprovals.pay-v2=2 (before: unset), untestedKeys.*-=a.b, tuning.changesPerHour=1 (before: 6)"),
    [
      ["Approvals by application · pay-v2", "not set", "2"],
      ["Keys that need no test · *", "a.b", undefined],
      ["tuning.changesPerHour", "6", "1"],
    ],
  );
  deepEqual(list('guards+={"name":"a, b"}'), [["Your alerts in the protection", undefined, '{"name":"a, b"}']]);
  deepEqual(list("description=sells, ships (before: a=b)", "application.put"), [
    ["Description", "a=b", "sells, ships"],
  ]);
});

test("other records stay as they are", () => {
  deepEqual(list("nothing changed"), []);
  deepEqual(list("approvals=1 freezes=0"), []);
  deepEqual(list("tags+=pci", "file.publish"), []);
});

test("only a whole label is searched for as its field", () => {
  equal(findSettingField("bake time (seconds)"), "bakeSeconds");
  equal(findSettingField("bake"), undefined);
  equal(findSettingField(undefined), undefined);
});
