/** Logging must never stop or block a replica, even with a flood of lines or an unwritable log. */
import type fs from "node:fs";
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { createPinoLogger, openLogDestination } from "../src/index.ts";
import { LOG_BURST_LINES, LOG_INTERVAL_MS, LOG_LINES_MAX } from "../../runtime/src/limits.ts";
import { LOG_QUEUE_BYTES_MAX, LOG_RETRY_MS } from "../src/limits.ts";
import { pacedLogger } from "../../runtime/src/telemetry/log.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";

const failing = vi.hoisted(() => ({ code: undefined as string | undefined, attempts: 0 }));
vi.mock("node:fs", async (original) => {
  const real = await original<typeof fs>();
  const writeSync = (...args: unknown[]): number => {
    const { code } = failing;
    if (code === undefined) return (real.writeSync as (...all: unknown[]) => number)(...args);
    failing.attempts++;
    throw Object.assign(new Error(code), { code });
  };
  return { ...real, default: { ...real, writeSync }, writeSync };
});

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "narses-log-"));
  failing.code = undefined;
  failing.attempts = 0;
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(directory, { recursive: true, force: true });
});

describe("a log file", () => {
  const lines = (path: string): readonly { readonly msg: string; readonly leftOut?: number }[] =>
    readFileSync(path, "utf8")
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line) as { msg: string });

  test("receives every line whole and in order, including the last ones, and its directory is created", () => {
    const path = join(directory, "deep", "replica.log");
    const destination = openLogDestination(path);
    const logger = createPinoLogger({}, destination);
    for (let i = 0; i < 500; i++) logger.info({ i }, `line ${i}`);
    destination.end();
    logger.info({}, "after the end");
    expect(lines(path).map(({ msg }) => msg)).toEqual(Array.from({ length: 500 }, (_, i) => `line ${i}`));
  });

  test("on a full disk blocks nothing, resumes when there is space, and reports how many lines were dropped", () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const path = join(directory, "replica.log");
    const destination = openLogDestination(path);
    const logger = createPinoLogger({}, destination);
    const large = "x".repeat(LOG_QUEUE_BYTES_MAX / 4);
    failing.code = "ENOSPC";
    for (let i = 0; i < 10; i++) logger.info({ large }, `line ${i}`);
    expect(failing.attempts).toBe(1);
    failing.code = undefined;
    vi.advanceTimersByTime(LOG_RETRY_MS);
    expect(lines(path).at(-1)?.leftOut).toBe(7);
    logger.info({}, "space again");
    destination.end();
    expect(lines(path).map(({ msg }) => msg)).toEqual([
      "line 0",
      "line 1",
      "line 2",
      expect.stringContaining("were dropped"),
      "space again",
    ]);
  });

  test("that is a directory is refused by name, while a closed descriptor is tolerated", () => {
    expect(() => openLogDestination(directory)).toThrow(
      expect.objectContaining({ code: "CONFIG_INVALID", data: { path: directory } }) as Error,
    );
    const fd = openSync(join(directory, "x"), "w");
    closeSync(fd);
    const destination = openLogDestination(fd);
    createPinoLogger({}, destination).error({}, "nobody reads this");
    expect(() => destination.end()).not.toThrow();
    expect(existsSync(join(directory, "x"))).toBe(true);
  });
});

describe("log lines that peers can provoke", () => {
  test("are logged in a burst and then rate-limited with a count, without delaying other kinds", () => {
    const inner = recordingLogger();
    let nowMs = 0;
    const logger = pacedLogger(inner, () => nowMs);
    for (let i = 0; i < 1_000; i++) logger.error({ i }, `operation ${i} of "client ${i}" failed with 00ff00ff00ff${i}`);
    logger.warn({}, "something else");
    expect(inner.lines.length).toBe(LOG_BURST_LINES + 1);
    nowMs = LOG_INTERVAL_MS;
    logger.error({}, 'operation 7 of "client 7" failed with 00ff00ff00ff7');
    expect(inner.lines.at(-1)).toMatchObject({ fields: { leftOut: 1_000 - LOG_BURST_LINES } });
  });

  test("are bounded even if their kinds keep changing", () => {
    const inner = recordingLogger();
    const logger = pacedLogger(inner, () => 0);
    for (let i = 0; i < 5_000; i++) logger.warn({}, `kind ${String.fromCodePoint(0x4e00 + i)}`);
    expect(inner.lines.length).toBe(LOG_LINES_MAX);
  });
});
