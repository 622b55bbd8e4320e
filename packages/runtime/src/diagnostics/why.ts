/**
 * Builds the answer to `why`, which explains what a replica waits for and from whom, most important first.
 *
 * The report is a pure function of a status and of recent incidents. Its sentences name replicas, numbers and reasons,
 * so that an operator who has just been paged can act on them.
 */
import { TICK_MS, type ReplicaId, type SlotStatus, type VoteStatus } from "@narses/core";
import { timeAheadText } from "./agreed-time.ts";
import { clockFindings } from "./clocks.ts";
import { copyFindings } from "./copies.ts";
import { damageFindings } from "./damage.ts";
import { forkText } from "../forks/fork.ts";
import { spaceNeededText } from "../loop/disk-space.ts";
import type { ProblemIncident, RejectionIncident } from "../telemetry/incidents.ts";
import { missingOn } from "../transfer/holdings.ts";
import type { TransferStatus } from "../transfer/transfer.ts";
import type { PeerStatus, ReplicaStatus, SlowPart } from "./status.ts";
import { isSilent, silenceText } from "./silent-peers.ts";
import { muteText, shortageOf, wayOutOf } from "./voters.ts";
import { counted, listed, seconds } from "../base/words.ts";

/** A replica whose vote is missing, and why, as far as this replica can tell. */
export interface MissingVote {
  readonly replica: number;
  readonly reason: string;
}

export interface OpenSlot {
  readonly seq: number;
  /** The next phase that the slot has to complete. */
  readonly phase: string;
  readonly digest?: string;
  readonly have: readonly number[];
  readonly missing: readonly MissingVote[];
  readonly needed: number;
}

/** A {@link PeerStatus} in the form in which a report carries it. */
export interface ReportedPeer extends Omit<PeerStatus, "replica" | "executedSeq" | "mute"> {
  readonly replica: number;
  readonly mute?: string;
  readonly executedSeq: number | null;
}

export interface WaitingClient {
  readonly client: string;
  readonly bundles: number;
  readonly oldestMs: number;
}

/**
 * Explains what a replica waits for, and from whom. It is plain data, and `renderWhy` turns it into text.
 *
 * A running replica gives one from `why()`, and `whyStopped` builds one from a stopped replica's vote log.
 */
export interface WhyReport {
  readonly replica: number;
  readonly cluster: string;
  /** "live" comes from a running replica. "vote-log" shows what a stopped replica would wait for if it were started. */
  readonly source: "live" | "vote-log";
  /** Why the replica executes nothing (divergence, state transfer or a damaged log), or null if it executes. */
  readonly halted: string | null;
  /** The most important finding, in one sentence. */
  readonly headline: string;
  /** Everything that the replica waits for, most important first. The first finding is also in the headline. */
  readonly findings: readonly string[];
  /** The parts of the cluster that the replica has lately found slow. Absent if there are none. */
  readonly slow?: readonly SlowPart[];
  /** How long a PBFT backup has lately waited for the primary, and the wait that the cluster's speed explains. */
  readonly turnaround?: { readonly waitMs: number; readonly expectedMs: number };
  readonly view: number;
  readonly active: boolean;
  readonly primary: number;
  readonly executedSeq: number;
  readonly stableSeq: number;
  readonly highWatermark: number;
  readonly behind: number;
  readonly openSlots: number;
  /** The lowest open slots. */
  readonly slots: readonly OpenSlot[];
  /** The engine's running timer, or null if none runs. `inMs` is negative if the timer is overdue. */
  readonly timer: { readonly name: string; readonly view: number; readonly inMs: number } | null;
  readonly peers: readonly ReportedPeer[];
  readonly waiting: {
    readonly bundles: number;
    readonly bytes: number;
    readonly oldestMs: number | null;
    readonly clients: readonly WaitingClient[];
  };
  /** The pending bundles that wait for their payers' shares. That is no fault. Absent if none does. */
  readonly shares?: NonNullable<ReplicaStatus["shares"]>;
  readonly rejections: readonly (Omit<RejectionIncident, "from"> & { readonly from?: number })[];
  readonly problems: readonly ProblemIncident[];
}

export interface WhySources {
  readonly status: ReplicaStatus;
  readonly source: WhyReport["source"];
  readonly clients: readonly WaitingClient[];
  readonly rejections: readonly RejectionIncident[];
  readonly problems: readonly ProblemIncident[];
}

