/** `startReplica`: opens a home directory and runs the replica it describes. */
import { unawaitedLogger, type ClusterConfig, type Digest, type ReplicaId, type SigningKey } from "@narses/core";
import { connect, type AppClient, type ConnectOptions } from "@narses/client";
import { createClientTransport } from "@narses/network";
import { Incidents, pacedLogger, rememberProblems, systemClock, withFields, type Observer } from "@narses/runtime";
import { ProcessAdmin } from "../admin/process-admin.ts";
import { openAccessOf } from "../home/open-access.ts";
import { withIPv6 } from "../home/endpoints.ts";
import { checkFileAccess } from "../home/file-access.ts";
import { isMember, loadHome, type ReplicaHome } from "../home/home.ts";
import { DamageRecord } from "../repair/damage-record.ts";
import { checkReplicaOptions, type ReplicaOptions } from "./replica-options.ts";
import { startEpochHost, type EpochHost } from "./epoch-host.ts";
import { startingPointOf } from "./withheld-link.ts";
import { createPinoLogger } from "../telemetry/pino-logger.ts";
import { PRUNING_PAUSED, pruningOf } from "../home/keep-blocks.ts";

/** A replica that `startReplica` has started. `await using` stops it. */
export interface RunningReplica<Op = unknown, Result = unknown, Question = unknown, Answer = unknown>
  extends AsyncDisposable,
    Omit<Observer, "metrics"> {
  /** The id of this replica. */
  readonly id: ReplicaId;
  /** The configuration of the current epoch. */
  readonly cluster: ClusterConfig;
  /** The cluster id. It comes from the first epoch and never changes. */
  readonly clusterId: Digest;
  /** The addresses at which clients and peers reach this replica. */
  readonly addresses: readonly string[];
  /** The URL of the admin endpoint, such as http://127.0.0.1:9100, or undefined if there is none. */
  readonly adminUrl: string | undefined;
  /** Returns the metrics of this replica and its process, in the Prometheus text format. */
  metrics(): Promise<string>;
  /**
   * Connects a client to the whole cluster. The client is closed together with the replica. Like any client, it accepts
   * a result only when f + 1 replicas agree on it, and places no special trust in this replica.
   * @throws the same errors as `connect`.
   */
  client(
    key: SigningKey,
    options?: Omit<ConnectOptions, "cluster" | "key" | "transport" | "app">,
  ): Promise<AppClient<Op, Result, Question, Answer>>;
  /**
   * Reads all of the state and the blocks now, without the pauses of the background scrub. Resolves when it has read
   * everything or has found damage. `status().damage` then describes that damage, and the replica repairs it.
   *
   * @example
   * ```ts
   * await replica.scrub();
   * console.log(replica.status().damage ?? "no damage");
   * ```
   */
  scrub(): Promise<void>;
  /** Stops the replica and closes everything. Resolves when the data directory is unlocked. It is idempotent. */
  stop(): Promise<void>;
  /**
   * Resolves when the replica has stopped and everything is closed, and never rejects. The value is undefined after
   * `stop`. Otherwise it is the error that stopped the replica, such as a disk failure or a broken invariant. If this
   * property was never read, the error is emitted as a process warning.
   */
  readonly stopped: Promise<Error | undefined>;
}

/**
 * Starts the replica that a home directory describes, and runs the state machine `app` on it.
 *
 * The replica locks its data directory, recovers what it had stored and connects to its peers. The promise resolves
 * once the replica listens, even if no peer is up yet. For a joining replica, it resolves only after the cluster has
 * admitted the replica. If the start fails, nothing is left running or locked.
 *
 * @throws NarsesError CONFIG_INVALID, KEY_INVALID, KEY_PASSPHRASE, DATA_DIR_LOCKED, DATA_DIR_FOREIGN, DATA_CORRUPT,
 * DATA_VERSION, PORT_IN_USE or DISK_FAILED.
 * @throws InvariantViolation if the vote log contradicts itself.
 * @throws TypeError for an invalid option.
 *
 * @example
 * ```ts
 * const replica = await startReplica({ home: "cluster/replica-0", app });
 * process.once("SIGTERM", () => void replica.stop());
 * const error = await replica.stopped; // undefined after stop()
 * ```
 */
