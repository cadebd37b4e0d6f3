import { deepEqual, doesNotMatch, equal, match } from "node:assert/strict";
import { test } from "node:test";
import { render } from "preact-render-to-string";
import type { HarmListEntry } from "../../main/web/api/generated";
import { currentUser } from "../../main/web/api/rights";
import { toChinese } from "../../main/web/i18n/server/zh";
import { HarmCard, toHarmChart } from "../../main/web/pages/timeline/harm";
import { BakeResults } from "../../main/web/release/bake-results";

const at = (seconds: number) => new Date(seconds * 1000).toISOString();
const write = { revision: 7, time: at(5), author: "<b>ana", keys: ["<i>pool"], undoable: true, cleared: false };
const finding: HarmListEntry = {
  application: "shop",
  state: "worse",
  since: at(30),
  figures: "100% of 50 requests to /<img> got 5xx responses (before: 0%)",
  kind: "fails",
  writes: [write],
  others: [],
  chart: [
    { time: at(10), succeeded: 40, failed: 0, other: 1, meanMillis: 20, errorLines: 0 },
    { time: at(20), succeeded: 0, failed: 50, other: 2, errorLines: 9 },
  ],
};

test("a finding offers an undo only for the writes that can still be undone, and shows no markup", () => {
  const show = (verb: string) => {
    currentUser.set({ name: "ana", grants: [{ environment: "prod", application: "*", file: "*", verbs: [verb] }] });
    const writes = [
      write,
      { ...write, revision: 8, undoneBy: "bob" },
      { ...write, revision: 9, undoable: false, undo: "attune canary drop prod/shop/a.yaml trial" },
    ];
    return render(<HarmCard env="prod" finding={{ ...finding, writes, chart: [] }} />);
  };
  const html = show("rollback");
  equal(html.match(/Undo this write/g)?.length, 1);
  match(html, /“Delete rule”.*Undone by bob.*Undo this write/s);
  doesNotMatch(html, /disabled|<b>|<i>|<img/);
  match(show("read"), /“rollback”.* disabled/);
});

test("a cleared write is no suspect, and is shown with its way back and the other changes", () => {
  const writes = [{ ...write, cleared: true, undoneBy: "attune:bake-time", repeat: "attune repeat prod --write 7" }];
  const others = [{ ...write, revision: 6 }];
  const html = render(
    <HarmCard env="prod" finding={{ ...finding, state: "not-recovered", writes, others, chart: [] }} />,
  );
  match(html, /Write 7 was probably not the cause.*Repeat write.*Write 6.*Undo this write/s);
  doesNotMatch(html, /Suspect|restart/);
});

test("a finding's chart shows its kind of harm, and includes a write from before its first point", () => {
  const values = (kind: string) =>
    toHarmChart({ ...finding, kind })?.series.map(({ points }) => points.map(([, value]) => value));
  equal(values("fails")?.join(" "), "1,2 40,0 0,50");
  deepEqual(values("slows"), [[0.02, null]]);
  deepEqual(values("new-error"), [[0, 9]]);
  const { since, until, marks } = toHarmChart(finding)!;
  deepEqual([since, until, marks], [5000, 20_000, [{ time: 5000, label: "Write 7" }]]);
  const ofMessages = toHarmChart({ ...finding, work: "messages" })!;
  match(ofMessages.label, /^Messages per/);
  equal(ofMessages.series.at(-1)?.label, "Failed");
  equal(toHarmChart({ ...finding, chart: [] }), undefined);
});

test("a write that was not judged does not look like a success, and is not hidden by successes", () => {
  const unjudged = { application: "shop", result: "not-judged", detail: "no requests were reported" };
  doesNotMatch(render(<BakeResults results={[unjudged]} owner="shop" />), /data-tone="done"|shop/);
  const good = ["a", "b", "c"].map((application) => ({ application, result: "no-harm-seen" }));
  match(render(<BakeResults results={[...good, unjudged]} />), /Not judged.*shop · no requests.*No harm seen/s);
});

test("the messages of the bake time are translated in all parts", () => {
  const expected = {
    "prod/shop is worse since write 7 by ana (pool, db, url and 2 more) and write 9 by bob (a), which followed 1 more: 100% of 50 requests to /pay got 5xx responses (before: 0.2%).":
      "prod/shop 自写入 7（ana：pool, db, url 及另外 2 项）和写入 9（bob：a）（更早还有 1 次写入）起劣化：/pay 的 50 个请求中有 100% 返回 5xx（之前：0.2%）。",
    "not recovered: on shop-1, shop-2, 50 requests took 900 ms on average (before: 20 ms)":
      "未恢复：50 个请求（实例：shop-1, shop-2）平均耗时 900 ms（之前：20 ms）",
    "Nothing was undone automatically, because a deployment may be the cause. There was also a deployment: version 2 is deployed. To undo it, run: attune rollback prod --write 7":
      "未自动撤销，原因：可能是部署所致。同期还有一次部署：已部署版本 2。撤销命令：attune rollback prod --write 7",
    "The write was undone by attune:bake-time. Attune reports whether the application recovers.":
      "该写入已由 attune:bake-time 撤销。Attune 会报告应用是否恢复。",
    "600 requests, 0% 5xx, 20 ms (before: 0% 5xx, 21 ms); too little history to check silence and new errors":
      "600 个请求，0% 5xx, 20 ms（之前：0% 5xx, 21 ms）；历史数据不足，未检查请求中断和新错误",
    "412 of 412 messages of the listener invoices failed (before: 0%)":
      "412 个 监听器 invoices 的消息 中有 412 个失败（之前：0%）",
    "Write 7 was probably not the cause, because the harm outlasted its undo. If no other cause is found, a restart may help. Other recent changes: write 6 by bob (a). To undo write 6, run: attune rollback prod --write 6. To bring write 7 back, run: attune repeat prod --write 7":
      "写入 7 很可能不是原因：撤销后劣化仍在持续。若找不到其他原因，重启可能有效。近期的其他变更：写入 6（bob：a）。撤销写入 6 的命令：attune rollback prod --write 6。恢复写入 7 的命令：attune repeat prod --write 7",
    "publisher (before: reader)": "publisher（之前：reader）",
    "scoped none (before: no data)": "scoped none（之前：no data）",
  };
  deepEqual(Object.keys(expected).map(toChinese), Object.values(expected));
});
