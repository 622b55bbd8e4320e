/**
 * Two production clients, which track the epochs themselves. One writes, verifies its receipts and follows the events.
 * The other makes fast reads and proven reads. They use the simulator's counter, which only ever grows. Mirrors,
 * if the run has any, are further production clients.
 */
import {
  assert,
  NarsesError,
  seqNum,
  sessionNumber,
  type Bundle,
  type ClientTransport,
  type ClusterConfig,
  type Receipt,
  type SigningKey,
} from "@narses/core";
import { connect, verifyReceipt, verifyStateReceipt, type AppClient, type Epochs } from "@narses/client";
import type { Codec } from "@narses/wire";
import type { Answer } from "../engine/app.ts";
import { UPGRADED_EVENT } from "../replica/counter-app.ts";
import { resultLine } from "../replica/executed-block.ts";
import { Process } from "../base/process.ts";
import type { Random } from "../base/random.ts";
import type { Scheduler } from "../base/scheduler.ts";
import { Violation } from "../base/violation.ts";
import { clientTimers } from "../clocks/process-timers.ts";
import type { Submitter } from "./client.ts";
import { CounterHistory } from "./counter-history.ts";
import { SimMirror } from "./mirrors.ts";

export interface RealClientsWorld {
  readonly scheduler: Scheduler;
  readonly founded: ClusterConfig;
  readonly healed: boolean;
  /** Returns a transport to the founding replicas, for the client with this index. */
  clientTransport(index: number, process: Process): ClientTransport;
  onSubmitted(client: Submitter, bundle: Bundle): void;
  onAccepted(client: Submitter, bundle: Bundle, answer: Answer): void;
  onReceipt(receipt: Receipt): void;
  onMirrorReset(): void;
  fail(violation: Violation): void;
}

/** Work for one further client. The run lasts until it is done. */
export type ClientTask = (client: AppClient, sleep: (us: number) => Promise<void>) => Promise<void>;

export interface RealClientsOptions {
  readonly tasks: readonly ClientTask[];
  readonly codec: Codec;
  readonly keyOf: (name: string) => SigningKey;
  readonly random: Random;
  readonly mirrors: number;
  /** The slot after which the run begins. */
  readonly base: number;
  /** Pruning rightly ends a subscription that falls behind, so such a run has none. */
  readonly isPruned: boolean;
  readonly bucketBits: number;
  /** Whether the clients may use only the keys of `realClientKeyNames`. */
  readonly hasListedKeys: boolean;
  readonly onMirrorRead: (seq: number) => void;
}

/** The indexes of the clients, which lie above those of the scripted clients. */
const AUDITOR = 88;
const WRITER = 90;
export const READER = 91;
const FIRST_MIRROR = 92;
const WRITE_MEAN_US = 150_000;
const READ_MEAN_US = 80_000;
/** The reader gives up after this long, which is no failure while the network is broken. */
const READ_TIMEOUT_MS = 500;
const GAVE_UP: ReadonlySet<string> = new Set(["TIMEOUT", "UNAVAILABLE", "OVERLOADED"]);

const keyNameOf = (index: number): string => `real client ${index}`;

/** Returns the names of the keys of the writer, the reader, the auditor and the mirrors. */
export const realClientKeyNames = (mirrors: number, isAudited: boolean): readonly string[] =>
  [
    WRITER,
    READER,
    ...(isAudited ? [AUDITOR] : []),
    ...Array.from({ length: mirrors }, (_, index) => FIRST_MIRROR + index),
  ].map(keyNameOf);

export class RealClients {
  /** The acknowledged and executed counts, against which reads are checked. */
  readonly history: CounterHistory;
  private fastReads = 0;
  private readonly mirrors: readonly SimMirror[];
  private readonly world: RealClientsWorld;
  private readonly options: RealClientsOptions;
  private readonly process: Process;
  private readonly sent = new Set<string>();
  /** The writer's results, and the events that its subscription gave. They must be the same counts. */
  private readonly written: unknown[] = [];
  private readonly events: unknown[] = [];
  /** Each verifies one proof against a cluster file, and is run again at the end with the newest file. */
  private readonly proofs: ((file: ClusterConfig) => unknown)[] = [];
  private writing = true;
  private auditing = false;
  private epochs: Epochs | undefined;

