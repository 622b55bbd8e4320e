/**
 * Defines and validates the cluster configuration: its members and its protocol parameters. Every replica and client
 * must hold the same configuration, because its hash is the cluster id. Only `moved` and the epoch `links` may differ.
 * Local settings, such as listen addresses and directories, are not part of it.
 */
import { isEngineName, traitsOf, type EngineName } from "./engines.ts";
import { NarsesError } from "./errors.ts";
import { REPLICAS_MAX, type Digest, type Epoch, type ReplicaId, type SeqNum, type View } from "./ids.ts";
import { faultsTolerated, quorums, type Quorums } from "./quorum.ts";

/** The only signature suite (see `crypto`). It is part of the configuration, so that all replicas use the same rule. */
export const SIGNATURE_SUITE = "ed25519-strict" as const;

/** One replica's entry in the cluster file. */
export interface ReplicaInfo {
  /** The replica's position in the list, from 0. */
  readonly id: ReplicaId;
  /** The Ed25519 public key that verifies the replica's protocol messages, as 64 hex digits. */
  readonly publicKey: string;
  /** The Ed25519 public key of the replica's libp2p identity, as 64 hex digits. */
  readonly networkKey: string;
  /** Multiaddrs to dial, for example /ip4/127.0.0.1/tcp/7100. */
  readonly addresses: readonly string[];
}

/** The keys that may approve a reconfiguration. At least `threshold` of them must sign. */
export interface Admins {
  readonly threshold: number;
  /** Ed25519 public keys, 64 hex digits. */
  readonly keys: readonly string[];
}

/**
 * Which keys may read, besides those of the current replicas.
 * - "listed": the keys in `clientKeys`.
 * - "application": the keys that `mayRead` of the state machine admits. With `clients: "listed"`, a key must also be
 *   in `clientKeys`.
 */
export type ReadRestriction = "listed" | "application";

/** The values of `reads` in a cluster file or an option. "open" means the same as no value. */
export const READS_CHOICES = ["open", "listed", "application"] as const;

/** The contents of a cluster file. It is public, and every replica, client and verifier needs it. */
export interface ClusterConfig {
  /** The version of the file format. */
  readonly version: 1;
  /** A human-readable name for the cluster. */
  readonly name: string;
  /** The ordering engine. It is absent for PBFT. */
  readonly engine?: EngineName | undefined;
  /** The number of this configuration. Each reconfiguration raises it by one. */
  readonly epoch: Epoch;
  /** The number of Byzantine replicas that the cluster tolerates. It is 0 with Raft and Multi-Paxos. */
  readonly f: number;
  /** The signature algorithm and its verification rule. */
  readonly signatureSuite: typeof SIGNATURE_SUITE;
  /** In order of id. */
  readonly replicas: readonly ReplicaInfo[];
  /** With "open", any key may submit and the application decides. With "listed", only `clientKeys` may submit. */
  readonly clients: "open" | "listed";
  /** The public keys of the listed clients, 64 hex digits each. */
  readonly clientKeys: readonly string[];
  /** Restricts which keys may read. It is absent when anybody may, so that older clusters keep their ids. */
  readonly reads?: ReadRestriction | undefined;
  /** The keys that approve reconfigurations. If it is absent, a quorum of the replicas must approve. */
  readonly admins?: Admins | undefined;
  /**
   * The version of the application's rules from the first slot of this epoch. If it is absent, the application's oldest
   * version applies.
   */
  readonly appVersion?: number | undefined;
  /** The protocol parameters, which all replicas share. */
  readonly parameters: Parameters;
  /** The JSON value that the state machine's `genesis` function receives once. */
  readonly genesis: unknown;
  /**
   * The new multiaddrs of replicas that have left their `addresses`, by replica id. This field is not part of the
   * cluster id, because keys identify replicas, so copies of the file may differ in it. It is rarely needed, because a
   * replica that has moved dials the others, which then learn its address.
   */
  readonly moved?: Readonly<Record<string, readonly string[]>> | undefined;
  /**
   * One link for each later epoch, in base64 (see `Epochs` in the client). Links are verifiable and are not part of the
   * cluster id. A client without them fetches them from the replicas, as long as one is reachable at a known address.
   */
  readonly links?: readonly string[] | undefined;
}

