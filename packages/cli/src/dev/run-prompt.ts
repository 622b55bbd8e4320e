/** Runs the prompt commands that are typed or piped into `narses dev`. */
import { toHex } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { toJson } from "../output.ts";
import { table } from "../table.ts";
import { ADMIN, type ReplicaLine } from "./messages.ts";
import { PROMPT_HELP, readLine, type Line } from "./prompt.ts";
import type { DevSession } from "./session.ts";

interface PromptContext {
  readonly session: Pick<DevSession, "submit" | "query" | "status" | "killOrStart" | "key" | "description">;
  readonly screen: {
    report(event: string, text: string, data?: Readonly<Record<string, unknown>>): void;
    fail(error: unknown): void;
    readonly prompt: { prompt(): void } | undefined;
  };
  /** True when the lines come from a terminal. */
  readonly typed: boolean;
}

function statusText(lines: readonly ReplicaLine[]): string {
  const columns = [
    { title: "replica" },
    { title: "state" },
    { title: "view", right: true },
    { title: "executed", right: true },
    { title: "state root" },
  ];
  return table(
    columns,
    lines.map(({ replica, running, view, primary, seq, stateRoot }) =>
      running
        ? [
            String(replica),
            primary === replica ? "primary" : "up",
            String(view),
            String(seq),
            (stateRoot ?? "").slice(0, 16),
          ]
        : [String(replica), "stopped"],
    ),
  );
}

async function runPromptLine(line: Line, { session, screen }: PromptContext): Promise<void> {
  switch (line.type) {
    case "nothing":
      screen.prompt?.prompt();
      return;
    case "exit":
      return;
    case "help":
      screen.report("help", PROMPT_HELP);
      return;
    case "key": {
      const name = (session.key = line.name ?? session.key);
      const publicKey =
        name === ADMIN ? (await session.description()).adminPublicKey : toHex(namedTestKey(name).publicKey);
      screen.report("key", `signing as ${name}, with the public key ${publicKey}`, { name, publicKey });
      return;
    }
    case "status": {
      const replicas = await session.status();
      screen.report("status", statusText(replicas), { replicas });
      return;
    }
    case "kill":
    case "start":
      await session.killOrStart(line.type, line.replica);
      screen.report(line.type, `replica ${line.replica} ${line.type === "kill" ? "is stopped" : "runs"}`, {
        replica: line.replica,
      });
      return;
    case "submit":
    case "query": {
      const { result, seq } = await (line.type === "submit"
        ? session.submit(line.operation)
        : session.query(line.question));
      screen.report("result", `${toJson(result ?? null)}   (block ${seq})`, { result: result ?? null, seq });
    }
  }
}

/** How the input ended: with `.exit`, after its last line, or without any line. */
export type Ending = "exit" | "end" | "nothing";

/** Runs the lines in order until `.exit` or the end of the input. */
export async function runPromptLines(lines: AsyncIterable<string>, context: PromptContext): Promise<Ending> {
  const { screen, typed } = context;
  let any = false;
  let operations: Promise<void> = Promise.resolve();
  for await (const text of lines) {
    any = true;
    try {
      const line = readLine(text);
      if (line.type === "exit") return "exit";
      // At a terminal, operations run in the background, because one may wait for a replica that the next line starts.
      if (typed && ["submit", "query", "key"].includes(line.type))
        operations = operations.then(() => runPromptLine(line, context)).catch((error: unknown) => screen.fail(error));
      else await runPromptLine(line, context);
    } catch (error) {
      screen.fail(error);
    }
  }
  return any ? "end" : "nothing";
}
