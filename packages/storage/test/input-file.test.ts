/** The limits of a file hold to the byte, and also for a file that has no size. */
import { execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { readInputFile, readJsonFile } from "../src/input-file.ts";

const LIMIT = 4 << 20;

function fileWith(content: string): string {
  const path = join(temporaryDirectory(), "input");
  writeFileSync(path, content);
  return path;
}

/** Returns a named pipe into which this shell command writes. */
function pipeFrom(command: string): string {
  const path = join(temporaryDirectory(), "pipe");
  execFileSync("mkfifo", [path]);
  const writer = spawn("sh", ["-c", `exec ${command} > "$0"`, path], { stdio: "ignore" });
  onTestFinished(() => void writer.kill());
  return path;
}

test("a file may have as many bytes as its limit, and no more", () => {
  expect(readInputFile(fileWith("a".repeat(LIMIT)), LIMIT).length).toBe(LIMIT);
  expect(() => readInputFile(fileWith("a".repeat(LIMIT + 1)), LIMIT)).toThrow("larger than 4 MiB");
});

test.skipIf(process.platform === "win32")("a pipe is read whole, unless it passes the limit", () => {
  const text = "0123456".repeat(500_000);
  expect(readInputFile(pipeFrom(`cat "${fileWith(text)}"`), LIMIT).toString() === text).toBe(true);
  expect(() => readInputFile(pipeFrom("yes"), LIMIT)).toThrow("larger than 4 MiB");
});

test("brackets and commas in a string do not count, wherever a piece of the file ends", () => {
  const value = ['[,\\"'.repeat(500_000)];
  expect(readJsonFile(fileWith(`\uFEFF${JSON.stringify(value)}`), LIMIT)).toEqual(value);
});

test("JSON may have one value for every 32 bytes of the limit, and 160 levels", () => {
  const list = (length: number): string => fileWith(JSON.stringify(Array(length).fill(0)));
  const nested = (depth: number): string => fileWith("[".repeat(depth) + "]".repeat(depth));
  expect(readJsonFile(list(32), 1_024)).toHaveLength(32);
  expect(() => readJsonFile(list(33), 1_024)).toThrow("more than 32 values");
  expect(readJsonFile(nested(160), LIMIT)).toHaveLength(1);
  expect(() => readJsonFile(nested(161), LIMIT)).toThrow("nested too deeply");
});
