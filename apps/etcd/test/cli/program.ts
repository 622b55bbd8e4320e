/** Runs `narses-etcd` as a process, and talks to it over the JSON gateway. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, vi } from "vitest";

const SCRIPT = fileURLToPath(new URL("../../bin/narses-etcd.js", import.meta.url));
export const PATIENCE = { timeout: 110_000, interval: 50 } as const;
export const ANY_PORT = ["--listen", "127.0.0.1:0"] as const;

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Running {
  readonly printed: Omit<Ended, "status">;
  readonly ended: Promise<Ended>;
  /** Waits for the line that begins with `ready`, and returns its second word. */
  ready(): Promise<string>;
  end(signal: NodeJS.Signals): Promise<Ended>;
}

export function launch(args: readonly string[], env: NodeJS.ProcessEnv = process.env): Running {
  const child = spawn(process.execPath, [SCRIPT, ...args], { env, stdio: ["ignore", "pipe", "pipe"] });
  const printed = { stdout: "", stderr: "" };
  child.stdout.on("data", (chunk: Buffer) => (printed.stdout += chunk.toString()));
  child.stderr.on("data", (chunk: Buffer) => (printed.stderr += chunk.toString()));
  const ended = once(child, "close").then(() => ({ status: child.exitCode, ...printed }));
  const end = (signal: NodeJS.Signals): Promise<Ended> => {
    child.kill(signal);
    return ended;
  };
  onTestFinished(async () => void (await end("SIGTERM")));
  const readyWord = (): string | undefined => /^ready (\S+)/m.exec(printed.stdout)?.[1];
  const ready = async (): Promise<string> => {
    await vi.waitUntil(() => readyWord() !== undefined || child.exitCode !== null, PATIENCE);
    expect(readyWord(), printed.stderr).toBeDefined();
    return readyWord() as string;
  };
  return { printed, ended, ready, end };
}

export const run = (...args: readonly string[]): Promise<Ended> => launch(args).ended;

/** Call it before `launch`, so that the directory is removed after the processes have ended. */
export function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "narses-etcd-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

export async function post(url: string, route: string, body: object = {}): Promise<Record<string, unknown>> {
  const response = await fetch(`${url}/v3/${route}`, { method: "POST", body: JSON.stringify(body) });
  return (await response.json()) as Record<string, unknown>;
}
