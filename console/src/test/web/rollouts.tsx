import { doesNotMatch, match } from "node:assert/strict";
import { test } from "node:test";
import { render } from "preact-render-to-string";
import type { Judged, Rollout } from "../../main/web/api/types";
import { Events } from "../../main/web/pages/rollout/events";

const at = (seconds: number) => new Date(seconds * 1000).toISOString();
const compared = [{ application: "shop", verdict: "OK", reason: "", canaries: [], baseline: [], guards: [] }];

function judge(step: number, stage: number, judgement: string, applications: Judged["applications"]): Judged {
  return { step, stage, judgement, reason: "", at: at(step * 10), changed: at(step * 10 - 5), applications };
}

function showEvents(details: Partial<Rollout>): string {
  const rollout = { phase: "STAGE", stage: 2, reason: "", author: "ann", created: at(0), moved: at(60), ...details };
  return render(<Events rollout={rollout as Rollout} instances={[]} />);
}

test("the events of a protected write tell a withdrawn value from a second test", () => {
  const judged = [judge(1, 1, "FAILED", compared), judge(2, 2, "UNDECIDED", [])];
  const withdrawn = showEvents({ onInconclusive: "proceed", reason: "the first test failed on the canary", judged });
  match(withdrawn, /Value withdrawn.*Without the value.*Test on a canary: Fail/s);
  doesNotMatch(withdrawn, /Stage|Second test/);

  const again = showEvents({
    onInconclusive: "proceed",
    step: 3,
    judged: [...judged, judge(3, 2, "UNDECIDED", compared)],
  });
  match(again, /Second test started.*Second test: Observing.*Without the value/s);
});

test("the events of other rollouts number their stages", () => {
  match(showEvents({ judged: [judge(1, 1, "PASSED", compared)] }), /Stage 2 started.*Stage 1: Pass/s);
});
