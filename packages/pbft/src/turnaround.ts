/**
 * Judges the primary by the speed of the cluster (after Prime's turnaround test, with commit times in place of pings).
 *
 * A correct primary needs a round trip, a sync and at most one commit time to propose a relayed bundle. Time in which
 * it takes longer adds to a debt, and other time slowly pays the debt off. A large debt leads to a complaint. No peer
 * reports a measurement, so none can forge one.
 */
import type { Bundle, EngineStatus } from "@narses/core";
import { seqNum, TICK_MS } from "@narses/core";
import { isLinear } from "./collector.ts";
import { isLarge, ticksOnLink } from "./link.ts";
import { isLoaded, noteLoad } from "./load.ts";
import { skipsClient } from "./pick.ts";
import type { Slot, Suspicion, Turnaround, Waited } from "./records.ts";
import { highWatermark, isPrimary, n, primary, type Replica } from "./state.ts";
import { scaled } from "./synchroniser.ts";

/** The primary may take these ticks plus `COMMIT_FACTOR` commit times. */
const FLOOR_TICKS = 3;
const COMMIT_FACTOR = 3;
const SAMPLES_KEPT = 8;
const REPAID_PER_TICK = 0.25;
/** The allowance doubles this often whenever this rule has ended a view, in case every primary is as slow. */
const TOLERANCE_STEP = 2;
const TOLERANCE_MAX = 8;
/** The allowance halves after a minute in which half of it was enough, and after half an hour in any case. */
const CALM_TICKS = 6_000;
const TOLERATED_TICKS_MAX = 180_000;
/** The longest time that a relayed bundle is assumed to wait behind earlier ones. */
const BACKLOG_TICKS_MAX = 20;
/** The smoothed wait is forgotten when nothing has waited for this long. */
const FORGET_TICKS = 500;

export const freshTurnaround = (tick: number): Turnaround => ({
  prepares: [],
  commits: [],
  directCommits: [],
  slowSlots: 0,
  needsDirect: false,
  relayed: new Map(),
  skipped: undefined,
  deliveredTick: tick,
  seemsSlow: false,
  debt: 0,
  chargedTick: tick,
  forProposals: { ticks: 0, smoothed: 0, tick },
  forVotes: { ticks: 0, smoothed: 0, tick },
});

// ── measuring ────────────────────────────────────────────────────────────────────────────────────────────────────

/** A short sample counts, because the primary can lengthen some. The shortest may be due to a stall of this replica. */
const typical = (samples: readonly number[]): number =>
  [...samples].sort((a, b) => a - b)[samples.length > SAMPLES_KEPT / 2 ? 1 : 0] ?? Infinity;

const commitTicks = ({ watch: { turnaround } }: Replica): number =>
  Math.min(typical(turnaround.commits), typical(turnaround.directCommits));

const expected = (ticks: number): number => FLOOR_TICKS + COMMIT_FACTOR * ticks;
const allowed = (r: Replica, ticks: number): number => scaled(r, expected(ticks)) * 2 ** r.tolerance.steps;

/** Times a slot that has just been decided. A slot without a proposal here shows no reason for the primary to be slow. */
export function noteCommit(r: Replica, { seq, proposal, committed }: Slot): void {
  if (committed?.view !== r.view || seq <= r.newViewMaxSeq) return;
  const { turnaround } = r.watch;
  const sinceTick = proposal?.sinceTick ?? r.tick;
  const add = (samples: readonly number[], tick: number): number[] =>
    [...samples, tick - sinceTick].slice(-SAMPLES_KEPT);
  turnaround.prepares = add(turnaround.prepares, proposal?.preparedTick ?? r.tick);
  turnaround.commits = add(turnaround.commits, r.tick);
  if (proposal?.isDirect === true) {
    turnaround.directCommits = add(turnaround.directCommits, r.tick);
    turnaround.needsDirect = false;
  } else if (r.tick - sinceTick > 2 * FLOOR_TICKS) {
    turnaround.slowSlots++;
    turnaround.needsDirect = true;
  }
}

/** Starts to time a bundle that is being relayed. Its time on a narrow link does not count. */
export function awaitProposal({ watch: { turnaround }, tick }: Replica, { digest, bytes }: Bundle): void {
  // A faster link has no such backlog, so the primary must not be able to save one up.
  const backlogTicks = Math.min(BACKLOG_TICKS_MAX, Math.max(0, turnaround.deliveredTick - tick));
  turnaround.deliveredTick = tick + backlogTicks + ticksOnLink(bytes.length);
  turnaround.relayed.set(digest, Math.floor(turnaround.deliveredTick));
}

