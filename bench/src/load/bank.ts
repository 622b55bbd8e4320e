/** Runs a strict ledger as shipped, with four replicas. Each replica and each command is a separate process. */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { scriptOf, type Variant } from "./variant.ts";

const N = 4;
const OUTPUT_BYTES_MAX = 64 << 20;

/**
 * The resources that the replicas have used, according to their own metrics. `cpuSeconds` is the sum over all of them.
 */
export interface BankSample {
  readonly cpuSeconds: number;
  /** The resident memory of the largest replica. */
  readonly rssBytes: number;
}

export class Bank {
  readonly directory: string = mkdtempSync(join(tmpdir(), "narses-bench-bank-"));
  readonly #replicas: ChildProcess[] = [];
  readonly #program: string;
  #adminPort = 0;
  readonly #env: NodeJS.ProcessEnv = { ...process.env, NARSES_DIR: join(this.directory, "bank") };

  private constructor(variant: Variant) {
    this.#program = scriptOf("ledger", variant);
  }

  /** Founds a strict ledger. A variant of release 0.7 needs the options for that. */
  static async open(variant: Variant = {}): Promise<Bank> {
    const bank = new Bank(variant);
    try {
      const port = await freePorts(2 * N);
      bank.#adminPort = port + N;
      const rules = ["--strict", "--rules", "6"];
      await bank.run("init", join(bank.directory, "bank"), "--port", String(port), "--asset", "CZK:2", ...rules);
      await Promise.all(Array.from({ length: N }, (_, id) => bank.#start(id)));
      return bank;
    } catch (error) {
      await bank.close();
      throw error;
    }
  }

  /**
   * Runs a ledger command to completion and returns its JSON output.
   * @throws RangeError with the command's output when it fails.
   */
  run(...args: readonly string[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      execFile(
        process.execPath,
        [this.#program, ...args, "--json"],
        { env: this.#env, maxBuffer: OUTPUT_BYTES_MAX },
        (error, stdout, stderr) => {
          if (error === null) resolve(JSON.parse(stdout));
          else
            reject(
              new RangeError(
                `narses-ledger ${args[0] ?? ""}: ${stderr === "" ? stdout.slice(0, 500) : stderr.slice(-500)}`,
              ),
            );
        },
      );
    });
  }

  async sample(): Promise<BankSample> {
    const metrics = await Promise.all(
      this.#replicas.map(async (_, id) => (await fetch(`http://127.0.0.1:${this.#adminPort + id}/metrics`)).text()),
    );
    const values = (name: string): readonly number[] =>
      metrics.map((text) => Number(new RegExp(`^${name}(?:\\{[^}{]*\\})? (\\S+)$`, "m").exec(text)?.[1]));
    return {
      cpuSeconds: values("process_cpu_seconds_total").reduce((sum, value) => sum + value, 0),
      rssBytes: Math.max(...values("process_resident_memory_bytes")),
    };
  }

  async close(): Promise<void> {
    await Promise.all(
      this.#replicas.map(async (replica) => {
        if (replica.exitCode !== null || replica.signalCode !== null) return;
        replica.kill("SIGTERM");
        await once(replica, "exit");
      }),
    );
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Starts a replica. Resolves when the replica is listening. */
  #start(id: number): Promise<void> {
    const args = [
      this.#program,
      "start",
      "--home",
      join(this.directory, "bank", `replica-${id}`),
      "--admin",
      String(this.#adminPort + id),
      "--log-level",
      "error",
    ];
    const replica = spawn(process.execPath, args, { env: this.#env, stdio: ["ignore", "pipe", "inherit"] });
    this.#replicas.push(replica);
    return new Promise((resolve, reject) => {
      replica.stdout.on("data", (chunk: Buffer) => {
        if (chunk.includes("ready")) resolve();
      });
      replica.once("exit", (code) => reject(new RangeError(`replica ${id} of the ledger ended with ${String(code)}`)));
    });
  }
}
