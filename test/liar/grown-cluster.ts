/** A cluster that has grown from one replica to four, and whose founder lies. */
import { cpSync } from "node:fs";
import type { runCommandLine } from "@narses/cli";
import { requestId, seqNum, sessionNumber } from "@narses/core";
import { deriveReplicaSeeds } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import type { TransportContext } from "@narses/host";
import {
  connect,
  loadCluster,
  loadKeyFile,
  signingKeyFromSeed,
  type AppClient,
  type Application,
  type ReplicaOptions,
} from "narses";
import { expect } from "vitest";
import { Site } from "../../packages/cli/test/site.ts";
import { until } from "../support/wait.ts";
import { FALSE, Forger, TRUE, type Lie } from "./forgeries.ts";
import { intercepted, LyingReplica, valueOf } from "./lying-replica.ts";

/** The correct replicas are this far from the clients, so that the liar usually answers first. */
const LATENCY_MS = 10;
/** Readers take turns among the replicas, or choose one at random. Each round checks the reader's result. */
const ROUNDS_MAX = 80;
/** The long timeouts keep a busy machine from causing view changes. */
export const PARAMETERS = {
  checkpointInterval: 4,
  logWindow: 16,
  pipelineDepth: 2,
  fastReads: true,
  requestTimeoutTicks: 6_000,
  disconnectTimeoutTicks: 6_000,
};
/** Each new replica joins in an epoch of its own. */
export const EPOCH = 3;

export class GrownCluster extends Site {
  readonly liar = new LyingReplica();
  /** While this is true, the correct replicas act as if they had pruned block 1. */
  isPruned = false;
  /** While this is true, the correct replicas stream only hashes, so a reader turns to the liar for the blocks. */
  withholdsBlocks = false;
  client!: AppClient;
  forger!: Forger;
  readonly #closing = new AbortController();
  readonly #gateways: Promise<void>[] = [];
  #sessions = 0;

  /**
   * Grows the new cluster of one replica in the folder `old`. `history` writes an amount into four blocks or more. It
   * runs on the founder's twin with the false amount, and on the cluster with the true one.
   */
  async grow(app: Application, history: (client: AppClient, amount: string) => Promise<unknown>): Promise<void> {
    cpSync(this.path("old"), this.path("twin"), { recursive: true });
    const listen = [`/ip4/127.0.0.1/tcp/${await this.port()}`];
    this.configure("twin/replica-0", { listen });
    const transport: ReplicaOptions["transport"] = (context) =>
      intercepted(context, (handlers) => (this.liar.twin = handlers));
    await this.start("twin", { app, transport });
    const admin = signingKeyFromSeed(loadKeyFile(this.path("old/admin.key")).seed);
    const cluster = { ...(await loadCluster(this.path("twin/cluster.json"))), moved: { 0: listen } };
    const ofTwin = await connect({ cluster, key: admin });
    await history(ofTwin, FALSE);
    await ofTwin.close();

    await this.start("old", { app, transport: this.liar.transport, trace: true });
    // The commands and the bundles open sessions of the same key, so this client checks its own after every pause.
    this.client = await connect({ cluster: this.path("old/cluster.json"), key: admin, timeouts: { sessionIdleMs: 1 } });
    await history(this.client, TRUE);
    const joining = [1, 2, 3];
    for (const id of joining)
      await this.ok(`member new @p${id} --host 127.0.0.1:${await this.port()} --cluster @old/cluster.json --as ${id}`);
    const started = Promise.all(joining.map((id) => this.start(`p${id}`, { app, transport: this.#distant })));
    await this.ok(`cluster plan @four --dir @old ${joining.map((id) => `--member @p${id}/member.json`).join(" ")}`);
    for (const home of ["old/replica-0", "p1", "p2", "p3"]) await this.ok(`cluster sign @four --home @${home}`);
    await this.ok("cluster apply @four --dir @old --timeout 120");
    await started;
    const members = this.replicas.slice(1);
    await until(() => members.every((one) => one.health().voters === 4 && one.status().blockGaps.length === 0));
    await until(() => this.client.status().connected.length === 4);
    const { signing } = deriveReplicaSeeds(loadKeyFile(this.path("old/replica-0/replica.key")).seed);
    this.forger = new Forger(this.client.epochs, signingKeyFromSeed(signing));
  }

  /** Runs a reader until the founder has lied to it in each of the calls. It fails if the founder is never asked. */
  async deceive(lie: Lie, calls: readonly string[], reader: () => Promise<unknown>): Promise<void> {
    const untold = () => calls.filter((call) => !this.liar.told.has(call));
    this.liar.told.clear();
    this.liar.telling = { lie, calls, forger: this.forger };
    try {
      for (let round = 0; round < ROUNDS_MAX && untold().length > 0; round++) await reader();
    } finally {
      this.liar.telling = undefined;
      this.isPruned = false;
      this.withholdsBlocks = false;
    }
    expect(untold(), "the calls in which the liar was never asked").toEqual([]);
  }

  /** Signs an operation with the admin's key, in a session of its own. */
  bundle(operation: unknown): Uint8Array {
    const key = signingKeyFromSeed(loadKeyFile(this.path("old/admin.key")).seed);
    const session = sessionNumber(seqNum(this.replicas.at(-1)?.status().head.seq ?? 0), this.#sessions++);
    const operations = [{ kind: "apply", payload: encodePayload(operation) }] as const;
    return this.client.epochs.current.codec.makeBundle({ key, session, ridFirst: requestId(1), ackLow: 0, operations })
      .bytes;
  }

  /** Runs a program's `serve` command until the cluster closes, and returns the gateway's address. */
  serve(run: typeof runCommandLine, signal: AbortSignal = this.#closing.signal): Promise<string> {
    return new Promise((resolve, reject) => {
      let said = "";
      const write = (text: string): void => {
        const [, url] = /^ready (http:\/\/[\d.:]+)/m.exec((said += text)) ?? [];
        if (url !== undefined) resolve(url);
      };
      const ended = run(this.argv(`serve --port 0 --dir @old --state @gateway-${this.#gateways.length}`), {
        stdout: { write },
        stderr: { write },
        env: {},
        signal,
      });
      this.#gateways.push(ended.then(() => reject(new TypeError(said))));
    });
  }

  override async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all(this.#gateways);
    await (this.client as AppClient | undefined)?.close();
    await super.close();
  }

  readonly #distant = (context: TransportContext) =>
    intercepted(context, (handlers) => ({
      onClientGone: (client) => void setTimeout(() => handlers.onClientGone(client), LATENCY_MS),
      onClientFrame: (client, frame) => {
        const refusal = this.isPruned || this.withholdsBlocks ? this.#refusalOf(frame) : undefined;
        setTimeout(() => (refusal ? client.send(refusal) : handlers.onClientFrame(client, frame)), LATENCY_MS);
      },
    }));

  #refusalOf(frame: Uint8Array): Uint8Array | undefined {
    const { codec } = this.client.epochs.current;
    const call = codec.decodeClient(frame);
    if (!call.ok || call.value.type !== "call" || call.value.method !== "follow") return undefined;
    const { after, full } = valueOf(call.value.params) as { after: number; full: boolean };
    if (this.isPruned ? after > 0 : !full) return undefined;
    const value = encodePayload({ code: this.isPruned ? "BLOCKS_MISSING" : "OVERLOADED", message: "ask another" });
    return codec.encodeToClient({ type: "call-result", id: call.value.id, ok: false, value });
  }
}
