/** A cluster in one process that restricts reading, and a connection on which a test sends frames itself. */
import {
  epoch,
  replicaId,
  toHex,
  type Application,
  type ClientConnection,
  type ClientTransport,
  type ClusterConfig,
  type ReplicaToClientMessage,
  type SigningKey,
  type TransportHandlers,
} from "@narses/core";
import {
  changeTo,
  connect,
  Epochs,
  proveAccess,
  signChange,
  type AppClient,
  type ConnectOptions,
} from "@narses/client";
import { hasher, verifyingKey } from "@narses/crypto";
import { createMemoryNetwork, type MemoryNetwork } from "@narses/network";
import { createEngine } from "@narses/pbft";
import { memoryBlockStore, memoryStateStore, memoryVoteLog } from "@narses/storage";
import { decodePayload, encodePayload } from "@narses/wire";
import type { ReplicaParts } from "../../src/parts.ts";
import { runReplica, type RunningCore } from "../../src/replica.ts";
import { silentLogger } from "../../src/telemetry/log.ts";
import { systemClock } from "../../src/base/ticker.ts";
import { until } from "../../../../test/support/wait.ts";
import { clientKey, testCluster } from "../../../execution/test/support/cluster.ts";
import type { ReplicaTransport } from "../../src/base/port.ts";

export const SECRET = "plum-orchard-7";
export const [alice, bob, eve] = [clientKey("alice"), clientKey("bob"), clientKey("eve")];
export const hex = (key: SigningKey): string => toHex(key.publicKey);

export interface Write {
  readonly keys: readonly string[];
  /** Null deletes the keys. */
  readonly value: unknown;
}

/** Stores, emits and returns the value. It admits the keys that are stored under "reader/". */
export const vault: Application<Write> = {
  genesis: (_data, store) => store.put(`reader/${hex(alice)}`, true),
  apply({ keys, value }, context) {
    for (const key of keys) {
      if (value === null) context.store.delete(key);
      else context.store.put(key, value);
    }
    (context as { emit?: (event: unknown) => void }).emit?.(value);
    return value;
  },
  query: (key, { store }) => store.get(String(key)),
  mayRead: (publicKey, { store }) => store.get(`reader/${toHex(publicKey)}`) === true,
};

export interface Outcome {
  readonly ok: boolean;
  readonly value: unknown;
}

/** A client that connects to all replicas and sends only the frames that the test gives it. */
export class RawClient {
  readonly frames: Uint8Array[] = [];
  readonly messages: ReplicaToClientMessage[] = [];
  disconnections = 0;
  readonly #epochs: Epochs;
  readonly #transport: ClientTransport;
  readonly #connected = new Set<number>();
  #lastId = 0;

  constructor(epochs: Epochs, transport: ClientTransport) {
    this.#epochs = epochs;
    this.#transport = transport;
  }

  async start(replicas: number = this.#epochs.first.replicas.length): Promise<this> {
    await this.#transport.start({
      onReplica: (replica, up) => {
        if (up) this.#connected.add(replica);
        else this.disconnections++;
      },
      onFrame: (_from, frame) => {
        this.frames.push(frame.slice());
        const decoded = this.#epochs.first.codec.decodeToClient(frame.slice());
        if (decoded.ok) this.messages.push(decoded.value);
      },
    });
    await until("the replicas are connected", () => this.#connected.size === replicas);
    return this;
  }

  send(to: number, frame: Uint8Array): void {
    this.#transport.send(replicaId(to), frame);
  }

  async call(to: number, method: string, params: unknown = {}): Promise<Outcome> {
    const id = ++this.#lastId;
    this.send(to, this.#epochs.first.codec.encodeClient({ type: "call", id, method, params: encodePayload(params) }));
    const find = (): ReplicaToClientMessage | undefined =>
      this.messages.find((message) => message.type === "call-result" && message.id === id);
    await until(`the answer to ${method}`, () => find() !== undefined);
    const result = find();
    const value = result?.type === "call-result" ? decodePayload(result.value) : undefined;
    if (result?.type !== "call-result" || value?.ok !== true)
      throw new TypeError(`the answer to ${method} is no value`);
    return { ok: result.ok, value: value.value };
  }

  /** Returns "ok", or the code of the refusal. */
  async codeOf(to: number, method: string, params: unknown = {}): Promise<string> {
    const { ok, value } = await this.call(to, method, params);
    return ok ? "ok" : (value as { readonly code: string }).code;
  }

  async challengeOf(replica: number): Promise<Uint8Array> {
    return ((await this.call(replica, "head")).value as { readonly challenge: Uint8Array }).challenge;
  }

  /** Makes the proof that a client makes for `replica`. */
  proofOf(key: SigningKey, replica: number, challenge: Uint8Array): unknown {
    const { clusterId, cluster } = this.#epochs.first;
    return proveAccess(key, { clusterId, networkKey: cluster.replicas[replica]?.networkKey ?? "", challenge });
  }

  async prove(key: SigningKey, to: number): Promise<string> {
    return this.codeOf(to, "authenticate", this.proofOf(key, to, await this.challengeOf(to)));
  }

  hasSeen(text: string): boolean {
    return this.frames.some((frame) => Buffer.from(frame).includes(text));
  }

  stop(): Promise<void> {
    return this.#transport.stop();
  }
}

