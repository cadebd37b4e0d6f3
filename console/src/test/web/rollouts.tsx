import { deepEqual, doesNotMatch, match } from "node:assert/strict";
import { test } from "node:test";
import { fitStages } from "../../main/web/release/plan";
import { render } from "preact-render-to-string";
import type { Judged, Rollout } from "../../main/web/api/types";
import { Events } from "../../main/web/pages/rollout/events";
import { Fleet } from "../../main/web/pages/rollout/fleet";
import { Guards } from "../../main/web/pages/rollout/guards";
import { listSteps } from "../../main/web/ui/stages";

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
  const tests = [{ number: 1, outcome: "failed", canaries: [], started: at(5), ended: at(10) }];
  const withdrawn = showEvents({ onInconclusive: "proceed", withdrawn: true, judged, tests });
  match(withdrawn, /Value withdrawn.*Without the value.*Test on a canary: Fail/s);
  doesNotMatch(withdrawn, /Stage|Second test/);

  const again = showEvents({
    onInconclusive: "proceed",
    step: 3,
    judged: [...judged, judge(3, 2, "UNDECIDED", compared)],
    tests: [...tests, { number: 2, outcome: "running", canaries: [], started: at(25) }],
  });
  match(again, /Second test started.*Second test: Observing.*Without the value/s);
});

test("a test that could not judge is not listed as passed", () => {
  const tests = [{ number: 1, outcome: "not-judged", canaries: [], started: at(5), ended: at(10) }];
  const events = showEvents({ onInconclusive: "proceed", judged: [judge(1, 1, "PASSED", compared)], tests });
  match(events, /Test on a canary: Not judged/);
  doesNotMatch(events, /Pass/);
});

function showGuards(judgement: string, verdict: string): string {
  const guards = [{ guard: "latency", verdict, points: 1, reason: "" }];
  const judged = [{ ...judge(1, 1, judgement, [{ ...compared[0]!, guards }]), reason: "all its requests fail" }];
  return render(<Guards rollout={{ judged } as Rollout} />);
}

test("a stage that failed before its guards had a verdict says why, and is not inconclusive", () => {
  match(showGuards("FAILED", "INCONCLUSIVE"), /Stage 1.*Fail.*all its requests fail.*Cut short/s);
  doesNotMatch(showGuards("FAILED", "INCONCLUSIVE"), /Inconclusive/);
  doesNotMatch(showGuards("FAILED", "REGRESSION"), /all its requests fail/);
  match(showGuards("UNDECIDED", "INCONCLUSIVE"), /Inconclusive/);
});

test("a queued rollout does not say that no instance is connected", () => {
  doesNotMatch(render(<Fleet instances={[]} notAsked={0} phase="QUEUED" />), /no connected instance/);
  match(render(<Fleet instances={[]} notAsked={0} phase="COMMITTED" />), /no connected instance/);
});

test("the events of other rollouts number their stages", () => {
  match(showEvents({ judged: [judge(1, 1, "PASSED", compared)] }), /Stage 2 started.*Stage 1: Pass/s);
});

function describeSteps(details: Partial<Rollout>, ...outcomes: string[]): string[] {
  const stages = [90, 90].map((seconds) => ({ count: 1, seconds, judged: true }));
  const tests = outcomes.map((outcome, i) => ({ number: i + 1, outcome, canaries: [], started: at(0) }));
  const rollout = {
    strategy: "progressive",
    onInconclusive: "proceed",
    stage: 1,
    targets: 4,
    moved: at(0),
    stages,
    tests,
    ...details,
  };
  return listSteps(rollout as Rollout, 30_000).map(({ name, detail }) => `${name}: ${detail}`);
}

test("the steps of a protected write are the tests that ran", () => {
  deepEqual(describeSteps({ phase: "COMMITTED", stage: 2 }, "failed"), [
    "Test on a canary: Failed",
    "All instances: Done",
  ]);
  deepEqual(describeSteps({ phase: "COMMITTED" }, "not-judged"), [
    "Test on a canary: Not judged",
    "All instances: Done",
  ]);
  deepEqual(describeSteps({ phase: "STAGE", stage: 2, withdrawn: true }, "failed"), [
    "Test on a canary: Failed",
    "Second test: No instance has the value until all are well",
    "All instances: Pending",
  ]);
});

test("instances that never had a stopped write are not shown as undone", () => {
  deepEqual(describeSteps({ phase: "ROLLED_BACK", stop: { cause: "person" } }, "stopped"), [
    "Test on a canary: Stopped before a verdict",
    "All instances: Not reached",
  ]);
  deepEqual(describeSteps({ phase: "ROLLED_BACK", stop: { cause: "failure" } }, "passed"), [
    "Test on a canary: Passed",
    "All instances: Undone",
  ]);
  deepEqual(describeSteps({ phase: "ROLLED_BACK", ended: true, stopped: true, onInconclusive: "hold" }), [
    "1 instance: Stopped",
    "1 instance: Not reached",
    "All instances: Not reached",
  ]);
});

test("each default stage adds an instance", () => {
  const sizes = (instances: number) => fitStages(instances).map(({ size }) => size);
  deepEqual([5, 10, 20].map(sizes), [["1"], ["1", "30"], ["1", "10", "30"]]);
});
