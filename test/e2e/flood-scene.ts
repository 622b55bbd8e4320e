/**
 * Runs three correct replicas, each in its own process, and a client that submits at a steady pace. The fourth replica
 * is Byzantine. The test holds its key and its connections, and chooses what it sends.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { connect, type Client } from "@narses/client";
import { replicaId, type PrePrepare, type Signed, type SignedBody, type SigningKey, type VoteRef } from "@narses/core";
import { deriveReplicaSeeds, hasher, sha256, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport, createTransport, type NetworkTransport } from "@narses/network";
import { clusterId as clusterIdOf, createCodec, type Codec } from "@narses/wire";
import { reservePorts } from "../support/ports.ts";
import type { Program } from "./bundle.ts";
import { makeHomes, type Homes } from "./homes.ts";
import { until } from "./seats.ts";

export const CORRECT = [0, 1, 2].map(replicaId);
export const BYZANTINE = replicaId(3);
/** The number of initial slots whose proposals and PREPAREs are kept. It is one full log window. */
const SLOTS_KEPT = 256;
/** The number of operations that the steady client submits in one measurement. */
export const OPERATIONS = 400;
const EVERY_MS = 5;

export interface Flood {
  /**
   * Sends more of the flood. It is called with each operation of the steady client, so the flood keeps pace with that
   * client however slow the machine is.
   */
  more(): void;
  /** Resolves when everything is sent. */
  end(): Promise<void>;
}

export interface Cost {
  /** The CPU time of all correct replicas together, per operation of the steady client. */
  readonly cpuUs: number;
  /** The number of lines that they logged. */
  readonly lines: number;
}

export const seedOf = (name: string): Uint8Array => sha256(new TextEncoder().encode(name));

export class Scene {
  readonly codec: Codec;
  readonly transport: NetworkTransport;
  /** The proposals that the Byzantine replica received for the first slots. `prepares` holds a PREPARE for each. */
  readonly proposals: Map<number, Signed<PrePrepare>> = new Map();
  readonly prepares: Map<number, VoteRef> = new Map();
  /** The last slot proposed. */
  seq = 0;
  readonly #homes: Homes;
  readonly #admin: readonly number[];
  readonly #key: SigningKey;
  readonly #children: ChildProcess[] = [];
  readonly #clients: Client[] = [];
  #lines = 0;

  private constructor(homes: Homes, admin: readonly number[]) {
    this.#homes = homes;
    this.#admin = admin;
    const { cluster } = homes;
    const clusterId = clusterIdOf(hasher, cluster);
    this.codec = createCodec({
      hasher,
      clusterId,
      epoch: cluster.epoch,
      replicas: cluster.replicas.length,
      parameters: cluster.parameters,
    });
    const seeds = deriveReplicaSeeds(seedOf(`e2e replica ${BYZANTINE}`));
    this.#key = signingKeyFromSeed(seeds.signing);
    this.transport = createTransport({
      cluster,
      clusterId,
      self: BYZANTINE,
      networkSeed: seeds.network,
      listen: cluster.replicas[BYZANTINE]?.addresses ?? [],
    });
  }