/** A rejection explains a missing vote for this long. */
const REJECTION_EXPLAINS_MS = 60_000;
/**
 * A VIEW_OLD rejection explains a missing vote only for this long. A replica that is stuck in an earlier view keeps
 * sending such messages, whereas a few late ones after a view change explain nothing.
 */
const EARLIER_VIEW_EXPLAINS_MS = 1_000;
/** Duplicate, late and unsolicited messages do not explain a missing vote. */
const HARMLESS: ReadonlySet<string> = new Set(["DUPLICATE", "SEQ_BELOW_WINDOW", "UNSOLICITED"]);
/** A replica cannot do without these parts, whereas a quorum can do without one link or backup. */
const ESSENTIAL_PARTS: ReadonlySet<string> = new Set(["disk", "execution", "uplink", "primary"]);

const FORK_ENDS =
  "a quorum that agrees with its blocks, or a repair; the runbook runbooks/diverged-state.md says how to get there";

const explains = ({ code, ageMs }: RejectionIncident): boolean =>
  !HARMLESS.has(code) && ageMs <= (code === "VIEW_OLD" ? EARLIER_VIEW_EXPLAINS_MS : REJECTION_EXPLAINS_MS);

export function whyOf(sources: WhySources): WhyReport {
  const { status, source, clients, rejections, problems } = sources;
  const { replica, cluster, engine, halted, head, behind, peers, slow } = status;
  const findings = [...findingsOf(sources), ...damageFindings(status)];
  const { timer } = engine;
  const turnaround = source === "live" ? engine.turnaround : undefined;
  return {
    replica,
    cluster,
    source,
    halted,
    headline: headlineOf(sources, findings),
    findings,
    ...(slow !== undefined && { slow }),
    ...(turnaround !== undefined && { turnaround: { waitMs: turnaround.waitMs, expectedMs: turnaround.expectedMs } }),
    view: engine.view,
    active: engine.active,
    primary: engine.primary,
    executedSeq: head.seq,
    stableSeq: engine.stableSeq,
    highWatermark: engine.highWatermark,
    behind,
    openSlots: engine.openSlots,
    slots: (engine.slots ?? []).map(({ seq, phase, digest, have, missing, needed }) => ({
      seq,
      phase,
      have,
      needed,
      ...(digest !== undefined && { digest }),
      missing: missing.map((id) => ({ replica: id, reason: reasonOf(sources, id) })),
    })),
    timer:
      timer === undefined || source !== "live"
        ? null
        : { name: timer.name, view: timer.view, inMs: timer.ticksLeft * TICK_MS },
    peers,
    waiting: { bundles: status.pendingBundles, bytes: status.pendingBytes, oldestMs: status.pendingOldestMs, clients },
    ...(status.shares !== undefined && { shares: status.shares }),
    rejections,
    problems,
  };
}

function headlineOf({ status, source }: WhySources, [first]: readonly string[]): string {
  const { replica, halted, engine, head, peers } = status;
  if (halted !== null && source === "vote-log")
    return `Replica ${replica} is stopped, and cannot resume from its current data: ${halted}.`;
  if (status.disk !== null && status.disk.frozenMs !== null)
    return `Replica ${replica} is frozen and waits for ${first ?? ""}.`;
  if (status.fork !== undefined && status.transfer === null)
    return `Replica ${replica} has forked: ${forkText(status.fork)}.`;
  if (engine.silence?.cause === "amnesia" && wayOutOf(status) === undefined)
    return `Replica ${replica} ${engine.silence.reason.replace(/^it /, "")}.`;
  if (halted !== null && status.transfer === null)
    return `Replica ${replica} has stopped executing and needs an operator: ${halted}.`;
  const verb = source === "live" ? "is" : "would be";
  const subject =
    source === "live" ? `Replica ${replica}` : `Replica ${replica} is stopped. If it were started now, it`;
  if (first !== undefined) return `${subject} ${verb} waiting for ${first}.`;
  const isRotating = !engine.active && engine.rotated === true;
  const where = `view ${engine.view} ${isRotating ? "begins with a planned rotation" : "is active"}, slot ${head.seq} is executed`;
  if (source === "vote-log") return `${subject} would be waiting for nothing but its peers: ${where}.`;
  const lost = peers.filter((peer) => !peer.connected).map((peer) => peer.replica);
  const all = peers.length === 1 ? "its peer is connected" : `all ${peers.length} peers are connected`;
  const absent = `${lost.length === 1 ? "replica" : "replicas"} ${listed(lost)}`;
  const reach =
    lost.length === 0 ? all : `connected to ${peers.length - lost.length} of ${peers.length} peers, not to ${absent}`;
  const silent = peers
    .filter((peer) => isSilent(status, peer))
    .map((peer) => `; replica ${peer.replica} ${silenceText(status, peer)}`);
  const mute = peers.flatMap((peer) =>
    peer.mute === undefined ? [] : [`; replica ${peer.replica} ${muteText(peer.mute)}`],
  );
  const differing = peers.flatMap(({ replica: peer, differsAt }) =>
    differsAt === undefined ? [] : [`; replica ${peer} reports another block ${differsAt}`],
  );
  const aboutPeers = `${peers.length === 0 ? "" : `, ${reach}`}${[...silent, ...mute, ...differing].join("")}`;
  const cause = status.slow?.find(({ part }) => ESSENTIAL_PARTS.has(part));
  if (cause !== undefined)
    return `${subject} is waiting for a slow ${cause.part}: ${cause.text}; ${where}${aboutPeers}.`;
  return `${subject} is waiting for nothing: ${where}${aboutPeers}.`;
}

