/**
 * The child process of `narses dev`, which runs all replicas and their clients. It serves its parent's requests and exits
 * with its parent.
 */
import { join } from "node:path";
import process from "node:process";
import { loadKey } from "@narses/admin";
import { connect, clusterIdOf, verifyReceipt, type AppClient, type Subscription } from "@narses/client";
import {
  NarsesError,
  toHex,
  type Application,
  type ClusterConfig,
  type EngineName,
  type Receipt,
  type SigningKey,
} from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import {
  createCluster,
  createPinoLogger,
  openLogDestination,
  startReplica,
  type CreatedCluster,
  type RunningReplica,
} from "@narses/host";
import { genesisFor } from "@narses/rules";
import type { AppModule } from "@narses/rules/sources";
import { CommandError, EXIT, failureOf, type Exit, type Failure } from "../failure.ts";
import { freePorts } from "../ports.ts";
import { jsonSchemaOf, receiptText } from "@narses/gateway";
import { ADMIN, type Answer, type Call, type Clients, type ReplicaLine, type Request } from "./messages.ts";
import { reportToParent } from "./report-to-parent.ts";
import { AppMonitor } from "./app-monitor.ts";
import { LiveHost } from "./live-host.ts";
import { keepMirror } from "../gateway-mirror.ts";

export interface HostOptions {
  /** The module gives the genesis data and the clients' schemas. */
  readonly module: AppModule;
  /** The rules file that was built from the module. The replicas run it. */
  readonly rules: Application;
  /** New directory for the cluster. */
  readonly directory: string;
  readonly log: string;
  readonly engine: "pbft" | EngineName;
  readonly replicas: number;
  readonly clients: Clients;
  /** Whether the replicas also listen for browsers. */
  readonly websockets?: boolean;
}

const OPERATION_MS = 10_000;
const CONNECT_MS = 20_000;
/** A `genesis` function receives the public keys of these names, after that of the admin. */
const GENESIS_KEYS = ["alice", "bob", "carol"];

/** Replicas that can be stopped and started one by one. */
class Cluster {
  readonly #made: CreatedCluster;
  readonly #start: (home: string, id: number) => Promise<RunningReplica>;
  readonly #running: (RunningReplica | undefined)[];
  readonly #failed: (error: Error) => void;

  constructor(
    made: CreatedCluster,
    start: (home: string, id: number) => Promise<RunningReplica>,
    failed: (error: Error) => void,
  ) {
    this.#made = made;
    this.#start = start;
    this.#running = made.homes.map(() => undefined);
    this.#failed = failed;
  }

