/** Defines and validates the options of `connect`, and fills in their defaults. */
import {
  bytesEqual,
  fromHex,
  isSessionNumber,
  NarsesError,
  toHex,
  unawaitedLogger,
  untilItFails,
  type Application,
  type ClientTransport,
  type ClusterConfig,
  type Logger,
  type OperationTracer,
  type Quorums,
  type SigningKey,
} from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import type { AsyncSigningKey } from "./support/signing.ts";
import { TIMER_MS_MAX, systemTimers, type Timers } from "./support/timers.ts";

/** The client's timeouts, all in milliseconds. */
export interface Timeouts {
  /** How long `connect` tries before it fails. */
  readonly connectMs: number;
  /**
   * After being idle for this long, the client asks the replicas whether its session is still open before it sends
   * more.
   */
  readonly sessionIdleMs: number;
  /** The default timeout of an operation, or `Infinity` for none. The `timeoutMs` option overrides it. */
  readonly operationMs: number;
  /** The default timeout of a control call, or `Infinity` for none. */
  readonly callMs: number;
  /**
   * How long a fast read waits for a replica before the question is ordered instead. A stale read also asks the next
   * replica after this long.
   */
  readonly fastReadMs: number;
  /**
   * How long the client waits for an answer before it sends a bundle to all replicas. It waits longer if recent answers
   * were slow. The delay doubles with each retransmission. With PBFT, a sample of bundles goes to the backups after
   * 6% of this time.
   */
  readonly retransmitMs: number;
  /** The longest delay between two retransmissions, apart from the bundle's own time on a slow link. */
  readonly retransmitMaxMs: number;
  /** How long an asynchronous signer may take. The operations of that bundle then fail with SIGNER_FAILED. */
  readonly signMs?: number;
}

/** The timeouts that apply unless `connect` gets others. */
export const DEFAULT_TIMEOUTS: Timeouts = {
  connectMs: 10_000,
  sessionIdleMs: 10_000,
  operationMs: 30_000,
  callMs: 5_000,
  fastReadMs: 250,
  retransmitMs: 500,
  retransmitMaxMs: 4_000,
  signMs: 10_000,
};

/** The limits of one client. Each field describes what happens when its limit is reached. */
export interface Limits {
  /**
   * The maximum number of unanswered bundles, from 1 to 64. The default is 4. Further operations wait in the queue and
   * share bundles.
   */
  readonly bundlesInFlight: number;
  /**
   * The maximum number of operations that are sent and unanswered. Further operations wait in the queue. The default,
   * and the highest allowed value, is `parameters.sessionWindow`.
   */
  readonly outstanding: number;
  /** The maximum number of queued operations. More are refused with OVERLOADED. The default is 10 × `outstanding`. */
  readonly queuedOperations: number;
  /** The maximum payload bytes in the queue. More are refused with OVERLOADED. The default is 64 MiB. */
  readonly queuedBytes: number;
  /**
   * The maximum number of unanswered control calls. More are refused with OVERLOADED. The same number separately limits
   * forwarded bundles and fast reads. An excess fast read is ordered instead. The default is 64.
   */
  readonly calls: number;
}

/** The options of `connect`. */
export interface ConnectOptions {
  /** The cluster file, with or without links to later epochs. */
  readonly cluster: ClusterConfig;
  /** Links to later epochs that the caller already knows, in order. The client discovers any others itself. */
  readonly links?: readonly Uint8Array[];
  /**
   * The key that signs this client's operations and determines its id. Without one, the client generates a key that
   * ends with it, and refuses idempotency keys.
   */
  readonly key?: SigningKey | AsyncSigningKey;
  /**
   * The client only makes control calls, so its key need not be allowed to submit. If the cluster restricts reading,
   * `connect` still succeeds, and each call fails unless the key may read.
   */
  readonly callsOnly?: boolean;
  /** A transport that has not been started. The client starts it, and stops it when the client is closed. */
  readonly transport: ClientTransport;
  /**
   * The number of the first session. It must never have been used with this key. By default the client asks the
   * replicas and chooses a number (see `sessions/session-choice.ts`). A new key can use 0 until the cluster starts to
   * evict sessions.
   */
  readonly session?: number;
  /**
   * The order in which operations take effect.
   * - "any" (default): each operation takes effect as soon as it can. A later operation may overtake an earlier one,
   *   for example when the primary fails.
   * - "fifo": operations always take effect in the order of submission. Many can still be in flight at once.
   */
  readonly order?: "any" | "fifo";
  /** The number of connected replicas that `connect` waits for, from 1 to n. The default is a quorum. */
  readonly replicasNeeded?: number;
  /** The timeouts that differ from their defaults. */
  readonly timeouts?: Partial<Timeouts>;
  /** The limits that differ from their defaults. */
  readonly limits?: Partial<Limits>;
  /** The source of time, for tests and simulators. The default is the system's clock. */
  readonly timers?: Timers;
  /** The seed of the retransmission jitter. By default it comes from the public key, so that clients differ. */
  readonly jitterSeed?: number;
  /** The logger. By default nothing is logged. */
  readonly logger?: Logger;
  /**
   * Receives a span for each bundle, with the times when it was submitted, sent and answered. See "Spans" in the
   * manual.
   */
  readonly tracer?: OperationTracer;
  /**
   * The application. It gives the client its types, and the client refuses values that do not fit its schemas before
   * sending them. The client never runs `apply` or `query`.
   */
  readonly app?: Application;
  /** Aborts the attempt to connect. */
  readonly signal?: AbortSignal;
}

