import { deepEqual, doesNotMatch, equal, match } from "node:assert/strict";
import { test } from "node:test";
import { render } from "preact-render-to-string";
import { call } from "../../main/web/api/http";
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