  constructor(world: RealClientsWorld, options: RealClientsOptions) {
    this.world = world;
    this.options = options;
    this.history = new CounterHistory(options.base);
    this.process = new Process({ scheduler: world.scheduler, onError: (error) => this.fail(error) });
    this.mirrors = Array.from({ length: options.mirrors }, (_, index) => this.mirror(index));
    this.process.after(0, () => {
      for (const mirror of this.mirrors) mirror.run().catch((error: unknown) => this.fail(error));
      this.write().catch((error: unknown) => this.fail(error));
      this.read().catch((error: unknown) => this.fail(error));
      if (options.tasks.length > 0) this.runTasks().catch((error: unknown) => this.fail(error));
    });
  }

  /** The number of reads that were answered without being ordered. */
  get reads(): number {
    return this.mirrors.reduce((sum, { reads }) => sum + reads, this.fastReads);
  }

  /** Describes the answers and events that these clients still wait for. */
  get pending(): readonly string[] {
    if (this.writing) return [`the real client waits for write ${this.written.length + 1}`];
    if (this.auditing) return ["the auditor waits for a receipt, or for a slow or expensive operation"];
    const behind = this.mirrors.findIndex(({ isDone }) => !isDone);
    if (behind >= 0) return [`mirror ${behind} waits for a linearizable read`];
    const missing = this.options.isPruned ? 0 : this.written.length - this.events.length;
    return missing > 0 ? [`the subscription still waits for ${missing} events`] : [];
  }

  /** Records acknowledged results. The mirrors read at once, while some replicas may still lack the write. */
  onAccepted(results: string): void {
    this.history.accepted(results);
    for (const mirror of this.mirrors) this.process.after(0, () => mirror.readNow());
  }

  /** Every proof that a client accepted must still verify after all later reconfigurations. */
  atEnd(): void {
    const file = this.epochs?.file ?? this.world.founded;
    for (const verify of this.proofs) this.verify(verify, file);
  }

  private async runTasks(): Promise<void> {
    this.auditing = true;
    const client = await this.connect(AUDITOR);
    await Promise.all(this.options.tasks.map((task) => task(client, (us) => this.sleep(us))));
    this.auditing = false;
  }

  private async write(): Promise<void> {
    const random = this.options.random.split("writer");
    const client = await this.connect(WRITER);
    this.epochs = client.epochs;
    if (!this.options.isPruned) this.follow(client).catch((error: unknown) => this.fail(error));
    // The last write begins after the faults have ended, so that it shows new progress.
    for (let isLast = false; !isLast;) {
      await this.sleep(random.exponential(WRITE_MEAN_US));
      isLast = this.world.healed;
      const { result, seq, block, receipt } = await client.submit({ announce: true });
      this.keep((file) => verifyReceipt(receipt, file), client);
      this.world.onReceipt(receipt);
      assert("bundle" in receipt, "the writer sends each operation alone");
      const decoded = this.options.codec.decodeExecutedBundle(receipt.bundle);
      assert(decoded.ok, "a verified receipt must contain a decodable bundle");
      const bundle = decoded.value;
      const answer = { bundle: bundle.digest, ridLast: bundle.ridFirst, seq, block };
      this.world.onAccepted(submitter(WRITER), bundle, {
        ...answer,
        result: resultLine(bundle.ridFirst, receipt.results),
      });
      this.written.push(result);
      this.compareEvents();
    }
    this.writing = false;
  }

  private async follow(client: AppClient): Promise<void> {
    for await (const { event } of await client.subscribe({ from: this.options.base + 1 })) {
      if (event === UPGRADED_EVENT) continue;
      this.events.push(event);
      this.compareEvents();
    }
  }

  /** An event may arrive before the answer to its write, but only one write is under way at a time. */
  private compareEvents(): void {
    const { events, written } = this;
    const differs = events.some((event, i) => (i < written.length ? event !== written[i] : typeof event !== "number"));
    if (!differs && events.length <= written.length + 1) return;
    const detail = `the subscription delivered the events ${events.join(", ")}, but the writes returned ${written.join(", ")}`;
    throw new Violation("safety", "real-client", detail);
  }

