import { api } from "../../api/http";
import { mutate, useLive, useRetained } from "../../api/live";
import { checkProposal, checkResume, describeHold } from "../../api/refusals";
import { checkPermission } from "../../api/rights";
import type { Decision, Policy, PolicyDescription, PolicyMeasurements } from "../../api/types";
import { at, setQuery, type PolicyName } from "../../components/here";
import { sumInstances, useCounts } from "../../components/instances";
import { addEarlierPoints, describeMetric, metricFormat, useMetric } from "../../components/metrics";
import { Button } from "../../ui/button";
import { Card, Stat } from "../../ui/card";
import { confirmAction } from "../../ui/dialog";
import { Checkbox } from "../../ui/fields";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Time, useNow } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import {
  MetricChart,
  PeriodSelect,
  ValueChart,
  findChartStart,
  listValueChanges,
  useKeyTimeline,
} from "../timeline/charts";
import { Repeats } from "../timeline/repeats";
import { ModeMenu } from "./mode-menu";
import { decisionStatus, policyPath, policyStatus, trimSentence } from "./status";
import { useFreezeRefusal } from "../../components/environment";

const PIN_SECONDS = 3_600;

/** One tuning policy: its metric, goal and value on one time axis, and its decisions. */
export function PolicyPage({ id, query }: { id: PolicyName; query: URLSearchParams }) {
  const live = useLive<Policy>(policyPath(id));
  const policy = live.value;
  const obstacle = policy && (localize(policy.problem || policy.tripped) || describeHold(policy));
  const crumbs = [
    { name: t.tuning, to: at.policies(id.environment) },
    { name: id.application, to: at.application(id.environment, id.application) },
    { name: policy?.key ?? "" },
  ];
  return (
    <Page
      title={id.policy}
      crumbs={crumbs}
      status={policy && <Pill {...policyStatus(policy)} />}
      actions={policy && <PolicyActions policy={policy} />}
    >
      {obstacle && <Notice tone="warning">{obstacle}</Notice>}
      <Shown of={live}>{(now) => <PolicyCharts policy={now} minutes={query.get("minutes") ?? "60"} />}</Shown>
      <Decisions id={id} all={query.get("all") !== "false"} />
    </Page>
  );
}

function PolicyActions({ policy }: { policy: Policy }) {
  const { environment, application, key, file, cluster, waiting, pinned } = policy;
  const send = (step: string, message?: string) =>
    mutate("POST", `${policyPath(policy)}/${step}`, { query: { message } });
  const pin = api`envs/${environment}/apps/${application}/tune/pins/${key}`;
  const stopped = policy.off || policy.tripped;
  const blocked = checkPermission(policy, "release");
  const cannotApprove = checkPermission(policy, "approve");
  const frozen = useFreezeRefusal(environment);
  return (
    <>
      <ModeMenu policy={policy} />
      <Button
        label={pinned ? t.unpin : t.pin}
        blocked={blocked}
        onClick={() =>
          pinned ? mutate("DELETE", pin) : mutate("PUT", pin, { query: { file, cluster, seconds: PIN_SECONDS } })
        }
      />
      <Button
        label={stopped ? t.resume : t.pause}
        blocked={blocked ?? checkResume(policy)}
        onClick={() => send(stopped ? "resume" : "pause")}
      />
      <Button label={t.editPolicy} href={at.file({ ...policy, file: policy.policyFile }, { view: "text" })} />
      {waiting && (
        <>
          <Button
            kind="danger"
            label={t.reject}
            blocked={cannotApprove}
            onClick={() =>
              confirmAction({
                action: t.reject,
                asksReason: true,
                effect: t.blocksValue(waiting.from, waiting.to),
                run: (reason) => send(`decisions/${waiting.decision}/reject`, reason),
              })
            }
          />
          <Button
            kind="primary"
            label={t.approve}
            blocked={cannotApprove ?? checkProposal(policy) ?? frozen}
            onClick={() => send(`decisions/${waiting.decision}/approve`)}
          />
        </>
      )}
    </>
  );
}