/** Takes a complete proposal. `announcedTick` is when the primary named its bundles. */
export function noteServed(r: Replica, bundles: readonly Bundle[], announcedTick: number): void {
  const { turnaround } = r.watch;
  const gatheringTicks = r.tick - announcedTick;
  noteLoad(r, bundles, gatheringTicks > FLOOR_TICKS);
  countSkip(r, bundles);
  let largeBytes = 0;
  let largeSinceTick = announcedTick;
  for (const bundle of bundles) {
    turnaround.relayed.delete(bundle.digest);
    if (!isLarge(r, bundle)) continue;
    largeBytes += bundle.bytes.length;
    largeSinceTick = Math.min(largeSinceTick, r.waiting.get(bundle.digest)?.sinceTick ?? r.tick);
  }
  if (largeBytes === 0 || r.config.parameters.proposalDelayTicksMax === 0) return;
  const allowance = allowed(r, commitTicks(r));
  turnaround.seemsSlow = announcedTick - largeSinceTick > allowance;
  // A primary could name its bundles in time and supply them late.
  if (gatheringTicks > 2 * (allowance + ticksOnLink(largeBytes * (n(r) - 1)))) charge(r, announcedTick);
}

/** Counts a proposal that a correct primary would not have made while it held the oldest relayed bundle. */
function countSkip(r: Replica, bundles: readonly Bundle[]): void {
  const { turnaround } = r.watch;
  const [digest] = turnaround.relayed.keys();
  const bundle = digest && r.waiting.get(digest)?.bundle;
  if (bundle === undefined || !isOverdue(r, owedProposal(r)) || !skipsClient(r, bundles, bundle.client)) return;
  turnaround.skipped = { digest: bundle.digest, proposals: skips(r) + 1 };
}

function skips({ watch: { turnaround } }: Replica): number {
  const { skipped, relayed } = turnaround;
  return skipped !== undefined && relayed.has(skipped.digest) ? skipped.proposals : 0;
}

// ── judging ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** Something that the primary owes, with the time that the other replicas need for a comparable step. */
interface Owed {
  readonly sinceTick: number;
  readonly usualTicks: number;
}

const isOverdue = (r: Replica, owed: Owed | undefined): boolean =>
  owed !== undefined && r.tick - owed.sinceTick > allowed(r, owed.usualTicks);

function owedProposal(r: Replica): Owed | undefined {
  const [sinceTick] = r.watch.turnaround.relayed.values();
  return sinceTick === undefined ? undefined : { sinceTick, usualTicks: commitTicks(r) };
}

/**
 * In linear mode the primary owes the next certificate. Otherwise it could make commits slow by serving one backup late
 * and holding back its own COMMIT. Distance has the same effect, so that counts only while a peer complains too.
 */
function owedVote(r: Replica, hasWitness: boolean): Owed | undefined {
  const slot = r.slots.get(seqNum(r.handed + 1));
  if (slot?.proposal?.view !== r.view) return undefined;
  const { sinceTick, preparedTick } = slot.proposal;
  if (isLinear(r)) return { sinceTick: preparedTick ?? sinceTick, usualTicks: commitTicks(r) };
  if (!hasWitness || preparedTick === undefined || slot.commits.get(primary(r))?.view === r.view) return undefined;
  return { sinceTick: preparedTick, usualTicks: typical(r.watch.turnaround.prepares) };
}

/** An operator who has raised either timeout wants as much more patience here. */
const debtMax = ({ config: { parameters: p } }: Replica): number =>
  Math.max(1.5 * p.requestTimeoutTicks, 3 * p.proposalDelayTicksMax);

/** Adds the time since `sinceTick` to the debt, except for what was added or excused before. */
function charge(r: Replica, sinceTick: number): void {
  if (r.config.parameters.proposalDelayTicksMax === 0) return;
  const { turnaround } = r.watch;
  turnaround.debt = Math.min(debtMax(r), turnaround.debt + r.tick - Math.max(sinceTick, turnaround.chargedTick));
  turnaround.chargedTick = r.tick;
}

