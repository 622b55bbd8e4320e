/**
 * A cluster of real processes for end-to-end tests. They are started through the command line, killed with SIGKILL, and
 * queried over the network.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Parameters } from "@narses/core";
import type { Health } from "@narses/runtime";
import { bundleProgram, type Program } from "./bundle.ts";
import { FaultProxy, type Latency } from "./fault-proxy.ts";
import { reservePorts } from "../support/ports.ts";

const LEDGER = new URL("../../apps/ledger/src/main.ts", import.meta.url);
/** The ledger's bundle, which is built on first use. */
let program: Promise<Program> | undefined;
const argv = async (): Promise<readonly string[]> => (await (program ??= bundleProgram(LEDGER))).argv;
const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const OUTPUT_KEPT = 20_000;

export interface Finished {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface ReplicaState {
  readonly replica: number;
  readonly reachable: boolean;
  readonly view: number;
  readonly primary: number;
  readonly seq: number;
  readonly stateRoot: string;
}

/** Runs one command of the ledger to its end; `onStderr` sees its progress. */
export async function ledger(
  args: readonly string[],
  onStderr: (text: string) => void = () => undefined,
): Promise<Finished> {
  const child = spawn(process.execPath, [...(await argv()), ...args], { cwd: ROOT, stdio: ["ignore", "pipe", "pipe"] });
  let stdout = "";
  let stderr = "";
  child.stdout.on("data", (chunk: Buffer) => (stdout += chunk.toString()));
  child.stderr.on("data", (chunk: Buffer) => {
    stderr += chunk.toString();
    onStderr(chunk.toString());
  });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve({ status: code ?? 1, stdout, stderr }));
  });
}

export class Cluster {
  readonly dir: string;
  readonly n: number;
  readonly #children = new Map<number, ChildProcess>();
  readonly #output = new Map<number, string>();
  readonly #homes = new Map<number, string>();
  #proxy: FaultProxy | undefined;

  private constructor(dir: string, n: number) {
    this.dir = dir;
    this.n = n;
  }