export interface ResolvedOptions {
  readonly cluster: ClusterConfig;
  readonly key: SigningKey | AsyncSigningKey;
  /** The client has generated its key, so no later process can sign with it. */
  readonly isKeyGenerated: boolean;
  readonly transport: ClientTransport;
  readonly callsOnly: boolean;
  readonly session: number | undefined;
  readonly fifo: boolean;
  /** Undefined means a quorum. */
  readonly replicasNeeded: number | undefined;
  readonly timeouts: Timeouts;
  readonly limits: Limits;
  readonly timers: Timers;
  readonly jitterSeed: number;
  readonly logger: Logger;
  readonly tracer: OperationTracer | undefined;
  readonly app: Application | undefined;
}

const silent: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** Formats a value for an error message. Strings are quoted, so that "5" does not look like a number. */
const shown = (value: unknown): string => (typeof value === "string" ? JSON.stringify(value) : String(value));

/**
 * Catches the most likely mistakes of callers that have no type checking.
 * @throws TypeError if a required option is missing or has the wrong type.
 */
export function checkConnectOptions(options: ConnectOptions): void {
  const refuse = (what: string, value: unknown): TypeError => new TypeError(`connect: ${what}, got ${shown(value)}`);
  if (typeof options !== "object" || options === null)
    throw refuse("pass an object with `cluster` and `transport`", options);
  const { cluster, key, transport, tracer } = options as Partial<ConnectOptions>;
  if (!Array.isArray(cluster?.replicas))
    throw refuse("`cluster` must be a cluster configuration, such as parseClusterFile returns", cluster);
  if (key !== undefined && !(key?.publicKey instanceof Uint8Array))
    throw refuse(
      "`key` must be a signing key, such as signingKeyFromSeed returns, whose `publicKey` is a Uint8Array",
      key,
    );
  if (typeof transport?.start !== "function")
    throw refuse("`transport` must be a client transport, such as createClientTransport returns", transport);
  if (tracer !== undefined && typeof tracer?.record !== "function")
    throw refuse("`tracer` must be an OperationTracer, such as openTelemetryTracer returns", tracer);
}

/**
 * Validates an optional numeric argument.
 * @throws RangeError unless the value is undefined or a number of at least 0.
 */
export function checkFromZero(name: string, value: number | undefined): void {
  if (value === undefined || (typeof value === "number" && value >= 0)) return;
  throw new RangeError(`${name} must be a number of at least 0, got ${shown(value)}`);
}

function integer(name: string, value: number, min: number, max: number): number {
  if (!Number.isSafeInteger(value) || value < min || value > max) {
    throw new RangeError(`connect: ${name} must be an integer from ${min} to ${max}, got ${shown(value)}`);
  }
  return value;
}

function checkSession(value: number | undefined): number | undefined {
  if (value === undefined || isSessionNumber(value)) return value;
  throw new RangeError(`connect: session must be an integer from 0 to below 2^64, got ${shown(value)}`);
}

/**
 * Validates a timeout and returns it.
 * @throws RangeError unless the value is from 0 to 2^31 − 1 milliseconds, or `Infinity` for no limit.
 */
