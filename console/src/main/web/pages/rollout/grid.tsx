import { useEffect, useRef } from "preact/hooks";
import type { RolloutInstance } from "../../api/types";
import { resolveColor, useTheme } from "../../ui/colors";
import type { Tone } from "../../ui/status";
import { t } from "../../i18n/words";
import { INSTANCE_TONES } from "./states";

const HEIGHT_MAX = 220;
const CELL_MAX = 16;
const CELL_MIN = 4;
const COLORS: Partial<Record<Tone, string>> = { done: "green", active: "blue", warning: "amber", failed: "red" };

/** Every instance as a small shape. The table below it tells the same. */
export function Grid({ instances }: { instances: RolloutInstance[] }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useTheme();
  const layout = useRef({ cell: CELL_MAX, columns: 1 });

  useEffect(() => {
    const { current } = canvas;
    if (!current) return;
    const paint = () => (layout.current = draw(current, instances));
    const size = new ResizeObserver(paint);
    size.observe(current.parentElement!);
    return () => size.disconnect();
  });

  const point = (event: MouseEvent) => {
    const { cell, columns } = layout.current;
    const each = instances[Math.floor(event.offsetY / cell) * columns + Math.floor(event.offsetX / cell)];
    canvas.current!.title = each ? `${each.id}: ${t.instanceStates[each.state]} ${each.reason}` : "";
  };
  return (
    <div class="grid">
      <canvas ref={canvas} role="img" aria-label={t.grid(instances.length)} onMouseMove={point} />
    </div>
  );
}

function draw(canvas: HTMLCanvasElement, instances: RolloutInstance[]): { cell: number; columns: number } {
  const width = canvas.parentElement!.clientWidth;
  const fitting = Math.floor(Math.sqrt((width * HEIGHT_MAX) / Math.max(1, instances.length)));
  const scale = devicePixelRatio;
  const pixels = Math.max(1, Math.round(Math.max(CELL_MIN, Math.min(CELL_MAX, fitting)) * scale));
  const cell = pixels / scale;
  const columns = Math.max(1, Math.floor(width / cell));
  const rows = Math.max(1, Math.ceil(instances.length / columns));
  canvas.width = columns * pixels;
  canvas.height = rows * pixels;
  canvas.style.width = `${columns * cell}px`;
  canvas.style.height = `${rows * cell}px`;
  const pen = canvas.getContext("2d")!;
  // Each shape is drawn once and is the paint of its cells, so neighbours that are alike are one rectangle.
  const runs = new Map<Tone, number[]>();
  for (let from = 0, to = 1; from < instances.length; from = to++) {
    const { state } = instances[from]!;
    while (to % columns > 0 && instances[to]?.state === state) to++;
    const known = runs.get(INSTANCE_TONES[state]);
    if (known) known.push(from, to);
    else runs.set(INSTANCE_TONES[state], [from, to]);
  }
  for (const [shape, bounds] of runs) {
    pen.fillStyle = pen.createPattern(tile(shape, resolveColor(COLORS[shape] ?? "soft"), cell, pixels), "repeat")!;
    for (let i = 0; i < bounds.length; i += 2) {
      const from = bounds[i]!;
      const length = bounds[i + 1]! - from;
      pen.fillRect((from % columns) * pixels, Math.floor(from / columns) * pixels, length * pixels, pixels);
    }
  }
  return { cell, columns };
}

/** One cell with this shape in it. */
function tile(shape: Tone, colour: string, cell: number, pixels: number): OffscreenCanvas {
  const made = new OffscreenCanvas(pixels, pixels);
  const pen = made.getContext("2d")!;
  const side = cell - (cell > 8 ? 2 : 1);
  pen.scale(pixels / cell, pixels / cell);
  pen.fillStyle = pen.strokeStyle = colour;
  pen.lineWidth = cell > 8 ? 1.5 : 1;
  switch (shape) {
    case "done":
      pen.fillRect(0, 0, side, side);
      break;
    case "active":
      pen.fillRect(0, side / 2, side, side / 2);
      pen.rect(0.75, 0.75, side - 1.5, side - 1.5);
      break;
    case "failed":
      pen.moveTo(1, 1);
      pen.lineTo(side - 1, side - 1);
      pen.moveTo(side - 1, 1);
      pen.lineTo(1, side - 1);
      break;
    case "warning":
      pen.font = `bold ${cell}px system-ui`;
      pen.textBaseline = "top";
      pen.fillText("?", side / 4, 0);
      break;
    case "reverted":
      pen.moveTo(side, side / 2);
      pen.lineTo(1, side / 2);
      pen.lineTo(side / 2, 1);
      pen.moveTo(1, side / 2);
      pen.lineTo(side / 2, side - 1);
      break;
    default:
      pen.rect(0.75, 0.75, side - 1.5, side - 1.5);
  }
  pen.stroke();
  return made;
}
