/**
 * Runs the replicas of one cluster, and a client of its counter. A replica is either seated or spawned. A seated
 * replica runs in this process, where its frames are recorded and can be dropped. A spawned replica is a child process
 * that can be killed.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { connect, verifyBlockBytes, type Client } from "@narses/client";
import { NULL_DIGEST, replicaId, type Digest, type Logger, type PeerMessage, type StateMessage } from "@narses/core";
import { hasher, sha256, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport, createTransport } from "@narses/network";
import { startReplica, type RunningReplica, type TransportContext } from "@narses/host";
import { silentLogger, type ReplicaStatus, type ReplicaTransport } from "@narses/runtime";
import { clusterId as clusterIdOf, createCodec, type Codec } from "@narses/wire";
import { Statements } from "../../packages/runtime/test/support/statements.ts";
import { bundleProgram, type Program } from "./bundle.ts";
import type { CrashSpec, ProgramOptions } from "./program-options.ts";
import type { FaultProxy } from "./fault-proxy.ts";
import { counter, type Counting, type Homes } from "./homes.ts";
import { until as poll } from "../support/wait.ts";

const REPLICA = new URL("replica-program.ts", import.meta.url);
const POLL_MS = 10;
const POLLS_MAX = 50_000;

export type Message = PeerMessage | StateMessage;

/** Polls until the condition holds. `what` completes the sentence "timed out waiting for …". */
export async function until(what: string, holds: () => unknown, pollMs: number = POLL_MS): Promise<void> {
  await poll(what, holds, { pollMs, patienceMs: POLLS_MAX * pollMs });
}

export interface Child {
  readonly process: ChildProcess;
  /** Resolves when the replica runs, or when its process ends before that. */
  readonly ready: Promise<void>;
  /** Resolves with the signal or status that the process ended with, and its latest output. */
  readonly ended: Promise<{ readonly how: string; readonly output: string }>;
  readonly gone: () => boolean;
}

export class Seats {
  readonly homes: Homes;
  readonly codec: Codec;
  readonly #program: Program;
  readonly #proxy: FaultProxy | undefined;
  readonly statements = new Statements();
  readonly contradictions: string[] = [];
  /** Warnings and errors of the replicas in this process. */
  readonly warnings: string[] = [];
  /** Decides whether a frame to or from a replica in this process is delivered. */
  delivers: (message: Message) => boolean = () => true;
  /** Is called with each message that a replica in this process receives, and the peer that it came from. */
  onMessage: (message: Message, from: number) => void = () => undefined;
  /** Returns the frame to send instead of an outgoing one, or undefined to drop it. */
  tamper: (message: Message, frame: Uint8Array, from: number, to: number) => Uint8Array | undefined = (
    _message,
    frame,
  ) => frame;
  readonly #here = new Map<number, RunningReplica>();
  readonly #children = new Map<number, Child>();
  #client: Client | undefined;
  readonly #operations: Promise<unknown>[] = [];

  private constructor(homes: Homes, program: Program, proxy: FaultProxy | undefined) {
    this.homes = homes;
    this.#proxy = proxy;
    this.#program = program;
    const { cluster } = homes;
    this.codec = createCodec({
      hasher,
      clusterId: clusterIdOf(hasher, cluster),
      epoch: cluster.epoch,
      replicas: cluster.replicas.length,
      parameters: cluster.parameters,
    });
  }

  /** With a proxy, replicas reach each other through it; the client does not. */
  static async of(homes: Homes, proxy?: FaultProxy): Promise<Seats> {
    homes.homes.forEach((home, id) => proxy?.pin(id, home));
    return new Seats(homes, await bundleProgram(REPLICA), proxy);
  }

