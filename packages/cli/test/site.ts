/** Real clusters in a directory of their own, and the command line to work on them. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { StateMachine } from "@narses/core";
import { startReplica, type CreateClusterOptions, type ReplicaOptions, type RunningReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { expect } from "vitest";
import { createOldCluster } from "../../../test/support/old-cluster.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { runCommandLine } from "../../narses/src/command-line.ts";
import { withConnection } from "../src/connection.ts";
import { homesIn } from "../src/locations.ts";
import { withoutWaitingNote } from "./waiting-note.ts";
import { until } from "../../../test/support/wait.ts";

/** Counts operations. An operation that is a number also stores that many incompressible records of 16 KiB. */
const APP = `import { createHash } from "node:crypto";
export const app = { apply(op, { store }) {
  const count = (store.get("count") ?? 0) + 1;
  store.put("count", count);
  for (let i = 0; i < op; i++) store.put(count + "/" + i, new Uint8Array(createHash("shake128", { outputLength: 16384 }).update(count + "/" + i).digest()));
  return count;
} };`;

export function flipByte(file: string, at: number): void {
  const bytes = readFileSync(file);
  bytes[at < 0 ? bytes.length + at : at] = (bytes.at(at) ?? 0) ^ 1;
  writeFileSync(file, bytes);
}

export class Site {
  readonly root: string = mkdtempSync(join(tmpdir(), "narses-site-"));
  readonly replicas: RunningReplica[] = [];

  constructor() {
    writeFileSync(this.path("app.mjs"), APP);
  }

  path(name: string): string {
    return join(this.root, name);
  }

  /** Splits a command line into arguments, and replaces `@name` with that path in the site's directory. */
  argv(line: string): readonly string[] {
    return line.split(" ").map((word) => (word.startsWith("@") ? this.path(word.slice(1)) : word));
  }

  async run(line: string): Promise<{ readonly exit: number; readonly text: string }> {
    let text = "";
    const stream = { write: (more: string) => void (text += more) };
    const exit = await runCommandLine(this.argv(line), {
      stdout: stream,
      stderr: stream,
      env: {},
      signal: new AbortController().signal,
    });
    return { exit, text };
  }

  async ok(line: string): Promise<Readonly<Record<string, unknown>>> {
    const { exit, text } = await this.run(`${line} --json`);
    expect(exit, text).toBe(0);
    return JSON.parse(text) as Record<string, unknown>;
  }

  /** Runs a command line, and checks its exit status and its output. */
  async expectOutput(line: string, exit: number, text: RegExp): Promise<void> {
    const ran = await this.run(line);
    expect([ran.exit, withoutWaitingNote(ran.text)]).toEqual([exit, expect.stringMatching(text)]);
  }

  async port(): Promise<number> {
    return (await reservePorts(4))[0] ?? 0;
  }

  /**
   * Creates and starts the cluster `old`, and keeps its first cluster file as `first.json`. PBFT gets long timeouts, so
   * that a busy machine causes no view change.
   */
  async createCluster(options: CreateClusterOptions = {}, settings: object = {}): Promise<void> {
    const patience = options.engine === undefined && { requestTimeoutTicks: 6_000, disconnectTimeoutTicks: 6_000 };
    const parameters = { checkpointInterval: 8, logWindow: 16, pipelineDepth: 2, ...patience, ...options.parameters };
    const { homes, clusterPath } = await createOldCluster(this.path("old"), {
      port: await this.port(),
      ...options,
      parameters,
    });
    cpSync(clusterPath, this.path("first.json"));
    for (const home of homes) this.configure(home, settings);
    await this.start("old");
  }

  /** Changes settings in the replica.json of a home. */
  configure(home: string, settings: object): void {
    const file = resolve(this.root, home, "replica.json");
    writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), ...settings }));
  }

  /** Starts the replicas of a cluster, or the one replica whose home is named. */
  async start(name: string, options: Partial<ReplicaOptions> = {}): Promise<void> {
    const { app } = (await import(this.path("app.mjs"))) as { readonly app: StateMachine };
    this.replicas.push(
      ...(await Promise.all(
        homesIn(this.path(name)).map((home) => startReplica({ home, app, logger: silentLogger, ...options })),
      )),
    );
  }

  /** Submits one operation per block, and resolves with the last answer once all replicas have executed it. */
  submit(
    name: string,
    times: number,
    operation: unknown = 0,
  ): Promise<{ readonly seq: number; readonly result: unknown }> {
    return withConnection({ dir: this.path(name), timeout: 120 }, {}, async ({ client }) => {
      for (let i = 1; i < times; i++) await client.submit(operation);
      const { seq, result } = await client.submit(operation);
      await until(() => this.replicas.every((replica) => replica.status().head.seq >= seq));
      return { seq, result };
    });
  }

  stable(seq: number): Promise<unknown> {
    return until(() => this.replicas.every((replica) => replica.status().engine.stableSeq >= seq));
  }

  async change(
    name: string,
    flags: string,
    signers: readonly string[] = [0, 1, 2].map((id) => `${name}/replica-${id}/replica.key`),
  ): Promise<void> {
    await this.ok(`cluster plan @${name}.plan --dir @${name} ${flags}`);
    for (const key of signers) await this.ok(`cluster sign @${name}.plan --dir @${name} --key @${key}`);
    const { epoch } = await this.ok(`cluster apply @${name}.plan --dir @${name}`);
    await until(() => this.replicas.every(({ cluster }) => cluster.epoch === epoch));
  }

  async stop(): Promise<void> {
    await Promise.all(this.replicas.splice(0).map((replica) => replica.stop()));
  }

  async close(): Promise<void> {
    await this.stop();
    rmSync(this.root, { recursive: true, force: true });
  }
}
