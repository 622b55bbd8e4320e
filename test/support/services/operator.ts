/** Runs a service's commands in the test's own process. */
import { join } from "node:path";
import type { Surroundings } from "narses/cli";
import { expect } from "vitest";
import { temporaryDirectory } from "../directories.ts";
import { reservePorts } from "../ports.ts";

type Program = (argv: readonly string[], surroundings: Surroundings) => Promise<number>;

export async function succeed(program: Program, ...args: string[]): Promise<string> {
  let printed = "";
  const stdout = { write: (text: string) => (printed += text) };
  const status = await program(args, { stdout, stderr: stdout, env: {}, signal: new AbortController().signal });
  expect(status, printed).toBe(0);
  return printed;
}

/** Plans and approves a change in a cluster of one replica. A repeated approval must succeed too. */
export async function decide(program: Program, directory: string, ...options: string[]): Promise<void> {
  const file = join(temporaryDirectory(), "grants.json");
  await succeed(program, "grants", "plan", file, ...options, "--dir", directory);
  for (let round = 0; round < 2; round++)
    await succeed(program, "grants", "approve", file, "--home", join(directory, "replica-0"), "--dir", directory);
}

/** Returns the flags that give a gateway a port for probes, and functions that ask that port. */
export async function probePort() {
  const [port = 0] = await reservePorts(1);
  const url = `http://127.0.0.1:${port}`;
  return {
    flags: { listenMetricsUrls: `http://127.0.0.1:${port}` },
    statuses: (...paths: string[]) => Promise.all(paths.map(async (path) => (await fetch(url + path)).status)),
    async metrics(): Promise<Record<string, number>> {
      const text = await (await fetch(`${url}/metrics`)).text();
      const samples = [...text.matchAll(/^(\w+)(\{.*\})? (\S+)$/gm)];
      for (const [, name = ""] of samples) expect(text).toContain(`# HELP ${name.replace(/_(bucket|sum|count)$/, "")}`);
      return Object.fromEntries(samples.map(([, name, labels = "", value]) => [name + labels, Number(value)]));
    },
  };
}