/**
 * The protocol parameters. A tick lasts `TICK_MS` milliseconds. Every bound is enforced, and the manual lists them
 * all.
 */
export interface Parameters {
  /** The number of slots between two checkpoints (K in the PBFT paper). */
  readonly checkpointInterval: number;
  /**
   * The number of slots between the low and high watermarks (L in the PBFT paper). It must be a multiple of
   * `checkpointInterval`, and at least twice as large. At the high watermark the primary waits for a stable checkpoint.
   * Messages more than one window above that are ignored. With PBFT, a NEW-VIEW must fit one frame, which limits the
   * window to 5,125 slots with 4 replicas, 308 with 16, 81 with 31 and 3 with 256. The default shrinks to fit.
   */
  readonly logWindow: number;
  /**
   * The maximum number of slots that a primary has proposed and not executed, at most half of `logWindow`. At the
   * limit, the primary collects bundles for the next batch.
   */
  readonly pipelineDepth: number;
  /**
   * The maximum size of a batch in bytes. The primary closes a batch before it would exceed this. Backups refuse a
   * larger batch and leave the view.
   */
  readonly batchBytesMax: number;
  /** The maximum number of operations in a batch. It is enforced like `batchBytesMax`. */
  readonly batchOperationsMax: number;
  /**
   * The longest time that a primary delays a batch while other slots are in flight. It proposes sooner once as many
   * operations wait as are in flight. With 0, it proposes at once whenever the pipeline has room.
   */
  readonly batchDelayTicks: number;
  /**
   * The maximum size of a client's bundle in bytes. At the limit the client starts another bundle, and an operation
   * that does not fit alone fails with REQUEST_TOO_LARGE. Replicas refuse a larger bundle.
   */
  readonly bundleBytesMax: number;
  /** The maximum number of operations in a bundle. It is enforced like `bundleBytesMax`. */
  readonly bundleOperationsMax: number;
  /** The maximum number of waiting bundles at a replica. More are refused with OVERLOADED, and the client retries. */
  readonly pendingBundlesMax: number;
  /**
   * Clients send a bundle larger than this many bytes to every replica, and a PRE-PREPARE names it only by its digest.
   * With 0 every bundle counts as large, and with `bundleBytesMax` none does.
   */
  readonly largeBundleBytes: number;
  /**
   * The number of request ids that a session may use above its low mark. Higher ids are answered with OUT_OF_WINDOW.
   */
  readonly sessionWindow: number;
  /** The maximum number of client sessions in the replicated state. A new one then evicts the least recently used. */
  readonly sessionsMax: number;
  /** A backup suspects the primary when its oldest waiting request is this old. */
  readonly requestTimeoutTicks: number;
  /** Replaces `requestTimeoutTicks` while the connection to the primary is lost. */
  readonly disconnectTimeoutTicks: number;
  /**
   * How long a replica waits for NEW-VIEW once it holds a quorum of VIEW-CHANGE messages. It doubles with each failed
   * view.
   */
  readonly viewChangeTimeoutTicks: number;
  /**
   * The maximum number of times that a timeout doubles. Liveness is claimed only for delays up to the base timeout
   * times 2 to this power.
   */
  readonly backoffExponentMax: number;
  /** The interval between STATUS messages while work is outstanding. */
  readonly statusIntervalTicks: number;

