/**
 * Bounds the work of a slot, and makes sure that no session is deferred for ever.
 *
 * Each operation has a small allowance of its own, so nobody can crowd out ordinary operations. Anything beyond that
 * comes from the slot's reserve. An operation that finds the reserve too low is deferred with the rest of its bundle:
 * they change nothing, their request ids are used up, and the client submits them again.
 *
 * One bundle of a slot has priority, which is a whole budget to itself. It is the slot's priority request, if there is
 * one. Otherwise priority goes to the session that has waited longest, but a faulty primary can spoil that.
 */
import type { Bundle } from "@narses/core";
import { ridState, type Session } from "../sessions/session.ts";
import type { Meter } from "./meter.ts";

/** An operation's own allowance is `workMax` divided by this. All replicas must use the same value. */
const ALLOWANCES_PER_BUDGET = 500;
/** The part of `workMax` that is left for other work beside the work that has priority. */
export const MINOR_SHARE: number = 1 / 4;

/** Returns whether the client signed this bundle before it knew of its session's deferral. */
const predatesDeferral = ({ deferral }: Session, { ackLow }: Bundle): boolean =>
  deferral !== undefined && ackLow < deferral.ridLast;

/** Returns whether executing this bundle would let it overtake deferred operations that must come first. */
export const wouldOvertake = (session: Session, bundle: Bundle): boolean =>
  bundle.fifo && predatesDeferral(session, bundle);

/** Records in the session how a bundle of slot `seq` has fared. */
export function noteDeferral(
  session: Session,
  bundle: Bundle,
  {
    seq,
    isDeferred,
    hadPriority,
  }: { readonly seq: number; readonly isDeferred: boolean; readonly hadPriority: boolean },
): void {
  if (predatesDeferral(session, bundle)) return;
  const sinceSeq = hadPriority ? seq : (session.deferral?.sinceSeq ?? seq);
  const ridLast = Math.min(bundle.ridFirst + bundle.operationCount - 1, session.highest);
  session.deferral = isDeferred ? { sinceSeq, ridLast } : undefined;
}

/** Returns the index of the bundle that has priority, if any has. */
export function priorityIn(
  bundles: readonly Bundle[],
  sessionOf: (bundle: Bundle) => Session | undefined,
): number | undefined {
  const requested = bundles.findIndex(({ claimsTurn }) => claimsTurn);
  if (requested >= 0) return requested;
  let priorityIndex: number | undefined;
  let oldest = Infinity;
  const seen = new Set<number>();
  for (const [index, bundle] of bundles.entries()) {
    const session = sessionOf(bundle);
    if (session?.deferral === undefined || seen.has(session.position)) continue;
    // Only a session's first bundle counts, because it could use up the request ids of a later one.
    seen.add(session.position);
    if (session.deferral.sinceSeq >= oldest || !canTakePriority(session, bundle)) continue;
    oldest = session.deferral.sinceSeq;
    priorityIndex = index;
  }
  return priorityIndex;
}

export class SlotWork {
  readonly #priorityIndex: number | undefined;
  readonly #meter: Meter;
  readonly #allowance: number;
  #priorityReserve: number;
  #commonReserve: number;

  /** With `sharers`, that many operations divide a minor share if it gives each more than the usual allowance. */
  constructor(meter: Meter, priorityIndex: number | undefined, sharers: number = Infinity) {
    this.#priorityIndex = priorityIndex;
    const { workMax } = meter;
    this.#meter = meter;
    this.#allowance = Math.floor(workMax / Math.min(ALLOWANCES_PER_BUDGET, sharers / MINOR_SHARE));
    this.#priorityReserve = workMax;
    this.#commonReserve = priorityIndex === undefined ? workMax : Math.floor(workMax * MINOR_SHARE);
  }

  /** Sets the meter for the next operation of the bundle at this index. */
  begin(index: number): void {
    const reserve = index === this.#priorityIndex ? this.#priorityReserve : this.#commonReserve;
    this.#meter.begin(Math.min(this.#meter.workMax, this.#allowance + reserve));
  }

  /** Takes from the reserve what that operation has used, whether or not it succeeded. */
  end(index: number): void {
    const drawn = Math.min(this.#meter.used, this.#meter.limit) - this.#allowance;
    if (drawn <= 0) return;
    if (index === this.#priorityIndex) this.#priorityReserve -= drawn;
    else this.#commonReserve -= drawn;
  }
}

/** Returns whether the bundle is sure to use up its priority. Any other could take it again in every slot. */
const canTakePriority = (session: Session, bundle: Bundle): boolean =>
  !predatesDeferral(session, bundle) &&
  ridState(session, bundle.ridFirst) === "new" &&
  (!bundle.fifo || bundle.ackLow === bundle.ridFirst - 1);
