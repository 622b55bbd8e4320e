/** Runs a service's commands in the test's own process. */
import { join } from "node:path";
import type { Surroundings } from "narses/cli";
import { expect } from "vitest";
import { temporaryDirectory } from "../directories.ts";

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
