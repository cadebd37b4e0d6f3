import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { adviseControls } from "../../main/web/i18n/advice";

test("advice names the controls of the console in place of commands and options", () => {
  const expected = {
    "It failed. To test it again, run: attune repeat prod --write 7": "It failed. To test it again, use “Repeat write”",
    "If the effect is intended, run: attune repeat prod --rollout 1 --intended":
      "If the effect is intended, use “Repeat write”, and say so there",
    "frozen (expected: wait, or release with --emergency)":
      "frozen (expected: wait, or release with “Emergency release”)",
    "It could not be stopped. Run: attune rollout abort prod 12.": "It could not be stopped. Use “Stop” in Rollout 12.",
    "To request approval, run: attune set prod/shop/a.yaml size VALUE --submit":
      "To request approval, use “Request approval”",
    "To request approval, run: the same command with --submit": "To request approval, use “Request approval”",
    "Run attune change release prod 4f2a, or attune change close prod 4f2a.":
      "Use “Release…” in “Change requests”, or “Close request” in “Change requests”.",
    "Use attune canary set or attune canary drop.": "Use “Canary rules”.",
    "To drop that, run: attune canary drop prod/shop/a.yaml trial": "To drop that, use “Delete rule” in “Canary rules”",
    "如要跳过校验，请使用 --strategy immediate。": "如要跳过校验，请使用 “Immediate” in “Advanced”。",
    "撤销命令：attune rollback prod --write 7": "撤销方式：“Undo only this” in “Timeline”",
  };
  deepEqual(Object.keys(expected).map(adviseControls), Object.values(expected));
});

test("a command without a control stays whole, and so does a value that looks like an option", () => {
  for (const message of [
    "To free space, run: attune environment prune ENV, attune cluster compact",
    "Run: attune apply prod . --strategy immediate. Then wait.",
    "args: --restart-delay=5 and mode=--intended are unknown",
    "run: attune ",
    "-- and --",
  ])
    equal(adviseControls(message), message);
});
