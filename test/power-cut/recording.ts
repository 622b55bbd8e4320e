/** Runs real processes under the recorder. */
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { bundleProgram, type Program } from "../e2e/bundle.ts";
import { Child } from "../support/processes.ts";
import { appendAcknowledgement } from "./record.ts";

export interface Tools {
  readonly recorder: string;
  readonly program: Program;
}

export async function buildTools(directory: string): Promise<Tools> {
  const recorder = join(directory, "recorder.so");
  const source = fileURLToPath(new URL("recorder.c", import.meta.url));
  execFileSync("cc", ["-std=gnu23", "-shared", "-fPIC", "-O1", "-U_FORTIFY_SOURCE", "-o", recorder, source, "-ldl"]);
  return { recorder, program: await bundleProgram(new URL("programs/main.ts", import.meta.url)) };
}

export class Recording {
  /** The folder of the scenario. Whatever lies in it beside `disk` keeps its power. */
  readonly folder: string;
  /** The folder whose changes are recorded. Only recorded processes may write to it. */
  readonly disk: string;
  readonly #record: string;
  readonly #tools: Tools;
  readonly #servers: Child[] = [];

  constructor(folder: string, tools: Tools) {
    this.folder = folder;
    this.disk = join(folder, "disk");
    this.#record = join(folder, "record");
    this.#tools = tools;
    mkdirSync(this.disk);
    writeFileSync(this.#record, "");
  }

  /** Notes that a program has reported something as done. It must survive every later cut. */
  acknowledge(name: string, value: unknown = true): void {
    appendAcknowledgement(this.#record, name, value);
  }

  /** Runs one of the programs in programs/main.ts to its end, and returns what it printed. */
  async run(...args: readonly string[]): Promise<string> {
    const { status, stdout, stderr } = await this.#spawn(args).ended();
    expect(status, stdout + stderr).toBe(0);
    return stdout;
  }

  /** Starts one of the programs in programs/main.ts, and waits until it is ready. */
  async start(...args: readonly string[]): Promise<Child> {
    const server = this.#spawn(args);
    this.#servers.push(server);
    await server.printed(/ready.*\n/);
    return server;
  }

  /** Stops the started programs cleanly. A kill could come between a write and its entry in the record. */
  async stop(): Promise<void> {
    const servers = this.#servers.splice(0);
    await Promise.all(servers.map((server) => server.kill("SIGTERM")));
    for (const server of servers) expect(await server.exited, server.stderr).toBe(0);
  }

  #spawn(args: readonly string[]): Child {
    const env = {
      ...process.env,
      LD_PRELOAD: this.#tools.recorder,
      POWER_CUT_DISK: this.disk,
      POWER_CUT_RECORD: this.#record,
      // With io_uring, Node would write without the C library.
      UV_USE_IO_URING: "0",
    };
    return new Child(process.execPath, [...this.#tools.program.argv, ...args], { env });
  }
}
