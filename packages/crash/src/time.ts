/**
 * Keeps a wrong clock from moving the agreed time, which never goes back. Voters compare clocks before they elect a
 * leader. These two rules cover a clock that goes wrong afterwards:
 * - A leader resigns when its wall clock is set, before it stamps a batch with the new time.
 * - A follower does not vote for a proposal from the future, and ignores a leader that is stuck behind one.
 */
import type { Batch, EngineConfig, SeqNum } from "@narses/core";

/** The part of a replica's state that the time rules use. */
export interface OwnTime {
  readonly config: EngineConfig;
  readonly role: string;
  readonly wallMs: number;
  /** The wall clock minus the monotonic clock, at the last tick before this replica became leader. */
  clockOffsetMs: number | undefined;
  /** The last proposal that this replica refused for its time. `term` is the leader's term or ballot. */
  refusedTime: { readonly term: number; readonly seq: SeqNum; readonly timestampMs: number } | undefined;
  /** The term or ballot whose leader inherited a refused proposal. Its times are not checked. */
  uncheckedTerm: number | undefined;
}

interface Proposed {
  readonly seq: SeqNum;
  readonly batch: Batch | undefined;
}

/** Returns why this replica must resign, if it leads and its wall clock was set since the election. */
export function clockJump(r: OwnTime, monotonicMs: number | undefined): string | undefined {
  if (monotonicMs === undefined) return undefined;
  const offsetMs = r.wallMs - monotonicMs;
  if (r.role !== "leader" || r.clockOffsetMs === undefined) r.clockOffsetMs = offsetMs;
  const jumpMs = offsetMs - r.clockOffsetMs;
  if (r.config.quorums.n === 1 || Math.abs(jumpMs) <= r.config.parameters.timestampPrecisionMs) return undefined;
  const distance = `${(Math.abs(jumpMs) / 1_000).toFixed(1)} s ${jumpMs < 0 ? "back" : "forward"}`;
  return `this replica's clock was set ${distance} while it led, so it resigns; check this machine's time service`;
}

const isAhead = (r: OwnTime, timestampMs: number): boolean =>
  timestampMs - r.wallMs > r.config.parameters.timestampPrecisionMs;

/** Returns whether the refused proposal is still from the future, and is not among the slots up to `decided`. */
const isStillRefused = (r: OwnTime, decided: number): boolean =>
  r.refusedTime !== undefined && r.refusedTime.seq > decided && isAhead(r, r.refusedTime.timestampMs);

/**
 * Returns the leading proposals of a leader's message that may be voted for. The slots up to `decided` are not checked.
 *
 * It returns undefined if the whole message must be ignored, because the leader can decide nothing until the refused
 * proposal is accepted. The leader then loses its quorum, and the followers elect another.
 */
export function timely<P extends Proposed>(
  r: OwnTime,
  { term, decided }: { readonly term: number; readonly decided: number },
  proposals: readonly P[],
): readonly P[] | undefined {
  if (term === r.uncheckedTerm) return proposals;
  const isStuck = r.refusedTime?.term === term && isStillRefused(r, decided);
  const at = proposals.findIndex(({ seq, batch }) => seq > decided && isAhead(r, batch?.timestampMs ?? 0));
  const refused = proposals[at];
  if (isStuck) {
    const before = refused === undefined ? proposals : proposals.slice(0, at);
    return before.length === 0 ? undefined : before;
  }
  if (refused?.batch === undefined) return proposals;
  const { seq } = refused;
  const { timestampMs } = refused.batch;
  if (r.refusedTime?.seq === seq && r.refusedTime.timestampMs === timestampMs) {
    // A later leader has inherited the proposal. It may be decided already, so no leader can ever drop it.
    r.uncheckedTerm = term;
    r.refusedTime = undefined;
    return proposals;
  }
  r.refusedTime = { term, seq, timestampMs };
  return proposals.slice(0, at);
}

/** Describes a refused proposal for `status` and `why`. The text completes the words "the replica waits for". */
export function refusedTimeText(r: OwnTime, commit: SeqNum): string | undefined {
  if (r.refusedTime === undefined || !isStillRefused(r, commit)) return undefined;
  const { seq, timestampMs } = r.refusedTime;
  const seconds = ((timestampMs - r.wallMs) / 1_000).toFixed(1);
  return `a clock to be set, here or at the leader: it refuses slot ${seq}, whose time is ${seconds} s ahead of its clock`;
}
