/** Creates the first layer of a replica: the engine, the queues around it, and the means to verify, sign and send. */
import {
  quorums,
  seqNum,
  traitsOf,
  type EngineConfig,
  type Signer,
  type StableCheckpoint,
  type View,
} from "@narses/core";
import type { LogRecord, OrderingEngine } from "../base/port.ts";
import { systemScheduler, type Scheduler } from "../base/scheduler.ts";
import { createDiskSpace, type DiskSpace } from "../loop/disk-space.ts";
import { Inbox } from "../intake/inbox.ts";
import { createVerifier, trusting, type Verifier } from "../intake/verify.ts";
import { createLoopControl, type LoopControl } from "../loop/loop-control.ts";
import { createOutbox, type Outbox } from "../loop/outbox.ts";
import { createSigner } from "../loop/signer.ts";
import type { ReplicaParts } from "../parts.ts";
import type { Heads } from "../startup/genesis.ts";
import { newCounters, type Counters } from "../telemetry/counters.ts";
import { newMeasures, type Measures } from "../telemetry/distribution.ts";
import { Incidents, rememberProblems } from "../telemetry/incidents.ts";

/** What the stores held when the replica started. */
export interface Stored {
  readonly heads: Heads;
  readonly records: readonly LogRecord[];
}

export interface Ordering extends Stored {
  readonly parts: ReplicaParts;
  readonly scheduler: Scheduler;
  /** Returns monotonic milliseconds. */
  readonly nowMs: () => number;
  readonly counters: Counters;
  readonly measures: Measures;
  readonly incidents: Incidents;
  readonly diskSpace: DiskSpace;
  readonly config: EngineConfig;
  readonly engine: OrderingEngine;
  /** The engine's view. The loop keeps it up to date, so that a reply does not have to ask the engine. */
  readonly view: { current: View };
  /** The last stable checkpoint in the vote log, or else the start of the epoch. */
  readonly stable: StableCheckpoint | undefined;
  readonly inbox: Inbox;
  readonly loop: LoopControl;
  readonly verifier: Verifier;
  readonly signer: Signer;
  readonly outbox: Outbox;
  /**
   * Sends a message that does not come from the engine, such as a page of a state transfer. It drops the message once
   * the loop has stopped, and while the disk is full.
   */
  readonly send: Outbox["send"];
}

/** `onFatal` is called once, with the error that stops the replica. */
export function createOrdering(given: ReplicaParts, stored: Stored, onFatal: (error: unknown) => void): Ordering {
  const nowMs = (): number => given.clock.monotonicMs();
  const incidents = given.incidents ?? new Incidents(nowMs);
  const logger = given.incidents === undefined ? rememberProblems(given.logger, incidents) : given.logger;
  const parts = { ...given, logger };
  const { codec, transport, memory } = parts;
  const { heads, records } = stored;
  const scheduler = parts.scheduler ?? systemScheduler;
  const counters = newCounters();
  const diskSpace = createDiskSpace({ disk: parts.disk, counters, logger, nowMs });

  const config = configOf(parts, heads);
  const recovered = { records, executedSeq: heads.durable.header.seq, ...(memory !== undefined && { memory }) };
  const engine = parts.engine(config, { makeBatch: codec.makeBatch }, recovered);

  const inbox = new Inbox(counters);
  const frozen = (): boolean => diskSpace.frozen;
  const loop = createLoopControl({ inbox, schedule: (turn) => scheduler.soon(turn), frozen, onFatal });
  const verifier = verifierOf(parts, engine, counters);
  const signer = createSigner({ codec, key: parts.signingKey, verifier, counters });
  const outbox = createOutbox({ config, signer, codec, transport, counters, logger });

  return {
    ...stored,
    parts,
    scheduler,
    nowMs,
    counters,
    measures: newMeasures(nowMs),
    incidents,
    diskSpace,
    config,
    engine,
    view: { current: engine.status().view },
    stable: lastStable(records, config),
    inbox,
    loop,
    verifier,
    signer,
    outbox,
    send: (to, message) => !loop.isStopped() && !frozen() && outbox.send(to, message),
  };
}

function configOf({ self, cluster, epochs }: ReplicaParts, { genesis }: Heads): EngineConfig {
  const { epoch, replicas, f, parameters } = cluster;
  const start = epochs?.of(epoch)?.start;
  return {
    self,
    epoch,
    quorums: quorums(replicas.length, f),
    parameters,
    genesisRoot: start?.root ?? genesis.hash,
    baseSeq: start?.seq,
    firstView: start?.firstView,
  };
}

function lastStable(records: readonly LogRecord[], config: EngineConfig): StableCheckpoint | undefined {
  const logged = records.filter((record) => record.type === "stable").at(-1);
  if (logged !== undefined) return logged.stable;
  const { genesisRoot: root, baseSeq: seq = seqNum(0) } = config;
  return seq === 0 ? undefined : { seq, root, proof: [] };
}

function verifierOf(parts: ReplicaParts, engine: OrderingEngine, counters: Counters): Verifier {
  const { codec, hasher, replicaKeys, verifyingKey, cluster } = parts;
  const clientKeys = cluster.clients === "listed" ? new Set(cluster.clientKeys) : undefined;
  const verifier = createVerifier({
    codec,
    hasher,
    counters,
    replicaKeys,
    verifyingKey,
    clientKeys,
    screen: (message) => engine.screen(message),
  });
  return traitsOf(cluster).verifiesPeers ? verifier : trusting(verifier);
}
