/**
 * The view synchroniser decides which view this replica is in, when it joins another, and how long it waits. It sees no
 * batches and sends nothing. Every change of view goes through this file, except that recover.ts and amnesia.ts restore
 * the view after a restart. The contract follows Bravo, Chockler and Gotsman, "Making Byzantine consensus live" (DISC
 * 2020). PBFT's VIEW-CHANGE is their WISH.
 *
 * T is `requestTimeoutTicks`, T′ is `viewChangeTimeoutTicks` and k is `backoff`. A view v has three phases:
 * - Asked: this replica has sent VIEW-CHANGE(v), and has durably promised never to vote below v again. Fewer than a
 *   quorum have asked for v or a later view.
 * - Entered: a quorum has asked. The new-view timer T′·2^k runs, and when it expires the replica asks for v + 1.
 * - Active: NEW-VIEW(v) is installed. The replica votes and watches the primary (suspicion.ts).
 *
 * The contract assumes at most f faulty replicas, delays of at most Δ after GST, and a STATUS at intervals of s while a
 * view is not active.
 * 1. Monotonicity: `view` never falls, and `active` ends only with a move to a higher view.
 * 2. Validity: `view` rises to v only if this replica asked for v itself, for a stated reason, or some correct replica
 *    is in v or beyond. The join rule takes the (f + 1)-th highest view among the other replicas, so f Byzantine
 *    replicas move nobody, whatever views they name.
 * 3. Bounded memory: one number is kept per sender, the highest view that it asked for.
 * 4. Joint entry: once f + 1 correct replicas are in v or beyond, every correct replica is there 3Δ + 2s later.
 *    Likewise, once one correct replica has entered v, every other enters it too, unless it moves on in the meantime.
 * 5. Progress: when f + 1 correct replicas ask to leave v, every correct replica leaves it.
 * 6. Growth: each view that begins too late or serves nothing doubles this replica's timeouts, up to a factor of
 *    2^backoffExponentMax. Let C be the time that a correct primary needs to execute something. After at most ⌈log2((C
 *    + 3Δ + s) / min(T, T′))⌉ wasted views, all correct replicas overlap for longer than C in a view with a correct
 *    primary. The largest Δ for which this holds is T′·2^backoffExponentMax.
 * 7. Recovery: each executed slot that the new view itself proposed halves k, provided that twice the time it took fits
 *    into the smaller timeouts. After an outage of any length, k is back to what the network allows within
 *    log2(backoffExponentMax) + 1 slots.
 */
import type { EngineConfig, View } from "@narses/core";

export interface Synchroniser {
  view: View;
  /**
   * False from asking for `view` until its NEW-VIEW is installed. No PRE-PREPARE, PREPARE or COMMIT is sent meanwhile.
   */
  active: boolean;
  /**
   * The tick at which a quorum of VIEW-CHANGEs for `view` or later was first held. It is undefined before that, and
   * while the view is active.
   */
  quorumTick: number | undefined;
  /** The backoff exponent k. Timeouts are multiplied by 2^k. */
  backoff: number;
}

/** The part of the configuration that the synchroniser needs. */
type Config = Pick<EngineConfig, "quorums" | "parameters">;

export const freshSynchroniser = (view: View, active: boolean): Synchroniser => ({
  view,
  active,
  quorumTick: undefined,
  backoff: 0,
});

/** Leaves every view below `target`. Returns false if this replica is already in `target` or beyond. */
export function ask(s: Synchroniser, target: View): boolean {
  if (target <= s.view) return false;
  s.view = target;
  s.active = false;
  s.quorumTick = undefined;
  return true;
}

/**
 * Activates `view` because its NEW-VIEW is installed.
 * @throws RangeError when `view` is below the current view, or is already active.
 */
export function begin(s: Synchroniser, view: View): void {
  if (view < s.view || (view === s.view && s.active))
    throw new RangeError(`view ${view} cannot begin in view ${s.view}`);
  s.view = view;
  s.active = true;
  s.quorumTick = undefined;
}

/**
 * Applies the join rule and returns the view to ask for, if any. `others` holds the highest view that each other
 * replica has asked for.
 */
export function viewToJoin(s: Synchroniser, config: Config, others: readonly View[]): View | undefined {
  const target = [...others].sort((a, b) => b - a)[config.quorums.weak - 1];
  return target !== undefined && target > s.view ? target : undefined;
}

/**
 * Starts the new-view timer once a quorum has asked for the current view or a later one. `asked` holds the highest view
 * that each replica has asked for, including this replica.
 */
export function considerEntry(s: Synchroniser, config: Config, asked: readonly View[], tick: number): void {
  if (s.active || s.quorumTick !== undefined) return;
  if (asked.filter((view) => view >= s.view).length >= config.quorums.strong) s.quorumTick = tick;
}

/**
 * Returns the ticks until the NEW-VIEW is overdue, or undefined if the view is active or no quorum has asked for it.
 */
export function newViewTicksLeft(s: Synchroniser, config: Config, tick: number): number | undefined {
  if (s.active || s.quorumTick === undefined) return undefined;
  return s.quorumTick + scaled(s, config.parameters.viewChangeTimeoutTicks) - tick;
}

/** Applies the current backoff to a timeout. */
export const scaled = (s: Pick<Synchroniser, "backoff">, ticks: number): number => ticks * 2 ** s.backoff;

/** Doubles the timeouts after a wasted view, one that did not begin in time or served nothing for a whole timeout. */
export function lengthen(s: Synchroniser, config: Config): void {
  s.backoff = Math.min(s.backoff + 1, config.parameters.backoffExponentMax);
}

/**
 * Reduces the backoff after a slot that this view proposed was executed, `took` ticks after its proposal. The timeouts
 * shrink only if twice `took` still fits into them. Otherwise they would be too short again at once, and a view would
 * be wasted every few slots.
 */
export function shorten(s: Synchroniser, config: Config, took: number): void {
  const smaller = Math.floor(s.backoff / 2);
  const { requestTimeoutTicks, viewChangeTimeoutTicks } = config.parameters;
  if (2 * took <= Math.min(requestTimeoutTicks, viewChangeTimeoutTicks) * 2 ** smaller) s.backoff = smaller;
}
