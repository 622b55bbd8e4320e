/** A cluster on real disks for the tests of damage. It knows every right answer, and asks one replica for them. */
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { changeTo, connect, Epochs, signChange, type AppClient } from "@narses/client";
import { defineStateMachine, epoch, type Parameters } from "@narses/core";
import { hasher, sha256, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport, createMemoryNetwork, type MemoryNetwork } from "@narses/network";
import { codecOf, type Codec } from "@narses/runtime";
import { blockHash } from "@narses/wire";
import { expect, onTestFinished } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import {
  createCluster,
  loadHome,
  restoreCluster,
  restoreHome,
  saveSnapshot,
  startReplica,
  stoppedSource,
  type CreateClusterOptions,
  type CreatedCluster,
  type RunningReplica,
} from "../src/index.ts";
import { eventually } from "../../../test/support/wait.ts";

const digestOf = (text: string): string => createHash("sha256").update(text).digest("hex");
/** Every second note is so long that its page goes to the page log. */
const noteOf = (number: number): string =>
  numbers(number % 2 === 0 ? 7 : 1)
    .map((part) => digestOf(`${number}/${part}`))
    .join(" and ");
const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, number) => number);

interface Summary {
  readonly count: number;
  readonly digest: string;
}

/** An operation appends a note. The query reads every note. */
const notes = defineStateMachine<string, number, null, Summary>({
  genesis: (_data, store) => store.put("count", 0),
  apply(note, { store }) {
    const count = store.get("count") as number;
    store.put(`note/${count}`, note);
    store.put("count", count + 1);
    return count;
  },
  query(_question, { store }) {
    const count = store.get("count") as number;
    return {
      count,
      digest: digestOf(
        numbers(count)
          .map((number) => store.get(`note/${number}`))
          .join(),
      ),
    };
  },
});

const PARAMETERS: Partial<Parameters> = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2, batchDelayTicks: 1 };

export function flipBit(file: string, bit: number): void {
  const bytes = readFileSync(file);
  writeFileSync(file, bytes.with(bit >>> 3, bytes.readUInt8(bit >>> 3) ^ (1 << (bit & 7))), { flag: "r+" });
}

export class DamagedCluster {
  readonly made: CreatedCluster;
  /** Undefined if the replicas use TCP. */
  readonly #network: MemoryNetwork | undefined;
  #codec: Codec;
  readonly #replicas = new Map<number, RunningReplica>();
  readonly #logs = new Map<number, ReturnType<typeof recordingLogger>>();
  /** The hash and the results of each block, as an undamaged replica has served them. */
  readonly #blocks: string[] = [];
  #client: AppClient<string, number, null, Summary> | undefined;
  #count = 0;

  private constructor(made: CreatedCluster, isTcp: boolean) {
    this.made = made;
    this.#network = isTcp ? undefined : createMemoryNetwork({ replicas: made.homes.length });
    this.#codec = codecOf(new Epochs(made.cluster));
  }

  /** Starts a cluster, which ends with the test. */
  static async create(
    options: CreateClusterOptions = {},
    network: "memory" | "tcp" = "memory",
  ): Promise<DamagedCluster> {
    const root = mkdtempSync(join(tmpdir(), "narses-damage-"));
    const [port = 0] = await reservePorts(4);
    const made = await createCluster(join(root, "cluster"), { port, parameters: PARAMETERS, ...options });
    return DamagedCluster.#run(root, new DamagedCluster(made, network === "tcp"));
  }

  /** Stops this cluster, and starts a new one from its snapshot. The last note must be in a stable checkpoint. */
  async restored(): Promise<DamagedCluster> {
    await eventually(() => expect(this.replica(0).status().engine.stableSeq).toBe(this.replica(0).status().head.seq));
    for (const id of this.ids) await this.stop(id);
    const root = mkdtempSync(join(tmpdir(), "narses-damage-"));
    const file = join(root, "snapshot");
    const source = await stoppedSource(this.path(0));
    await saveSnapshot(file, source, this.made.cluster).finally(() => source.close(false));
    const [port = 0] = await reservePorts(4);
    const made = await restoreCluster(join(root, "cluster"), file, {
      cluster: this.made.cluster,
      reason: "a test",
      port,
    });
    for (const home of made.homes) await restoreHome(home, file);
    const cluster = new DamagedCluster(made, false);
    cluster.#count = this.#count;
    return DamagedCluster.#run(root, cluster);
  }

