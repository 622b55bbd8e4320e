/**
 * Runs the application's timers even when no client submits anything. The primary then proposes an empty batch, whose
 * timestamp triggers the work. A backup holds the primary responsible for due work as it does for a request. Its timer
 * starts once the work is due on every clock that is within the precision.
 */
import { canProposeEmpty, propose } from "./request.ts";
import { isPrimary, type Replica } from "../state/state.ts";

/**
 * Records the application's next deadline as of the last executed slot. Every replica that has executed that slot sees
 * the same deadline.
 */
export function onDue(r: Replica, atMs: number | undefined): void {
  r.due = atMs === undefined ? undefined : { atMs, owedTick: undefined };
}

/** Returns whether a slot with this timestamp would find work due. */
export const isDueAt = ({ due }: Pick<Replica, "due">, timestampMs: number): boolean =>
  due !== undefined && due.atMs <= timestampMs;

/** Restarts the timer after a slot with this timestamp has run as much of the due work as it could. */
export function noteDone(r: Replica, timestampMs: number): void {
  if (r.due !== undefined && isDueAt(r, timestampMs)) r.due.owedTick = undefined;
}

/**
 * Proposes an empty batch for due work, or starts the backup's timer. It runs once per tick, so work that is always due
 * costs at most one slot per tick.
 */
export function dueTick(r: Replica): void {
  if (r.due === undefined) return;
  if (isPrimary(r)) {
    if (isDueAt(r, r.wallMs) && canProposeEmpty(r)) propose(r, []);
  } else if (isDueAt(r, r.wallMs - r.config.parameters.timestampPrecisionMs)) r.due.owedTick ??= r.tick;
}