/** Load explains a queue, but not a skipped turn. One pipeline of proposals may be older than the relay. */
const isQueueing = (r: Replica): boolean => isLoaded(r) && skips(r) <= r.config.parameters.pipelineDepth;

const isExcused = (r: Replica): boolean =>
  isQueueing(r) || r.behindTick === r.tick || r.transfer !== undefined || r.watch.proposedSeq >= highWatermark(r);

/** Runs on every tick of an active view. `hasWitness` is true while a peer finds the primary slow. */
export function turnaroundTick(r: Replica, ticks: number, hasWitness: boolean): void {
  const { turnaround } = r.watch;
  const proposal = owedProposal(r);
  const vote = isPrimary(r) ? undefined : owedVote(r, hasWitness);
  noteWait(r, turnaround.forProposals, proposal);
  noteWait(r, turnaround.forVotes, vote);
  const overdue = [proposal, vote].find((owed) => isOverdue(r, owed));
  if (isExcused(r)) turnaround.chargedTick = r.tick;
  if (overdue !== undefined && !isExcused(r)) charge(r, overdue.sinceTick);
  else turnaround.debt = Math.max(0, turnaround.debt - REPAID_PER_TICK * ticks);
  lowerTolerance(r);
}

/** Smooths the longest wait. A wait has ended when the longest one has not grown. */
function noteWait({ tick }: Replica, waited: Waited, owed: Owed | undefined): void {
  const ticks = tick - (owed?.sinceTick ?? tick);
  if (waited.ticks > 0 && ticks <= waited.ticks) waited.smoothed += (waited.ticks - waited.smoothed) / 8;
  waited.ticks = ticks;
  if (ticks > 0) waited.tick = tick;
  else if (tick - waited.tick > FORGET_TICKS) waited.smoothed = 0;
}

const waitTicks = ({ watch: { turnaround } }: Replica): number =>
  Math.max(turnaround.forProposals.smoothed, turnaround.forVotes.smoothed);

export function sluggish(r: Replica): Suspicion | undefined {
  // A debt that was charged between two ticks has had one repayment since.
  if (r.watch.turnaround.debt < debtMax(r) - REPAID_PER_TICK) return undefined;
  const reason = `primary ${primary(r)} keeps this replica waiting longer than the speed of the other replicas explains`;
  return { code: "PRIMARY_SLOW", reason, wasted: false, slow: false, needsNoHelp: true };
}

// ── tolerance ────────────────────────────────────────────────────────────────────────────────────────────────────

/** Call this before an active view ends. Only this replica's own measurements raise its tolerance. */
export function settleDebt(r: Replica): void {
  const { turnaround, complaint, progressTick } = r.watch;
  // A primary that hangs runs up a debt too, but shows nothing about the speed of its successors.
  const wasServing = complaint?.code === "PRIMARY_SLOW" || r.tick - progressTick < debtMax(r) / 2;
  const isIndebted = wasServing && turnaround.debt >= debtMax(r) / 2;
  const peer = r.peers.get(primary(r));
  if (peer !== undefined && (isIndebted || complaint?.slow === true)) peer.deposedTick = r.tick;
  if (isIndebted) setTolerance(r, Math.min(TOLERANCE_MAX, r.tolerance.steps + TOLERANCE_STEP));
}

function lowerTolerance(r: Replica): void {
  const { tolerance } = r;
  if (tolerance.steps === 0) return;
  if (2 * waitTicks(r) > allowed(r, commitTicks(r))) tolerance.neededTick = r.tick;
  if (r.tick - tolerance.neededTick >= CALM_TICKS || r.tick - tolerance.sinceTick >= TOLERATED_TICKS_MAX)
    setTolerance(r, tolerance.steps - 1);
}

function setTolerance(r: Replica, steps: number): void {
  r.tolerance = { steps, sinceTick: r.tick, neededTick: r.tick };
}

export function describeTurnaround(r: Replica): Pick<EngineStatus, "turnaround"> {
  const ticks = commitTicks(r);
  if (!r.active || isPrimary(r) || ticks === Infinity) return {};
  return {
    turnaround: {
      waitMs: Math.round(waitTicks(r) * TICK_MS),
      commitMs: ticks * TICK_MS,
      expectedMs: expected(ticks) * TICK_MS,
      allowedMs: allowed(r, ticks) * TICK_MS,
      loaded: isQueueing(r),
    },
  };
}
