/** Places the arrows of a sequence diagram. A place runs from 0 at the left edge to 1 at the right edge. */
import type { Arrow } from "../src/gateway/api.ts";

export interface Layout {
  readonly placed: readonly { readonly arrow: Arrow; readonly start: number; readonly end: number }[];
  /** The labels of the axis, in milliseconds since the first message. */
  readonly ticks: readonly { readonly at: number; readonly ms: number }[];
}

const beganMs = ({ sentMs, receivedMs }: Arrow): number => sentMs ?? receivedMs ?? 0;
const endedMs = ({ sentMs, receivedMs }: Arrow): number => receivedMs ?? sentMs ?? 0;

/** Draws time to scale. */
export function byTime(arrows: readonly Arrow[]): Layout {
  const times = arrows.flatMap((arrow) => [beganMs(arrow), endedMs(arrow)]);
  const first = Math.min(...times);
  const span = Math.max(1, Math.max(...times) - first);
  return {
    placed: arrows.map((arrow) => ({
      arrow,
      start: (beganMs(arrow) - first) / span,
      end: (endedMs(arrow) - first) / span,
    })),
    ticks: [
      { at: 0, ms: 0 },
      { at: 1, ms: span },
    ],
  };
}

/** The share of its column that an arrow crosses. */
const ARROW_SHARE = 0.72;

/**
 * Gives each broadcast a column, in the order of sending. In a view change the pauses are much longer than the
 * messages take, so arrows that are drawn to scale stand upright and cover each other.
 */
export function byStep(arrows: readonly Arrow[]): Layout {
  const steps = new Map<string, Arrow[]>();
  for (const arrow of arrows.toSorted((a, b) => beganMs(a) - beganMs(b))) {
    const key = `${arrow.type} ${arrow.from}`;
    steps.set(key, [...(steps.get(key) ?? []), arrow]);
  }
  const columns = [...steps.values()];
  const first = Math.min(...arrows.map(beganMs));
  return {
    placed: columns.flatMap((own, i) =>
      own.map((arrow) => ({ arrow, start: i / steps.size, end: (i + ARROW_SHARE) / steps.size })),
    ),
    ticks: columns.map((own, i) => ({ at: i / steps.size, ms: Math.min(...own.map(beganMs)) - first })),
  };
}
