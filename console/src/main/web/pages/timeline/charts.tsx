import { api } from "../../api/http";
import { useLive, type Live } from "../../api/live";
import type { Coordinate, TimelineEntry } from "../../api/types";
import { setQuery } from "../../components/here";
import { describeMetric, formatNumber, metricFormat, toPoints, type MetricResult } from "../../components/metrics";
import { Empty } from "../../ui/card";
import { Chart } from "../../ui/chart";
import type { ChartProps, Point } from "../../ui/chart-props";
import { Select } from "../../ui/fields";
import { Shown } from "../../ui/shown";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";

export function useKeyTimeline(
  { environment, application, cluster, file }: Coordinate,
  key: string,
): Live<{ entries: TimelineEntry[] }> {
  return useLive(api`envs/${environment}/apps/${application}/tune/timeline`, { file, cluster, key, limit: 500 }, 15);
}

/** Returns the changes of a key. The value of a removed key is null. */
function listValues(entries: TimelineEntry[]) {
  return entries
    .flatMap(({ time, value, removed }) =>
      value === undefined && !removed ? [] : [{ time: Date.parse(time), value: value ?? null }],
    )
    .filter(({ value }, i, all) => value !== all[i - 1]?.value);
}

const shorten = (text: string | null) =>
  text === null ? t.keyRemoved : text.length > 9 ? `${text.slice(0, 8)}…` : text;

/** Returns a chart mark for each change of a key's value. */
export function listValueChanges(entries: TimelineEntry[]) {
  const values = listValues(entries);
  return values
    .slice(1)
    .map(({ time, value }, i) => ({ time, label: `${shorten(values[i]!.value)} → ${shorten(value)}` }));
}

/** Returns the start of a chart of the last minutes. It does not start before the key existed. */
export function findChartStart(entries: TimelineEntry[], minutes: string, until: number): number {
  const created = Math.min(listValues(entries)[0]?.time ?? 0, until - 60_000);
  return Math.max(created, until - (Number(minutes) || 60) * 60_000);
}

export function PeriodSelect({ minutes }: { minutes: string }) {
  return (
    <Select<string>
      compact
      label={t.period}
      value={minutes}
      onChange={(next) => setQuery({ minutes: next })}
      options={t.periods}
    />
  );
}

/** The value of a key as steps. Values that are not numbers get one level each. */
export function ValueChart({
  name,
  entries,
  since,
  until,
}: {
  name: string;
  entries: TimelineEntry[];
  since: number;
  until: number;
}) {
  const values = listValues(entries).filter((_, i, all) => (all[i + 1]?.time ?? Infinity) > since);
  const last = values.at(-1);
  if (!last) return null;
  const levels = [...new Set(values.flatMap(({ value }) => value ?? []))].sort();
  const numeric = levels.every((value) => value !== "" && Number.isFinite(Number(value)));
  const toLevel = (value: string | null) =>
    value === null ? null : numeric ? Number(value) : levels.indexOf(value) + 1;
  const points = [...values, { ...last, time: Math.max(until, last.time + 1) }].flatMap(
    ({ time, value }, i): Point[] => {
      const point: Point = [Math.max(time, since), toLevel(value)];
      // The previous step needs an end point before a gap.
      return value === null && i > 0 ? [[time - 1, toLevel(values[i - 1]!.value)], point] : [point];
    },
  );
  return (
    <Chart
      label={name}
      title={name}
      height={120}
      since={since}
      until={until}
      series={[{ label: t.value, color: "violet", stepped: true, points }]}
      format={numeric ? formatNumber : (level) => shorten(levels[level - 1] ?? "")}
    />
  );
}

type MetricChartProps = Pick<ChartProps, "since" | "until" | "marks" | "limit"> & {
  metric: Live<MetricResult>;
  expression: string;
};

export function MetricChart({ metric, expression, ...chart }: MetricChartProps) {
  return (
    <Shown of={metric}>
      {(result) =>
        result.points?.some(({ value }) => value !== undefined) ? (
          <Chart
            {...chart}
            label={expression}
            format={metricFormat(expression)}
            series={[{ label: describeMetric(expression), color: "accent", points: toPoints(result) }]}
          />
        ) : (
          <Empty text={t.noMetrics}>
            <small>{localize(result.missing)}</small>
          </Empty>
        )
      }
    </Shown>
  );
}
