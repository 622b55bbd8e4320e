/**
 * Bounds the work of a slot, and gives every session its turn.
 *
 * Each operation has a small allowance of its own, so nobody can crowd out ordinary operations. Anything beyond that
 * comes from the slot's reserve. An operation that finds the reserve too low is deferred with the rest of its bundle:
 * they change nothing, their request ids are used up, and the client submits them again.
 *
 * One bundle of a slot has the turn, which is a whole budget to itself. It is the bundle that claims the turn. Without a
 * claim, it belongs to the session that has waited longest, but a faulty primary can spoil that.
 */
import type { Bundle } from "@narses/core";
import { ridState, type Session } from "../sessions/session.ts";
import type { Meter } from "./meter.ts";

/** An operation's own allowance is `workMax` divided by this. All replicas must use the same value. */
const ALLOWANCES_PER_BUDGET = 500;
/** The part of `workMax` that is left for other work beside the work whose turn it is. */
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
  { seq, isDeferred, hadTurn }: { readonly seq: number; readonly isDeferred: boolean; readonly hadTurn: boolean },
): void {
  if (predatesDeferral(session, bundle)) return;
  const sinceSeq = hadTurn ? seq : (session.deferral?.sinceSeq ?? seq);
  const ridLast = Math.min(bundle.ridFirst + bundle.operationCount - 1, session.highest);
  session.deferral = isDeferred ? { sinceSeq, ridLast } : undefined;
}

/** Returns the index of the bundle that has the turn, if any has. */
export function turnIn(
  bundles: readonly Bundle[],
  sessionOf: (bundle: Bundle) => Session | undefined,
): number | undefined {
  const claim = bundles.findIndex(({ claimsTurn }) => claimsTurn);
  if (claim >= 0) return claim;
  let turn: number | undefined;
  let oldest = Infinity;
  const seen = new Set<number>();
  for (const [index, bundle] of bundles.entries()) {
    const session = sessionOf(bundle);
    if (session?.deferral === undefined || seen.has(session.position)) continue;
    // Only a session's first bundle counts, because it could use up the request ids of a later one.
    seen.add(session.position);
    if (session.deferral.sinceSeq >= oldest || !canTakeTurn(session, bundle)) continue;
    oldest = session.deferral.sinceSeq;
    turn = index;
  }
  return turn;
}

export class SlotWork {
  readonly #turn: number | undefined;
  readonly #meter: Meter;
  readonly #allowance: number;
  #reserveOfTurn: number;
  #commonReserve: number;

  /** With `sharers`, that many operations divide a minor share if it gives each more than the usual allowance. */
  constructor(meter: Meter, turn: number | undefined, sharers: number = Infinity) {
    this.#turn = turn;
    const { workMax } = meter;
    this.#meter = meter;
    this.#allowance = Math.floor(workMax / Math.min(ALLOWANCES_PER_BUDGET, sharers / MINOR_SHARE));
    this.#reserveOfTurn = workMax;
    this.#commonReserve = turn === undefined ? workMax : Math.floor(workMax * MINOR_SHARE);
  }

  /** Sets the meter for the next operation of the bundle at this index. */
  begin(index: number): void {
    const reserve = index === this.#turn ? this.#reserveOfTurn : this.#commonReserve;
    this.#meter.begin(Math.min(this.#meter.workMax, this.#allowance + reserve));
  }

  /** Takes from the reserve what that operation has used, whether or not it succeeded. */
  end(index: number): void {
    const drawn = Math.min(this.#meter.used, this.#meter.limit) - this.#allowance;
    if (drawn <= 0) return;
    if (index === this.#turn) this.#reserveOfTurn -= drawn;
    else this.#commonReserve -= drawn;
  }
}

/** Returns whether the bundle is sure to use up a turn. Any other could take the turn again in every slot. */
const canTakeTurn = (session: Session, bundle: Bundle): boolean =>
  !predatesDeferral(session, bundle) &&
  ridState(session, bundle.ridFirst) === "new" &&
  (!bundle.fifo || bundle.ackLow === bundle.ridFirst - 1);