  // The next parameters deal with a primary that is alive but performs badly. They lead only to suspicion, and never to
  // evidence against a replica.
  /**
   * Backups suspect a primary whose proposals wait longer than this on average while its pipeline has room, unless
   * commits are slow too. With 0, this check is off.
   */
  readonly proposalDelayTicksMax: number;
  /**
   * The number of other clients' bundles that may overtake the oldest waiting bundle once it is `requestTimeoutTicks`
   * old. Beyond that, a backup suspects the primary.
   */
  readonly overtakenBundlesMax: number;
  /**
   * An idle primary proposes an empty batch at this interval, and backups suspect a primary that does not. With 0,
   * there are no heartbeats.
   */
  readonly heartbeatTicks: number;
  /** Replicas change the view after this many stable checkpoints. With 0, only suspicion ends a view. */
  readonly rotationCheckpoints: number;

  // A backup accepts a new proposal whose timestamp lies in [received − delay·2^k − precision, received + precision].
  // Here `received` is read from the backup's clock, and k counts failed views.
  /** The maximum difference between two correct clocks, including process stalls (PRECISION). */
  readonly timestampPrecisionMs: number;
  /** The maximum time that a proposal takes to arrive (MSGDELAY). It doubles with each failed view. */
  readonly timestampDelayMs: number;
  /**
   * Enables fast reads with PBFT. It switches on three things that only work together. Clients may read without
   * ordering when a quorum agrees. Clients wait for a quorum of replies to each write instead of f + 1. Replicas
   * forward decisions, because that larger reply quorum could otherwise starve.
   */
  readonly fastReads: boolean;

  // The remaining parameters are optional, because older cluster files lack them. See `LATER_PARAMETERS`.
  /**
   * Keeps an index of the application's keys in the state, which `store.range` needs. Adding or deleting a key then
   * costs an extra write. It affects the layout of the state, so it can be chosen only when the cluster is created.
   */
  readonly orderedKeys?: boolean;
  /**
   * The length of the leader's lease with Raft and Multi-Paxos (see `leaseMs`). A replica that has heard from the
   * leader votes for no other replica for this long. The leader can therefore answer linearizable reads alone, but a
   * failed leader is not replaced before its lease ends. Leases are safe only while no clock runs 10% faster than
   * another. With 0, the leader confirms its leadership before each answer.
   */
  readonly leaseTicks?: number;
  /**
   * A bundle that is ordered twice gives its results twice. With this on, the second block marks them as repeated, so
   * that subscribers get each event once. It changes the hashes of blocks, so it is off in clusters that 0.2 made.
   */
  readonly eventsOnce?: boolean;
  /**
   * Lets the primary of a PBFT cluster collect the votes and relay them as certificates. A batch then takes 5(n−1)
   * messages instead of 2n(n−1), and two more message delays. It cannot be combined with `fastReads`.
   */
  readonly linear?: boolean;
  /**
   * The state has 2 to this power pages, from 12 to 20. A page is hashed whole when one of its keys changes, so choose
   * 20 for a state that may exceed about 100 MB. It can be chosen only when the cluster is created.
   */
  readonly stateBits?: number;
}

export const TICK_MS = 10;
/**
 * The maximum number of ticks delivered at once after a stall, such as a long garbage collection. The other missed
 * ticks are dropped.
 */
export const CATCH_UP_TICKS_MAX = 3;

/** The default protocol parameters. `defaultParameters` adapts them to the size of a cluster. */
export const DEFAULT_PARAMETERS: Parameters = {
  checkpointInterval: 128,
  logWindow: 256,
  pipelineDepth: 8,
  batchBytesMax: 1 << 20,
  batchOperationsMax: 2_000,
  batchDelayTicks: 5,
  bundleBytesMax: 256 << 10,
  bundleOperationsMax: 256,
  pendingBundlesMax: 4_096,
  largeBundleBytes: 8 << 10,
  sessionWindow: 4_096,
  sessionsMax: 8_192,
  requestTimeoutTicks: 100,
  disconnectTimeoutTicks: 15,
  viewChangeTimeoutTicks: 50,
  backoffExponentMax: 8,
  statusIntervalTicks: 10,
  proposalDelayTicksMax: 50,
  overtakenBundlesMax: 256,
  heartbeatTicks: 0,
  rotationCheckpoints: 0,
  timestampPrecisionMs: 5_000,
  timestampDelayMs: 15_000,
  fastReads: false,
};

