/**
 * A generation is a child process that runs the replicas with one version of the application. This file controls it.
 */
import { fork, type ChildProcess } from "node:child_process";
import { rmSync } from "node:fs";
import type { InspectedPage, InspectRequest, LiveStream } from "@narses/client";
import type { EngineName } from "@narses/core";
import { CommandError, EXIT, type Failure } from "../failure.ts";
import { openConnection, type Connection } from "../connection.ts";
import type { Admit, Answer, Call, Clients, Description, ReplicaLine, Report, Request } from "./messages.ts";
import { Watchdog } from "./watchdog.ts";

export interface GenerationOptions {
  readonly app: string;
  readonly directory: string;
  readonly log: string;
  readonly engine: "pbft" | EngineName;
  readonly replicas: number;
  readonly clients: Clients;
  readonly websockets: boolean;
  readonly onEvent: (event: Extract<Report, { readonly type: "event" }>["event"]) => void;
  /** Called with each line that the application prints. */
  readonly onPrinted: (line: string) => void;
  /** Called when one operation has blocked the process for a long time. */
  readonly onSlow: (operation: string, seconds: number) => void;
}

/** The hidden command (see `commands/dev.ts`) that runs `hostCluster`. */
const HOST_COMMAND = "dev-replicas";
const STOP_MS = 10_000;
const CONNECT_SECONDS = 10;

const errorOf = ({ code, exit, message, data }: Failure): CommandError => new CommandError(code, exit, message, data);

export class Generation {
  /** It is set before `start` resolves. */
  description!: Description;
  readonly #child: ChildProcess;
  readonly #directory: string;
  readonly #waiting = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>();
  readonly #streams = new Map<number, Parameters<LiveStream>[1]>();
  readonly #exited: Promise<void>;
  readonly #watchdog: Watchdog;
  #connection: Promise<Connection> | undefined;
  #next = 0;
  /** The operation that is blocking the process, if any. */
  #stuck: string | undefined;
  #broken: CommandError | undefined;
  #onBroken: (error: CommandError) => void = () => undefined;

  private constructor(child: ChildProcess, { directory, onSlow }: GenerationOptions) {
    this.#child = child;
    this.#directory = directory;
    this.#watchdog = new Watchdog({
      ping: () => this.status().then(() => (this.#stuck = undefined)),
      isAwaited: () => this.#waiting.size > this.#streams.size,
      onSlow: (operation, seconds) => {
        this.#stuck = operation;
        onSlow(operation, seconds);
      },
    });
    // Wait for "exit", not "close", because a process that inherited the child's output may live on.
    this.#exited = new Promise((resolve) => void child.once("exit", () => resolve()));
  }

