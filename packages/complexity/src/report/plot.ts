/** Draws one cost against the number of replicas as SVG. A plotting library would be larger than the whole package. */
import type { CostName, Protocol, Row } from "../costs.ts";

const AREA = { left: 78, right: 440, top: 16, bottom: 250 } as const;
/** Labels of the x axis that are closer than this many pixels are left out. */
const LABEL_GAP = 24;

/** The colours suit colour-blind readers. Curves often coincide, so each has its own dashes and size of ring too. */
export const STYLES: Readonly<Record<Protocol, { colour: string; dashes: string; radius: number }>> = {
  pbft: { colour: "#0072b2", dashes: "none", radius: 3 },
  linear: { colour: "#d55e00", dashes: "8 5", radius: 5.5 },
  raft: { colour: "#009e73", dashes: "none", radius: 3 },
  paxos: { colour: "#cc79a7", dashes: "2 5", radius: 5.5 },
};

export const grouped = (value: number): string => value.toLocaleString("en-US");

type Scale = (value: number) => number;

/** A scale with a single value puts it in the middle. */
function scaleOf(low: number, high: number, from: number, to: number, transform: Scale): Scale {
  const span = transform(high) - transform(low);
  return (value) => {
    const share = span === 0 ? 0.5 : (transform(value) - transform(low)) / span;
    return Math.round(10 * (from + share * (to - from))) / 10;
  };
}

/** Delays are small and do not grow, so their axis is linear. The others have a tick at each power of ten. */
function ticksOf(values: readonly number[], isLinear: boolean): number[] {
  if (isLinear) return Array.from({ length: Math.max(...values) + 2 }, (_, tick) => tick);
  const low = Math.floor(Math.log10(Math.min(...values)));
  const high = Math.floor(Math.log10(Math.max(...values))) + 1;
  return Array.from({ length: high - low + 1 }, (_, step) => 10 ** (low + step));
}

function labelsOf(sizes: readonly number[], x: Scale): string[] {
  let lastAt = -Infinity;
  return sizes.flatMap((n) => {
    if (x(n) - lastAt < LABEL_GAP) return [];
    lastAt = x(n);
    return `<text x="${x(n)}" y="${AREA.bottom + 18}" text-anchor="middle">${n}</text>`;
  });
}

/** Returns undefined if the cost is zero in every row. A logarithmic axis has no place for the rows in which it is. */
export function plotOf(all: readonly Row[], cost: CostName, title: string): string | undefined {
  const rows = all.filter(({ counted }) => counted[cost] > 0).sort((a, b) => a.n - b.n);
  if (rows.length === 0) return undefined;
  const isLinear = cost === "delays";
  const sizes = [...new Set(rows.map(({ n }) => n))];
  const ticks = ticksOf(
    rows.map(({ counted }) => counted[cost]),
    isLinear,
  );
  const x = scaleOf(Math.min(...sizes), Math.max(...sizes), AREA.left + 14, AREA.right - 14, Math.log);
  const y = scaleOf(Math.min(...ticks), Math.max(...ticks), AREA.bottom, AREA.top, isLinear ? Number : Math.log);
  const grid = ticks.map(
    (tick) =>
      `<path d="M${AREA.left} ${y(tick)}H${AREA.right}" stroke="#ddd"/>` +
      `<text x="${AREA.left - 6}" y="${y(tick) + 4}" text-anchor="end">${tick >= 1e6 ? `${tick / 1e6} M` : grouped(tick)}</text>`,
  );
  const curves = [...new Set(rows.map(({ protocol }) => protocol))].map((protocol) => {
    const { colour, dashes, radius } = STYLES[protocol];
    const own = rows.filter((row) => row.protocol === protocol);
    const points = own.map(({ n, closedForm }) => `${x(n)},${y(closedForm[cost])}`).join(" ");
    const rings = own.map(
      ({ n, counted }) =>
        `<circle cx="${x(n)}" cy="${y(counted[cost])}" r="${radius}"><title>n = ${n}: ${grouped(counted[cost])}</title></circle>`,
    );
    const line = `<polyline points="${points}" stroke-dasharray="${dashes}" fill="none"/>`;
    return `<g stroke="${colour}" stroke-width="2" fill="transparent">${line}${rings.join("")}</g>`;
  });
  const axis = `${title} per batch${isLinear ? "" : " (log scale)"}`;
  return [
    `<svg viewBox="0 0 450 296" role="img" aria-label="${title} per batch against the number of replicas" font-size="12">`,
    ...grid,
    ...labelsOf(sizes, x),
    ...curves,
    `<text x="${(AREA.left + AREA.right) / 2}" y="290" text-anchor="middle">replicas, n (log scale)</text>`,
    `<text transform="translate(14 ${(AREA.top + AREA.bottom) / 2}) rotate(-90)" text-anchor="middle">${axis}</text>`,
    "</svg>",
  ].join("\n");
}
