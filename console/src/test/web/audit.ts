import { deepEqual, equal } from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { test } from "node:test";
import type { AuditRecord } from "../../main/web/api/types";
import { translateAuditAction } from "../../main/web/i18n/audit-zh";
import { ACTIONS, toActionFilter } from "../../main/web/pages/admin/audit-actions";
import { listSettingEdits, toTextFilter } from "../../main/web/pages/admin/audit-settings";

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

test("a part of a label is searched for as its fields too", () => {
  equal(toTextFilter("prod / shop Retention"), "prod/shop Retention|keepReleases|keepDays");
  equal(toTextFilter(""), "");
});

test("an action is found by its name or its code", () => {
  equal(toActionFilter("read SECRET"), "read SECRET,secret.read");
  equal(toActionFilter("file."), "file.");
  equal(toActionFilter(""), "");
});

test("the list of actions has those of every route, and those that the server's code names", () => {
  const find = (files: string, pattern: RegExp) =>
    globSync(`../server/*/src/${files}`)
      .map((file) => readFileSync(file, "utf8"))
      .filter((source) => /audit/i.test(source))
      .flatMap((source) => [...source.matchAll(pattern)].map((match) => match[1]!));
  const subjects = [...new Set(ACTIONS.map((code) => code.split(".")[0]))].join("|");
  const ofRoutes = find("test/**/AuditedRoutesTest.java", /Map\.entry\("\w+", "(.+?)"\)/g);
  const named = find("main/**/*.java", new RegExp(`"((?:${subjects})\\.[a-z-]+)"`, "g"));

  equal(ofRoutes.includes("file.publish") && named.includes("secret.read"), true);
  deepEqual(
    [...ofRoutes, ...named].filter((code) => !ACTIONS.includes(code)),
    [],
  );
  deepEqual(
    ACTIONS.map(translateAuditAction).filter((name) => /[a-z]/.test(name.replace("Leader", ""))),
    [],
  );
});
