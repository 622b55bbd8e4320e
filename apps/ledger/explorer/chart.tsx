/** A line chart over time. Its colours come from the style sheet, so it follows the theme. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { JSX } from "preact";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { timeOf } from "./parts.tsx";
import { withGaps } from "./series.ts";
import { isDark } from "./theme.ts";

export interface ChartProps {
  /** The points as Unix milliseconds and a value, in ascending order of time. */
  readonly points: readonly (readonly [atMs: number, value: number])[];
  /** The description of the line, including its unit, such as "payments a second". */
  readonly label: string;
  /** Draws steps, so that each value holds until the next point. */
  readonly steps?: boolean;
  readonly format?: (value: number) => string;
  /** Leaves the line open between points that are further apart than this. */
  readonly gapMs?: number;
  /** Fits the axis to the data instead of starting it at zero. */
  readonly fitted?: boolean;
  /** The exact text of the latest value, for cases where `format` would round it. */
  readonly last?: string;
}

const HEIGHT = 140;
/** No digit of an axis label is wider than this, in pixels. */
const CHARACTER_WIDTH = 8;
const colour = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/** Tracks the width of an element in pixels. */
export function useWidth(): readonly [ref: { current: HTMLDivElement | null }, width: number] {
  const ref = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => {
    if (ref.current === null) return;
    const observer = new ResizeObserver(([entry]) => setWidth(Math.floor(entry?.contentRect.width ?? 0)));
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return [ref, width];
}

function optionsOf({ label, steps, format, fitted, gapMs }: ChartProps, width: number): uPlot.Options {
  const axis = {
    stroke: colour("--soft"),
    grid: { stroke: colour("--line"), width: 1 },
    ticks: { show: false },
    font: "12px system-ui",
  };
  const stepped = steps === true ? uPlot.paths.stepped?.({ align: 1 }) : undefined;
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    cursor: { show: false },
    padding: [10, 4 * CHARACTER_WIDTH, 0, 0],
    scales: fitted === true ? {} : { y: { range: (_, min, max) => [Math.min(0, min), Math.max(1, max * 1.1)] } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 80,
        values: (_: uPlot, seconds: number[]) => seconds.map((second) => timeOf(second * 1_000)),
      },
      {
        ...axis,
        size: (_: uPlot, labels: string[] | null) =>
          CHARACTER_WIDTH * (2 + Math.max(2, ...(labels ?? []).map(({ length }) => length))),
        ...(format !== undefined && { values: (_: uPlot, values: number[]) => values.map(format) }),
      },
    ],
    series: [
      {},
      {
        label,
        stroke: colour("--accent"),
        fill: colour("--accent-ground"),
        width: 2,
        points: { show: gapMs !== undefined, size: 3 },
        ...(stepped !== undefined && { paths: stepped }),
      },
    ],
  };
}

/** Draws the chart, or a note if there are fewer than two points. */
export const Chart = (props: ChartProps): JSX.Element =>
  props.points.length < 2 ? <p class="soft">Not enough data yet.</p> : <Line {...props} />;

function Line(props: ChartProps): JSX.Element {
  const { points, label, format = String, gapMs = Infinity } = props;
  const [ref, width] = useWidth();
  const chart = useRef<uPlot | undefined>(undefined);
  const drawn = withGaps(points, gapMs);
  const data: uPlot.AlignedData = [drawn.map(([atMs]) => atMs / 1_000), drawn.map(([, value]) => value)];
  useEffect(() => {
    if (ref.current === null || width === 0) return;
    chart.current = new uPlot(optionsOf(props, width), data, ref.current);
    return () => chart.current?.destroy();
  }, [width, isDark.value]);
  useEffect(() => chart.current?.setData(data), [points]);
  const latest = points.at(-1)?.[1];
  return (
    <figure class="chart">
      <figcaption>
        {label}
        <strong>{props.last ?? (latest === undefined ? "–" : format(latest))}</strong>
      </figcaption>
      <div ref={ref} aria-hidden="true" />
    </figure>
  );
}
