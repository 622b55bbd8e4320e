/** A user's project in a temporary folder, with one release of Narses and the processes that run in it. */
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { freePorts } from "@narses/cli";
import { Random } from "@narses/simulator";
import { profiling } from "../load/program.ts";
import { ROOT } from "../load/variant.ts";
import { Program } from "./program.ts";
import type { Calls } from "./project/library.ts";
import { isCheckout, manifestOf } from "./release.ts";
import { cpuMsOf, endedCpuMs, largestMbOf, withDescendants } from "./usage.ts";

const PROJECT = fileURLToPath(new URL("project", import.meta.url));
const SAMPLE_MS = 20;

export interface Usage {
  /** The CPU time of all processes of the stage. The benchmark's own process does not count. */
  readonly cpuMs: number;
  /** The part of that time which the commands used, without the servers. */
  readonly commandCpuMs: number;
  readonly wallMs: number;
  /** The peak of the largest process that the work started, or of the largest server if it started none. */
  readonly mb: number;
}

/** The process in which a user's program calls the library. */
interface Library {
  call<Name extends keyof Calls>(
    name: Name,
    ...args: Parameters<Calls[Name]>
  ): Promise<Awaited<ReturnType<Calls[Name]>>>;
}

export class Stage implements AsyncDisposable {
  readonly release: string;
  readonly directory: string = mkdtempSync(join(tmpdir(), "narses-bench-features-"));
  /** Every release gets the same inputs from the same seed. */
  readonly random: Random;
  /** The addresses and the lasting programs of a scene, by name. */
  readonly urls: Map<string, string> = new Map();
  readonly servers: Map<string, Program> = new Map();
  readonly resources: AsyncDisposableStack = new AsyncDisposableStack();
  readonly #programs: Program[] = [];
  #library: Program | undefined;
  #names = 0;
  /** A run that is interrupted must leave no replica behind. */
  readonly #abandon = (): void => {
    for (const program of this.#programs) program.process.kill("SIGKILL");
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  };

  constructor(release: string, seed: number) {
    this.release = release;
    this.random = new Random(String(seed));
    process.on("exit", this.#abandon);
    cpSync(PROJECT, this.directory, { recursive: true });
    this.write("package.json", '{ "type": "module" }');
    mkdirSync(this.path("node_modules"));
    symlinkSync(release, this.path("node_modules/narses"));
    symlinkSync(realpathSync(join(ROOT, "bench/node_modules/zod")), this.path("node_modules/zod"));
  }

  readonly library: Library = {
    call: async (name, ...args) => {
      const library = (this.#library ??= this.#spawnNode(["library.ts"], true));
      library.process.send([name, args]);
      const [answer] = (await library.whileRunning(once(library.process, "message"))) as [{ readonly value: never }];
      return answer.value;
    },
  };

  path(name: string): string {
    return join(this.directory, name);
  }

  write(name: string, text: string): void {
    writeFileSync(this.path(name), text);
  }

  /** Returns a name that no file of the project has yet. */
  newName(): string {
    return `output-${++this.#names}`;
  }

  url(name: string): string {
    return this.urls.get(name) ?? `no server is called ${name}`;
  }

  freePort(): Promise<number> {
    return freePorts(1);
  }

  spawn(file: string, args: readonly string[], hasChannel = false): Program {
    const program = new Program(file, args, this.directory, hasChannel);
    this.#programs.push(program);
    return program;
  }

  node(...args: readonly string[]): Promise<string> {
    return this.#spawnNode(args).succeeded();
  }

  /** Starts a command line of the release, such as "narses status". Its words must contain no spaces. */
  start(line: string): Program {
    const [name = "", ...args] = line.split(" ");
    return this.#spawnNode([join(this.release, manifestOf(this.release).bin[name] ?? name), ...args]);
  }

  /** Runs a command line to its end, and returns what it printed. */
  run(line: string): Promise<string> {
    return this.start(line).succeeded();
  }

  /** Starts a server on a free port, and waits until it is ready. `name` then leads to its URL and its process. */
  async serve(name: string, line: string): Promise<Program> {
    const address = `127.0.0.1:${await this.freePort()}`;
    const server = this.start(`${line} --listen ${address}`);
    this.urls.set(name, `http://${address}`);
    this.servers.set(name, server);
    await server.printed(/^ready/m);
    return server;
  }

  /** Creates a cluster in `folder` with `program`, and returns its first port. */
  async init(program: string, folder: string, replicas: number, flags = ""): Promise<number> {
    const port = await freePorts(replicas);
    await this.run(`${program} init ${folder} --replicas ${replicas} --port ${port} ${flags}`.trim());
    return port;
  }

  async startReplicas(program: string, folder: string, replicas: number, flags = ""): Promise<void> {
    const start = (id: number): Promise<void> => {
      const replica = this.start(`${program} start --home ${folder}/replica-${id} ${flags}`.trim());
      this.servers.set(`${folder}/replica-${id}`, replica);
      return replica.printed(/^ready/m);
    };
    await Promise.all(Array.from({ length: replicas }, (_, id) => start(id)));
  }

  async measure(work: () => Promise<unknown>): Promise<Usage> {
    const earlier = this.#programs.length;
    const servers = withDescendants(this.#pids(0));
    let [serversMb, startedMb] = [largestMbOf(servers), 0];
    const sampling = setInterval(() => {
      if (this.#programs.length > earlier) startedMb = Math.max(startedMb, largestMbOf(this.#pids(earlier)));
      else serversMb = Math.max(serversMb, largestMbOf(servers));
    }, SAMPLE_MS);
    const [serversBeforeMs, endedBeforeMs, startMs] = [cpuMsOf(servers), endedCpuMs(), performance.now()];
    await work().finally(() => clearInterval(sampling));
    const wallMs = performance.now() - startMs;
    const commandCpuMs = endedCpuMs() - endedBeforeMs;
    const cpuMs = commandCpuMs + cpuMsOf(withDescendants(this.#pids(0))) - serversBeforeMs;
    return { cpuMs, commandCpuMs, wallMs, mb: this.#programs.length > earlier ? startedMb : serversMb };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.resources.disposeAsync();
    await Promise.all(this.#programs.map((program) => program.stop()));
    process.off("exit", this.#abandon);
    this.#abandon();
  }

  #pids(from: number): readonly number[] {
    return this.#programs.slice(from).flatMap(({ isRunning, process: { pid = 0 } }) => (isRunning ? [pid] : []));
  }

  #spawnNode(args: readonly string[], hasChannel = false): Program {
    const conditions = isCheckout(this.release) ? ["--conditions=@narses/source"] : [];
    return this.spawn(process.execPath, [...conditions, ...profiling(), ...args], hasChannel);
  }
}
