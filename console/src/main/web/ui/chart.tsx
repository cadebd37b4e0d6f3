import type uPlot from "uplot";
import { useEffect, useRef, useState } from "preact/hooks";
import { preferences } from "../state/preferences";
import type { ChartProps } from "./chart-props";
import { useTheme } from "./colors";

/** A chart over time. The chart library is loaded on first use. */
export function Chart(props: ChartProps) {
  const host = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [library, setLibrary] = useState<typeof import("./plot")>();
  const plot = useRef<uPlot>();
  const appearance = [useTheme(), preferences.zone, preferences.language, ...props.series.map(({ label }) => label)];

  useEffect(() => void import("./plot").then(setLibrary), []);
  useEffect(() => {
    if (!library) return;
    const element = host.current!;
    const created = (plot.current = library.createPlot(element, () => latest.current));
    const observer = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height: created.height }));
    observer.observe(element);
    return () => {
      observer.disconnect();
      created.destroy();
    };
  }, [library, appearance.join()]);
  useEffect(() => library && plot.current?.setData(library.alignSeries(props)));

  const legend = [...props.series, ...(props.limit ? [{ ...props.limit, color: "red" }] : [])];
  return (
    <figure>
      <figcaption class="chart-legend row">
        {props.title && <strong>{props.title}</strong>}
        {legend.length > 1 &&
          legend.map(({ label, color }, i) => (
            <small class={i < props.series.length ? undefined : "limit"} style={{ "--swatch": `var(--${color})` }}>
              {label}
            </small>
          ))}
      </figcaption>
      <div class="chart" ref={host} role="img" aria-busy={!library} aria-label={props.label} />
    </figure>
  );
}