export function checkTimeoutMs(name: string, value: number): number {
  if (typeof value === "number" && (value === Number.POSITIVE_INFINITY || (value >= 0 && value <= TIMER_MS_MAX)))
    return value;
  throw new RangeError(`${name} must be from 0 to ${TIMER_MS_MAX} milliseconds, or Infinity, got ${shown(value)}`);
}

function resolveTimeouts(given: Partial<Timeouts>): Timeouts {
  const timeouts = { ...DEFAULT_TIMEOUTS, ...given };
  for (const name of ["connectMs", "sessionIdleMs", "operationMs", "callMs", "fastReadMs"] as const)
    checkTimeoutMs(`connect: timeouts.${name}`, timeouts[name]);
  if (timeouts.signMs !== undefined) checkTimeoutMs("connect: timeouts.signMs", timeouts.signMs);
  integer("timeouts.retransmitMs", timeouts.retransmitMs, 1, TIMER_MS_MAX);
  integer("timeouts.retransmitMaxMs", timeouts.retransmitMaxMs, timeouts.retransmitMs, TIMER_MS_MAX);
  return timeouts;
}

function resolveLimits(given: Partial<Limits>, sessionWindow: number): Limits {
  const outstanding = integer("limits.outstanding", given.outstanding ?? sessionWindow, 1, sessionWindow);
  return {
    bundlesInFlight: integer("limits.bundlesInFlight", given.bundlesInFlight ?? 4, 1, 64),
    outstanding,
    queuedOperations: integer("limits.queuedOperations", given.queuedOperations ?? 10 * outstanding, 1, 1 << 24),
    queuedBytes: integer("limits.queuedBytes", given.queuedBytes ?? 64 << 20, 1, Number.MAX_SAFE_INTEGER),
    calls: integer("limits.calls", given.calls ?? 64, 1, 65_536),
  };
}

function resolveOrder(order: string): boolean {
  if (order === "any" || order === "fifo") return order === "fifo";
  throw new RangeError(`connect: order must be "any" or "fifo", got ${JSON.stringify(order)}`);
}

function checkKey(cluster: ClusterConfig, key: SigningKey | AsyncSigningKey): void {
  if (key.publicKey.length !== 32)
    throw new TypeError(`connect: key.publicKey must be 32 bytes, got ${key.publicKey.length}`);
  if (
    cluster.clients === "listed" &&
    !cluster.clientKeys.some((listed) => bytesEqual(fromHex(listed), key.publicKey))
  ) {
    throw new NarsesError(
      "CONFIG_INVALID",
      `cluster "${cluster.name}" admits listed clients only, and this key (${toHex(key.publicKey)}) is not in its clientKeys; use a listed key, or a newer cluster file`,
      { field: "clientKeys", publicKey: toHex(key.publicKey) },
    );
  }
}

/**
 * Validates the options and fills in their defaults.
 * @throws RangeError or TypeError if an option is invalid.
 * @throws NarsesError CONFIG_INVALID if the cluster does not admit the key.
 */
export function resolveOptions(options: ConnectOptions, quorums: Quorums): ResolvedOptions {
  const { cluster, key = signingKeyFromSeed(generateSeed()), transport, tracer } = options;
  const logger = unawaitedLogger(options.logger ?? silent);
  if (options.callsOnly !== true) checkKey(cluster, key);
  const { messageBytesMax } = key as AsyncSigningKey;
  if (messageBytesMax !== undefined) integer("key.messageBytesMax", messageBytesMax, 256, Number.MAX_SAFE_INTEGER);
  const seedOfKey = new DataView(key.publicKey.buffer, key.publicKey.byteOffset, 4).getUint32(0);
  return {
    cluster,
    key,
    isKeyGenerated: options.key === undefined,
    transport,
    callsOnly: options.callsOnly === true,
    session: checkSession(options.session),
    fifo: resolveOrder(options.order ?? "any"),
    replicasNeeded:
      options.replicasNeeded === undefined
        ? undefined
        : integer("replicasNeeded", options.replicasNeeded, 1, quorums.n),
    timeouts: resolveTimeouts(options.timeouts ?? {}),
    limits: resolveLimits(options.limits ?? {}, cluster.parameters.sessionWindow),
    timers: options.timers ?? systemTimers,
    jitterSeed: integer("jitterSeed", options.jitterSeed ?? seedOfKey, 0, 0xffff_ffff),
    logger,
    tracer:
      tracer &&
      untilItFails(tracer, (error) =>
        logger.warn({ error: String(error) }, "the tracer has failed: operations are not traced any more"),
      ),
    app: options.app,
  };
}