/**
 * The parameters that were added after release 0.1, with the values that apply when a cluster file omits them. A
 * configuration holds them only if they differ from these values. Adding a parameter therefore never changes the id of
 * an existing cluster.
 */
export const LATER_PARAMETERS: Readonly<
  Required<Pick<Parameters, "orderedKeys" | "leaseTicks" | "eventsOnce" | "stateBits" | "linear">>
> = {
  orderedKeys: false,
  leaseTicks: 0,
  eventsOnce: false,
  stateBits: 16,
  linear: false,
};

/** Every parameter that a cluster file may name, with its default for small clusters. */
export const PARAMETER_DEFAULTS: Readonly<Required<Parameters>> = { ...DEFAULT_PARAMETERS, ...LATER_PARAMETERS };

/** Applies the given parameters over the defaults. The result has the canonical form that the cluster id hashes. */
export function withParameters(defaults: Parameters, given: Partial<Parameters>): Parameters {
  const later = LATER_PARAMETERS as Readonly<Record<string, unknown>>;
  return {
    ...defaults,
    ...Object.fromEntries(
      Object.entries(given).filter(([name, value]) => value !== undefined && !(name in later && value === later[name])),
    ),
  };
}

/** The number of ticks that a voter may overcount since it heard the leader: the catch-up ticks and the current one. */
const EARLY_TICKS = CATCH_UP_TICKS_MAX + 1;

/**
 * Returns how long a lease lasts by the leader's clock, from the sending of the heartbeat that renews it. The result
 * allows for that clock running 10% slower than the voters' clocks. It is 0 if leases are off.
 */
export const leaseMs = ({ leaseTicks = 0 }: Pick<Parameters, "leaseTicks">): number =>
  Math.max(0, Math.floor((leaseTicks - EARLY_TICKS) * TICK_MS * 0.9));

/** The maximum number of votes in one frame, which bounds the size of a certificate. See {@link votesPerFrameMax}. */
export const VOTES_PER_FRAME_MAX = 32;
/**
 * Returns the maximum number of votes per frame for n replicas. It is lower above 128 replicas, because f Byzantine
 * replicas can pad every certificate with full frames, and a NEW-VIEW holds quorum × `logWindow` certificates.
 */
export const votesPerFrameMax = (n: number): number => (n <= 128 ? VOTES_PER_FRAME_MAX : VOTES_PER_FRAME_MAX / 4);
/** The maximum number of slots that one STATUS message describes. */
export const STATUS_SLOTS_MAX = 512;
/** The maximum number of vote frames, and also of pre-prepares, in one RECALLED message. */
export const RECALL_FRAMES_MAX = 64;
/** The maximum number of bundles that one `fetch-bundles` message requests. */
export const BUNDLES_PER_FETCH_MAX = 256;
/** The maximum bytes of entries in one Raft APPEND message. A larger entry travels alone. */
export const APPEND_BYTES_MAX: number = 1 << 20;
/** The maximum number of state tree nodes whose children one message requests. */
export const NODES_PER_FETCH_MAX = 256;
/** The maximum number of state pages that one message requests. */
export const PAGES_PER_FETCH_MAX = 512;
/** The maximum bytes of nodes or pages in one answer. */
export const STATE_CHUNK_BYTES_MAX: number = 1 << 20;
/** The maximum size of a state page in bytes. A page larger than a chunk travels in parts. */
export const STATE_PAGE_BYTES_MAX: number = 16 << 20;
/** The maximum log2 of the number of pages in a state. */
export const STATE_BITS_MAX = 20;
/** The maximum size of a frame. A replica drops a connection that announces a larger one. */
export const FRAME_BYTES_MAX: number = 32 << 20;