function findingsOf(sources: WhySources): readonly string[] {
  const { status, source } = sources;
  const { engine, halted } = status;
  const found: string[] = [];
  // A full disk comes first, because a frozen replica does nothing about any other problem.
  if (status.disk !== null && status.disk.frozenMs !== null)
    found.push(`space on its disk: ${spaceNeededText(status.disk)}`);
  if (status.transfer !== null) found.push(stateOf(status.transfer, halted));
  if (status.fork !== undefined)
    found.push(status.transfer === null ? FORK_ENDS : `the repair to end its fork: ${forkText(status.fork)}`);
  if (status.transfer === null && halted !== null) found.push(`an operator: ${halted}`);
  const wayOut = source === "live" ? wayOutOf(status) : undefined;
  if (wayOut !== undefined) found.push(wayOut);
  if (engine.silence?.cause === "amnesia") found.push(engine.silence.reason);
  found.push(...copyFindings(status));
  const alone = source === "live" ? tooFewPeers(status) : [];
  found.push(...alone);
  const shortage = source === "live" ? shortageOf(status) : undefined;
  if (shortage !== undefined) found.push(shortage);
  const clocks = clockFindings(status);
  found.push(...clocks.own);
  // A replica may be alone in asking for a rotation. It votes meanwhile, so it waits for nothing.
  if (engine.complaint !== undefined && engine.complaint.code !== "ROTATION")
    found.push(complaintOf(engine.view, engine.complaint));
  if (engine.silence?.cause === "recalling" && alone.length === 0)
    found.push(`the check of its vote history: ${engine.silence.reason}`);
  if (engine.viewChange !== undefined && engine.rotated !== true) found.push(viewChange(sources, engine.viewChange));
  // During a state transfer, decided slots are not reported. They will be executed or covered by the new state.
  const fetching = status.transfer !== null;
  if (status.behind > 0 && !fetching) {
    const { f, head, behind } = status;
    found.push(
      `decided slots from its peers: it has executed slot ${head.seq}, ` +
        `but slot ${head.seq + behind} is reported by at least ${counted(f + 1, "peer")}`,
    );
  }
  // The engine hears of an executed slot one turn late.
  const slots = (engine.slots ?? []).filter(({ seq, phase }) => phase !== "execute" || seq > status.head.seq);
  const decided = slots.filter(({ phase }) => phase === "execute");
  const awaited = new Map(status.proposalsAwaited.map((one) => [one.seq, one]));
  found.push(
    ...slots.flatMap((slot) => {
      if (slot.phase === "execute") return slot === decided[0] && !fetching ? execution(status, decided) : [];
      const named = slot.phase === "payload" ? awaited.get(slot.seq) : undefined;
      return named === undefined ? openSlot(sources, slot) : payloadOf(status, named);
    }),
  );
  const shown = engine.slots?.length ?? 0;
  if (engine.openSlots > shown) found.push(`${engine.openSlots - shown} more open slots`);
  if (shown === 0 && engine.active && status.pendingBundles > (status.shares?.bundles ?? 0))
    found.push(proposal(sources));
  found.push(...clocks.others, ...lostBlocks(status));
  // The findings above describe PBFT's phases. The other engines describe their own waits.
  if (found.length === 0 && (engine.slots === undefined || engine.name !== "pbft")) found.push(...engine.waitingFor);
  const { timeAheadMs, shares } = status;
  if (shares !== undefined) found.push(debtsOf(shares));
  if (timeAheadMs !== undefined) found.push(`its clock to reach the agreed time: ${timeAheadText(timeAheadMs)}`);
  return found;
}

