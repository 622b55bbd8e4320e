/** A client of the cluster, opened from command line options. */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import {
  NarsesError,
  SESSIONS_PER_ANCHOR,
  toHex,
  typoHint,
  unawaited,
  type ClusterConfig,
  type Logger,
  type SigningKey,
} from "@narses/core";
import type { Client, ConnectOptions, Epochs, Timeouts } from "@narses/client";
import type { NetworkClientTransport } from "@narses/network";
import type { LoadedKey } from "@narses/admin";
import { CommandError, EXIT } from "./failure.ts";
import { keyPath, readPassphrase, type ClientFlags } from "./options.ts";
import { readCluster } from "./locations.ts";
import { loadReaderKey, replicaKeyIn, requireReadAccess } from "./read-access.ts";
import { tracerFromEnvironment } from "./tracer.ts";

/** An open connection to a cluster, from `withConnection` or `openConnection`. */
export interface Connection {
  /** The cluster file, with links up to the epoch that was current when this connection opened. */
  readonly cluster: ClusterConfig;
  /** The known epochs, which the client keeps up to date. */
  readonly epochs: Epochs;
  readonly client: Client;
  readonly transport: NetworkClientTransport;
  /** The key with which the client signs. */
  readonly key: SigningKey;
  /** The public half of `key`, in hex. */
  readonly publicKey: string;
  /** Closes the client, and flushes its trace spans. */
  close(): Promise<void>;
}

/** A command then goes on with the other replicas, so that a silent one cannot use up a long `--timeout`. */
const CALL_MS_MAX = 10_000;
/** After this long without a connection, the user is told the reason. */
const NOTE_AFTER_MS = 700;
const POLL_MS = 50;

/** The opening of a command that needs every replica's report. Only such a command waits for the slowest replica. */
export const EVERY_REPLICA = { anonymous: true, replicasNeeded: 1, asksEveryReplica: true } as const;

/** A command that looks for trouble answers within seconds, unless the user has chosen how long it waits. */
export const glanceTimeouts = ({ timeout, isTimeoutGiven = false }: ClientFlags): Partial<Timeouts> =>
  isTimeoutGiven ? { callMs: timeout * 1_000 } : { connectMs: Math.min(timeout, 3) * 1_000, callMs: 2_000 };

/** @throws NarsesError KEY_INVALID, KEY_PASSPHRASE; CommandError when it is a replica's key. */
export async function loadClientKey(flags: Pick<ClientFlags, "dir" | "key" | "passphraseFile">): Promise<SigningKey> {
  const { loadKey } = await import("@narses/admin");
  const path = keyPath(flags);
  const home = dirname(path);
  if (flags.key === undefined && !existsSync(path) && existsSync(join(home, "replica.json"))) {
    const advice = existsSync(join(dirname(home), "cluster.json"))
      ? `pass the directory of the cluster: --dir ${dirname(home)}`
      : "pass a client's key with --key";
    throw new CommandError(
      "KEY_INVALID",
      EXIT.setup,
      `${home} is the home of one replica and has no client key; ${advice}`,
      { field: "key", path },
    );
  }
  const { key, isReplica } = loadKey(path, readPassphrase(flags.passphraseFile));
  if (isReplica)
    throw new CommandError(
      "KEY_INVALID",
      EXIT.setup,
      `key file ${path}: is the key of a replica; use a client key, for example admin.key, with --key`,
      { field: "key", path },
    );
  return key;
}

/** The options of `openConnection` and `withConnection` that the command chooses, as opposed to the user's flags. */
export interface Opening {
  /** Replaces the cluster file that the flags name, for example with one that has links to a later epoch. */
  readonly cluster?: ClusterConfig;
  /** The command only reads. It uses a throw-away key if the cluster takes any, and it accepts the key of a replica. */
  readonly anonymous?: boolean;
  /** Submits with a throw-away key, if the cluster admits any key. */
  readonly throwawayKey?: boolean;
  /** Also submits with the key of a replica, for an operation that the approvers of a reconfiguration decide. */
  readonly acceptsReplicaKey?: boolean;
  /** The connection outlasts plans that restrict the cluster, so it uses `--key` even while any key would do. */
  readonly isLasting?: boolean;
  /** The application, whose schemas explain a refusal before the operation is sent. */
  readonly app?: ConnectOptions["app"];
  /** How many replicas must be connected before the connection counts as open. */
  readonly replicasNeeded?: number;
  /** Overrides the timeouts that are derived from `--timeout`. */
  readonly timeouts?: Partial<Timeouts>;
  /** The client's limits that differ from their defaults. */
  readonly limits?: ConnectOptions["limits"];
  /** Aborts the attempt to connect. */
  readonly signal?: AbortSignal;
  /** Receives notes for the user: one if connecting takes long, invalid answers, and any problem with tracing. */
  readonly note?: (text: string) => void;
}