  async start(id: number): Promise<void> {
    const home = this.#made.homes[id];
    if (home === undefined)
      throw new CommandError(
        "USAGE",
        EXIT.usage,
        `there is no replica ${id}: the replica ids are 0 to ${this.#running.length - 1}`,
      );
    if (this.#running[id] !== undefined) return;
    const replica = await this.#start(home, id);
    this.#running[id] = replica;
    void replica.stopped.then((error) => {
      this.#running[id] = undefined;
      if (error !== undefined) this.#failed(error);
    });
  }

  async stop(id: number): Promise<void> {
    if (this.#made.homes[id] === undefined)
      throw new CommandError(
        "USAGE",
        EXIT.usage,
        `there is no replica ${id}: the replica ids are 0 to ${this.#running.length - 1}`,
      );
    await this.#running[id]?.stop();
  }

  async each(act: (id: number) => Promise<void>): Promise<void> {
    await Promise.all(this.#made.homes.map((_, id) => act(id)));
  }

  lines(): readonly ReplicaLine[] {
    return this.#running.map((replica, id) => {
      if (replica === undefined) return { replica: id, running: false };
      const { engine, head } = replica.status();
      return {
        replica: id,
        running: true,
        view: engine.view,
        primary: engine.primary,
        seq: head.seq,
        stateRoot: head.stateRoot,
      };
    });
  }
}

/** Adds the thrown error to an INTERNAL result. The agreed result omits it, so only this process knows it. */
function explained(
  error: unknown,
  { call, cluster, monitor }: { readonly call: Call; readonly cluster: ClusterConfig; readonly monitor: AppMonitor },
): Failure {
  const failure = failureOf(error);
  const receipt = error instanceof NarsesError ? (error.data["receipt"] as Receipt | undefined) : undefined;
  if (failure.code !== "INTERNAL" || receipt === undefined) return failure;
  const { seq, rid } = verifyReceipt(receipt, cluster);
  const thrown = monitor.failureOf(call.type === "query" ? { seq, question: call.question } : { seq, rid });
  if (thrown === undefined) return failure;
  return {
    ...failure,
    message:
      `the state machine failed, and the operation was rolled back: ${thrown}\nTo refuse an operation on purpose: ` +
      `throw new AppRejection("CODE", "message")`,
  };
}

interface NamedClients {
  /** Runs a call with the client of a key name, which connects on first use. */
  use<T>(name: string, act: (client: AppClient) => Promise<T>): Promise<T>;
  /** Connects a further client, which the caller closes. */
  open(key: SigningKey): Promise<AppClient>;
  close(): Promise<unknown>;
}

function clientsOf(made: CreatedCluster, app: Application): NamedClients {
  const { cluster } = made;
  const clients = new Map<string, Promise<AppClient>>();
  const open = (key: SigningKey): Promise<AppClient> =>
    connect({
      cluster,
      app,
      key,
      transport: createClientTransport({ cluster, clusterId: clusterIdOf(cluster) }),
      order: "fifo",
      timeouts: { connectMs: CONNECT_MS, operationMs: OPERATION_MS },
    });
  return {
    open,
    async use(name, act) {
      const client = clients.get(name) ?? open(name === ADMIN ? loadKey(made.adminKeyPath).key : namedTestKey(name));
      clients.set(name, client);
      client.catch(() => clients.delete(name));
      const connected = await client;
      return act(connected).catch(async (error: unknown) => {
        // A denial ends the client, but the application may admit its key again.
        if (failureOf(error).code === "ACCESS_DENIED" && clients.get(name) === client) {
          clients.delete(name);
          await connected.close();
        }
        throw error;
      });
    },
    close: () => Promise.allSettled([...clients.values()].map(async (client) => (await client).close())),
  };
}

async function reportEvents(events: Subscription): Promise<void> {
  for await (const { seq, index, event } of events)
    await reportToParent({ type: "event", event: { seq, index, event } });
}

async function answer(call: Call, cluster: Cluster, clients: NamedClients, live: LiveHost): Promise<unknown> {
  switch (call.type) {
    case "admit":
    case "inspect":
    case "live":
    case "live-change":
    case "live-sent":
    case "live-end":
      return live.answer(call);
    case "submit":
    case "query":
      return clients.use(call.key, async (client) => {
        const asked = call.type === "submit" ? client.submit(call.operation) : client.query(call.question);
        const { result, seq, receipt } = await asked;
        return { result, seq, receipt: receiptText(receipt, client.epochs.file) } satisfies Answer;
      });
    case "status":
      return cluster.lines();
    case "kill":
      return cluster.stop(call.replica);
    case "start":
      return cluster.start(call.replica);
  }
}

/** Runs the cluster until the signal, or until the parent disconnects. */
export async function hostCluster(
  { module: { app, genesis }, rules, directory, log, engine, replicas, clients: who, websockets = false }: HostOptions,
  signal: AbortSignal,
): Promise<Exit> {
  const ended = new Promise<void>((resolve) => {
    signal.addEventListener("abort", () => resolve(), { once: true });
    process.once("disconnect", () => resolve());
  });
  const port = await freePorts(websockets ? 2 * replicas : replicas);
  const keys = GENESIS_KEYS.map((name) => toHex(namedTestKey(name).publicKey));
  const made = await createCluster(directory, {
    engine,
    replicas,
    port,
    ...(websockets && { websocketPort: port + replicas }),
    name: "dev",
    clients: who,
    genesis: (admin: string) => genesisFor(genesis, [admin, ...keys]),
  });
  const logger = createPinoLogger({}, openLogDestination(log));
  const { promise: broken, reject: fail } = Promise.withResolvers<never>();
  broken.catch((error: unknown) => void reportToParent({ type: "failed", failure: failureOf(error) }));
  const begins = (text: string): void => void reportToParent({ type: "begins", text });
  const monitor = new AppMonitor({ rules, begins, onViolation: fail });
  const start = (home: string, id: number): Promise<RunningReplica> =>
    startReplica({ home, app: monitor.rulesFor(id), logger });
  const cluster = new Cluster(made, start, fail);
  await cluster.each((id) => cluster.start(id));
  const clients = clientsOf(made, app);
  // The application may give the admin no party, but a replica's key can always read.
  const readerKeyPath = who === "open" ? made.adminKeyPath : join(made.homes[0] ?? "", "replica.key");
  const openReader = (): Promise<AppClient> => clients.open(loadKey(readerKeyPath).key);
  const reader = await Promise.race([broken, openReader()]);
  reportEvents(await reader.subscribe({ from: 1 })).catch((error: unknown) => fail(error as Error));
  const note = (text: string): void => void process.stderr.write(`${text}\n`);
  const live = new LiveHost(() =>
    keepMirror({ app: monitor.rulesForMirror(), inspects: true, connect: openReader, note }),
  );
  process.on("message", ({ id, call }: Request) => {
    Promise.race([answer(call, cluster, clients, live), broken])
      .finally(() => monitor.flush())
      .then(
        (value) => void reportToParent({ type: "answer", id, value }),
        (error: unknown) =>
          void reportToParent({
            type: "refusal",
            id,
            failure: explained(error, { call, cluster: made.cluster, monitor }),
          }),
      );
  });
  const { operation, question } = app as Application;
  const schemas = { operation: jsonSchemaOf(operation), question: jsonSchemaOf(question) };
  const { adminPublicKey } = made;
  await reportToParent({
    type: "ready",
    description: { clusterId: reader.epochs.clusterId, directory, readerKeyPath, adminPublicKey, schemas },
  });
  await ended;
  await live.close();
  await clients.close();
  await reader.close();
  await cluster.each((id) => cluster.stop(id));
  return EXIT.ok;
}