export async function startReplica<Op, Result, Question, Answer>(
  options: ReplicaOptions<Op, Result, Question, Answer>,
): Promise<RunningReplica<Op, Result, Question, Answer>> {
  checkReplicaOptions(options);
  const { home, withheldLink } = startingPointOf(reachable(await loadHome(options.home, options.passphrase)));
  checkFileAccess(home);
  const clock = options.clock ?? systemClock;
  const incidents = new Incidents(() => clock.monotonicMs());
  const paced = pacedLogger(
    withFields(unawaitedLogger(options.logger ?? createPinoLogger()), { replica: home.self }),
    () => clock.monotonicMs(),
  );
  const logger = rememberProblems(paced, incidents);
  const admin = new ProcessAdmin(home, options, logger);
  const damage = new DamageRecord(clock, logger);
  const openAccess = openAccessOf(home.cluster, home.listen);
  if (openAccess !== undefined) logger.warn({ listen: home.listen.join(", ") }, openAccess);
  if (pruningOf(home.keepBlocks, options.keepBlocksByDefault)?.isPaused === true)
    logger.warn({ field: "keepBlocks" }, PRUNING_PAUSED);
  const surroundings = { home, epochs: home.epochs, clock, incidents, logger, damage, admin };
  const host = await startEpochHost(options as ReplicaOptions, surroundings, withheldLink);
  return running(home, host, admin, options);
}

function reachable(home: ReplicaHome): ReplicaHome {
  const { cluster, self, ownListen } = home;
  if (ownListen === undefined) return home;
  const published = cluster.moved?.[self] ?? cluster.replicas[self]?.addresses;
  const listen = withIPv6(ownListen, isMember(home) ? published : undefined);
  return { ...home, listen, ownListen: listen };
}

/**
 * Puts the replica's own listening address, preferably a loopback one, before its listed addresses. The peer id is
 * stripped from that address, because the cluster file determines it.
 */
function withNearest(own: readonly string[], listed: readonly string[]): readonly string[] {
  const nearest = own.find((address) => /^\/(?:ip4\/127\.|ip6\/::1\/)/.test(address)) ?? own[0];
  return nearest === undefined ? listed : [nearest.replace(/\/p2p\/[^/]+$/, ""), ...listed];
}

const STOPPED_DETAIL = "Await `replica.stopped` to receive this error instead of a warning.";

function running<Op, Result, Question, Answer>(
  { self: id, epochs, tunnels }: ReplicaHome,
  host: EpochHost,
  admin: ProcessAdmin,
  { app, tracer }: ReplicaOptions<Op, Result, Question, Answer>,
): RunningReplica<Op, Result, Question, Answer> {
  const clients = new Set<AsyncDisposable>();
  let watched = false;
  const stopped = host.ended.then(async (error) => {
    // Without a warning the failure could go unnoticed: the log may be silent, and clients only lose the connection.
    if (error !== undefined && !watched)
      process.emitWarning(`replica ${id} has stopped: ${error.message}`, {
        type: "ReplicaStopped",
        detail: STOPPED_DETAIL,
      });
    for (const client of clients) await client[Symbol.asyncDispose]();
    return error;
  });
  const stop = async (): Promise<void> => {
    await host.stop();
    await stopped;
  };
  return {
    id,
    get cluster() {
      return epochs.current.cluster;
    },
    clusterId: epochs.clusterId,
    get adminUrl() {
      return admin.url;
    },
    get addresses() {
      return host.current.core.addresses;
    },
    status: () => host.current.core.status(),
    why: () => host.current.core.why(),
    health: () => host.current.core.health(),
    metrics: () => host.current.core.metrics().render(),
    scrub: () => host.current.scrub(),
    async client(key, options = {}) {
      const { cluster, clusterId } = epochs.current;
      // The client dials this replica where it listens, because the public address may not be reachable from here.
      const replicas = cluster.replicas.map((replica) =>
        replica.id === id
          ? { ...replica, addresses: withNearest(host.current.core.addresses, replica.addresses) }
          : replica,
      );
      const transport = createClientTransport({
        cluster: { ...cluster, replicas },
        clusterId,
        clientEpoch: epochs.first.cluster.epoch,
        tunnels,
      });
      const { cluster: founded } = epochs.first;
      const client = await connect({
        ...(tracer && { tracer }),
        ...options,
        cluster: founded,
        links: epochs.linksAfter(founded.epoch),
        key,
        app,
        transport,
      });
      clients.add(client);
      // A client stops its transport when it closes, and need not be remembered from then on.
      const stopTransport = transport.stop.bind(transport);
      transport.stop = () => stopTransport().finally(() => clients.delete(client));
      return client;
    },
    stop,
    [Symbol.asyncDispose]: stop,
    get stopped() {
      watched = true;
      return stopped;
    },
  };
}
