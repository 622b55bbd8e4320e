/** Unpacks the clusters that a release stored, and runs today's programs on them until the current test ends. */
import { execFileSync } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "../support/directories.ts";
import { Child, run, type Ended } from "../support/processes.ts";
import manifest from "../../package.json" with { type: "json" };

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

function argumentsOf(command: string): readonly string[] {
  const [program, ...words] = command.split(" ");
  return [at(`../../${manifest.bin[program as keyof typeof manifest.bin]}`), ...words];
}

export class Sample {
  readonly directory = temporaryDirectory();
  readonly #nodeFlags: string[] = [];

  constructor(release: string) {
    execFileSync("tar", ["xJf", at(`clusters-${release}.tar.xz`), "-C", this.directory]);
  }

  /** Lets the clock of every later program run on from this time, for stored things that expire. */
  setClock(time: string): void {
    const path = join(this.directory, "clock.cjs");
    writeFileSync(path, `const now = Date.now; Date.now = () => now() + ${Date.parse(time) - Date.now()};`);
    this.#nodeFlags.push("--require", path);
  }

  /** Runs a command and returns its output. It throws if the command fails. */
  run(command: string): Promise<string> {
    return run(process.execPath, [...this.#nodeFlags, ...argumentsOf(command)], { cwd: this.directory });
  }

  /** Runs a command that may fail, and returns its whole output. A `Child` keeps only the end of that. */
  async ended(command: string): Promise<Ended> {
    const child = new Child(process.execPath, [...this.#nodeFlags, ...argumentsOf(command)], { cwd: this.directory });
    const chunks: Buffer[] = [];
    child.process.stdout?.on("data", (chunk: Buffer) => chunks.push(chunk));
    return { ...(await child.ended()), stdout: Buffer.concat(chunks).toString() };
  }

  async json(command: string): Promise<unknown> {
    return JSON.parse(await this.run(`${command} --json`));
  }

  /** Starts a server, and waits until it is ready. */
  async start(command: string): Promise<Child> {
    const child = new Child(process.execPath, [...this.#nodeFlags, ...argumentsOf(command)], {
      cwd: this.directory,
    }).logOnFailure();
    await child.printed(/^ready /m);
    return child;
  }

  startReplicas(command: string, cluster: string): Promise<readonly Child[]> {
    const homes = readdirSync(join(this.directory, cluster)).filter((name) => /^replica-\d$/.test(name));
    return Promise.all(homes.map((home) => this.start(`${command} --home ${cluster}/${home}`)));
  }
}
