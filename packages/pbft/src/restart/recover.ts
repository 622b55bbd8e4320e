/**
 * Creates the state of a replica, either fresh or from the vote log after a crash. A recovered replica must never
 * contradict a message that it sent before.
 */
import {
  assert,
  highest,
  replicaId,
  seqNum,
  type EngineConfig,
  type EngineTools,
  type LogRecord,
  type Recovered,
  type View,
} from "@narses/core";
import { baseOf } from "../state/epoch.ts";
import { restoreMemory, startMemory } from "./amnesia.ts";
import { resendOwnMessages } from "./resend.ts";
import { groundsOf, selectionOf } from "../view-change/selection.ts";
import { addPayload, slotAt } from "../state/slots.ts";
import { emit, firstView, type Replica } from "../state/state.ts";
import { freshWatch } from "../liveness/suspicion.ts";
import { freshSynchroniser } from "../state/synchroniser.ts";
import { freshClock } from "../normal-case/timestamps.ts";
import { freshWindow } from "../batching/batch-size.ts";

/** A tick long before the first. */
const NEVER = -1_000_000;

export function freshReplica(config: EngineConfig, tools: EngineTools, recovered: Recovered | undefined): Replica {
  const base = baseOf(config);
  const executed = recovered?.executedSeq ?? base.seq;
  const peers: Replica["peers"] = new Map();
  for (let id = 0; id < config.quorums.n; id++) {
    if (id === config.self) continue;
    peers.set(replicaId(id), {
      connected: undefined,
      lostTick: 0,
      reportedExecuted: seqNum(0),
      reportedStable: seqNum(0),
      reportedTick: NEVER,
      movedTick: NEVER,
      lastAnswerTick: NEVER,
      viewAnswers: 0,
      lastDecisions: undefined,
      lastStatusTick: NEVER,
      viewRequest: undefined,
      amnesiaView: undefined,
      recalls: undefined,
      pulls: undefined,
      fetched: undefined,
    });
  }
  const r: Replica = {
    config,
    tools,
    self: config.self,
    tick: 0,
    wallMs: 0,
    monotonicMs: 0,
    clock: freshClock(),
    ...freshSynchroniser(firstView(config), true),
    newView: undefined,
    newViewMaxSeq: seqNum(0),
    base: seqNum(0),
    viewChanges: new Map(),
    attachments: new Map(),
    equivocators: new Set(),
    newViewPending: undefined,
    leaving: undefined,
    unsignedNewView: undefined,
    stable: base,
    stableKnown: base,
    stablePassed: [],
    lastSlot: undefined,
    slots: new Map(),
    open: [],
    checkpoints: new Map(),
    ownRoots: new Map(),
    signedRoots: new Map(),
    forwarding: new Map(),
    recoveredSeq: executed,
    handed: executed,
    executed,
    nextSeq: seqNum(executed + 1),
    waiting: new Map(),
    queue: { bundles: new Map(), operations: 0, bytes: 0 },
    priorityRequests: { urgent: new Map(), line: new Map(), served: new Map(), relayed: new Map() },
    due: undefined,
    watch: freshWatch({ tick: 0, view: firstView(config), stable: base.seq, settled: seqNum(0) }),
    terms: [],
    rotation: undefined,
    reached: { older: 0, newer: 0, tick: 0 },
    window: freshWindow(config),
    peers,
    lastStatusTick: NEVER,
    telling: { busyTick: 0, told: undefined, singleSends: 0, asked: undefined },
    pulledSeq: executed,
    pulledTick: 0,
    trail: { older: Infinity, newer: Infinity, tick: 0 },
    behindTick: 0,
    started: false,
    diverged: false,
    transfer: undefined,
    transferSince: 0,
    transferGap: 0,
    replayAllowance: 0,
    stuckSince: undefined,
    silence: undefined,
    recall: undefined,
    rejoinedBase: seqNum(0),
    touched: [],
    out: [],
  };
  if (recovered !== undefined) {
    restore(r, recovered.records);
    restoreMemory(r, recovered.records, recovered.memory);
  }
  return r;
}

interface ViewRecords {
  left: Extract<LogRecord, { type: "view-left" }> | undefined;
  entered: Extract<LogRecord, { type: "new-view" }> | undefined;
}

/**
 * Restores the state from the log's records. The highest view and the highest checkpoint win regardless of their
 * position, because a truncation may reorder records.
 */
