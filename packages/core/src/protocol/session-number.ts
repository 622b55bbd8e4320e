/**
 * Defines session numbers. A client builds its own number from a slot that it knows to be executed (the anchor) and
 * some random bits. The random bits keep two processes with the same key and anchor from sharing a session.
 *
 * A number can open a session only in a slot above its anchor, so no number can run ahead of the cluster. Session 0 is
 * anchored at genesis.
 */
import type { SeqNum } from "./ids.ts";

/** The number of sessions per anchor. It keeps the session numbers of the first 2^33 slots below 2^53. */
export const SESSIONS_PER_ANCHOR: number = 1 << 20;

/**
 * Builds a session number from its anchor and its random part.
 * @throws RangeError if the random part is out of range, or the result is not a safe integer.
 */
export function sessionNumber(anchor: SeqNum, random: number): number {
  const number = anchor * SESSIONS_PER_ANCHOR + random;
  if (!Number.isSafeInteger(number) || !Number.isSafeInteger(random) || random < 0 || random >= SESSIONS_PER_ANCHOR) {
    throw new RangeError(
      `no session number has anchor ${anchor} and random part ${random} (below ${SESSIONS_PER_ANCHOR})`,
    );
  }
  return number;
}

/** Returns the anchor of a session number. The number can open a session only in later slots. */
export const sessionAnchor = (session: number): SeqNum => Math.floor(session / SESSIONS_PER_ANCHOR) as SeqNum;
