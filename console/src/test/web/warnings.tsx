import { deepEqual, doesNotMatch, equal, match, ok } from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { render } from "preact-render-to-string";
import { call, toProblem } from "../../main/web/api/http";
import { Forecast } from "../../main/web/components/forecast";
import { ToastHost } from "../../main/web/ui/toast";
import { Submission, submissions } from "../../main/web/api/submissions";

const codedWarnings = [{ code: "matches-nothing", message: "<b> matches nothing" }];

test("the warning of any write is shown as text, and that of a preview is not", async (context) => {
  const headers = { "Attune-Coded-Warnings": JSON.stringify(codedWarnings) };
  context.mock.method(globalThis, "fetch", () => Promise.resolve(new Response("{}", { headers })));

  await call("POST", "/file/check");
  doesNotMatch(render(<ToastHost />), /matches nothing/);
  await call("PUT", "/settings");
  match(render(<ToastHost />), /&lt;b> matches nothing/);
});

test("a warning without a code gets its own line, unless a dry run has received it", async (context) => {
  const headers = { "Attune-Warning": "self-approved \\u8d85" };
  context.mock.method(globalThis, "fetch", () => Promise.resolve(new Response("{}", { headers })));

  let previewed = "";
  await call("POST", "/promote", { onPreview: (warnings) => (previewed = warnings.join()) });
  match(previewed, /self-approved/);
  doesNotMatch(render(<ToastHost />), /self-approved/);
  await call("POST", "/approve");
  match(render(<ToastHost />), /class="block">self-approved 超</);
});

test("an accepted vote with a warning does not look clean", () => {
  const vote = { outcome: "accepted", summary: "accepted" };
  match(render(<Forecast vote={vote} />), /data-tone="done"/);
  const row = { application: "shop", key: "url", effect: "live", detail: "x", warning: false, instances: 1 };
  doesNotMatch(render(<Forecast vote={{ ...vote, forecast: [row] }} />), /data-tone="warning"/);
  const unchecked = { ...row, detail: "not checked: no validator" };
  match(render(<Forecast vote={{ ...vote, forecast: [unchecked] }} />), /data-tone="warning"/);
  match(render(<Forecast vote={{ ...vote, codedWarnings }} />), /data-tone="warning".*matches nothing/s);
});

test("a protected write waits for its turn, shows its canary, and says what that could not judge", async (context) => {
  const busy = { code: "OVERLOADED", detail: "An earlier write is being tested on a canary (rollout 6 by bo)." };
  const rollout = { number: 7, step: 2, onInconclusive: "proceed" };
  const responses = [
    new Response(JSON.stringify(busy), { status: 429, headers: { "Attune-Queued": "true" } }),
    new Response(JSON.stringify({ ...busy, detail: "Wait." }), { status: 429, headers: { "Attune-Queued": "true" } }),
    new Response("{}", { status: 202, headers: { "Attune-Rollout": "prod/7" } }),
    new Response(JSON.stringify({ ...rollout, phase: "STAGE" })),
    new Response(JSON.stringify({ ...rollout, phase: "COMMITTED", ended: true, reason: "could not judge shop" })),
  ];
  const shown: unknown[] = [];
  context.mock.method(globalThis, "fetch", () => {
    shown.push(submissions.value[0]?.state.progress);
    return Promise.resolve(responses.shift());
  });

  await call("PUT", "/file");

  equal(shown[1], "turn");
  deepEqual(shown[4], { ...rollout, phase: "STAGE" });
  match(render(<ToastHost />), /could not judge shop/);
  deepEqual(
    submissions.value.map(({ state }) => [state.progress, state.outcome]),
    [[undefined, "released"]],
  );
});

test("a write that was stored before its cancellation says that it is too late", async (context) => {
  const submission = new Submission();
  context.mock.method(globalThis, "fetch", () => {
    submission.cancel();
    return Promise.resolve(new Response("{}", { headers: { "Attune-Write": "7" } }));
  });

  await submission.send(() => call("PUT", "/file"));

  equal(submission.state.outcome, "too-late");
});

const started = () => new Response("{}", { status: 202, headers: { "Attune-Rollout": "prod/7" } });
const staged = () => new Response(JSON.stringify({ number: 7, step: 2, phase: "STAGE" }));
const stopped = () => new Response(JSON.stringify({ ended: true, phase: "ROLLED_BACK", stop: { cause: "cancel" } }));
const refuse = (status: number, code: string) => new Response(JSON.stringify({ code, detail: "no" }), { status });
const lose = (): Response => {
  throw new TypeError("Failed to fetch");
};

/** Submits a write that gets these responses, and clicks Cancel as soon as the console says that a poll has failed. */
async function cancelAfterFailedPoll(context: TestContext, polls: (() => Response)[], cancel: () => Response) {
  const submission = new Submission();
  const requests: string[] = [];
  const responses = [started, ...polls];
  context.mock.method(globalThis, "fetch", (url: string, { method }: RequestInit) => {
    requests.push(`${method} ${url.split("/").at(-1)}`);
    return Promise.resolve().then(url.endsWith("/cancel") ? cancel : responses.shift());
  });
  context.mock.method(globalThis, "setTimeout", (poll: () => void) => {
    ok(submission.state.unreachable && submissions.value.includes(submission));
    submission.cancel();
    setImmediate(poll);
  });
  const failure = await submission.send(() => call("PUT", "/file")).catch(toProblem);
  return { code: failure?.code, requests, state: submission.state };
}

for (const [name, polls] of Object.entries({
  "a lost poll": [staged, lose, stopped],
  "a lost first poll": [lose, stopped],
  "a poll without a leader": [staged, () => refuse(503, "UNAVAILABLE"), stopped],
}))
  test(`after ${name}, Cancel still stops the write`, async (context) => {
    const { code, requests, state } = await cancelAfterFailedPoll(context, polls, staged);

    equal(code, "CANCELLED");
    ok(requests.includes("POST cancel"));
    equal(state.unreachable, false);
  });

test("a cancellation that does not reach the server says so, and the write is followed to its end", async (context) => {
  const released = () => new Response(JSON.stringify({ ended: true, phase: "COMMITTED" }));

  const { code, state } = await cancelAfterFailedPoll(context, [staged, lose, released], lose);

  equal(code, undefined);
  equal(toProblem(state.cancelFailure).code, "OUTCOME_UNKNOWN");
  equal(state.outcome, "released");
});

test("a write that the user may no longer read is said to go on", async (context) => {
  const { code } = await cancelAfterFailedPoll(context, [staged, () => refuse(403, "PERMISSION_DENIED")], lose);

  equal(code, "NOT_FOLLOWED");
});