function restore(r: Replica, records: readonly LogRecord[]): void {
  const views: ViewRecords = { left: undefined, entered: undefined };
  for (const record of records) {
    if (record.type === "stable" && record.stable.seq > r.stable.seq) r.stable = record.stable;
    if (record.type === "last-slot") r.lastSlot = record.seq;
    if (record.type === "view-left" && record.view > (views.left?.view ?? -1)) views.left = record;
    if (record.type === "new-view") {
      const held = views.entered;
      if (held === undefined || record.view > held.view || (record.view === held.view && record.signed !== undefined))
        views.entered = record;
    }
  }
  r.stableKnown = r.stable;
  // The state on disk is older than this replica's stable checkpoint. The log cannot replay the difference, so the
  // state must be fetched.
  if (r.executed < r.stable.seq) r.transfer = r.stable;
  for (const record of records) restoreSlot(r, record);
  r.recoveredSeq = seqNum(highest(r.slots.keys(), Math.max(r.executed, r.stable.seq)));
  restoreView(r, views);
}

function restoreSlot(r: Replica, record: LogRecord): void {
  switch (record.type) {
    case "pre-prepared": {
      if (record.seq <= r.stable.seq) return;
      const slot = slotAt(r, record.seq);
      const held = slot.proposal;
      assert(
        held === undefined || held.view !== record.view || held.digest === record.digest,
        `log of replica ${r.self} holds two proposals for view ${record.view}, seq ${record.seq}`,
      );
      slot.voted.add(record.digest);
      if (record.batch !== undefined) addPayload(slot, record.batch);
      if (held !== undefined && held.view > record.view) return;
      const signed = record.signed ?? (held?.view === record.view ? held.signed : undefined);
      slot.proposal = { view: record.view, digest: record.digest, signed, sinceTick: 0, prepareCast: true };
      return;
    }
    case "prepared": {
      const { body } = record.certificate.prePrepare;
      if (body.seq <= r.stable.seq) return;
      const slot = slotAt(r, body.seq);
      if (slot.prepared === undefined || slot.prepared.prePrepare.body.view < body.view)
        slot.prepared = record.certificate;
      return;
    }
    case "committed": {
      if (record.certificate.seq <= r.stable.seq) return;
      const slot = slotAt(r, record.certificate.seq);
      slot.committed = record.certificate;
      if (record.batch !== undefined) addPayload(slot, record.batch);
      return;
    }
    case "vouched":
      if (record.seq > r.stable.seq) r.signedRoots.set(record.seq, record.root);
      return;
    case "view-left":
    case "new-view":
    case "stable":
    case "amnesia":
    case "last-slot":
      return;
  }
}

function restoreView(r: Replica, { left, entered }: ViewRecords): void {
  const leftView: View = left?.view ?? firstView(r.config);
  if (entered !== undefined && entered.view >= leftView) {
    r.view = entered.view;
    const { base, proposals } = selectionOf(entered);
    r.base = base;
    r.newViewMaxSeq = proposals.at(-1)?.seq ?? base;
    if (entered.signed !== undefined) r.newView = entered.signed;
    else {
      // This replica's own NEW-VIEW may never have been signed or sent. It is rebuilt after the start, and installed
      // when it comes back signed.
      r.active = false;
      r.newViewPending = r.view;
      r.unsignedNewView = groundsOf(entered);
    }
  } else if (left !== undefined) {
    r.view = left.view;
    r.active = false;
    r.leaving = { stable: left.stable, prepared: left.prepared, ...(left.done !== undefined && { done: left.done }) };
  }
  let next: number = Math.max(r.executed, r.newViewMaxSeq, r.stable.seq);
  for (const slot of r.slots.values()) if (slot.proposal?.view === r.view && slot.seq > next) next = slot.seq;
  r.nextSeq = seqNum(next + 1);
  r.watch = freshWatch({ tick: 0, view: r.view, stable: r.stable.seq, settled: r.newViewMaxSeq });
}

/** Handles `start`, the engine's first input. */
export function onStart(r: Replica, wallMs: number): void {
  r.wallMs = wallMs;
  r.started = true;
  if (r.transfer !== undefined) emit(r, { type: "transfer", target: r.transfer, reason: "behind" });
  startMemory(r);
  if (r.silence === undefined) resendOwnMessages(r);
}