export function PolicyCharts({ policy, minutes }: { policy: Policy; minutes: string }) {
  const { environment: env, application: app, key, range } = policy;
  const until = useNow(10_000);
  const entries = useKeyTimeline(policy, key).value?.entries ?? [];
  const since = findChartStart(entries, minutes, until);
  const {
    expression = "",
    direction,
    goal,
    declared,
  } = useLive<PolicyDescription>(`${policyPath(policy)}/description`, {}, 15).value ?? {};
  const live = useMetric(env, app, expression, since);
  const ticks = Math.ceil(((Number(minutes) || 60) * 60) / policy.tickSeconds);
  const stored = useRetained(useLive<PolicyMeasurements>(`${policyPath(policy)}/measurements`, { limit: ticks }, 60));
  const earlier = stored.value?.points.filter(({ at }) => Date.parse(at) >= since) ?? [];
  const metric = { ...live, value: live.value && addEarlierPoints(live.value, earlier) };

  const counts = useCounts(env, app, policy).value?.counts.filter(({ file }) => file === policy.file);
  const format = metricFormat(expression);
  const limit =
    typeof goal === "number"
      ? { value: goal, label: `${translate(t.goalDirections, direction ?? "", t.goal)} ${format(goal)}` }
      : undefined;
  const latest = metric.value?.value;
  const missed = limit && latest !== undefined && (direction === "above" ? latest < limit.value : latest > limit.value);
  const marks = listValueChanges(entries);
  const period = { since, until, marks };
  return (
    <>
      <div class="fields">
        <Stat label={key} value={entries.findLast(({ value }) => value !== undefined)?.value}>
          {[typeof declared === "string" && t.declaredValue(declared), range && t.allowedRange(range.min, range.max)]
            .filter(Boolean)
            .join(" · ")}
        </Stat>
        <Stat label={describeMetric(expression)} value={latest === undefined ? undefined : format(latest)}>
          {limit?.label}{" "}
          {limit && latest !== undefined && (
            <Pill tone={missed ? "warning" : "done"} label={missed ? t.goalMissed : t.goalMet} />
          )}
        </Stat>
        <Stat
          label={t.onInstance.applied}
          value={
            counts && t.countOf(sumInstances(counts.filter(({ state }) => state === "applied")), sumInstances(counts))
          }
        >
          {policy.file}
        </Stat>
        <Stat label={t.valueChanges} value={marks.filter(({ time }) => time > until - 86_400_000).length}>
          {t.periods[1440]}
        </Stat>
      </div>
      <Card
        title={describeMetric(expression)}
        extra={<code class="soft grow">{expression}</code>}
        actions={<PeriodSelect minutes={minutes} />}
      >
        {expression && <MetricChart metric={metric} expression={expression} limit={limit} {...period} />}

        <ValueChart name={key} entries={entries} since={since} until={until} />
      </Card>
    </>
  );
}

function Decisions({ id, all }: { id: PolicyName; all: boolean }) {
  const list = useRetained(
    useLive<{ decisions: Decision[] }>(`${policyPath(id)}/decisions`, { limit: 100, all, fold: true }),
  );
  return (
    <Card
      title={t.decisions}
      actions={
        <Checkbox checked={all} onChange={() => setQuery({ all: all ? "false" : undefined })}>
          {t.includeNoOps}
        </Checkbox>
      }
    >
      <Shown of={list}>
        {({ decisions }) => (
          <Table
            dense
            rows={decisions}
            portion={20}
            empty={t.noDecisions}
            columns={[
              { kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
              {
                kind: "narrow",
                cell: ({ outcome, then }) => <Pill {...decisionStatus(then.at(-1)?.what ?? outcome)} />,
              },
              {
                kind: "text",
                cell: ({ sentence, repeats, since }) => (
                  <>
                    {trimSentence(sentence)}
                    <Repeats repeats={repeats} since={since} />
                  </>
                ),
              },
              {
                kind: "actions",
                cell: ({ decision }) => <Button label={t.details} href={at.decision(id, decision)} />,
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}