  /**
   * Resolves when the replicas answer.
   * @throws CommandError with the reason why they did not start.
   */
  static start(options: GenerationOptions): Promise<Generation> {
    const { app, directory, log, engine, replicas, clients, onPrinted } = options;
    const [program = ""] = process.argv.slice(1);
    const args = [
      HOST_COMMAND,
      "--app",
      app,
      "--directory",
      directory,
      "--log",
      log,
      "--engine",
      engine,
      "--replicas",
      String(replicas),
      "--clients",
      clients,
      ...(options.websockets ? ["--websockets"] : []),
    ];
    const child = fork(program, args, { stdio: ["ignore", "pipe", "pipe", "ipc"], serialization: "advanced" });
    const generation = new Generation(child, options);
    printed(child, onPrinted);
    return new Promise((resolve, reject) => {
      child.on("message", (report: Report) => {
        if (report.type === "event") return options.onEvent(report.event);
        if (report.type !== "ready") return generation.#onReport(report);
        generation.description = report.description;
        resolve(generation);
      });
      generation.onBroken(reject);
      void generation.#exited.then(() => {
        const how = child.signalCode ?? `status ${String(child.exitCode)}`;
        generation.#break(
          new CommandError(
            "CLOSED",
            EXIT.internal,
            `the process that runs the replicas exited (${how}); its log is ${log}`,
          ),
        );
      });
    });
  }

  /**
   * Sets the handler that is called once when the generation fails. If it has already failed, the call is immediate.
   */
  onBroken(handler: (error: CommandError) => void): void {
    this.#onBroken = handler;
    if (this.#broken !== undefined) handler(this.#broken);
  }

  submit(operation: unknown, key: string): Promise<Answer> {
    return this.#ask({ type: "submit", operation, key }) as Promise<Answer>;
  }
  query(question: unknown, key: string): Promise<Answer> {
    return this.#ask({ type: "query", question, key }) as Promise<Answer>;
  }
  status(): Promise<readonly ReplicaLine[]> {
    return this.#ask({ type: "status" }) as Promise<readonly ReplicaLine[]>;
  }
  async admit(...args: Parameters<Admit>): Promise<void> {
    await this.#ask({ type: "admit", args });
  }
  inspect(request: InspectRequest): Promise<InspectedPage> {
    return this.#ask({ type: "inspect", request }) as Promise<InspectedPage>;
  }
  async killOrStart(what: "kill" | "start", replica: number): Promise<void> {
    await this.#ask({ type: what, replica });
  }

  readonly live: LiveStream = async (request, send, signal, nextChange) => {
    signal.throwIfAborted();
    const stream = this.#next++;
    const tell = (type: "live-sent" | "live-end"): void => void this.#ask({ type, stream }).catch(() => undefined);
    signal.addEventListener("abort", () => tell("live-end"));
    this.#streams.set(stream, async (update) => {
      await send(update);
      tell("live-sent");
    });
    const asked = this.#ask({ type: "live", stream, request });
    const passChanges = async (): Promise<void> => {
      for (let change = await nextChange?.(); change !== undefined; change = await nextChange?.())
        await this.#ask({ type: "live-change", stream, change });
    };
    passChanges().catch(() => undefined); // The stream itself reports the failure.
    await Promise.race([asked, this.#exited]).finally(() => this.#streams.delete(stream));
    throw new CommandError("CLOSED", EXIT.unreachable, "these replicas were stopped");
  };

  /** Connects this process to the replicas, for the gateway's events, receipts and forwarded bundles. */
  connection(): Promise<Connection> {
    const { directory: dir, readerKeyPath: key } = this.description;
    this.#connection ??= openConnection({ dir, key, timeout: CONNECT_SECONDS }, { acceptsReplicaKey: true });
    this.#connection.catch(() => (this.#connection = undefined));
    return this.#connection;
  }

  /** If an operation is stuck, kills the generation and rejects all pending calls. Returns whether one was stuck. */
  abandonStuck(): boolean {
    if (this.#stuck === undefined) return false;
    this.#break(new CommandError("CLOSED", EXIT.unreachable, `${this.#stuck} did not finish, and was abandoned`));
    return true;
  }

  /** Stops the replicas and deletes their data. The operations remain in the history. */
  async stop(): Promise<void> {
    this.#onBroken = () => undefined;
    this.#watchdog.stop();
    this.abandonStuck();
    void this.#connection?.then((connection) => connection.close()).catch(() => undefined);
    this.#broken ??= new CommandError("CLOSED", EXIT.unreachable, "these replicas were stopped");
    if (this.#child.connected) this.#child.disconnect(); // The child exits when the channel closes.
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), STOP_MS);
    await this.#exited;
    clearTimeout(timer);
    rmSync(this.#directory, { recursive: true, force: true });
  }

  #ask(call: Call): Promise<unknown> {
    if (this.#broken !== undefined) return Promise.reject(this.#broken);
    const id = this.#next++;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#child.send({ id, call } satisfies Request, (error) => {
        if (error !== null) this.#settle(id)?.reject(error);
      });
    });
  }

  #settle(id: number): { resolve(value: unknown): void; reject(error: Error): void } | undefined {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    return waiting;
  }

  #onReport(report: Exclude<Report, { readonly type: "ready" | "event" }>): void {
    if (report.type === "begins") this.#watchdog.begins(report.text);
    else if (report.type === "live") void this.#streams.get(report.stream)?.(report.update);
    else if (report.type === "failed") this.#break(errorOf(report.failure));
    else if (report.type === "answer") this.#settle(report.id)?.resolve(report.value);
    else this.#settle(report.id)?.reject(errorOf(report.failure));
  }

  #break(error: CommandError): void {
    if (this.#broken !== undefined) return;
    this.#broken = error;
    this.#watchdog.stop();
    this.#child.kill("SIGKILL"); // Its data is never reused.
    for (const id of [...this.#waiting.keys()]) this.#settle(id)?.reject(error);
    this.#onBroken(error);
  }
}

function printed(child: ChildProcess, onPrinted: (line: string) => void): void {
  for (const stream of [child.stdout, child.stderr]) {
    let rest = "";
    stream?.setEncoding("utf8").on("data", (chunk: string) => {
      const lines = (rest + chunk).split("\n");
      rest = (lines.pop() ?? "").slice(-8_192);
      for (const line of lines) onPrinted(line);
    });
  }
}
