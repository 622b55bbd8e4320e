/** Runs the shipped commands in a temporary directory, each with a small heap, and watches the replicas among them. */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { freePorts } from "@narses/cli";

export const HEAP_MB = 768;
export const REPLICAS = 4;

/** Returns the path of a file of the repository. */
export const shipped = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

const hasEnded = ({ exitCode, signalCode }: ChildProcess): boolean => exitCode !== null || signalCode !== null;

export class Processes {
  readonly #root = mkdtempSync(join(tmpdir(), "narses-bench-worst-"));
  /** The directory that `init` creates. */
  readonly cluster: string = join(this.#root, "cluster");
  readonly #children: ChildProcess[] = [];
  #adminPort = 0;

  get deaths(): number {
    return this.#children.filter(hasEnded).length;
  }

  /** Builds an application with the command in `script`, and returns the folder of its rules file. */
  async build(script: string, source: string): Promise<string> {
    const rules = join(this.#root, "rules");
    await promisify(execFile)(process.execPath, [shipped(script), "build", shipped(source), "--out", rules]);
    return rules;
  }

  /** Creates a cluster with the command in `script`, and starts its replicas. */
  async startReplicas(script: string, initFlags: readonly string[], startFlags: readonly string[] = []): Promise<void> {
    const port = await freePorts(2 * REPLICAS);
    this.#adminPort = port + REPLICAS;
    const init = [shipped(script), "init", this.cluster, "--port", String(port), ...initFlags];
    await promisify(execFile)(process.execPath, init);
    const start = (id: number): Promise<void> => {
      const own = ["--home", join(this.cluster, `replica-${id}`), "--admin", String(this.#adminPort + id)];
      return this.start(script, ["start", ...own, "--log-level", "error", ...startFlags]);
    };
    await Promise.all(Array.from({ length: REPLICAS }, (_, id) => start(id)));
  }

  /** Starts a command, and resolves when it prints `ready`. */
  start(script: string, args: readonly string[], ready = "ready"): Promise<void> {
    const env = { ...process.env, NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}` };
    const child = spawn(process.execPath, [shipped(script), ...args], { env, stdio: ["ignore", "pipe", "inherit"] });
    this.#children.push(child);
    return new Promise((resolve, reject) => {
      child.stdout.on("data", (chunk: Buffer) => {
        if (chunk.includes(ready)) resolve();
      });
      child.once("exit", (code) => reject(new RangeError(`${script} ended with ${String(code)}`)));
    });
  }

  /** Returns the highest value among the replicas of a metric, or of the difference between two. */
  async metric(name: string, minus?: string): Promise<number> {
    const valueAt = async (id: number): Promise<number> => {
      const lines = (await (await fetch(`http://127.0.0.1:${this.#adminPort + id}/metrics`)).text()).split("\n");
      const read = (wanted: string): number =>
        Number(
          lines
            .find((line) => line.split(/[ {]/)[0] === wanted)
            ?.split(" ")
            .at(-1),
        );
      return read(name) - (minus === undefined ? 0 : read(minus));
    };
    return Math.max(...(await Promise.all(Array.from({ length: REPLICAS }, (_, id) => valueAt(id)))));
  }

  async close(): Promise<void> {
    const running = this.#children.filter((child) => !hasEnded(child));
    for (const child of running) child.kill("SIGKILL");
    await Promise.all(running.map((child) => once(child, "exit")));
    rmSync(this.#root, { recursive: true, force: true });
  }
}
