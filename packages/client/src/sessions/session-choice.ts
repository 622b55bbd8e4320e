/**
 * Chooses the client's session number. A session belongs to one process, which takes an unused number and counts its
 * requests from 1. The client asks the replicas how far they have executed, and anchors the number at that slot (see
 * `session-number.ts` in core).
 *
 * 1. The anchor must be an executed slot. The f + 1 highest answers include a correct one, so a correct replica has
 *    executed the (f + 1)-th highest. Any bundle signed from now on is ordered above it.
 * 2. The anchor should be recent, or the number may be at or below the floor of evicted sessions. At most f of a
 *    quorum's answers are false, so the anchor is no lower than the (f + 1)-th highest correct answer.
 * 3. A number that is too high or too low opens no session. The bundle is answered with EVICTED or not at all, and is
 *    never executed twice.
 * 4. Two processes with the same key and anchor differ in up to 20 random bits. If those match too, their request
 *    ids collide. Each id still executes once, and the other operation is answered with ALREADY_EXECUTED.
 */
import { seqNum, SESSION_ANCHORS, sessionNumber, SESSIONS_PER_ANCHOR, type Quorums } from "@narses/core";

/** A replica's answer to the control call `session`. */
export interface SessionAnswer {
  /** The last slot that the replica executed. */
  readonly seq: number;
  /** Whether the replica considers the named session usable. It is undefined if the call named no session. */
  readonly open: boolean | undefined;
  /** The latest epoch that the replica knows. It is undefined in the first epoch. */
  readonly epoch: number | undefined;
}

/** Parses a replica's answer. Returns a description of the problem if no correct replica would send it. */
export function parseSessionAnswer(value: unknown): SessionAnswer | string {
  if (typeof value !== "object" || value === null) return "not an object";
  const { seq, open, epoch } = value as { seq?: unknown; open?: unknown; epoch?: unknown };
  if (typeof seq !== "number" || !Number.isSafeInteger(seq) || seq < 0 || seq >= SESSION_ANCHORS)
    return "seq must be a slot";
  if (open !== undefined && typeof open !== "boolean") return "open must be true or false";
  if (epoch !== undefined && (typeof epoch !== "number" || !Number.isSafeInteger(epoch)))
    return "epoch must be a number";
  return { seq, open, epoch };
}

/**
 * Returns a new session number, given the answers of at least a quorum of distinct replicas. `random` must be below
 * `SESSIONS_PER_ANCHOR`.
 */
export function chooseSession(answers: readonly SessionAnswer[], quorums: Quorums, random: number): number {
  const highest = answers.map((answer) => answer.seq).sort((a, b) => b - a);
  return sessionNumber(seqNum(highest[quorums.weak - 1] ?? 0), random);
}

/** Returns true if f + 1 replicas, and so at least one correct replica, report the session as evicted. */
export function isEvicted(answers: readonly SessionAnswer[], quorums: Quorums): boolean {
  return answers.filter(({ open }) => open === false).length >= quorums.weak;
}

export function randomPart(): number {
  const [word] = globalThis.crypto.getRandomValues(new Uint32Array(1));
  return (word ?? 0) % SESSIONS_PER_ANCHOR;
}