  async seat(id: number): Promise<void> {
    const home = this.homes.homes[id] ?? "";
    this.#here.set(
      id,
      await startReplica({
        home,
        app: counter,
        logger: this.#logger(id),
        transport: (context) => this.#watched(context),
      }),
    );
  }

  async unseat(id: number): Promise<void> {
    await this.#here.get(id)?.stop();
    this.#here.delete(id);
  }

  spawn(id: number, crash?: CrashSpec, cleaning?: ProgramOptions["cleaning"]): Child {
    const options: ProgramOptions = { ...(crash && { crash }), ...(cleaning && { cleaning }) };
    const args = [this.homes.homes[id] ?? "", JSON.stringify(options)];
    const process_ = spawn(process.execPath, [...this.#program.argv, ...args], {
      env: this.#proxy?.audit(id),
      stdio: ["pipe", "pipe", "pipe"],
    });
    let output = "";
    let gone = false;
    const ready = new Promise<void>((resolve) => {
      const collect = (chunk: Buffer): void => {
        output = (output + chunk.toString()).slice(-4_000);
        if (output.includes("ready\n")) resolve();
      };
      process_.stdout.on("data", collect);
      process_.stderr.on("data", collect);
      process_.once("exit", () => resolve());
    });
    const ended = new Promise<{ how: string; output: string }>((resolve) =>
      process_.once("exit", (status, signal) => {
        gone = true;
        resolve({ how: signal ?? String(status), output });
      }),
    );
    const child: Child = { process: process_, ready, ended, gone: () => gone };
    this.#children.set(id, child);
    return child;
  }

  here(id: number): RunningReplica | undefined {
    return this.#here.get(id);
  }

  child(id: number): Child {
    const child = this.#children.get(id);
    if (child === undefined) throw new RangeError(`replica ${id} was not started as a child process`);
    return child;
  }

  get seated(): readonly RunningReplica[] {
    return [...this.#here.values()];
  }

  get submitted(): number {
    return this.#operations.length;
  }

  /** Highest view that a replica in this process is in. */
  get view(): number {
    return Math.max(...this.seated.map((replica) => replica.status().engine.view));
  }

  async connect(): Promise<Client> {
    const { cluster } = this.homes;
    this.#client ??= await connect({
      cluster,
      key: signingKeyFromSeed(sha256(new TextEncoder().encode("e2e client"))),
      transport: createClientTransport({ cluster, clusterId: clusterIdOf(hasher, cluster) }),
      timeouts: { connectMs: Infinity, operationMs: Infinity }, // a test has a time limit of its own
    });
    return this.#client;
  }

  /** Adds 1 to the counter, and resolves when that is acknowledged. */
  async add(open?: Counting["open"]): Promise<unknown> {
    const operation = (await this.connect()).submit(open === undefined ? { add: 1 } : { add: 1, open });
    operation.catch(() => undefined); // `acknowledged` reports the failure.
    this.#operations.push(operation);
    return operation;
  }

  /**
   * Waits for all operations so far, and returns their totals in ascending order. These should be 1, 2, 3 and so on.
   */
  async acknowledged(): Promise<readonly number[]> {
    const answers = await Promise.all(this.#operations);
    return answers.map((answer) => (answer as { readonly result: number }).result).sort((a, b) => a - b);
  }

  async status(id: number): Promise<ReplicaStatus> {
    return this.#here.get(id)?.status() ?? ((await (await this.connect()).call(id, "status")) as ReplicaStatus);
  }

  /** Like `status`, but returns undefined if the replica cannot be reached. */
  tryStatus(id: number): Promise<ReplicaStatus | undefined> {
    return this.status(id).catch(() => undefined);
  }

  /** Resolves when all replicas have the same head, and returns it. */
  async oneHead(): Promise<ReplicaStatus["head"]> {
    let head: ReplicaStatus["head"] | undefined;
    await until("all replicas to have the same head", async () => {
      const all = await Promise.all(this.homes.cluster.replicas.map(({ id }) => this.tryStatus(id)));
      head = all[0]?.head;
      return all.every((status) => status?.head.block === head?.block && status?.head.seq === head?.seq);
    });
    if (head === undefined) throw new TypeError("no replica reported a head");
    return head;
  }

  /** Verifies a replica's blocks up to `last` as a chain, and returns the hash of the last one. */
  async verifiedChain(id: number, last: number): Promise<string> {
    const client = await this.connect();
    // The client takes a while to reconnect to a replica that was restarted.
    await until(`a connection of the client to replica ${id}`, () =>
      client.call(id, "status").then(
        () => true,
        () => false,
      ),
    );
    let parent: Digest = NULL_DIGEST;
    for (let seq = 0; seq <= last; seq++)
      parent = verifyBlockBytes(
        (await client.call(id, "block", { seq })) as Uint8Array,
        parent,
        this.homes.cluster,
      ).hash;
    return parent;
  }

  async stop(): Promise<void> {
    await this.#client?.close();
    await Promise.all(
      [...this.#children.values()].map(async (child) => {
        child.process.kill("SIGKILL");
        await child.ended;
      }),
    );
    await Promise.all([...this.#here.values()].map((replica) => replica.stop()));
    await this.#proxy?.close();
    this.#program.remove();
    await this.homes.remove();
  }

  #logger(id: number): Logger {
    const keep = (_fields: unknown, text: string): void => void this.warnings.push(`replica ${id}: ${text}`);
    return { ...silentLogger, warn: keep, error: keep };
  }

  #watched(context: TransportContext): ReplicaTransport {
    const inner = createTransport(context);
    return {
      start: (handlers) =>
        inner.start({
          ...handlers,
          onPeer: (replica, up) => handlers.onPeer(replica, up),
          onClientFrame: (connection, frame) => handlers.onClientFrame(connection, frame),
          onClientGone: (connection) => handlers.onClientGone(connection),
          onPeerFrame: (from, frame) => {
            const decoded = this.codec.decodePeer(frame);
            if (decoded.ok && "signed" in decoded.value)
              this.contradictions.push(...this.statements.note(decoded.value.signed, `${from} to ${context.self}`));
            if (decoded.ok) this.onMessage(decoded.value, from);
            if (!decoded.ok || this.delivers(decoded.value)) handlers.onPeerFrame(from, frame);
          },
        }),
      stop: () => inner.stop(),
      addresses: () => inner.addresses(),
      peers: () => inner.peers(),
      send: (to, frame, bulk) => {
        const decoded = this.codec.decodePeer(frame);
        // A faulty link can lose a vote. Recording it here keeps its resend from looking like a new, late vote.
        if (decoded.ok && "signed" in decoded.value && decoded.value.signed.body.sender === context.self)
          this.contradictions.push(...this.statements.note(decoded.value.signed, `${context.self} for ${to}`));
        if (decoded.ok && !this.delivers(decoded.value)) return true;
        const sent = decoded.ok ? this.tamper(decoded.value, frame, context.self, to) : frame;
        return sent === undefined || inner.send(replicaId(to), sent, bulk);
      },
    };
  }
}