/** Hides `close` of every connection, as a transport that was written for release 0.2 does. */
function withoutClose(inner: ReplicaTransport): ReplicaTransport {
  const plain = new WeakMap<ClientConnection, ClientConnection>();
  const plainOf = (connection: ClientConnection): ClientConnection => {
    const known = plain.get(connection) ?? { label: connection.label, send: (frame) => connection.send(frame) };
    plain.set(connection, known);
    return known;
  };
  const start = (handlers: TransportHandlers): Promise<void> =>
    inner.start({
      ...handlers,
      onClientFrame: (connection, frame) => handlers.onClientFrame(plainOf(connection), frame),
      onClientGone: (connection) => handlers.onClientGone(plainOf(connection)),
    });
  return { start, send: (to, frame) => inner.send(to, frame), stop: () => inner.stop() };
}

export interface RestrictedOptions {
  readonly config: Partial<ClusterConfig>;
  readonly app?: Application<Write>;
  readonly canClose?: boolean;
  /** Additional parts for every replica. */
  readonly parts?: Pick<Partial<ReplicaParts>, "calls" | "disk" | "guests">;
}

/** A cluster whose replicas learn of a later epoch but keep running the first one, as a leaving replica does. */
export class Restricted implements AsyncDisposable {
  readonly cluster: ClusterConfig;
  readonly tools: ReturnType<typeof testCluster> = testCluster(4);
  readonly network: MemoryNetwork = createMemoryNetwork({ replicas: 4 });
  readonly cores: RunningCore[] = [];
  /** The epochs that each replica knows. */
  readonly epochs: Epochs[] = [];
  readonly #options: RestrictedOptions;
  readonly #closers: (() => Promise<void>)[] = [];

  constructor(options: RestrictedOptions) {
    const patience = { requestTimeoutTicks: 6_000, disconnectTimeoutTicks: 6_000 };
    const windows = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 };
    const parameters = { ...this.tools.cluster.parameters, ...windows, ...patience };
    this.cluster = { ...this.tools.cluster, parameters, ...options.config };
    this.#options = options;
  }

  async start(): Promise<this> {
    const { app = vault, canClose = true, parts } = this.#options;
    for (const [id, signingKey] of this.tools.signingKeys.entries()) {
      const epochs = new Epochs(this.cluster);
      const { cluster, clusterId, codec } = epochs.first;
      const transport = this.network.transport(replicaId(id));
      const state = await memoryStateStore({ hasher, bucketBits: 4 });
      this.epochs.push(epochs);
      this.cores.push(
        await runReplica({
          self: replicaId(id),
          cluster,
          clusterId,
          epochs,
          codec,
          hasher,
          signingKey,
          verifyingKey,
          state,
          ...parts,
          replicaKeys: this.tools.replicaKeys,
          app,
          engine: createEngine,
          log: memoryVoteLog(),
          blocks: memoryBlockStore(),
          transport: canClose ? transport : withoutClose(transport),
          clock: systemClock,
          logger: silentLogger,
          localQueries: true,
          mustExist: false,
          onEpochEnd: (link) => void epochs.add(link),
        }),
      );
    }
    return this;
  }

  async client(key: SigningKey, options: Partial<ConnectOptions> = {}): Promise<AppClient> {
    const client = await connect({ cluster: this.cluster, key, transport: this.network.client(), ...options });
    this.#closers.push(() => client.close());
    return client;
  }

  async raw(): Promise<RawClient> {
    const raw = await new RawClient(new Epochs(this.cluster), this.network.client()).start();
    this.#closers.push(() => raw.stop());
    return raw;
  }

  /** Resolves when replica 0 can give a snapshot. */
  async untilCheckpoint(client: AppClient): Promise<void> {
    for (let i = 0; i < 4; i++) await client.submit({ keys: ["secret"], value: SECRET });
    await until("a stable checkpoint", () => (this.cores[0]?.status().engine.stableSeq ?? 0) > 0);
  }

  /** Resolves when all replicas hold the link to the next epoch. */
  async reconfigure(client: AppClient, changes: Partial<ClusterConfig>): Promise<void> {
    let change = changeTo({ ...this.cluster, epoch: epoch(1), ...changes });
    for (const key of this.tools.signingKeys) change = signChange(client.epochs.clusterId, change, key);
    await client.change(change);
    await until("the next epoch", () => this.epochs.every(({ count }) => count === 2));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#closers.map((close) => close()));
    await Promise.all(this.cores.map((core) => core.stop()));
  }
}
