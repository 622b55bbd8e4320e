/**
 * Builders for the engine's tests. The engine never checks signatures, so a signed message is just its body with some
 * bytes. Every builder is deterministic, so a test can spell out exact lists of effects.
 */
import { createHash } from "node:crypto";
import {
  claimsOf,
  compactContents,
  epoch,
  faultsTolerated,
  mintVerified,
  primaryOf,
  quorums,
  replicaId,
  requestId,
  seqNum,
  TODAYS_PARAMETERS,
  view,
  type Batch,
  type Bundle,
  type Checkpoint,
  type ClientId,
  type CommitCertificate,
  type Digest,
  type Effect,
  type EngineConfig,
  type EngineStatus,
  type EngineTools,
  type Input,
  type LogRecord,
  type NewView,
  type OrderingEngine,
  type OwnMessage,
  type Parameters,
  type PeerMessage,
  type PreparedCertificate,
  type PrePrepare,
  type Recovered,
  type ReplicaId,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type Status,
  type ViewChange,
  type Vote,
  type VoteRef,
  type Votes,
} from "@narses/core";
import { createEngine, selectProposals } from "../../src/index.ts";
import { parametersOf, type ReleaseName } from "../../../../test/support/old-parameters.ts";

export const EPOCH = epoch(0);
export const WALL_MS = 1_700_000_000_000;

export const digestOf = (label: string): Digest => createHash("sha256").update(label).digest("hex") as Digest;
export const GENESIS_ROOT: Digest = digestOf("genesis");

/** Small parameters for tests. STATUS is sent only every 1,000 ticks, so it does not disturb them. */
const SMALL = {
  checkpointInterval: 2,
  logWindow: 4,
  pipelineDepth: 2,
  requestTimeoutTicks: 10,
  disconnectTimeoutTicks: 4,
  viewChangeTimeoutTicks: 8,
  statusIntervalTicks: 1_000,
  backoffExponentMax: 3,
  batchDelayTicks: 0,
};

export const PARAMETERS: Parameters = { ...TODAYS_PARAMETERS, ...SMALL };

export function makeBatch(e: typeof EPOCH, timestampMs: number, bundles: readonly Bundle[]): Batch {
  const digest = digestOf(`batch ${e} ${timestampMs} ${bundles.map((b) => b.digest).join(",")}`);
  return { digest, epoch: e, timestampMs, bundles, bytes: new Uint8Array(8) };
}
export const tools: EngineTools = { makeBatch };

/** Returns a bundle of `operations` operations and `bytes` bytes, whose digest follows from its name. */
export const bundle = (name: string, operations = 1, bytes = 100): Bundle => ({
  digest: digestOf(`bundle ${name}`),
  client: digestOf(`client of ${name}`) as unknown as ClientId,
  publicKey: new Uint8Array(0),
  session: 0,
  ridFirst: requestId(1),
  ackLow: 0,
  fifo: false,
  operationCount: operations,
  operations: Array.from({ length: operations }, () => ({ kind: "apply" as const, payload: new Uint8Array(0) })),
  bytes: new Uint8Array(bytes),
});
/** The batch a primary makes of these bundles at WALL_MS. */
export const batchOf = (...names: readonly string[]): Batch =>
  makeBatch(
    EPOCH,
    WALL_MS,
    names.map((name) => bundle(name)),
  );

export const sign = <B extends SignedBody>(body: B): Signed<B> => ({
  body,
  bytes: new Uint8Array(createHash("sha256").update(JSON.stringify(body)).digest().subarray(0, 4)),
});

// ── bodies ──

export const prePrepareOf = (
  v: number,
  n: number,
  digest: Digest,
  sender: number = primaryOf(view(v), 4),
): Signed<PrePrepare> =>
  sign({ type: "pre-prepare", epoch: EPOCH, sender: replicaId(sender), view: view(v), seq: seqNum(n), digest });
export const vote = (phase: Vote["phase"], v: number, n: number, digest: Digest): Vote => ({
  phase,
  view: view(v),
  seq: seqNum(n),
  digest,
});
export const frameOf = (sender: number, ...votes: readonly Vote[]): Signed<Votes> =>
  sign({ type: "votes", epoch: EPOCH, sender: replicaId(sender), votes });
export const checkpointOf = (sender: number, n: number, root: Digest): Signed<Checkpoint> =>
  sign({ type: "checkpoint", epoch: EPOCH, sender: replicaId(sender), seq: seqNum(n), root });

// ── certificates ──

