import type { Guard, Judged, Rollout } from "../../api/types";
import { metricFormat } from "../../components/metrics";
import { Card, Empty } from "../../ui/card";
import { Chart } from "../../ui/chart";
import type { ChartProps, Point } from "../../ui/chart-props";
import { Notice, Pill, type Status } from "../../ui/status";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { isRecovery, nameStage } from "../../ui/stages";

export function verdictStatus(verdict: string): Status {
  if (verdict === "OK" || verdict === "PASSED") return { tone: "done", label: t.pass };
  if (["REGRESSION", "FAST_FAIL", "FAILED"].includes(verdict)) return { tone: "failed", label: t.fail };
  return { tone: "warning", label: t.inconclusive };
}

/** The canary analysis of the latest stage that was evaluated, with one card for each guard. */
export function Guards({ rollout }: { rollout: Rollout }) {
  const latest = rollout.judged?.findLast(({ applications }) => applications.length > 0);
  if (!latest) return null;
  const warnings = new Set(rollout.judged!.flatMap((stage) => stage.codedWarnings ?? []).map(({ message }) => message));
  return (
    <>
      {[...warnings].map((message) => (
        <Notice key={message} tone="warning">
          {localize(message)}
        </Notice>
      ))}
      <GuardCards rollout={rollout} latest={latest} />
    </>
  );
}

function GuardCards({ rollout, latest }: { rollout: Rollout; latest: Judged }) {
  const isFailed = latest.judgement === "FAILED";
  // The comparison of a canary's work, a lost canary or a new error can fail a stage before any guard has a verdict.
  const isExplained = latest.applications.some(({ guards }) =>
    guards.some(({ verdict }) => verdictStatus(verdict).tone === "failed"),
  );
  return (
    <div class="columns guards">
      {isFailed && !isExplained && (
        <Card title={nameStage(rollout, latest.stage)} extra={<Pill {...verdictStatus(latest.judgement)} />}>
          <p class="padded sentence">{localize(latest.reason)}</p>
        </Card>
      )}
      {latest.applications.flatMap((assessment) =>
        assessment.guards.map((guard) => (
          <Card
            key={`${assessment.application} ${guard.guard}`}
            title={
              <span class="sentence" title={guard.metric && translate(t.httpMetrics, guard.metric.expression)}>
                {translate(t.guardNames, guard.guard)}
              </span>
            }
            extra={<Verdict guard={guard} stopped={isFailed} />}
            actions={
              <small>
                {latest.applications.length > 1 && `${assessment.application} · `}
                {nameStage(rollout, latest.stage)}
              </small>
            }
          >
            {guard.metric && (
              <CanaryChart rollout={rollout} latest={latest} application={assessment.application} guard={guard} />
            )}
            <p class="pager soft" tabIndex={0}>
              <span class="sentence">{localize(guard.reason)}</span> {describeInterval(guard)}
            </p>
          </Card>
        )),
      )}
    </div>
  );
}

function Verdict({ guard, stopped }: { guard: Guard; stopped: boolean }) {
  const status = verdictStatus(guard.verdict);
  const { tone, label }: Status = stopped && status.tone === "warning" ? { tone: "idle", label: t.cutShort } : status;
  return (
    <Pill tone={tone} label={guard.change === undefined ? label : `${label}, ${formatChange(guard, guard.change)}`} />
  );
}

function formatChange({ metric }: Guard, change: number): string {
  const options: Intl.NumberFormatOptions =
    metric?.scale === "plain" ? { maximumSignificantDigits: 3 } : { style: "percent", maximumFractionDigits: 1 };
  return change.toLocaleString("en", { ...options, signDisplay: "exceptZero" }).replace("-", "−");
}

function describeInterval(guard: Guard): string {
  const { lower, upper } = guard;
  return lower === undefined || upper === undefined
    ? ""
    : t.guardInterval(formatChange(guard, lower), formatChange(guard, upper));
}

/** Returns the guard's absolute limit, or else the median of the reference values plus the margin. */
export function findGuardLimit(guard: Guard, reference: number[]): ChartProps["limit"] {
  const { expression, unit, limit, scale, tolerated } = guard.metric!;
  if (limit !== undefined) return { value: limit, label: `${t.limit} ${metricFormat(expression, unit)(limit)}` };
  if (tolerated === undefined || reference.length === 0) return undefined;
  const sorted = reference.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const usual = (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2;
  return {
    value: scale === "plain" ? usual + tolerated : usual * (1 + tolerated),
    label: `${t.limit} ${formatChange(guard, tolerated)}`,
  };
}

/** Returns what the latency guard expected of the canaries. It differs from the baseline if they usually do. */
export function inferReference({ metric, change }: Guard, changed: string): number[] | undefined {
  if (metric?.expression !== "http:latency" || change === undefined) return undefined;
  const own = (metric.points ?? [])
    .filter(({ atMillis }) => atMillis > Date.parse(changed))
    .flatMap(({ canary }) => canary ?? []);
  return own.length === 0 ? undefined : own.map((value) => value / (1 + change));
}

interface CanaryChartProps {
  rollout: Rollout;
  /** The last stage in which the guards compared instances. */
  latest: Judged;
  application: string;
  guard: Guard;
}

/** Joins the points that the server has stored with the verdict of each stage. */
function CanaryChart({ rollout, latest, application, guard }: CanaryChartProps) {
  const stages = rollout.judged!;
  const { expression, unit, route } = guard.metric!;
  // The chart of a route brings its own history.
  const shown = route === undefined ? stages : [latest];
  const points = shown
    .flatMap(({ applications }) => applications.find((each) => each.application === application)?.guards ?? [])
    .flatMap((each) => (each.guard === guard.guard && each.metric?.route === route && each.metric?.points) || [])
    .toSorted((a, b) => a.atMillis - b.atMillis);
  const known = points.filter(({ canary, baseline }) => (canary ?? baseline) !== undefined);
  if (known.length < 2) return <Empty text={t.tooFewPoints} />;
  const format = metricFormat(expression, unit);
  const label = translate(t.httpMetrics, expression);
  const lineOf = (group: "canary" | "baseline") => points.map((each): Point => [each.atMillis, each[group] ?? null]);
  const series: ChartProps["series"] = [{ label: t.canary, color: "accent", points: lineOf("canary") }];
  const baseline = known.flatMap((point) => point.baseline ?? []);
  const earlier = known
    .filter(({ atMillis }) => atMillis < Date.parse(stages[0]!.changed))
    .flatMap(({ canary }) => canary ?? []);
  if (baseline.length > 0) series.unshift({ label: t.baseline, color: "baseline", points: lineOf("baseline") });
  return (
    <>
      {label === expression && <code class="chart-caption block soft">{label}</code>}
      {route !== undefined && (
        <small class="chart-caption block soft">{t.successesOf(route === "all routes" ? t.allRoutes : route)}</small>
      )}
      <Chart
        label={label}
        since={Math.min(known[0]!.atMillis, Date.parse(shown[0]!.changed))}
        until={points.at(-1)!.atMillis}
        format={format}
        series={series}
        height={170}
        limit={findGuardLimit(
          guard,
          inferReference(guard, latest.changed) ?? (baseline.length > 0 ? baseline : earlier),
        )}
        marks={shown.map((each) => ({
          time: Date.parse(each.changed),
          label: isRecovery(rollout, each) ? t.valueWithdrawn : nameStage(rollout, each.stage),
        }))}
      />
    </>
  );
}