/** Generous upper bounds on the encoded size of one vote, and of the rest of a signed message. */
const VOTE_BYTES = 49;
const ENVELOPE_BYTES = 128;

/**
 * Returns the largest log window for which a NEW-VIEW still fits one frame. With a larger window, a view change could
 * be impossible to send, and the cluster would stop forever.
 *
 * A NEW-VIEW holds a quorum of VIEW-CHANGE messages, each with up to `logWindow` prepared certificates. A certificate
 * has a pre-prepare and quorum − 1 vote frames. Byzantine replicas may pad f of those frames to `votesPerFrameMax`
 * votes.
 */
export function logWindowMax({ n, strong, f }: Quorums): number {
  const padded = f * (ENVELOPE_BYTES + votesPerFrameMax(n) * VOTE_BYTES);
  // A correct replica may put its PREPARE and COMMIT in the same frame, so each of its frames is counted as two votes.
  const plain = Math.max(0, strong - 1 - f) * (ENVELOPE_BYTES + 2 * VOTE_BYTES);
  const certificate = 2 * ENVELOPE_BYTES + padded + plain;
  return Math.floor((FRAME_BYTES_MAX - (1 << 16)) / (strong * certificate));
}

/**
 * Returns the default parameters for a cluster of this size and engine. A large PBFT cluster gets a smaller log window,
 * so that a NEW-VIEW fits one frame (see {@link logWindowMax}). With Raft and Paxos the window stays the same, and
 * clients send even large bundles only to the leader.
 *
 * @example
 * const parameters = { ...defaultParameters(quorums(4)), orderedKeys: true };
 */
export function defaultParameters(q: Quorums, engine?: EngineName): Parameters {
  if (traitsOf({ engine }).faults === "crash")
    return { ...DEFAULT_PARAMETERS, largeBundleBytes: DEFAULT_PARAMETERS.bundleBytesMax };
  let { checkpointInterval, logWindow } = DEFAULT_PARAMETERS;
  for (; logWindow > logWindowMax(q) && checkpointInterval > 1; logWindow /= 2) checkpointInterval /= 2;
  return {
    ...DEFAULT_PARAMETERS,
    checkpointInterval,
    logWindow,
    pipelineDepth: Math.min(DEFAULT_PARAMETERS.pipelineDepth, Math.max(1, logWindow / 2)),
  };
}

function invalid(field: string, problem: string): NarsesError {
  return new NarsesError("CONFIG_INVALID", `cluster file: ${field} ${problem}`, { field });
}

function range(field: string, value: number, min: number, max: number, or = ""): void {
  if (!Number.isSafeInteger(value) || value < min || value > max)
    throw invalid(field, `must be an integer from ${min} to ${max}${or}, got ${value}`);
}

/**
 * Checks each parameter's range, and the relations between parameters.
 * @throws NarsesError CONFIG_INVALID, which names the first parameter that fails.
 */