  static async #run(root: string, cluster: DamagedCluster): Promise<DamagedCluster> {
    const { made } = cluster;
    onTestFinished(async () => {
      await cluster.#client?.close();
      for (const id of cluster.ids) await cluster.stop(id);
      rmSync(root, { recursive: true });
    });
    for (const id of cluster.ids) await cluster.start(id);
    const key = signingKeyFromSeed(sha256(Buffer.from("a client")));
    const transport =
      cluster.#network?.client() ??
      createClientTransport({ cluster: made.cluster, clusterId: cluster.replica(0).clusterId });
    cluster.#client = await connect({ cluster: made.cluster, key, transport, app: notes });
    return cluster;
  }

  get ids(): readonly number[] {
    return numbers(this.made.homes.length);
  }

  path(id: number, ...names: readonly string[]): string {
    return join(this.made.homes[id] ?? "", ...names);
  }

  replica(id: number): RunningReplica {
    return this.#replicas.get(id) ?? expect.unreachable(`replica ${id} was not started`);
  }

  /** Returns the messages that the replica has logged since its start. */
  log(id: number): string {
    return (this.#logs.get(id)?.lines ?? [])
      .flatMap(({ level, message }) => (level === "debug" ? [] : [message]))
      .join("\n");
  }

  async start(id: number): Promise<void> {
    const logger = recordingLogger();
    this.#logs.set(id, logger);
    const network = this.#network;
    const replica = await startReplica({
      home: this.path(id),
      app: notes,
      logger,
      ...(network && { transport: ({ self }) => network.transport(self) }),
    });
    void replica.stopped;
    this.#replicas.set(id, replica as RunningReplica);
  }

  async stop(id: number): Promise<void> {
    await this.#replicas.get(id)?.stop();
  }

  async order(count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      const submitted = await this.#client?.submit(noteOf(this.#count), { timeoutMs: 90_000 });
      expect(submitted?.result).toBe(this.#count++);
    }
  }

  /** Begins epoch 1 with the same replicas. */
  async reconfigure(): Promise<void> {
    const { clusterId } = this.replica(0);
    let change = changeTo({ ...this.made.cluster, epoch: epoch(1) });
    for (const id of this.ids) change = signChange(clusterId, change, (await loadHome(this.path(id))).signingKey);
    await this.#client?.change(change);
    await eventually(() => expect(this.ids.filter((id) => this.replica(id).status().epoch !== 1)).toEqual([]));
    this.#codec = codecOf((await loadHome(this.path(0))).epochs);
  }

  /** Asks a replica about all notes. It throws if the replica refuses. */
  async ask(id: number): Promise<Summary> {
    const reply = (await this.#call(id, "app-query", { question: null })) as { readonly value: Summary };
    return reply.value;
  }

  async block(id: number, seq: number): Promise<string> {
    const { header, results } = this.#codec.decodeBlock((await this.#call(id, "block", { seq })) as Uint8Array);
    return `${blockHash(hasher, header)} ${Buffer.concat(results.flat()).toString("hex")}`;
  }

  /** Asks a replica for its state and all blocks. It may refuse or be behind, but no answer may be wrong. */
  async expectNoWrongAnswer(id: number): Promise<void> {
    const summary = await this.ask(id).catch(() => undefined);
    if (summary !== undefined) expect(summary.digest).toBe(digestOf(numbers(summary.count).map(noteOf).join()));
    for (const [seq, right] of this.#blocks.entries()) expect(await this.block(id, seq).catch(() => right)).toBe(right);
  }

  /** Waits until a replica has the state of `healthy` and votes. It must then have every note and every block. */
  async expectWhole(id: number, healthy: number): Promise<void> {
    await eventually(async () => {
      const { head, engine, blockGaps, damage } = this.replica(id).status();
      const isRepaired = damage?.repaired ?? true;
      const found = { head: head.block, silence: engine.silence, blockGaps, isRepaired };
      expect(found).toEqual({
        head: this.replica(healthy).status().head.block,
        silence: undefined,
        blockGaps: [],
        isRepaired: true,
      });
      expect((await this.ask(id)).count).toBe(this.#count);
    });
    expect((await this.ask(id)).digest).toBe(digestOf(numbers(this.#count).map(noteOf).join()));
    const last = this.replica(id).status().head.seq;
    for (let seq = 0; seq <= last; seq++) {
      if (seq === this.#blocks.length) await eventually(async () => this.#blocks.push(await this.block(healthy, seq)));
      expect(await this.block(id, seq), `block ${seq}`).toBe(this.#blocks[seq]);
    }
  }

  async #call(id: number, method: string, params: unknown): Promise<unknown> {
    return this.#client?.call(id, method, params, { timeoutMs: 5_000 });
  }
}