/** A payer is a client id, or a name such as "party acme". */
export const payerText = (payer: string): string => (payer.includes(" ") ? payer : `client ${payer.slice(0, 12)}…`);

function debtsOf({ bundles, payers }: NonNullable<ReplicaStatus["shares"]>): string {
  const first = `${payerText(payers[0]?.client ?? "")} has waited longest`;
  return `heavy payers to have their turn, which is no fault: it holds ${counted(bundles, "bundle")} back, and ${first}`;
}

/** Reports missing blocks that every connected peer lacks. The peers may have pruned them permanently. */
function lostBlocks({ backfill, blockGaps, history, head, peers }: ReplicaStatus): readonly string[] {
  const last = (history === undefined ? blockGaps : missingOn(history, head.seq)).at(-1);
  const connected = peers.filter((peer) => peer.connected).map(({ replica }) => replica);
  if (
    backfill === null ||
    last === undefined ||
    connected.length === 0 ||
    !connected.every((id) => backfill.lackedBy.includes(id))
  )
    return [];
  const remedy =
    `Start a replica that keeps all blocks, or set "keepBlocks" in this replica's replica.json to keep fewer. ` +
    "The missing blocks do not hold up ordering or execution";
  const who = `${counted(connected.length, "connected peer")} (${listed(connected)})`;
  const blocks = `blocks ${last.first} to ${last.last}, which it should keep`;
  return [`${blocks}: ${who} no longer ${connected.length === 1 ? "has" : "have"} them. ${remedy}`];
}

/** Describes a state transfer in progress. Nothing is executed meanwhile, and the transfer needs no operator. */
function stateOf(
  { seq, reason, phase, repairs, waitsMs, pagesHere, pagesTotal }: TransferStatus,
  halted: string | null,
): string {
  if (phase === "waiting") {
    const advice = "Repairs will not fix this: look for nondeterminism in the application, or for faulty hardware";
    const again = `its state diverged again soon after ${counted(repairs - 1, "repair")}. ${advice}`;
    const repair = `the next repair, which fetches the state after slot ${seq} in ${Math.ceil(waitsMs / 1_000)} s`;
    return `${repair}: ${again}${halted === null ? "" : ` (${halted})`}`;
  }
  const why =
    reason === "diverged"
      ? `its own state has diverged${halted === null ? "" : `: ${halted}`}`
      : "it is too far behind to catch up slot by slot";
  const progress = `${phase}, ${pagesHere} of ${pagesTotal} pages are here`;
  return `the state after slot ${seq} from its peers (${progress}), because ${why}`;
}

function complaintOf(view: number, { reason, have, needed }: VoteStatus & { readonly reason: string }): string {
  return (
    `a view change from view ${view}, because ${reason}: ${have.length} of the ${needed} required replicas ` +
    `asked for it (${listed(have)}); it keeps voting in this view until enough do`
  );
}

function tooFewPeers({ peers, quorum }: ReplicaStatus): readonly string[] {
  const connected = peers.filter((peer) => peer.connected).length;
  if (connected + 1 >= quorum) return [];
  const lost = peers
    .filter((peer) => !peer.connected)
    .map(({ replica, problem }) => `replica ${replica} (${problem ?? "not connected"})`);
  const reach = `it reaches ${connected} of ${peers.length} and needs ${quorum - 1}`;
  return [`${counted(quorum - 1 - connected, "more peer")}: ${reach}; not reached: ${lost.join(", ")}`];
}

function viewChange(sources: WhySources, { have, missing, needed }: VoteStatus): string {
  const { engine, replica } = sources.status;
  if (have.length < needed) {
    const votes = `has ${have.length} of ${needed}${fromWhom(sources, have, missing)}`;
    return `VIEW-CHANGE messages for view ${engine.view} or later: ${votes}`;
  }
  const primary =
    engine.primary === replica ? "itself as the primary" : `its primary ${named(sources, engine.primary)}`;
  return `the NEW-VIEW of view ${engine.view} from ${primary}`;
}