/** Returns the opening of a command that orders only what needs no party, such as an empty operation. */
export const orderingWithoutParty = ({ parameters }: ClusterConfig): Opening => ({
  throwawayKey: true,
  acceptsReplicaKey: parameters.admitsByParty === true,
});

const takesAnyKey = ({ clients, reads }: ClusterConfig): boolean => clients === "open" && reads === undefined;

/** What only the commands of Narses choose. */
interface OwnOpening extends Opening {
  readonly asksEveryReplica?: boolean;
}

async function keyFor(cluster: ClusterConfig, flags: ClientFlags, opening: OwnOpening): Promise<LoadedKey> {
  const { anonymous = false, throwawayKey = false, acceptsReplicaKey = false, isLasting = false } = opening;
  const keepsGivenKey = isLasting && flags.key !== undefined;
  if ((anonymous || throwawayKey) && takesAnyKey(cluster) && !keepsGivenKey) {
    const { generateSeed, signingKeyFromSeed } = await import("@narses/crypto");
    return { key: signingKeyFromSeed(generateSeed()), isReplica: false };
  }
  if (!anonymous && !acceptsReplicaKey) return { key: await loadClientKey(flags), isReplica: false };
  // The admin.key in a party's home need not have a party. A command whose signer matters must still prefer it.
  const prefersReplica = cluster.parameters.admitsByParty === true && (anonymous || throwawayKey) && !isLasting;
  const ofReplica = prefersReplica ? await replicaKeyIn(flags) : undefined;
  const loaded = ofReplica ?? (await loadReaderKey(flags));
  // A key that submits must be admitted like any client's, so it does not count as a replica's here.
  return acceptsReplicaKey ? { ...loaded, isReplica: false } : loaded;
}

const problemsOf = (transport: NetworkClientTransport): readonly (string | undefined)[] =>
  transport.peers().map((peer) => (peer.connected ? undefined : peer.problem));

/** Waits for the replicas whose first connection has neither succeeded nor failed. */
async function untilDialled(transport: NetworkClientTransport, untilMs: number, signal?: AbortSignal): Promise<void> {
  const isDialling = (): boolean =>
    transport.peers().some(({ connected, problem }) => !connected && problem === undefined);
  while (isDialling() && performance.now() < untilMs && signal?.aborted !== true) await delay(POLL_MS);
}

const isRefused = (problem: string | undefined): boolean => problem?.includes("ECONNREFUSED") === true;

/** Adds the transport's problem with each replica to a NOT_CONNECTED error. `data.problems` is indexed by replica. */
function explain(error: unknown, transport: NetworkClientTransport, cluster: ClusterConfig): unknown {
  if (!(error instanceof NarsesError) || error.code !== "NOT_CONNECTED") return error;
  const { connected, needed } = error.data as { readonly connected: readonly number[]; readonly needed: number };
  const problems = problemsOf(transport);
  const lines = problems.flatMap((problem, replica) =>
    connected.includes(replica) ? [] : [`\n  replica ${replica}: ${problem ?? "no answer"}`],
  );
  const advice = problems.every((problem) => problem === undefined)
    ? "no connection has failed, so they may be slow, frozen or hung: run `status`, or raise --timeout"
    : "check that they run and that the cluster file has their addresses";
  const text = `${connected.length} of ${problems.length} replicas are reached, ${needed} are needed; ${advice}`;
  return new NarsesError(
    error.code,
    text + typoHint(cluster) + lines.join(""),
    { ...error.data, problems },
    { cause: error },
  );
}

/** Returns the note for a waiting user. It suggests a start only if nothing listens at any replica's address. */
function waitingText(transport: NetworkClientTransport, connectMs: number): string {
  const problems = problemsOf(transport);
  const waiting = `waiting up to ${connectMs / 1_000} s for replicas`;
  const missing = problems.flatMap((problem, replica) =>
    problem === undefined ? [] : [`replica ${replica}: ${problem}`],
  );
  const [first, ...others] = missing;
  if (first === undefined) return `${waiting} to answer`;
  const more = others.length === 0 ? "" : ` (and ${others.length} more)`;
  const advice = problems.every(isRefused) ? ". None is listening; run `start` for each of them" : "";
  return `${waiting}: ${first}${more}${advice}`;
}

/** Names a replica that has sent an invalid answer. The client limits how often it reports one replica. */
function invalidAnswersTo(note: (text: string) => void): Logger {
  const ignore = (): void => undefined;
  const warn: Logger["warn"] = ({ replica, code, detail }) => {
    // The reply of a correct replica looks malformed until the client has learnt of its epoch.
    if (typeof replica === "number" && code !== "FRAME_MALFORMED")
      unawaited(note(`warning: replica ${replica} sent an invalid answer: ${JSON.stringify(detail)}`));
  };
  return { debug: ignore, info: ignore, warn, error: ignore };
}

