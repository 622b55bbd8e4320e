/**
 * Runs the servers of another system on this machine. They get the same load generator, payloads and concurrency as
 * Narses.
 */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { NarsesError } from "@narses/core";
import type { Child } from "./ipc.ts";
import type { LoadReport, LoadRequest, PeerRequest } from "./load-spec.ts";
import type { Program } from "./program.ts";
import { usedBy, type Sample } from "./sample.ts";
import { loadChild, usageOf, type Measurement, type Samples } from "./stage.ts";
import { COLD_TURNS } from "./warm-up.ts";

const READY_MS = 120_000;
const POLL_MS = 50;

export interface Peer {
  readonly program: string;
  readonly client: PeerRequest["client"];
  readonly versionArgument: string;
  readonly n: number;
  /** Prepares `directory` for servers at the given host:port addresses, and returns the arguments that start each. */
  commands(
    directory: string,
    members: readonly Readonly<Record<"client" | "peer" | "election" | "spare", string>>[],
  ): readonly { readonly args: readonly string[]; readonly env?: NodeJS.ProcessEnv }[];
  /** Returns whether the server at `address` is ready to take the load. */
  serves(address: string): Promise<boolean>;
  /** Whether the load waits until every server is ready. */
  readonly needsAll?: boolean;
  /** One of `COLD_TURNS`. The default suits a system without a JIT compiler. */
  readonly coldTurns?: number;
}

/** Returns the installed version, such as "3.5.12", or the reason why the system cannot be measured. */
export function versionOf({
  program,
  versionArgument,
}: Peer): { readonly version: string } | { readonly absent: string } {
  const { stdout, error, status } = spawnSync(program, [versionArgument], { encoding: "utf8" });
  if (error !== undefined)
    return {
      absent: `\`${program}\` ${(error as { code?: unknown }).code === "ENOENT" ? "is not on PATH" : `failed: ${error.message}`}`,
    };
  const version = /(?<!\d)\d+\.\d\S*/.exec(stdout)?.[0];
  return version === undefined
    ? { absent: `\`${program} ${versionArgument}\` ended with status ${String(status)} and printed no version` }
    : { version };
}

export class PeerCluster {
  /** The time from the start of the servers until one was ready for load. */
  startUpMs: number = Number.NaN;
  readonly coldTurns: number;
  readonly #client: Peer["client"];
  readonly #load: Child;
  readonly #directory = mkdtempSync(join(tmpdir(), "narses-bench-peer-"));
  #servers: readonly ChildProcess[] = [];
  #address = "";

  private constructor({ client, coldTurns = COLD_TURNS.compiled }: Peer, program: Program) {
    this.coldTurns = coldTurns;
    this.#client = client;
    this.#load = loadChild(program);
  }

  /** Starts the servers, and the process for their clients. */
  static async open(peer: Peer, program: Program): Promise<PeerCluster> {
    const cluster = new PeerCluster(peer, program);
    try {
      await cluster.#load.ready;
      cluster.#address = await cluster.#start(peer);
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  /** Starts the servers. Resolves with the address of one that is ready for load. */
  async #start(peer: Peer): Promise<string> {
    const { program, n } = peer;
    const ports = await freePorts(4 * n);
    const members = Array.from({ length: n }, (_, i) => ({
      client: `127.0.0.1:${ports + i}`,
      peer: `127.0.0.1:${ports + n + i}`,
      election: `127.0.0.1:${ports + 2 * n + i}`,
      spare: `127.0.0.1:${ports + 3 * n + i}`,
    }));
    this.#servers = peer
      .commands(this.#directory, members)
      .map(({ args, env }) => spawn(program, args, { env: { ...process.env, ...env } }));
    let output = "";
    for (const server of this.#servers) {
      for (const stream of [server.stdout, server.stderr])
        stream?.on("data", (chunk: Buffer) => (output = (output + chunk.toString()).slice(-1_000)));
      server.once("error", (error) => (output += error.message));
    }
    const serves = (address: string): Promise<boolean> => peer.serves(address).catch(() => false);
    for (
      const start = performance.now();
      performance.now() - start < READY_MS;
      await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    ) {
      if (peer.needsAll && (await Promise.all(members.map(({ client }) => serves(client)))).includes(false)) continue;
      for (const { client } of members) {
        if (!(await serves(client))) continue;
        this.startUpMs = performance.now() - start;
        return client;
      }
    }
    throw new NarsesError(
      "TIMEOUT",
      `the servers of ${program} were not ready within ${READY_MS / 1_000} s; their output was: ${output}`,
    );
  }

  /** Replaces the clients. */
  async connect(clients: number): Promise<void> {
    await this.#load.call("close");
    await this.#load.call("openPeer", { client: this.#client, address: this.#address, clients } satisfies PeerRequest);
  }

  run(request: LoadRequest): Promise<LoadReport> {
    return this.#load.call<LoadReport>("run", request);
  }

  async measure(request: LoadRequest): Promise<Measurement> {
    const before = await this.#sample();
    const load = await this.run(request);
    const after = await this.#sample();
    return { load, usage: usageOf(before, after, load) };
  }

  /** Suspends or continues all processes, on the systems that can. */
  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    if (process.platform !== "win32") for (const server of this.#servers) server.kill(signal);
    this.#load.signal(signal);
  }

  async close(): Promise<void> {
    this.signal("SIGCONT");
    await this.#load.call("close").catch(() => undefined);
    await this.#load.end();
    await Promise.all(
      this.#servers.map(
        (server) =>
          new Promise<void>((resolve) => {
            if (server.pid === undefined || server.exitCode !== null || server.signalCode !== null) return resolve();
            server.once("exit", () => resolve());
            server.kill("SIGKILL");
          }),
      ),
    );
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #sample(): Promise<Samples> {
    const client = await this.#load.call<Sample>("sample");
    const servers = this.#servers.map(({ pid }) => usedBy(pid));
    return { client, servers, mainThreadsUs: [NaN] };
  }
}
