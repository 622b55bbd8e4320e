/**
 * Finds the disk, link or replica that slows the cluster down. Once a second, it samples numbers that the replica keeps
 * anyway. It reports a part that was slow in most of the recent samples, so a single stall or burst is never reported.
 */
import { quorums, type EngineStatus, type ReplicaId } from "@narses/core";
import type { PeerState } from "@narses/network";
import { bytesText, counted, seconds } from "../base/words.ts";
import type { Measures } from "../telemetry/distribution.ts";
import { isSilent } from "./silent-peers.ts";
import { peersOf, type SlowPart, type StatusSources } from "./status.ts";

const SAMPLE_MS = 1_000;
const SAMPLES_KEPT = 10;
/** A part is reported while it was slow in this many of the kept samples. */
const SAMPLES_NEEDED = 7;
/** A disk is slow if its mean sync takes this long. */
const SLOW_SYNC_MS = 25;
/** Execution is saturated if it takes this share of the time, because votes and syncs need the same thread. */
const SATURATED_SHARE = 0.6;
/** A queue stands if it holds this many bytes, and its link needs `STANDING_MS` to send them. */
const STANDING_BYTES = 16 << 10;
const STANDING_MS = 50;
/** Requests queue at a loaded primary if the oldest has waited this much longer than expected. */
const QUEUEING_MS = 200;
/** A peer lags if it lacks a slot that this replica had this many samples ago. Its report may be one sample old. */
const LAG_SAMPLES = 3;
/** A term was slow if its wait was twice the usual one, plus this much for the rounding to ticks. */
const SLOW_TERM_MS = 10;
/** Waiting for a share makes terms unequal, and the engine remembers its terms for about this long. */
const TERMS_REMEMBERED_MS = 120_000;

type Sources = Omit<StatusSources, "slow"> & { readonly measures: Measures };

/** The replica's running totals at one moment. */
interface Sample {
  readonly atMs: number;
  readonly engine: EngineStatus;
  readonly syncs: number;
  readonly syncMs: number;
  readonly executionMs: number;
  readonly pendingOldestMs: number;
  /** The links to the peers that take part. `why` has better explanations for a peer that is down, hung or mute. */
  readonly links: readonly PeerState[];
  /** The slots that those peers claim to have executed. */
  readonly peerSlots: readonly { readonly replica: ReplicaId; readonly executedSeq: number | null }[];
}

export interface SlownessWatch {
  readonly tick: () => void;
  readonly slow: () => readonly SlowPart[];
}

export function watchSlowness(sources: Sources): SlownessWatch {
  const { self, cluster, nowMs } = sources;
  const quorum = quorums(cluster.replicas.length, cluster.f).strong;
  const history: { readonly sample: Sample; readonly slow: readonly SlowPart[] }[] = [];

  function tick(): void {
    const previous = history.at(-1)?.sample;
    if (previous !== undefined && nowMs() - previous.atMs < SAMPLE_MS) return;
    const now = sampleOf(sources);
    const before = previous ?? now;
    const own = [...slowDisk(self, before, now), ...saturatedExecution(self, before, now)];
    // Requests also wait at a replica whose own machine is slow.
    const primary = [...(own.length > 0 ? [] : busyPrimary(before, now)), ...slowPrimary(now.engine)];
    const voters = now.peerSlots.length + (now.engine.silence === undefined ? 1 : 0);
    // No primary can serve without a quorum, and a correct one lets debtors wait.
    const isJudged = voters >= quorum && sources.shares.delayedAgoMs > SAMPLES_KEPT * SAMPLE_MS;
    const slow = [
      ...own,
      ...(isJudged ? primary : []),
      ...standingQueues(before, now),
      ...laggingPeers(history.at(-LAG_SAMPLES)?.sample ?? now, now),
    ];
    history.push({ sample: now, slow });
    if (history.length > SAMPLES_KEPT) history.shift();
  }

  function slow(): readonly SlowPart[] {
    const latest = history.at(-1)?.sample;
    // A frozen replica gets no ticks, so its samples grow old.
    if (latest === undefined || nowMs() - latest.atMs > SAMPLES_KEPT * SAMPLE_MS) return [];
    const lasting = lastingOf(history.flatMap((entry) => entry.slow));
    const terms = sources.shares.delayedAgoMs > TERMS_REMEMBERED_MS ? slowTerms(latest.engine) : [];
    return [...withUplink(self, lasting, latest), ...terms];
  }

  return { tick, slow };
}

function sampleOf(sources: Sources): Sample {
  const { self, measures, counters, startedMs } = sources;
  const atMs = sources.nowMs();
  const engine = { name: sources.engine.name, ...sources.engine.status() };
  const listener = { replica: self, engine, uptimeMs: atMs - startedMs };
  const peers = peersOf(sources, engine, engine.executedSeq).filter(
    (peer) => peer.connected && peer.mute === undefined && !isSilent(listener, peer),
  );
  return {
    atMs,
    engine,
    syncs: counters.fsyncs,
    syncMs: measures.fsyncSeconds.sum * 1_000,
    executionMs: measures.executionSeconds.sum * 1_000,
    pendingOldestMs: sources.pending.longestWaitMs,
    links: sources.peerStates().filter((link) => peers.some(({ replica }) => replica === link.replica)),
    peerSlots: peers,
  };
}

function slowDisk(replica: ReplicaId, before: Sample, now: Sample): readonly SlowPart[] {
  const meanMs = (now.syncMs - before.syncMs) / Math.max(1, now.syncs - before.syncs);
  if (meanMs < SLOW_SYNC_MS) return [];
  return [{ part: "disk", replica, text: `its disk needs ${seconds(meanMs)} to sync a vote` }];
}

