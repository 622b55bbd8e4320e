/**
 * Validates the timestamps of proposals, and detects a wrong local clock.
 *
 * The primary stamps each batch with its own clock, whatever timestamps it saw before. Every backup whose clock is
 * within the precision then accepts the batch, even after all clocks were set back. A backup votes for a fresh proposal
 * only if its time is plausible on the backup's own clock, allowing for delay and skew (proposer-based timestamps, as
 * in CometBFT). A batch that a certificate carries over was checked before and is not checked again. Execution raises a
 * timestamp to that of the previous block if it is lower, so block time never falls.
 *
 * A replica that refuses what the others accept has a wrong clock itself. It reports this, because its votes are
 * missing until the clock is set. A replica that refuses one primary after another while nothing is decided also
 * reports it. In that case too many clocks disagree, and its own may or may not be the wrong one.
 */
import type { Batch, SeqNum } from "@narses/core";
import type { OwnClock, Refused, Slot } from "../state/types.ts";
import { matchingVotes } from "../state/slots.ts";
import { emit, primary, type Replica, weak } from "../state/state.ts";
import { scaled } from "../state/synchroniser.ts";

/** The minimum number of ticks between two warnings about the local clock. */
const WARNING_TICKS = 6_000;

export const freshClock = (): OwnClock => ({
  contradicted: undefined,
  behindMs: undefined,
  warnedTick: undefined,
  refusals: undefined,
});

/**
 * Returns what is wrong with the timestamp of a fresh proposal that has just arrived, if anything. It changes nothing.
 */
export function checkTime(r: Replica, { timestampMs }: Batch): string | undefined {
  const { timestampPrecisionMs, timestampDelayMs } = r.config.parameters;
  const ahead = timestampMs - r.wallMs;
  if (ahead > timestampPrecisionMs)
    return `timestamp is ${ahead} ms ahead of the clock here, at most ${timestampPrecisionMs} are accepted`;
  const allowed = scaled(r, timestampDelayMs) + timestampPrecisionMs;
  return -ahead > allowed
    ? `timestamp is ${-ahead} ms behind the clock here, at most ${allowed} are accepted`
    : undefined;
}

/**
 * Returns whether this replica has refused f + 1 primaries, so at least one correct one, since the last decision. It
 * must also have moved to a later view. That matters when f + 1 is 1, because a single refusal may be due to a pause of
 * this process.
 */
const isStuck = (r: Replica): boolean =>
  r.clock.refusals !== undefined && r.clock.refusals.primaries.size >= weak(r) && r.view > r.clock.refusals.first;

/**
 * Records that a fresh proposal's timestamp agreed with the local clock. While nothing can be decided, one primary that
 * agrees is not enough to withdraw the warning.
 */
export function noteAccepted(r: Replica): void {
  r.clock.contradicted = undefined;
  if (!isStuck(r)) r.clock.behindMs = undefined;
}

/** Records that a proposal was refused for its timestamp. Other replicas may still accept it. */
export function noteRefused(r: Replica, slot: Slot, batch: Batch): void {
  const { refused } = slot;
  const again = refused?.view === r.view && refused.digest === batch.digest;
  slot.refused = {
    view: r.view,
    digest: batch.digest,
    behindMs: batch.timestampMs - r.wallMs,
    sinceTick: again ? refused.sinceTick : r.tick,
  };
  r.clock.refusals ??= { first: r.view, primaries: new Set() };
  r.clock.refusals.primaries.add(primary(r));
  if (isStuck(r)) warn(r, slot.seq, slot.refused);
}

/**
 * Clears the refusals after a decision. A quorum accepts some timestamps, so a replica that refuses them will learn
 * from the votes that its clock is wrong.
 */
export function noteDecided(r: Replica): void {
  if (isStuck(r)) r.clock.behindMs = undefined;
  r.clock.refusals = undefined;
}

/**
 * Checks whether f + 1 other backups prepared, or a quorum decided, a proposal that this replica refused. At least one
 * of them is correct. If that happens again a request timeout later, the replica warns about its clock.
 */
export function considerClock(r: Replica, slot: Slot): void {
  const { refused } = slot;
  if (refused === undefined) return;
  const decided = slot.committed?.digest === refused.digest;
  if (!decided && matchingVotes(slot.prepares, refused.view, refused.digest).length < weak(r)) return;
  r.clock.contradicted ??= { seq: slot.seq, tick: r.tick };
  const { seq, tick } = r.clock.contradicted;
  if (slot.seq === seq || r.tick - tick < r.config.parameters.requestTimeoutTicks) return;
  warn(r, slot.seq, refused);
}

function warn(r: Replica, seq: SeqNum, { behindMs }: Refused): void {
  r.clock.behindMs = behindMs;
  if (r.clock.warnedTick !== undefined && r.tick - r.clock.warnedTick < WARNING_TICKS) return;
  r.clock.warnedTick = r.tick;
  emit(r, { type: "clock-off", seq, behindMs });
}

/** Describes a clock problem for `status` and `why`, if there is one. */
export function clockSentence(r: Replica): string | undefined {
  const { behindMs } = r.clock;
  if (behindMs === undefined) return undefined;
  const distance = `${(Math.abs(behindMs) / 1_000).toFixed(1)} s ${behindMs < 0 ? "ahead of" : "behind"}`;
  if (!isStuck(r)) return `this replica's clock to be set: it is ${distance} the others, whose proposals it refuses`;
  return `clocks to be set, here or elsewhere: this replica's is ${distance} the last primary it refused, and nothing is decided`;
}