const refs = (
  phase: Vote["phase"],
  senders: readonly number[],
  v: number,
  n: number,
  digest: Digest,
): readonly VoteRef[] => senders.map((sender) => ({ frame: frameOf(sender, vote(phase, v, n, digest)), index: 0 }));
/** Returns a certificate with the PRE-PREPARE of the primary of `v` (n = 4) and the PREPAREs of `senders`. */
export const preparedOf = (v: number, n: number, digest: Digest, senders: readonly number[]): PreparedCertificate => ({
  prePrepare: prePrepareOf(v, n, digest),
  prepares: refs("prepare", senders, v, n, digest),
});
export const committedOf = (v: number, n: number, digest: Digest, senders: readonly number[]): CommitCertificate => ({
  view: view(v),
  seq: seqNum(n),
  digest,
  commits: refs("commit", senders, v, n, digest),
});
export const stableOf = (n: number, senders: readonly number[], root: Digest = rootOf(n)): StableCheckpoint =>
  n === 0 ? GENESIS : { seq: seqNum(n), root, proof: senders.map((sender) => checkpointOf(sender, n, root)) };
export const GENESIS: StableCheckpoint = { seq: seqNum(0), root: GENESIS_ROOT, proof: [] };
/** Returns the root that every correct replica has after slot `n`. */
export const rootOf = (n: number): Digest => digestOf(`root ${n}`);

// ── what depends on the release ──

/** A new cluster has the compact view change. Release 0.3 is the last one with the classic view change. */
export const BOTH_FORMS = ["current", "0.3"] as const;

/** A compact VIEW-CHANGE only claims its certificates, so the builders remember them here. */
const claimed = new WeakMap<ViewChange, readonly PreparedCertificate[]>();

/** Returns the message with which a VIEW-CHANGE reaches the new primary. A compact one has its certificates attached. */
export function toPrimary(signed: Signed<ViewChange>): PeerMessage {
  const certificates = claimed.get(signed.body) ?? [];
  return { type: "view-change", signed, ...(certificates.length > 0 && { certificates }) };
}

/** Returns what a NEW-VIEW and its record rest on, in the form that the VIEW-CHANGEs have. */
export function groundsFor(viewChanges: readonly Signed<ViewChange>[]): Pick<NewView, "viewChanges" | "certificates"> {
  if (viewChanges.every(({ body }) => body.report === undefined)) return { viewChanges };
  const base = Math.max(...viewChanges.map(({ body }) => body.report?.done ?? 0));
  const ascending = viewChanges
    .flatMap(({ body }) => claimed.get(body) ?? [])
    .filter(({ prePrepare: { body } }) => body.seq > base)
    .sort(({ prePrepare: x }, { prePrepare: y }) => x.body.seq - y.body.seq || x.body.view - y.body.view);
  const highest = new Map(ascending.map((certificate) => [certificate.prePrepare.body.seq, certificate]));
  return { viewChanges, certificates: [...highest.values()] };
}

/** Returns the NEW-VIEW of the primary of `v`, with the proposals that follow from these grounds, valid or not. */
export function newViewOn(v: number, grounds: Pick<NewView, "viewChanges" | "certificates">, n = 4): Signed<NewView> {
  const sender = primaryOf(view(v), n);
  const bodies = grounds.viewChanges.map((vc) => vc.body);
  const { proposals } = selectProposals(bodies, grounds.certificates);
  const prePrepares = proposals.map((p) => prePrepareOf(v, p.seq, p.digest, sender));
  return sign({ type: "new-view", epoch: EPOCH, sender, view: view(v), ...grounds, prePrepares });
}

/** Returns the NEW-VIEW that a correct primary of `v` makes of `viewChanges`. */
export const newViewOf = (v: number, viewChanges: readonly Signed<ViewChange>[], n = 4): Signed<NewView> =>
  newViewOn(v, groundsFor(viewChanges), n);

/** Only the compact form has `done`, the last executed slot. By default it is the slot of the stable checkpoint. */
type Position = [prepared?: readonly PreparedCertificate[], stable?: StableCheckpoint, done?: number | undefined];

export interface Builders {
  readonly configOf: (self: number, n?: number, parameters?: Partial<Parameters>, f?: number) => EngineConfig;
  readonly viewChangeOf: (sender: number, v: number, ...position: Position) => Signed<ViewChange>;
  /** Returns the effects of leaving for view `v`: the durable record, and then the message. */
  readonly leaving: (v: number, ...position: Position) => readonly Effect[];
}