function saturatedExecution(replica: ReplicaId, before: Sample, now: Sample): readonly SlowPart[] {
  const share = (now.executionMs - before.executionMs) / Math.max(1, now.atMs - before.atMs);
  if (share < SATURATED_SHARE) return [];
  return [{ part: "execution", replica, text: `it spends ${Math.round(100 * share)}% of its time on execution` }];
}

function slowPrimary({ primary, turnaround, complaint }: EngineStatus): readonly SlowPart[] {
  if (turnaround === undefined || turnaround.loaded || turnaround.waitMs <= turnaround.expectedMs) return [];
  // A complaint lasts only if the others do not share it. This replica is then merely far from the primary.
  if (complaint?.code === "ROTATION") return [];
  const text =
    `it waits ${seconds(turnaround.waitMs)} for the primary, replica ${primary}, ` +
    `although the cluster's speed explains only ${seconds(turnaround.expectedMs)}`;
  return [{ part: "primary", replica: primary, text }];
}

/** A full uplink may keep its whole queue in the sockets' buffers. Only the backups can then see it. */
function busyPrimary(before: Sample, now: Sample): readonly SlowPart[] {
  const { primary, turnaround } = now.engine;
  if (turnaround?.loaded !== true || now.pendingOldestMs < turnaround.expectedMs + QUEUEING_MS) return [];
  const bytesPerMs = rateOf("bytesReceived", primary, before, now);
  if (bytesPerMs === undefined) return [];
  const text =
    `requests queue for ${seconds(now.pendingOldestMs)} under the load, ` +
    `and the primary, replica ${primary}, sends it ${rateText(bytesPerMs)}`;
  return [{ part: "busy-primary", replica: primary, text }];
}

/** Returns the bytes per millisecond on the link to a peer, or undefined if either sample lacks that link. */
function rateOf(
  total: "bytesSent" | "bytesReceived",
  peer: ReplicaId,
  before: Sample,
  now: Sample,
): number | undefined {
  const [first, last] = [before, now].map(({ links }) => links.find(({ replica }) => replica === peer));
  return first && last && (last[total] - first[total]) / Math.max(1, now.atMs - before.atMs);
}

const rateText = (bytesPerMs: number): string => `${((bytesPerMs * 8) / 1_000).toFixed(1)} Mbit/s`;

function standingQueues(before: Sample, now: Sample): readonly SlowPart[] {
  return now.links.flatMap(({ replica, queuedBytes }) => {
    const bytesPerMs = rateOf("bytesSent", replica, before, now);
    if (bytesPerMs === undefined || queuedBytes < STANDING_BYTES || queuedBytes < bytesPerMs * STANDING_MS) return [];
    const rate = rateText(bytesPerMs);
    const text = `its link to replica ${replica} carries ${rate}, and ${bytesText(queuedBytes)} wait for it`;
    return [{ part: "link", replica, text }];
  });
}

function laggingPeers(earlier: Sample, now: Sample): readonly SlowPart[] {
  const head = now.engine.executedSeq;
  // Idle peers report seldom, so what they last reported may be old.
  if (head === earlier.engine.executedSeq) return [];
  return now.peerSlots.flatMap(({ replica, executedSeq }) => {
    if (executedSeq === null || executedSeq >= earlier.engine.executedSeq) return [];
    const text = `replica ${replica} does not keep up, and is ${counted(head - executedSeq, "slot")} behind`;
    return [{ part: "backup", replica, text }];
  });
}

/** Names each primary whose last two terms were slow. A change of the load can explain a single one. */
function slowTerms({ terms = [] }: EngineStatus): readonly SlowPart[] {
  return [...new Set(terms.map(({ primary }) => primary))].flatMap((replica) => {
    const own = terms.filter(({ primary }) => primary === replica).slice(-2);
    const others = terms.filter(({ primary }) => primary !== replica).sort((a, b) => a.waitMs - b.waitMs);
    const usualMs = others[others.length >> 1]?.waitMs ?? Infinity;
    const waitMs = Math.min(...own.map((term) => term.waitMs));
    if (own.length < 2 || waitMs < 2 * usualMs + SLOW_TERM_MS) return [];
    const text = `requests waited ${seconds(waitMs)} in the terms of replica ${replica}, and ${seconds(usualMs)} in the others`;
    return [{ part: "former-primary", replica, text }];
  });
}

/** Returns the latest description of each part that was slow often enough. */
function lastingOf(seen: readonly SlowPart[]): readonly SlowPart[] {
  const groups = new Map<string, readonly SlowPart[]>();
  for (const slow of seen) {
    const key = `${slow.part} ${slow.replica}`;
    groups.set(key, [...(groups.get(key) ?? []), slow]);
  }
  return [...groups.values()].flatMap((group) => (group.length < SAMPLES_NEEDED ? [] : group.slice(-1)));
}

/** If the queues to all peers stand, the part that their links share is the slow one. */
function withUplink(self: ReplicaId, slow: readonly SlowPart[], { links }: Sample): readonly SlowPart[] {
  const standing = new Set(slow.filter(({ part }) => part === "link").map(({ replica }) => replica));
  if (links.length < 2 || !links.every(({ replica }) => standing.has(replica))) return slow;
  const uplink = { part: "uplink", replica: self, text: "its frames queue for every peer, so its uplink is full" };
  return [uplink, ...slow.filter(({ part }) => part !== "link")];
}