/** Describes the decided slots that wait for execution. They are given lowest first and run in that order. */
function execution({ head }: ReplicaStatus, [lowest, ...others]: readonly SlotStatus[]): readonly string[] {
  if (lowest === undefined) return [];
  const { seq } = lowest;
  const more = others.length;
  if (seq === head.seq + 1)
    return [`the execution of slot ${seq}, which is decided${more > 0 ? `, and of ${more} more` : ""}`];
  const before = seq === head.seq + 2 ? `slot ${seq - 1}` : `slots ${head.seq + 1} to ${seq - 1}`;
  const after = seq === head.seq + 2 ? "it" : "them";
  return [
    `${before}, because slot ${seq} ${more > 0 ? `and ${more} more are decided and run` : "is decided and runs"} after ${after}`,
  ];
}

function openSlot(sources: WhySources, { seq, phase, have, missing, needed }: SlotStatus): string {
  const { engine } = sources.status;
  const votes = `has ${have.length} of ${needed}${fromWhom(sources, have, missing)}`;
  switch (phase) {
    case "prepare":
    case "commit":
      return `${phase.toUpperCase()} votes for slot ${seq} in view ${engine.view}: ${votes}`;
    case "pre-prepare":
      return `the PRE-PREPARE of slot ${seq} in view ${engine.view} from the primary, ${named(sources, engine.primary)}`;
    case "payload":
      return `the payload of slot ${seq}, which it asks every peer for`;
    default:
      return `${phase} of slot ${seq}: ${votes}`;
  }
}

/** Describes a compact proposal whose bundles are missing. */
function payloadOf({ engine }: ReplicaStatus, { seq, missing, of }: ReplicaStatus["proposalsAwaited"][number]): string {
  const lack = `${missing} of ${of} large bundles that the proposal for slot ${seq} names`;
  return `${lack}; they can come from their clients, from the primary (replica ${engine.primary}) or from another peer`;
}

function proposal(sources: WhySources): string {
  const { status, source } = sources;
  const { engine, pendingBundles, pendingOldestMs, replica } = status;
  const who = engine.primary === replica ? "itself as the primary" : `the primary, ${named(sources, engine.primary)}`;
  const age = pendingOldestMs === null || source !== "live" ? "" : `, the oldest for ${seconds(pendingOldestMs)}`;
  const bundles = counted(pendingBundles, "request bundle is", "request bundles are");
  return `a PRE-PREPARE from ${who}: ${bundles} pending${age}`;
}

/** Lists the replicas that voted, and gives the reason for each missing vote. */
function fromWhom(sources: WhySources, have: readonly ReplicaId[], missing: readonly ReplicaId[]): string {
  const from = have.length === 0 ? "" : ` (from ${listed(have)})`;
  return missing.length === 0 ? from : `${from}; missing: ${missing.map((id) => named(sources, id)).join(", ")}`;
}

function named(sources: WhySources, id: ReplicaId): string {
  const reason = reasonOf(sources, id);
  return reason === "" ? `replica ${id}` : `replica ${id} (${reason})`;
}

/** Explains why no valid vote came from a replica. Returns an empty string if no reason is known. */
function reasonOf({ status, source, rejections }: WhySources, id: ReplicaId): string {
  if (id === status.replica) return "this one";
  if (source !== "live") return "";
  const peer = status.peers.find(({ replica }) => replica === id);
  if (peer?.connected !== true) return `not connected${typeof peer?.problem === "string" ? `: ${peer.problem}` : ""}`;
  const rejected = rejections.find((one) => one.from === id && explains(one));
  if (rejected !== undefined) {
    const { message, ageMs, code, detail } = rejected;
    return `connected, but its ${message} message was rejected ${seconds(ageMs)} ago, ${code}: ${detail}`;
  }
  if (peer.mute !== undefined) return `connected, but it ${muteText(peer.mute)}`;
  if (isSilent(status, peer) && peer.silentMs !== null) return `connected, but silent for ${seconds(peer.silentMs)}`;
  if (peer.lag !== null && peer.lag > 0) return `connected, ${counted(peer.lag, "slot")} behind`;
  return "connected, but its message has not arrived";
}