  /** With a latency, the replicas reach each other through proxies. Clients and commands reach them directly. */
  static async create(n: number, parameters: Partial<Parameters> = {}, latency?: Latency): Promise<Cluster> {
    const dir = join(mkdtempSync(join(tmpdir(), "narses-e2e-")), "cluster");
    const ports = await reservePorts(2 * n);
    const made = await ledger(["init", dir, "--replicas", String(n), "--port", String(ports[0])]);
    if (made.status !== 0) throw new RangeError(`init failed: ${made.stderr}`);
    const cluster = new Cluster(dir, n);
    for (const file of [dir, ...cluster.ids.map((id) => cluster.home(id))].map((where) =>
      join(where, "cluster.json"),
    )) {
      const config = JSON.parse(readFileSync(file, "utf8")) as { readonly parameters: object };
      writeFileSync(file, JSON.stringify({ ...config, parameters: { ...config.parameters, ...parameters } }));
    }
    for (const id of cluster.ids) {
      const file = join(cluster.home(id), "replica.json");
      writeFileSync(
        file,
        JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), admin: String(ports[n + id]) }),
      );
    }
    if (latency !== undefined) await cluster.spread(ports.slice(0, n), latency);
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    return cluster;
  }

  /** Wraps a cluster that exists on disk already. `destroy` removes the parent directory of `dir`. */
  static at(dir: string, n: number): Cluster {
    return new Cluster(dir, n);
  }

  get ids(): readonly number[] {
    return Array.from({ length: this.n }, (_, i) => i);
  }

  home(id: number): string {
    return this.#homes.get(id) ?? join(this.dir, `replica-${id}`);
  }

  /**
   * Puts proxies between the replicas, from their next start on. `ports` has the port of each replica in order, and
   * then those of the homes that `addHome` will add.
   */
  async spread(ports: readonly number[], latency: Latency): Promise<void> {
    this.#proxy = await FaultProxy.open(ports, latency);
    for (const id of this.ids) this.#proxy.pin(id, this.home(id));
  }

  /** Lists the connections of replicas that went around the proxies. */
  bypasses(): readonly string[] {
    if (this.#proxy === undefined) throw new TypeError("this cluster has no proxies");
    return this.#proxy.bypasses();
  }

  /**
   * Adds a home that `init` did not create. Returns the number by which it is started, which need not be its replica
   * id.
   */
  addHome(home: string): number {
    const id = this.n + this.#homes.size;
    this.#homes.set(id, home);
    this.#proxy?.pin(id, home);
    return id;
  }

  /** Returns the exit code of the replica's process, or null if it still runs or was ended by a signal. */
  ended(id: number): number | null | undefined {
    return this.#children.get(id)?.exitCode;
  }

  /**
   * Starts a replica, and resolves when it prints its "ready" line. Rejects with its exit status and output if it ends
   * first.
   */
  async start(id: number, ...options: readonly string[]): Promise<void> {
    const home = this.home(id);
    const args = [...(await argv()), "start", "--home", home, "--log-file", join(home, "log"), ...options];
    const env = this.#proxy?.audit(id);
    const child = spawn(process.execPath, args, { cwd: ROOT, env, stdio: ["ignore", "pipe", "pipe"] });
    this.#children.set(id, child);
    let output = "";
    return new Promise((resolve, reject) => {
      const collect = (chunk: Buffer): void => {
        output = (output + chunk.toString()).slice(-OUTPUT_KEPT);
        this.#output.set(id, output);
        if (/^ready replica /m.test(output)) resolve();
      };
      child.stdout.on("data", collect);
      child.stderr.on("data", collect);
      child.once("error", reject);
      child.once("close", (code, signal) =>
        reject(new RangeError(`replica ${id} ended with ${String(code ?? signal)}: ${output}`)),
      );
    });
  }

  /** Returns the latest output of the replica's process. */
  output(id: number): string {
    return this.#output.get(id) ?? "";
  }

  /** Returns the answer of `/health`, or undefined if there is none. It needs the admin ports that `create` sets. */
  async health(id: number): Promise<Health | undefined> {
    const { admin } = JSON.parse(readFileSync(join(this.home(id), "replica.json"), "utf8")) as {
      readonly admin: string;
    };
    const answer = await fetch(`http://127.0.0.1:${admin}/health`).catch(() => undefined);
    return (await answer?.json()) as Health | undefined;
  }

  /** Sends SIGKILL, and resolves when the process is gone. */
  async kill(id: number): Promise<void> {
    await this.#end(id, "SIGKILL");
  }

  /** Sends SIGTERM, and resolves with the exit code. */
  stop(id: number): Promise<number | null | undefined> {
    return this.#end(id, "SIGTERM");
  }

  async #end(id: number, signal: NodeJS.Signals): Promise<number | null | undefined> {
    const child = this.#children.get(id);
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return undefined;
    const gone = new Promise<number | null>((resolve) => child.once("exit", resolve));
    child.kill(signal);
    return gone;
  }

  run(args: readonly string[], onStderr?: (text: string) => void): Promise<Finished> {
    return ledger([...args, "--dir", this.dir], onStderr);
  }

  async json<T>(args: readonly string[], onStderr?: (text: string) => void): Promise<T> {
    const { status, stdout, stderr } = await this.run([...args, "--json"], onStderr);
    if (status !== 0) throw new RangeError(`${args.join(" ")} ended with ${status}: ${stderr.slice(-2_000)}`);
    return JSON.parse(stdout) as T;
  }

  /** Polls until every replica has executed the same slot, and returns their states. It gives up after 60 retries. */
  async settled(): Promise<readonly ReplicaState[]> {
    for (let attempt = 0; ; attempt++) {
      const { replicas } = JSON.parse((await this.run(["status", "--json"])).stdout) as {
        replicas: readonly ReplicaState[];
      };
      if (replicas.every((r) => r.reachable && r.seq === replicas[0]?.seq) || attempt >= 60) return replicas;
    }
  }

  async destroy(): Promise<void> {
    await Promise.all([...this.#children.keys()].map((id) => this.kill(id)));
    await this.#proxy?.close();
    rmSync(join(this.dir, ".."), { recursive: true, force: true });
    const made = program;
    program = undefined;
    (await made)?.remove();
  }
}
