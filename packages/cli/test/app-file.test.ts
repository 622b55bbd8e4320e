/**
 * Tests `--app FILE` of `start`, `submit` and `query`. Real processes are needed to test unhandled rejections, and how
 * the file's import of `narses` is resolved.
 */
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createCluster } from "@narses/host";
import { JsonProgram } from "../../../test/support/json-program.ts";
import { freePorts } from "../src/ports.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const APP = `import { defineStateMachine } from "narses";
interface Issues {
  issues: { message: string }[];
}
const validate = (value: unknown): Issues | { value: number } => (typeof value === "number" ? { value } : { issues: [{ message: "only numbers are booked" }] });
const number = { "~standard": { version: 1, vendor: "test", validate } };

async function book(op: number): Promise<void> {
  if (op === 0) throw new RangeError("nothing to book");
}
export const app = defineStateMachine({ operation: number, question: number, apply: (op: number) => (book(op), op), query: (question: number) => question });
`;

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const bin = at("../../narses/bin/narses.js");
const root = suiteDirectory();
const app = join(root, "app.ts");
const log = join(root, "replica.log");
let replica: JsonProgram | undefined;

beforeAll(async () => {
  writeFileSync(app, APP);
  const { homes } = await createCluster(join(root, "cluster"), { replicas: 1, port: await freePorts(1) });
  const start = ["start", "--home", homes[0] as string, "--app", app, "--log-file", log, "--json"];
  replica = new JsonProgram(process.execPath, [bin, ...start], { cwd: at("..") });
  await replica.until(({ ready }) => ready === true);
});
afterAll(() => {
  replica?.kill();
});

function run(...args: readonly string[]): Promise<{ readonly exit: unknown; readonly out: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [bin, ...args, "--dir", join(root, "cluster")], (error, stdout, stderr) =>
      resolve({ exit: error === null ? 0 : error.code, out: stdout + stderr }),
    );
  });
}

test("an unhandled rejection in the state machine is logged with its file and line, and the replica keeps running", async () => {
  expect([(await run("submit", "0")).out, (await run("submit", "1")).out]).toEqual([
    expect.stringMatching(/^0 /m),
    expect.stringMatching(/^1 /m),
  ]);
  expect(readFileSync(log, "utf8")).toMatch(/nothing to book[^]*app\.ts:9:[^]*unhandled promise rejection/);
});

test.each(["submit", "query"])("%s explains a schema's refusal when it is given the application", async (command) => {
  expect(await run(command, '"two"')).toEqual({
    exit: 4,
    out: expect.not.stringContaining("only numbers") as string,
  });
  expect(await run(command, '"two"', "--app", app)).toEqual({
    exit: 4,
    out: expect.stringContaining("only numbers are booked") as string,
  });
  expect(await run(command, "2", "--app", app)).toEqual({ exit: 0, out: expect.stringMatching(/^2 /m) as string });
});