export function checkParameters(p: Parameters): void {
  range("parameters.checkpointInterval", p.checkpointInterval, 1, 65_536);
  range("parameters.logWindow", p.logWindow, 2 * p.checkpointInterval, 131_072);
  if (p.logWindow % p.checkpointInterval !== 0)
    throw invalid(
      "parameters.logWindow",
      `must be a multiple of checkpointInterval ${p.checkpointInterval}, got ${p.logWindow}`,
    );
  range("parameters.pipelineDepth", p.pipelineDepth, 1, Math.max(1, Math.floor(p.logWindow / 2)));
  range("parameters.bundleBytesMax", p.bundleBytesMax, 256, 4 << 20);
  range("parameters.batchBytesMax", p.batchBytesMax, p.bundleBytesMax, 8 << 20);
  range("parameters.bundleOperationsMax", p.bundleOperationsMax, 1, 4_096);
  range("parameters.batchOperationsMax", p.batchOperationsMax, p.bundleOperationsMax, 65_536);
  range("parameters.batchDelayTicks", p.batchDelayTicks, 0, 1_000);
  range("parameters.pendingBundlesMax", p.pendingBundlesMax, 1, 1 << 20);
  range("parameters.largeBundleBytes", p.largeBundleBytes, 0, 4 << 20);
  range("parameters.sessionWindow", p.sessionWindow, p.bundleOperationsMax, 1 << 16);
  range("parameters.sessionsMax", p.sessionsMax, 1, 65_536);
  range("parameters.requestTimeoutTicks", p.requestTimeoutTicks, 2, 1_000_000);
  range("parameters.disconnectTimeoutTicks", p.disconnectTimeoutTicks, 1, p.requestTimeoutTicks);
  range("parameters.viewChangeTimeoutTicks", p.viewChangeTimeoutTicks, 2, 1_000_000);
  range("parameters.backoffExponentMax", p.backoffExponentMax, 0, 20);
  range("parameters.statusIntervalTicks", p.statusIntervalTicks, 1, 10_000);
  range("parameters.proposalDelayTicksMax", p.proposalDelayTicksMax, 0, 1_000_000);
  range("parameters.overtakenBundlesMax", p.overtakenBundlesMax, 1, 1 << 20);
  range("parameters.heartbeatTicks", p.heartbeatTicks, 0, 1_000_000);
  range("parameters.rotationCheckpoints", p.rotationCheckpoints, 0, 1 << 20);
  range("parameters.timestampPrecisionMs", p.timestampPrecisionMs, 1, 86_400_000);
  range("parameters.timestampDelayMs", p.timestampDelayMs, 0, 86_400_000);
  if (typeof p.fastReads !== "boolean")
    throw invalid("parameters.fastReads", `must be true or false, got ${String(p.fastReads)}`);
  for (const name of ["orderedKeys", "eventsOnce", "linear"] as const) {
    const value: unknown = p[name];
    if (value === undefined || typeof value === "boolean") continue;
    throw invalid(`parameters.${name}`, `must be true or false, got ${String(value)}`);
  }
  if (p.linear === true && p.fastReads)
    throw invalid("parameters.linear", "cannot be combined with parameters.fastReads; switch one of them off");
  if (p.stateBits !== undefined) range("parameters.stateBits", p.stateBits, 12, STATE_BITS_MAX);
  // Heartbeats are at most `statusIntervalTicks` apart, and one must be answered before the previous lease ends.
  const { leaseTicks = 0 } = p;
  if (leaseTicks !== 0)
    range(
      "parameters.leaseTicks",
      leaseTicks,
      2 * p.statusIntervalTicks + EARLY_TICKS,
      p.requestTimeoutTicks,
      " (or 0, for none)",
    );
}

function checkKeys(field: string, keys: readonly { readonly at: string; readonly key: string }[]): void {
  const seen = new Map<string, string>();
  for (const { at, key } of keys) {
    if (!/^[0-9a-f]{64}$/.test(key)) throw invalid(at, "must be 64 lower-case hex digits");
    const other = seen.get(key);
    if (other !== undefined) throw invalid(at, `is the same key as ${other}: every ${field} needs its own`);
    seen.set(key, at);
  }
}

function checkCrashCluster({ engine, f, parameters }: ClusterConfig): void {
  if (!isEngineName(engine))
    throw invalid("engine", `must be "pbft", "raft" or "paxos", got ${JSON.stringify(engine)}`);
  if (f !== 0)
    throw invalid(
      "f",
      `= ${f} is the number of Byzantine replicas, but "engine": "${engine}" ` +
        "tolerates none; set f to 0, or leave the engine out",
    );
  for (const name of ["fastReads", "linear"] as const)
    if (parameters[name]) throw invalid(`parameters.${name}`, `is for PBFT; with "engine": "${engine}" leave it out`);
}

/**
 * Checks everything about a configuration that needs no cryptography, and returns its quorums. The `crypto` package
 * checks that the keys are valid.
 * @throws NarsesError CONFIG_INVALID, which names the field and its limit.
 */