  private async read(): Promise<void> {
    const random = this.options.random.split("reader");
    const client = await this.connect(READER);
    while (!this.world.healed) {
      const reading = random.chance(0.8) ? this.readFast(client) : this.readProven(client);
      reading.catch((error: unknown) => {
        if (!(error instanceof NarsesError && GAVE_UP.has(error.code))) this.fail(error);
      });
      await this.sleep(random.exponential(READ_MEAN_US));
    }
  }

  private async readFast(client: AppClient): Promise<void> {
    const { engine, parameters } = client.epochs.current.cluster;
    if (engine === undefined && !parameters.fastReads) return;
    const judge = this.history.beginRead();
    const { result, consistency } = await client.query(null, { consistency: "fast", timeoutMs: READ_TIMEOUT_MS });
    if (consistency === "fast") this.fastReads++;
    judge(result, `a read (${consistency}) in epoch ${client.epochs.current.cluster.epoch}`);
  }

  private async readProven(client: AppClient): Promise<void> {
    const { value, seq, receipt } = await client.read("count", { maxStalenessMs: Infinity });
    this.history.judgeProven(value, seq);
    this.keep((file) => verifyStateReceipt(receipt, file), client);
  }

  private keep(verify: (file: ClusterConfig) => unknown, client: AppClient): void {
    this.verify(verify, client.epochs.file);
    this.proofs.push(verify);
  }

  private verify(verify: (file: ClusterConfig) => unknown, file: ClusterConfig): void {
    try {
      verify(file);
    } catch (error) {
      // This check comes last. After a cluster has grown, it refuses the genuine proofs of the smaller one.
      if (error instanceof NarsesError && error.data["check"] === "retired-keys") return;
      throw new Violation("safety", "real-client", `an accepted proof does not verify: ${String(error)}`, {
        cause: error,
      });
    }
  }

  private mirror(index: number): SimMirror {
    const { world, options } = this;
    const name = `mirror ${index}`;
    const client = FIRST_MIRROR + index;
    let starts = 0;
    return new SimMirror({
      name,
      bucketBits: options.bucketBits,
      history: this.history,
      random: options.random.split(name),
      timers: clientTimers(this.process),
      // Each start begins with the first request id, so it needs a session or a key of its own.
      connect: () =>
        options.hasListedKeys
          ? this.connect(client, keyNameOf(client), ++starts)
          : this.connect(client, `${name}, start ${++starts}`),
      onRead: options.onMirrorRead,
      sleep: (us) => this.sleep(us),
      isHealed: () => world.healed,
      onReset: () => world.onMirrorReset(),
      fail: (error) => this.fail(error),
    });
  }

  private connect(index: number, keyName = keyNameOf(index), session = 0): Promise<AppClient> {
    const { world, options } = this;
    const inner = world.clientTransport(index, this.process);
    const transport: ClientTransport = {
      start: (handlers) => inner.start(handlers),
      follow: (cluster) => inner.follow?.(cluster),
      stop: () => inner.stop(),
      send: (to, frame) => {
        this.noteBundle(index, frame);
        return inner.send(to, frame);
      },
    };
    return connect({
      cluster: world.founded,
      key: options.keyOf(keyName),
      transport,
      timers: clientTimers(this.process),
      // The client would draw its session from the machine's randomness. A late anchor leaves out the lowest bits.
      session: options.base === 0 ? session : sessionNumber(seqNum(options.base), session << 4),
      order: index === AUDITOR ? "fifo" : "any",
      timeouts: { connectMs: Infinity, operationMs: Infinity, retransmitMs: 200, retransmitMaxMs: 400 },
    });
  }

  /** The oracles must know a bundle before any replica executes it. */
  private noteBundle(index: number, frame: Uint8Array): void {
    const message = this.options.codec.decodeClient(frame);
    if (!message.ok || message.value.type !== "request" || this.sent.has(message.value.bundle.digest)) return;
    const { bundle } = message.value;
    this.sent.add(bundle.digest);
    this.world.onSubmitted(submitter(index), bundle);
  }

  private sleep(us: number): Promise<void> {
    return new Promise((resolve) => this.process.after(us, resolve));
  }

  private fail(error: unknown): void {
    const isViolation = error instanceof Violation;
    this.world.fail(isViolation ? error : new Violation("crash", "real-client", String(error), { cause: error }));
  }
}

const submitter = (index: number): Submitter => ({ options: { index, habit: undefined } });
