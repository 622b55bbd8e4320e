/** Runs the command line in this process, and collects what it prints. */
import { runCommandLine } from "../../narses/src/command-line.ts";

interface Ran {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
}

export async function run(...args: readonly string[]): Promise<Ran> {
  let out = "";
  let err = "";
  const exit = await runCommandLine(args, {
    stdout: { write: (text) => void (out += text) },
    stderr: { write: (text) => void (err += text) },
    env: { NO_COLOR: "1" },
    signal: new AbortController().signal,
  });
  return { exit, out, err };
}
