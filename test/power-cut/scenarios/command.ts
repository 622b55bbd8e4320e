/** Runs commands in the test's process, without the recorder. */
import { expect } from "vitest";
import { runCommandLine } from "../../../packages/cli/src/command-line.ts";

export type Result = Readonly<Record<string, unknown>>;

/** Returns the result of a command, which must succeed. */
type Command = (...args: readonly string[]) => Promise<Result>;

export function commandOf(run: typeof runCommandLine): Command {
  return async (...args) => {
    let result = "";
    let notes = "";
    const exit = await run([...args, "--json"], {
      stdout: { write: (text: string) => (result += text) },
      stderr: { write: (text: string) => (notes += text) },
      env: {},
      signal: new AbortController().signal,
    });
    expect(exit, `${args.join(" ")}: ${result}${notes}`).toBe(0);
    return JSON.parse(result) as Result;
  };
}

export const narses: Command = commandOf(runCommandLine);

/** Returns the address in a gateway's output. */
export const urlIn = (printed: string): string =>
  /ready (http\S+)/.exec(printed)?.[1] ?? expect.fail(`the gateway has not started: ${printed}`);
