import { deepEqual, doesNotMatch, equal, match } from "node:assert/strict";
import { test } from "node:test";
import { render } from "preact-render-to-string";
import { checkPermission, currentUser } from "../../main/web/api/rights";
import { addEarlierPoints } from "../../main/web/components/metrics";
import { findGuardLimit, inferReference } from "../../main/web/pages/rollout/guards";
import { ContentDiff } from "../../main/web/components/difference";
import { FileStatuses, UnreachableNotices } from "../../main/web/components/instances";
import { Match } from "../../main/web/frame/finds";
import { findManualUrl } from "../../main/web/frame/manual";
import { findAuditedAccess } from "../../main/web/pages/admin/audit-rows";
import { Button } from "../../main/web/ui/button";
import { Table } from "../../main/web/ui/table";

const diff = (before: string, after: string) =>
  render(<ContentDiff before={{ text: before, encoding: "utf-8" }} after={{ text: after, encoding: "utf-8" }} />);

test("a diff marks the changed word and draws invisible changes", () => {
  match(diff("url=db?ssl=false;a=1", "url=db?ssl=true;a=1"), /ssl=<mark>true<\/mark>;a=1/);
  match(diff("a=1", "a=1 "), /<mark>·<\/mark>/);
  match(diff("a=1", "a=1\u200b"), /<mark>‹U\+200B›<\/mark>/);
  match(diff("a=1\n", "a=1\r\n"), /utf-8 LF.*utf-8 CRLF/);
});

test("a diff shows neither secrets nor markup", () => {
  doesNotMatch(diff("a={sealed:1.k1.abc}", "a={secret}two words\nb=<img>"), /abc|two|words|<img/);
});

test("a search result marks its match in any letter case, and shows no markup", () => {
  const shown = render(<Match text="url: <b>?connectTimeout=10" query="timeout" />);
  equal(shown, "<span>url: &lt;b>?connect</span><mark>Timeout</mark>=10");
});

test("a forbidden button is disabled and names the missing permission", () => {
  currentUser.set({ name: "ci", grants: [{ environment: "dev*", application: "*", file: "*", verbs: ["edit"] }] });
  const button = (environment: string) =>
    render(<Button label="Save" blocked={checkPermission({ environment }, "edit")} />);
  match(button("prod"), /“edit”.* disabled/);
  doesNotMatch(button("dev-2"), /disabled/);
});

test("a table renders one portion of a long list", () => {
  const html = render(<Table rows={[1, 2, 3, 4, 5]} portion={2} columns={[{ cell: String }]} />);
  equal(html.match(/<tr/g)?.length, 2);
});

test("the latency chart's reference is the one that the verdict used", () => {
  const points = [
    { atMillis: 0, canary: 9 },
    { atMillis: 2000, canary: 3, baseline: 1 },
  ];
  const metric = { expression: "http:latency", scale: "ratio", points };
  deepEqual(
    inferReference({ guard: "g", verdict: "OK", points: 2, reason: "", change: 0.5, metric }, "1970-01-01T00:00:01Z"),
    [2],
  );
});

test("a guard's chart shows its absolute limit, or else the margin around the baseline", () => {
  const limit = (metric: object) =>
    findGuardLimit(
      { guard: "g", verdict: "OK", points: 2, reason: "", metric: { expression: "", scale: "ratio", ...metric } },
      [9_000, 100, 100, 300],
    );
  equal(limit({ tolerated: 0.25 })?.value, 250);
  equal(limit({ tolerated: -0.5 })?.label, "Limit −50%");
  equal(limit({ tolerated: -3, scale: "plain" })?.value, 197);
  equal(limit({ tolerated: 0.25, limit: 900 })?.value, 900);
});

test("stored measurements fill the time before the leader's metrics", () => {
  const toSeries = (...values: (number | undefined)[]) =>
    values.map((value, i) => ({ at: new Date(i).toISOString(), value }));
  const merge = (...live: (number | undefined)[]) =>
    addEarlierPoints({ points: toSeries(...live) }, toSeries(1, undefined, 3))
      .points?.map(({ value }) => value)
      .join();
  equal(merge(undefined, undefined, 30, 40), "1,,30,40");
  equal(merge(undefined), "1,,3");
});

test("instances of an unreachable node are reported as unknown", () => {
  match(render(<UnreachableNotices of={{ unreachable: [{ node: "n3", instances: 12 }] }} />), /n3 is unreachable.*12/);
  equal(render(<UnreachableNotices of={{}} />), "");
});

test("a release is not in progress for a client that never confirms it", () => {
  const status = (follower: boolean) =>
    render(<FileStatuses follower={follower} files={[{ file: "flags.json", release: 2, state: "offered" }]} />);
  match(status(true), /Sent.*flags\.json r2/s);
  match(status(false), /Delivering/);
});

test("an instance's keys with the same effect are counted, not listed", () => {
  const keys = ["a", "b", "c"].map((key) => ({ key, effect: "unknown" as const, detail: "" }));
  const html = render(
    <FileStatuses follower={false} files={[{ file: "app.yaml", release: 2, state: "applied", keys }]} />,
  );
  equal(html.match(/data-tone="idle"/g)?.length, 1);
  match(html, /3 keys/);
});

test("each screen links to its page of the manual", () => {
  deepEqual(
    [
      "",
      "admin",
      "envs/prod",
      "envs/prod/flags",
      "envs/prod/apps/flags/files/rollouts",
      "envs/prod/apps/a/policies/p",
    ].map((address) => findManualUrl({ path: address.split("/"), query: new URLSearchParams() })),
    ["use/console", "operate/access", "use/files", "use/feature-flags", "use/files", "use/tuning"].map(
      (page) => `/manual/${page}.html`,
    ),
  );
  deepEqual(
    findManualUrl({ path: ["admin"], query: new URLSearchParams() }, "https://docs.example.org/"),
    "https://docs.example.org/operate/access/",
  );
});

test("the audit log shows names in place of token ids", () => {
  const id = "43fde8fc353a1e27";
  const name = (action: string, target: string, detail: string) =>
    findAuditedAccess({ action, target, detail, who: "ana", number: 1, revision: 1, time: "", hash: "" })?.name;
  deepEqual(
    [
      name("login", id, "scoped [a, b] ldap"),
      name("session.end", `${id}.${id}`, ""),
      name("token.create", `${id} build server`, "reader"),
      name("token.revoke", id, "ci"),
      name("key.put", id, ""),
    ],
    ["ana", "ana", "build server", "ci", undefined],
  );
});