  /** Starts the cluster, and warms the processes up by executing `slots` slots. */
  static async start(program: Program, slots: number): Promise<Scene> {
    const ports = await reservePorts(7);
    const scene = new Scene(
      // The floods forge certificates of view 0, and costs are comparable only under one primary.
      await makeHomes({ listen: ports.slice(0, 4), parameters: { fastReads: true, proposalDelayTicksMax: 0 } }),
      ports.slice(4),
    );
    await scene.transport.start({
      onPeer: () => undefined,
      onClientFrame: () => undefined,
      onClientGone: () => undefined,
      onPeerFrame: (_from, frame) => scene.#receive(frame),
    });
    await Promise.all(CORRECT.map((id) => scene.#spawn(program, id)));
    await until("the Byzantine replica to connect to its peers", () =>
      scene.transport.peers().every(({ connected }) => connected),
    );
    const client = await scene.connect("steady");
    for (let i = 0; i < slots; i++) await Promise.all(Array.from({ length: 8 }, () => client.submit({ add: 1 })));
    return scene;
  }

  async connect(name: string): Promise<Client> {
    const { cluster } = this.#homes;
    const transport = createClientTransport({ cluster, clusterId: clusterIdOf(hasher, cluster) });
    const client = await connect({
      cluster,
      key: signingKeyFromSeed(seedOf(name)),
      transport,
      timeouts: { connectMs: Infinity, operationMs: Infinity },
    });
    this.#clients.push(client);
    return client;
  }

  sign<B extends SignedBody>(body: B): Signed<B> {
    const unsigned = this.codec.unsigned(body);
    return this.codec.seal(body, unsigned, this.#key.sign(this.codec.signingInput(unsigned)));
  }

  /** Measures the cost of an operation during the flood, or without one. */
  async measure(flood?: Flood): Promise<Cost> {
    const [client] = this.#clients;
    const before = { cpu: await this.#cpuSeconds(), lines: this.#lines };
    const startedMs = performance.now();
    const waiting: Promise<unknown>[] = [];
    for (let i = 0; i < OPERATIONS; i++) {
      await delay(Math.max(0, startedMs + i * EVERY_MS - performance.now()));
      waiting.push(client?.submit({ add: 1 }) ?? Promise.resolve());
      flood?.more();
    }
    await Promise.all(waiting);
    await flood?.end();
    return {
      cpuUs: Math.round((((await this.#cpuSeconds()) - before.cpu) * 1e6) / OPERATIONS),
      lines: this.#lines - before.lines,
    };
  }

  async stop(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await this.transport.stop();
    await Promise.all(
      this.#children.map(
        (child) =>
          new Promise((resolve) => {
            child.once("exit", resolve);
            child.kill("SIGKILL");
          }),
      ),
    );
    await this.#homes.remove();
  }

  async #spawn(program: Program, id: number): Promise<void> {
    const home = this.#homes.homes[id] ?? "";
    const file = join(home, "replica.json");
    writeFileSync(
      file,
      JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), admin: String(this.#admin[id]) }),
    );
    const child = spawn(process.execPath, [...program.argv, home], { stdio: ["pipe", "pipe", "inherit"] });
    this.#children.push(child);
    await new Promise<void>((resolve, reject) => {
      child.stdout.on("data", (chunk: Buffer) => {
        const text = chunk.toString("latin1");
        this.#lines += text.split("\n").length - 1;
        if (text.includes("ready\n")) resolve();
      });
      child.once("exit", (code) => reject(new RangeError(`replica ${id} ended with ${String(code)}`)));
    });
  }

  #receive(frame: Uint8Array): void {
    const decoded = this.codec.decodePeer(frame);
    if (!decoded.ok) return;
    const message = decoded.value;
    if (message.type === "pre-prepare") {
      const { signed } = message;
      this.seq = Math.max(this.seq, signed.body.seq);
      if (signed.body.seq <= SLOTS_KEPT) this.proposals.set(signed.body.seq, signed);
    }
    if (message.type !== "votes") return;
    message.signed.body.votes.forEach(({ phase, seq }, index) => {
      if (phase === "prepare" && seq <= SLOTS_KEPT) this.prepares.set(seq, { frame: message.signed, index });
    });
  }

  async #cpuSeconds(): Promise<number> {
    const used = await Promise.all(
      CORRECT.map(async (id) => {
        const metrics = await (
          await fetch(`http://127.0.0.1:${this.#admin[id]}/metrics`, { headers: { connection: "close" } })
        ).text();
        return Number(/^process_cpu_seconds_total\S* (\S+)/m.exec(metrics)?.[1]);
      }),
    );
    return used.reduce((sum, seconds) => sum + seconds, 0);
  }
}
