import type { Guard, Judged, Rollout } from "../../api/types";
import { formatNumber, metricFormat, toPoints, useMetric } from "../../parts/metrics";
import { Card, Empty } from "../../ui/card";
import { Chart, type Point } from "../../ui/chart";
import { Shown } from "../../ui/shown";
import { Pill, type Status } from "../../ui/status";
import { t } from "../../words/words";

/** How much time before the rollout a chart shows. */
const LEAD_MILLIS = 120_000;

type Assessment = Judged["applications"][number];

export function verdictStatus(verdict: string): Status {
  if (verdict === "OK" || verdict === "PASSED") return { tone: "done", label: t.pass };
  if (["REGRESSION", "FAST_FAIL", "FAILED"].includes(verdict)) return { tone: "failed", label: t.fail };
  return { tone: "warning", label: t.inconclusive };
}

/** The canary analysis of the latest stage that was evaluated, with one card for each guard. */
export function Guards({ rollout }: { rollout: Rollout }) {
  const latest = rollout.judged?.findLast(({ applications }) => applications.length > 0);
  if (!latest) return null;
  return (
    <div class="columns">
      {latest.applications.flatMap((assessment) =>
        assessment.guards.map((guard) => (
          <Card
            key={`${assessment.application} ${guard.guard}`}
            title={guard.guard}
            extra={<Pill {...verdictStatus(guard.verdict)} />}
            actions={
              <small>
                {assessment.application} · {t.stage(latest.stage)}
              </small>
            }
          >
            {guard.metric && <CanaryChart rollout={rollout} assessment={assessment} metric={guard.metric} />}
            <p class="pager soft">
              <strong>{describeChange(guard)}</strong> <span class="sentence">{guard.reason}</span>
            </p>
          </Card>
        )),
      )}
    </div>
  );
}

function describeChange({ change, lower, upper, margin = 0, metric }: Guard): string {
  if (change === undefined) return "";
  const format = (value: number) => (metric?.scale === "plain" ? formatNumber(value) : `${(value * 100).toFixed(1)}%`);
  const interval = lower === undefined || upper === undefined ? "" : ` (${format(lower)} … ${format(upper)})`;
  return t.guardChange(format(change) + interval, format(margin));
}

function CanaryChart({
  rollout,
  assessment,
  metric,
}: {
  rollout: Rollout;
  assessment: Assessment;
  metric: NonNullable<Guard["metric"]>;
}) {
  const since = Date.parse(rollout.created) - LEAD_MILLIS;
  const result = useMetric(rollout.environment, assessment.application, metric.expression, since, "instance");
  const until = rollout.ended ? Date.parse(rollout.moved) : (result.at?.getTime() ?? since);
  const format = metricFormat(metric.expression);
  return (
    <Shown of={result}>
      {({ byInstance = [] }) => {
        const meanOf = (ids: string[]) =>
          average(byInstance.filter(({ instance }) => ids.includes(instance)).map(toPoints));
        const canary = meanOf(assessment.canaries);
        const first = canary.find(([time, value]) => value !== null && time < until);
        if (!first) return <Empty text={t.noMetrics} />;
        return (
          <Chart
            label={metric.expression}
            since={Math.max(since, first[0])}
            until={until}
            format={format}
            series={[
              { label: t.baselineMean, color: "baseline", points: meanOf(assessment.baseline) },
              { label: t.canaryMean, color: "accent", points: canary },
            ]}
            limit={
              metric.limit === undefined
                ? undefined
                : { value: metric.limit, label: `${t.limit} ${format(metric.limit)}` }
            }
            marks={rollout.judged?.map(({ changed, stage }) => ({ time: Date.parse(changed), label: t.stage(stage) }))}
          />
        );
      }}
    </Shown>
  );
}

/** Averages series that have the same times. */
function average(series: Point[][]): Point[] {
  return (series[0] ?? []).map(([time], i) => {
    const values = series.flatMap((points) => points[i]?.[1] ?? []);
    return [time, values.length > 0 ? values.reduce((sum, value) => sum + value) / values.length : null];
  });
}
