import { api } from "../api/http";
import { ONCE, useLive, useRetained, type Live } from "../api/live";
import type { Point } from "../ui/chart-props";
import { t } from "../i18n/words";

/** How long the server keeps metrics. */
const WINDOW_SECONDS_MAX = 4 * 3_600;

export interface MetricResult {
  value?: number;
  missing?: string;
  points?: { at: string; value?: number }[];
}

/** Polls an expression over the time from `since` until now. */
export function useMetric(env: string, app: string, expression: string | undefined, since: number): Live<MetricResult> {
  const seconds = Math.min(WINDOW_SECONDS_MAX, Math.max(1, Math.ceil((Date.now() - since) / 60_000)) * 60);
  const path = expression ? api`envs/${env}/apps/${app}/signals/query` : undefined;
  return useRetained(useLive<MetricResult>(path, { expression, seconds, points: 120 }, 10));
}

export function toPoints({ points = [] }: MetricResult): Point[] {
  return points.map((point) => [Date.parse(point.at), point.value ?? null]);
}

/** Extends a result into the time before its first value. A new leader has no metrics from then. */
export function addEarlierPoints(result: MetricResult, stored: NonNullable<MetricResult["points"]>): MetricResult {
  const { points = [] } = result;
  const first = points.find(({ value }) => value !== undefined);
  const isEarlier = ({ at }: { at: string }) => !first || Date.parse(at) < Date.parse(first.at);
  return { ...result, points: [...stored.filter(isEarlier), ...points.filter((point) => !isEarlier(point))] };
}

/** Returns a typical expression for each metric that an application reports. */
export function useSuggestedExpressions(env: string, app: string): string[] {
  const metrics = useLive<Record<"kept" | "discovered", { metric: string }[]>>(
    api`envs/${env}/apps/${app}/signals`,
    {},
    ONCE,
  ).value;
  const names = new Set([...(metrics?.kept ?? []), ...(metrics?.discovered ?? [])].map(({ metric }) => metric));
  return [...names].map((name) =>
    name.endsWith("_seconds")
      ? `quantile(0.95, ${name}, 1m)`
      : `${name.endsWith("_total") ? "rate" : "avg"}(${name}, 1m)`,
  );
}

export function formatNumber(value: number): string {
  return value.toLocaleString(
    "en",
    Math.abs(value) < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 },
  );
}

/** Returns a formatter for an expression's values. Without a given unit, it has one only if the expression aggregates one metric that names it. */
export function metricFormat(expression: string, given?: string): (value: number) => string {
  const unit =
    given ?? /^(?:quantile|avg|mean|min|max|last)\([^()]*_(seconds|bytes)\b[^()]*\)$/.exec(expression.trim())?.[1];
  if (unit === "share") return (value) => `${formatNumber(value * 100)}%`;
  if (unit === "per-second") return (value) => `${formatNumber(value)}/s`;
  if (unit === "seconds")
    return (value) => (Math.abs(value) < 1 ? `${formatNumber(value * 1000)} ms` : `${formatNumber(value)} s`);
  if (unit === "bytes")
    return (value) => (value < 1e6 ? `${formatNumber(value / 1e3)} kB` : `${formatNumber(value / 1e6)} MB`);
  return formatNumber;
}

/** Returns a heading for an expression that aggregates one metric, such as "Pool wait, p95". */
export function describeMetric(expression: string): string {
  const [, quantile, name] = /^\w+\((?:([\d.]+),\s*)?([a-z]\w*)[^()]*\)$/i.exec(expression.trim()) ?? [];
  if (!name) return t.metric;
  const words = name.replace(/_(seconds|bytes|total)$/, "").replaceAll("_", " ");
  return words[0]!.toUpperCase() + words.slice(1) + (quantile ? `, p${formatNumber(Number(quantile) * 100)}` : "");
}
