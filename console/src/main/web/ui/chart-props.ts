/** A time in epoch milliseconds, and the value then. Null is a gap. */
export type Point = [time: number, value: number | null];

export interface ChartProps {
  label: string;
  title?: string;
  series: { label: string; color: "accent" | "baseline" | "violet" | "red"; points: Point[]; stepped?: boolean }[];
  since: number;
  until: number;
  format: (value: number) => string;
  /** A goal or limit, drawn as a horizontal line. */
  limit?: { value: number; label: string };
  /** Events, drawn as vertical lines. */
  marks?: { time: number; label: string }[];
  height?: number;
}