export function under(release: ReleaseName): Builders {
  const isCompact = parametersOf(release).compactViewChange === true;
  return {
    configOf: (self, n = 4, parameters = {}, f = faultsTolerated(n)) => ({
      self: replicaId(self),
      epoch: EPOCH,
      quorums: quorums(n, f),
      parameters: { ...parametersOf(release), ...SMALL, ...parameters },
      genesisRoot: GENESIS_ROOT,
    }),
    viewChangeOf: (sender, v, prepared = [], stable = GENESIS, done = stable.seq) => {
      const head = { type: "view-change", epoch: EPOCH, sender: replicaId(sender), view: view(v) } as const;
      if (!isCompact) return sign({ ...head, stable, prepared });
      const body = { ...head, ...compactContents({ done: seqNum(done), claims: claimsOf(prepared) }) };
      claimed.set(body, prepared);
      return sign(body);
    },
    leaving: (v, prepared = [], stable = GENESIS, done = stable.seq) => {
      const position = { view: view(v), stable, prepared, ...(isCompact && { done: seqNum(done) }) };
      return [
        { type: "persist", lazy: false, record: { type: "view-left", ...position } },
        { type: "view-change", ...position },
      ];
    },
  };
}

export const configOf: Builders["configOf"] = under("current").configOf;
export const viewChangeOf: Builders["viewChangeOf"] = under("current").viewChangeOf;
export const leaving: Builders["leaving"] = under("current").leaving;

// ── an engine under test ──

export interface Bench {
  readonly engine: OrderingEngine;
  /** Effects of `start`. */
  readonly started: readonly Effect[];
  step(input: Input): readonly Effect[];
  from(sender: number, message: PeerMessage): readonly Effect[];
  own(signed: OwnMessage): readonly Effect[];
  request(name: string): readonly Effect[];
  /** Submits a request that is marked as having more to follow. */
  run(name: string): readonly Effect[];
  /** Like `tickAll`, but leaves STATUS messages out of the result. */
  tick(count?: number): readonly Effect[];
  /**
   * Runs `count` ticks and returns all their effects. When this replica complains about the primary, the other backups
   * complain too.
   */
  tickAll(count?: number): readonly Effect[];
  /** Like `tickAll`, but the other backups do not complain. */
  tickAlone(count?: number): readonly Effect[];
  executed(n: number, obsolete?: readonly Digest[]): readonly Effect[];
  checkpointed(n: number, root?: Digest): readonly Effect[];
  peer(id: number, connected: boolean): readonly Effect[];
  status(): EngineStatus;
}

export function bench(config: EngineConfig, recovered?: Recovered): Bench {
  const engine = createEngine(config, tools, recovered);
  const step = (input: Input): readonly Effect[] => engine.step(input);
  const started = step({ type: "start", wallMs: WALL_MS });
  const others = Array.from({ length: config.quorums.n }, (_, id) => replicaId(id)).filter((id) => id !== config.self);
  const agreed = (): readonly Effect[] =>
    others.flatMap((id) => {
      const { view: v, primary, complaint } = engine.status();
      if (complaint === undefined || id === primary) return [];
      return step({
        type: "message",
        from: id,
        message: mintVerified(complaintOf(v, primary, config.quorums.n)),
      }).filter((e) => e.type !== "send" && e.type !== "send-decisions");
    });
  const tickAlone = (): readonly Effect[] => step({ type: "tick", wallMs: WALL_MS });
  const tickAll = (count = 1): readonly Effect[] =>
    Array.from({ length: count }, () => [...tickAlone(), ...agreed()]).flat();
  return {
    engine,
    started,
    step,
    from: (sender, message) => step({ type: "message", from: replicaId(sender), message: mintVerified(message) }),
    own: (signed) => step({ type: "own", signed }),
    request: (name) => step({ type: "request", bundle: mintVerified(bundle(name)) }),
    run: (name) => step({ type: "request", bundle: mintVerified(bundle(name)), more: true }),
    tick: (count = 1) => tickAll(count).filter((e) => !(e.type === "send" && e.message.type === "status")),
    tickAll,
    tickAlone: (count = 1) => Array.from({ length: count }, tickAlone).flat(),
    executed: (n, obsolete = []) => step({ type: "executed", seq: seqNum(n), obsolete }),
    checkpointed: (n, root = rootOf(n)) => step({ type: "checkpointed", seq: seqNum(n), root }),
    peer: (id, connected) => step({ type: "peer", replica: replicaId(id), connected }),
    status: () => engine.status(),
  };
}

export const recoveredOf = (executedSeq: number, ...records: readonly LogRecord[]): Recovered => ({
  records,
  executedSeq: seqNum(executedSeq),
});

// ── messages ──

