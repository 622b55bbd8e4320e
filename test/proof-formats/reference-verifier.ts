/** Runs the reference verifier, which is written in Python. `.ci/programs` installs `narses-python` with its libraries. */
import { spawn, type SpawnOptions } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { Child, type Ended } from "../support/processes.ts";
import { hasPrograms } from "../support/programs.ts";
import type { Input } from "./vector.ts";
import { converted } from "./vectors-file.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

export const PYTHON = "narses-python";
export const HAS_PYTHON: boolean = hasPrograms(PYTHON);
export const VERIFIER: string = at("../../apps/docs/examples/verify/narses_verify.py");
/** The tests leave no compiled files in the checkout. */
export const PYTHON_ENV: NodeJS.ProcessEnv = {
  ...process.env,
  PYTHONDONTWRITEBYTECODE: "1",
  PYTHONPATH: at("../../apps/docs/examples/verify"),
};

export interface ReferenceVerdict {
  readonly valid?: boolean;
  readonly proves?: unknown;
  readonly refusedBy?: string;
  readonly reason?: string;
  readonly crash?: string;
}

export const runPython = (args: readonly string[], options: SpawnOptions = {}): Promise<Ended> =>
  new Child(PYTHON, args, { env: PYTHON_ENV, ...options }).ended();

/** Returns an input in the form of the vectors' file, but with the text of its cluster file. */
export const inputText = (input: Input): string =>
  JSON.stringify(
    converted(
      input,
      (bytes: Uint8Array) => Buffer.from(bytes).toString("base64"),
      (cluster) => cluster,
    ),
  );

/** Starts one process for the current test, which judges one input at a time. */
export function startReferenceVerifier(): (input: Input) => Promise<ReferenceVerdict> {
  const child = spawn(PYTHON, [at("./python/verdicts.py")], { env: PYTHON_ENV, stdio: ["pipe", "pipe", "inherit"] });
  onTestFinished(() => void child.kill());
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return async (input) => {
    child.stdin.write(`${inputText(input)}\n`);
    const line = await lines.next();
    if (line.done === true) throw new RangeError("the reference verifier has ended");
    return JSON.parse(line.value) as ReferenceVerdict;
  };
}