export function checkCluster(c: ClusterConfig): Quorums {
  const n = c.replicas.length;
  range("replicas (count)", n, 1, REPLICAS_MAX);
  range("f", c.f, 0, faultsTolerated(REPLICAS_MAX));
  if (c.engine !== undefined) checkCrashCluster(c);
  if (n < 3 * c.f + 1)
    throw invalid(
      "f",
      `= ${c.f} needs at least 3f+1 = ${3 * c.f + 1} replicas, the file lists ${n}; add replicas or lower f to ${faultsTolerated(n)}`,
    );
  if (c.signatureSuite !== SIGNATURE_SUITE)
    throw invalid("signatureSuite", `must be "${SIGNATURE_SUITE}", got ${JSON.stringify(c.signatureSuite)}`);
  c.replicas.forEach((r, i) => {
    if (r.id !== i)
      throw invalid(`replicas[${i}].id`, `must be ${i} (replicas are listed in order of id), got ${r.id}`);
    if (r.addresses.length === 0) throw invalid(`replicas[${i}].addresses`, "must name at least one multiaddr");
  });
  const stranger = Object.keys(c.moved ?? {}).find((id) => !c.replicas.some((r) => String(r.id) === id));
  if (stranger !== undefined) throw invalid(`moved.${stranger}`, `is not a replica id; the ids are 0 to ${n - 1}`);
  checkKeys(
    "replica",
    c.replicas.flatMap((r, i) => [
      { at: `replicas[${i}].publicKey`, key: r.publicKey },
      { at: `replicas[${i}].networkKey`, key: r.networkKey },
    ]),
  );
  checkKeys(
    "client",
    c.clientKeys.map((key, i) => ({ at: `clientKeys[${i}]`, key })),
  );
  if (c.reads !== undefined && c.reads !== "listed" && c.reads !== "application") {
    throw invalid("reads", `must be "listed", "application" or absent, got ${JSON.stringify(c.reads)}`);
  }
  if (c.admins !== undefined) {
    checkKeys(
      "administrator",
      c.admins.keys.map((key, i) => ({ at: `admins.keys[${i}]`, key })),
    );
    range("admins.threshold", c.admins.threshold, 1, c.admins.keys.length);
  }
  if (c.appVersion !== undefined) range("appVersion", c.appVersion, 1, 0xffff_ffff);
  checkParameters(c.parameters);
  const q = quorums(n, c.f);
  if (traitsOf(c).faults === "crash") return q;
  if ((c.parameters.leaseTicks ?? 0) > 0)
    throw invalid(
      "parameters.leaseTicks",
      "is for Raft and Multi-Paxos, where one leader answers reads; PBFT has parameters.fastReads",
    );
  const most = logWindowMax(q);
  if (c.parameters.logWindow > most) {
    const { logWindow } = c.parameters;
    throw invalid(
      "parameters.logWindow",
      `= ${logWindow} is too large for ${n} replicas: a NEW-VIEW would not fit a frame; ` +
        `use a multiple of checkpointInterval that is at most ${most}`,
    );
  }
  return q;
}

/** The part of the configuration that an engine needs. */
export interface EngineConfig {
  /** The id of the replica that runs the engine. */
  readonly self: ReplicaId;
  /** The epoch that this engine runs in. */
  readonly epoch: Epoch;
  /** The quorum sizes of that epoch. */
  readonly quorums: Quorums;
  /** The protocol parameters of that epoch. */
  readonly parameters: Parameters;
  /**
   * The hash of the block that this epoch follows, which is genesis in the first epoch. It is the root of the epoch's
   * first stable checkpoint, which needs no proof.
   */
  readonly genesisRoot: Digest;
  /** The slot of that block, which is a checkpoint. The default is 0. */
  readonly baseSeq?: SeqNum | undefined;
  /** The first view of this epoch, above all views of earlier epochs. The default is 0. */
  readonly firstView?: View | undefined;
}