/**
 * Loads the cluster file and the key that the flags name, and connects to the cluster. The caller must close the
 * connection, or the process will not exit. `withConnection` does that for you.
 * @throws NarsesError NOT_CONNECTED when too few replicas connect within `--timeout` seconds.
 */
export async function openConnection(flags: ClientFlags, opening: Opening = {}): Promise<Connection> {
  return openWithKey(flags, opening, undefined);
}

/** Like `openConnection`, but a `given` key replaces the one that the flags name. */
export async function openWithKey(
  flags: ClientFlags,
  opening: OwnOpening,
  given: SigningKey | undefined,
): Promise<Connection> {
  const cluster = opening.cluster ?? (await readCluster(flags));
  const { connect, Epochs: EpochList } = await import("@narses/client");
  const { createClientTransport } = await import("@narses/network");
  // Dial the latest known epoch, because all replicas of the first may have been replaced.
  const { clusterId, first, current } = new EpochList(cluster);
  const { key, isReplica } =
    given === undefined ? await keyFor(current.cluster, flags, opening) : { key: given, isReplica: false };
  const transport = createClientTransport({ cluster: current.cluster, clusterId, clientEpoch: first.cluster.epoch });
  // An anonymous connection submits nothing, so it needs no tracer.
  const tracer =
    opening.anonymous === true
      ? undefined
      : await tracerFromEnvironment(process.env, (problem) => unawaited(opening.note?.(problem)));
  const timeoutMs = flags.timeout * 1_000;
  const options: ConnectOptions = {
    cluster,
    key,
    transport,
    callsOnly: isReplica,
    timeouts: {
      connectMs: timeoutMs,
      operationMs: timeoutMs,
      callMs: Math.min(timeoutMs, CALL_MS_MAX),
      ...opening.timeouts,
    },
    // Choosing a session needs a quorum. A fixed one would get the answers that an earlier process of this key got.
    ...(opening.anonymous === true ? { session: randomInt(SESSIONS_PER_ANCHOR) } : {}),
    ...(opening.replicasNeeded === undefined ? {} : { replicasNeeded: opening.replicasNeeded }),
    ...(opening.limits === undefined ? {} : { limits: opening.limits }),
    ...(opening.app === undefined ? {} : { app: opening.app }),
    ...(opening.signal === undefined ? {} : { signal: opening.signal }),
    ...(opening.note === undefined ? {} : { logger: invalidAnswersTo(opening.note) }),
    ...(tracer === undefined ? {} : { tracer }),
  };
  const waiting = setTimeout(
    () => unawaited(opening.note?.(waitingText(transport, opening.timeouts?.connectMs ?? timeoutMs))),
    NOTE_AFTER_MS,
  );
  const untilMs = performance.now() + timeoutMs;
  const client = await connect(options)
    .catch((error: unknown) => Promise.reject(explain(error, transport, cluster)))
    .finally(() => clearTimeout(waiting));
  if (flags.isTimeoutGiven === true && opening.asksEveryReplica === true)
    await untilDialled(transport, untilMs, opening.signal);
  const { epochs } = client;
  const publicKey = toHex(key.publicKey);
  const close = async (): Promise<void> => {
    await client.close();
    await tracer?.close();
  };
  if (opening.anonymous === true && epochs.current.cluster.reads !== undefined) {
    if (takesAnyKey(current.cluster)) {
      // The cluster has restricted reading since the file was written, so the throw-away key is of no use.
      await close();
      return openConnection(flags, { ...opening, cluster: epochs.file });
    }
    await requireReadAccess(client, publicKey).catch(async (error: unknown) => {
      await close();
      throw error;
    });
  }
  return { cluster: epochs.file, epochs, client, transport, key, publicKey, close };
}

/**
 * Opens a connection as `openConnection` does, and returns the result of `use`. It closes the connection afterwards,
 * even if `use` throws.
 * @example
 * const command = addClusterOptions(program.command("vote <NAME>"), { signs: true });
 * runner.run(command, async ({ output, signal }, args, flags: ClientFlags) => {
 *   const { seq } = await withConnection(flags, { signal, note: output.note }, ({ client }) =>
 *     client.submit({ vote: argument(args, 0) }, { signal }),
 *   );
 *   output.result({ block: seq }, `counted in block ${seq}`);
 *   return EXIT.ok;
 * });
 */
export async function withConnection<T>(
  flags: ClientFlags,
  opening: Opening,
  use: (connection: Connection) => Promise<T>,
): Promise<T> {
  const connection = await openConnection(flags, opening);
  try {
    return await use(connection);
  } finally {
    await connection.close();
  }
}