export const prePrepare = (v: number, n: number, batch: Batch, sender?: number): PeerMessage => ({
  type: "pre-prepare",
  signed: prePrepareOf(v, n, batch.digest, sender),
  batch,
});
export const prepare = (sender: number, v: number, n: number, digest: Digest): PeerMessage => ({
  type: "votes",
  signed: frameOf(sender, vote("prepare", v, n, digest)),
});
export const commit = (sender: number, v: number, n: number, digest: Digest): PeerMessage => ({
  type: "votes",
  signed: frameOf(sender, vote("commit", v, n, digest)),
});
export const statusOf = (fields: Partial<Status> = {}): PeerMessage => ({
  type: "status",
  status: {
    view: view(0),
    active: true,
    stableSeq: seqNum(0),
    executedSeq: seqNum(0),
    slots: new Uint8Array(0),
    viewChanges: new Uint8Array(0),
    ...fields,
  },
});

/** Returns the STATUS of a replica in view `v` that asks for another view because of replica `about`. */
export function complaintOf(v: number, about: number, n = 4): PeerMessage {
  const viewChanges = new Uint8Array(Math.ceil(n / 8));
  viewChanges[about >> 3] = 1 << (about & 7);
  return statusOf({ view: view(v), viewChanges });
}

export const mintMessage = (from: ReplicaId, message: PeerMessage): Input => ({
  type: "message",
  from,
  message: mintVerified(message),
});

// ── expected effects ──

export const persistPrePrepared = (v: number, n: number, batch: Batch, signed?: Signed<PrePrepare>): Effect => ({
  type: "persist",
  lazy: false,
  record: {
    type: "pre-prepared",
    view: view(v),
    seq: seqNum(n),
    digest: batch.digest,
    batch,
    ...(signed && { signed }),
  },
});
export const persistPrepared = (certificate: PreparedCertificate): Effect => ({
  type: "persist",
  lazy: false,
  record: { type: "prepared", certificate },
});
export const persistCommitted = (certificate: CommitCertificate, batch?: Batch): Effect => ({
  type: "persist",
  lazy: true,
  record: { type: "committed", certificate, ...(batch && { batch }) },
});
/** Returns the effects of a replica's own checkpoint, which is persisted and then sent. */
export const ownCheckpoint = (n: number, root: Digest = rootOf(n)): readonly Effect[] => [
  { type: "persist", lazy: false, record: { type: "vouched", seq: seqNum(n), root } },
  { type: "checkpoint", seq: seqNum(n), root },
];
export const castVote = (phase: Vote["phase"], v: number, n: number, digest: Digest): Effect => ({
  type: "vote",
  vote: vote(phase, v, n, digest),
});
export const executeOf = (certificate: CommitCertificate, batch: Batch | undefined, checkpoint: boolean): Effect => ({
  type: "execute",
  seq: certificate.seq,
  certificate,
  batch,
  checkpoint,
});
export const send = (to: number | "all", message: PeerMessage): Effect => ({
  type: "send",
  to: to === "all" ? "all" : replicaId(to),
  message,
});

/** Returns the codes of the `rejected` effects, in order, without their human-readable details. */
export const codes = (effects: readonly Effect[]): readonly string[] =>
  effects.flatMap((e) => (e.type === "rejected" ? [e.rejection.code] : []));
/** Types of all effects, in order. */
export const types = (effects: readonly Effect[]): readonly string[] => effects.map((e) => e.type);
/** Filters out the effects that only report something, because they contain free text. */
export const acts = (effects: readonly Effect[]): readonly Effect[] =>
  effects.filter((e) => e.type !== "rejected" && e.type !== "view-left" && e.type !== "view-entered");

// ── common scenarios ──

/** Takes backup `b` through slot n of view v, up to its own signed COMMIT. Returns its prepared certificate. */
export function prepareSlot(b: Bench, self: number, v: number, n: number, batch: Batch): PreparedCertificate {
  const primary = primaryOf(view(v), 4);
  b.from(primary, prePrepare(v, n, batch));
  const backups = [0, 1, 2, 3].filter((id) => id !== primary && id !== self).slice(0, 1);
  b.own(frameOf(self, vote("prepare", v, n, batch.digest)));
  for (const id of backups) b.from(id, prepare(id, v, n, batch.digest));
  b.own(frameOf(self, vote("commit", v, n, batch.digest)));
  return preparedOf(
    v,
    n,
    batch.digest,
    [self, ...backups].sort((x, y) => x - y),
  );
}

/** Runs `prepareSlot`, and then decides the slot with the others' COMMITs and executes it. */
export function decideSlot(b: Bench, self: number, v: number, n: number, batch: Batch): PreparedCertificate {
  const certificate = prepareSlot(b, self, v, n, batch);
  for (const id of [0, 1, 2, 3].filter((other) => other !== self).slice(0, 2))
    b.from(id, commit(id, v, n, batch.digest));
  b.executed(n);
  return certificate;
}
