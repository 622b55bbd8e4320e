/** Runs `narses-etcd` as a process or in this one, and talks to it over the JSON gateway. */
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { Child, type Ended } from "../../../../test/support/processes.ts";
import { runCommandLine } from "../../src/cli/program.ts";

const SCRIPT = fileURLToPath(new URL("../../bin/narses-etcd.js", import.meta.url));
const READY = /^ready (\S+)/m;
export const PATIENCE = { timeout: 110_000, interval: 50 } as const;
export const ANY_PORT = ["--listen", "127.0.0.1:0"] as const;

export interface Running {
  readonly printed: Omit<Ended, "status">;
  readonly ended: Promise<Ended>;
  /** Waits for the line that begins with `ready`, and returns its second word. */
  ready(): Promise<string>;
  end(signal: NodeJS.Signals): Promise<Ended>;
}

export function launch(args: readonly string[], env: NodeJS.ProcessEnv = process.env): Running {
  const child = new Child(process.execPath, [SCRIPT, ...args], { env, stdio: ["ignore", "pipe", "pipe"] });
  const ended = child.ended();
  const end = (signal: NodeJS.Signals): Promise<Ended> => child.kill(signal).then(() => ended);
  // SIGTERM lets `dev` stop its own children.
  onTestFinished(async () => void (await end("SIGTERM")));
  const ready = async (): Promise<string> => {
    await child.printed(READY);
    return READY.exec(child.stdout)?.[1] ?? "";
  };
  return { printed: child, ended, ready, end };
}

export const run = (...args: readonly string[]): Promise<Ended> => launch(args).ended;

/** Runs a command in the test's own process. */
export async function runHere(...args: readonly string[]): Promise<Ended> {
  const printed = { stdout: "", stderr: "" };
  const stdout = { write: (text: string) => (printed.stdout += text) };
  const stderr = { write: (text: string) => (printed.stderr += text) };
  const status = await runCommandLine(args, { stdout, stderr, env: {}, signal: new AbortController().signal });
  return { status, ...printed };
}

export async function post(url: string, route: string, body: object = {}): Promise<Record<string, unknown>> {
  const response = await fetch(`${url}/v3/${route}`, { method: "POST", body: JSON.stringify(body) });
  return (await response.json()) as Record<string, unknown>;
}
