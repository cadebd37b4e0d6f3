import uPlot from "uplot";
import { preferences } from "../state/preferences";
import { t } from "../i18n/words";
import type { ChartProps } from "./chart-props";
import { resolveColor } from "./colors";
import { clock, fully } from "./time";

export function alignSeries({ series }: ChartProps): uPlot.AlignedData {
  return uPlot.join(series.map(({ points }) => [points.map(([time]) => time), points.map(([, value]) => value)]));
}

/** Creates a plot that reads the current properties whenever it is drawn. */
export function createPlot(host: HTMLElement, props: () => ChartProps): uPlot {
  const family = getComputedStyle(host).fontFamily;
  const colors = { text: resolveColor("soft"), limit: resolveColor("red") };
  const axis = { stroke: colors.text, font: `11px ${family}`, ticks: { show: false } };
  const options: uPlot.Options = {
    width: host.clientWidth,
    height: props().height ?? 210,
    ms: 1,
    padding: [props().marks ? 20 : 8, 24, 0, 0],
    tzDate: (time) => (preferences.zone === "utc" ? uPlot.tzDate(new Date(time), "UTC") : new Date(time)),
    cursor: { y: false, drag: { x: false }, sync: { key: "page" } },
    scales: {
      x: { range: () => [props().since, props().until] },
      y: {
        range: (_, min, max) => {
          const limit = props().limit?.value ?? 0;
          return [Math.min(0, min, limit) * 1.15, Math.max(0, max, limit) * 1.15 || 1];
        },
      },
    },
    axes: [
      { ...axis, size: 26, space: 76, grid: { show: false }, values: (_, times) => formatTicks(times) },
      {
        ...axis,
        size: 60,
        space: 24,
        grid: { stroke: resolveColor("line"), width: 1 },
        values: (_, values) => values.map(props().format),
      },
    ],
    series: [
      { label: t.time, value: (_, time: number | null) => (time === null ? "–" : clock(new Date(time))) },
      ...props().series.map(({ label, color, stepped }): uPlot.Series => ({
        label,
        stroke: resolveColor(color),
        width: 2,
        points: { show: false },
        ...(stepped && { paths: uPlot.paths.stepped!({ align: 1 }) }),
        value: (_, value: number | null) => (typeof value === "number" ? props().format(value) : "–"),
      })),
    ],
    hooks: { setCursor: [placeTooltip], draw: [(plot) => drawAnnotations(plot, props(), family, colors)] },
  };
  return new uPlot(options, alignSeries(props()), host);
}

/** Moves the legend, which is styled as a tooltip, to the side of the cursor that has more space. */
function placeTooltip({ root, over, cursor: { left = 0, idx } }: uPlot): void {
  const { style } = root.querySelector<HTMLElement>(".u-legend")!;
  style.visibility = typeof idx === "number" ? "" : "hidden";
  style.left = `${over.offsetLeft + left}px`;
  style.translate = left > over.clientWidth / 2 ? "calc(-100% - 12px)" : "12px";
}

function formatTicks(times: number[]): string[] {
  const spansDays = times.at(-1)! - times[0]! >= 86_400_000;
  const needsSeconds = times.some((time) => time % 60_000 !== 0);
  return times.map((time) => fully(new Date(time)).slice(spansDays ? 5 : 11, needsSeconds ? 19 : 16));
}

function drawAnnotations(
  plot: uPlot,
  { limit, marks = [], since, until }: ChartProps,
  family: string,
  colors: { text: string; limit: string },
): void {
  const { ctx: pen, bbox: box } = plot;
  const gap = 4 * devicePixelRatio;
  pen.save();
  pen.font = `${11 * devicePixelRatio}px ${family}`;
  pen.textAlign = "left";
  pen.textBaseline = "bottom";
  pen.lineWidth = devicePixelRatio;
  pen.setLineDash([gap / 2, gap]);
  pen.strokeStyle = pen.fillStyle = colors.text;
  let labelsEnd = 0;
  for (const { time, label } of marks.toSorted((a, b) => a.time - b.time)) {
    if (time < since || time > until) continue;
    const x = plot.valToPos(time, "x", true);
    pen.stroke(new Path2D(`M${x} ${box.top}v${box.height}`));
    const { width } = pen.measureText(label);
    const left = Math.min(x, pen.canvas.width - width);
    if (left < labelsEnd) continue;
    pen.fillText(label, left, box.top - gap);
    labelsEnd = left + width + 3 * gap;
  }
  if (limit) {
    const y = plot.valToPos(limit.value, "y", true);
    pen.setLineDash([gap, gap]);
    pen.strokeStyle = colors.limit;
    pen.stroke(new Path2D(`M${box.left} ${y}h${box.width}`));
  }
  pen.restore();
}
