/** The screen of `narses dev`: a prompt on a terminal, plain lines elsewhere, JSON lines with --json. */
import { join } from "node:path";
import { createInterface, type Interface } from "node:readline";
import type { EngineName } from "@narses/core";
import { EXIT, failureOf, type Exit } from "../failure.ts";
import type { CommandContext } from "../context.ts";
import { serve } from "./http.ts";
import type { Clients } from "./messages.ts";
import { runPromptLines } from "./run-prompt.ts";
import { DevSession } from "./session.ts";

export interface RunOptions {
  readonly app: string;
  readonly name: string;
  readonly engine: "pbft" | EngineName;
  readonly replicas: number;
  readonly clients: Clients;
  readonly port?: number;
  readonly allowOrigin?: readonly string[];
  readonly data: string;
  readonly fresh: boolean;
}

/** Prints messages without disturbing the line that the user is typing. */
class Screen {
  readonly #context: CommandContext;
  prompt: Interface | undefined;
  /** The exit status of the first input line that failed. Refusals by the application do not count. */
  failed: Exit = EXIT.ok;

  constructor(context: CommandContext) {
    this.#context = context;
  }

  report(event: string, text: string, data: Readonly<Record<string, unknown>> = {}): void {
    const { output } = this.#context;
    if (output.json && event === "progress") return;
    if (this.prompt !== undefined) process.stdout.write("\r\u001b[2K");
    const shown =
      event === "problem" || event === "refused"
        ? output.style("red", text)
        : event === "printed" || event === "emitted"
          ? output.style("dim", text)
          : text;
    output.result({ event, ...(Object.keys(data).length === 0 ? { message: text } : data) }, shown);
    this.prompt?.prompt(true);
  }

  fail(error: unknown): void {
    const { code, message, exit, data } = failureOf(error);
    if (this.failed === EXIT.ok && exit !== EXIT.refused) this.failed = exit;
    this.report("refused", `${message} [${code}]`, { code, message, data });
  }
}

/** Runs until the signal, `.exit`, or the end of a non-empty input. */
export async function runDev(
  context: CommandContext,
  { app, name, engine, replicas, clients, port, allowOrigin = [], data, fresh }: RunOptions,
): Promise<Exit> {
  const { signal, output } = context;
  const ended = new Promise<void>((resolve) =>
    signal.aborted ? resolve() : signal.addEventListener("abort", () => resolve(), { once: true }),
  );
  const screen = new Screen(context);
  const { promise: opened, resolve: open } = Promise.withResolvers<DevSession>();
  const server = await serve(opened, {
    port,
    allowedOrigins: allowOrigin,
    note: (text) => screen.report("problem", text),
  });
  const terminal = process.stdin.isTTY && process.stdout.isTTY && !output.json;
  let isScript = false;
  let session: DevSession | undefined;
  try {
    session = await DevSession.open(
      { app, name, directory: data, engine, replicas, clients, fresh, websockets: allowOrigin.length > 0 },
      screen,
    );
    open(session);
    const { url } = server;
    screen.report(
      "listening",
      [
        `${output.style("bold", url)}   POST /submit, POST /query, GET /events, GET /status`,
        `${url}/inspect shows rows, operations and timers`,
        `log in ${join(data, "replicas.log")}`,
        ...(terminal ? ["type an operation as JSON to submit it, or .help for more"] : []),
      ].join("\n"),
      { url },
    );
    const lines = createInterface({ input: process.stdin, ...(terminal && { output: process.stdout, prompt: "> " }) });
    lines.once("SIGINT", () => lines.close());
    if (terminal) screen.prompt = lines;
    screen.prompt?.prompt();
    const inputEnded = runPromptLines(lines, { session, screen, typed: terminal }).then(async (ending) => {
      if (ending === "nothing" && !terminal) await ended; // Without any input, keep running as a service.
      return ending;
    });
    isScript = (await Promise.race([inputEnded, ended])) === "end" && !terminal;
    screen.prompt = undefined;
    lines.close();
  } finally {
    await server.close();
    await session?.close();
  }
  process.stdin.unref?.();
  return isScript ? screen.failed : EXIT.ok; // Only a script that ran to its end reports failed lines.
}
