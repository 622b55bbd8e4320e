/**
 * Tests a log that is not read, is read slowly, or has no disk space. It must never block the process or keep it from
 * exiting, and must deliver the last lines where it can.
 */
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, openSync, readFileSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { bundleProgram, type Program } from "./bundle.ts";
import { Cluster } from "./cluster.ts";
import { fill, mountSmall, unmount } from "./small-disk.ts";
import { eventually } from "../support/wait.ts";
import { suiteDirectory } from "../support/directories.ts";

const directory = suiteDirectory();

/** A named pipe that is open and never read. */
function unreadPipe(name: string): string {
  const path = join(directory, name);
  execFileSync("mkfifo", [path]);
  const reader = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
  onTestFinished(() => closeSync(reader));
  return path;
}

describe("a process that logs more than a pipe holds, and ends", () => {
  let program: Program;
  beforeAll(async () => void (program = await bundleProgram(new URL("log-program.ts", import.meta.url))));
  afterAll(() => program.remove());

  function run(output: "pipe" | number, how: string): ChildProcess {
    const child = spawn(process.execPath, [...program.argv, how], { stdio: ["ignore", output, "pipe"] });
    onTestFinished(() => void child.kill("SIGKILL"));
    return child;
  }

  test.each(["by itself", "exit"])("exits even if nobody reads its log (%s)", async (how) => {
    const output = openSync(unreadPipe(how), "w");
    onTestFinished(() => closeSync(output));
    expect(await once(run(output, how), "exit")).toEqual([3, null]);
  });

  test("delivers its last line to a slow reader, even if it exits at once", async () => {
    const child = run("pipe", "exit");
    await once(child.stderr ?? child, "data");
    let text = "";
    child.stdout?.on("data", (chunk: Buffer) => void (text += chunk.toString()));
    await once(child, "close");
    const messages = text
      .trimEnd()
      .split("\n")
      .map((line) => (JSON.parse(line) as { readonly msg: string }).msg);
    expect(messages).toEqual([...Array.from({ length: 900 }, (_, i) => `line ${i}`), "last words"]);
  });
});

describe("a replica", () => {
  let cluster: Cluster;
  beforeAll(async () => void (cluster = await Cluster.create(1)), 120_000);
  afterAll(() => cluster.destroy());

  async function expectServes(log: string, after: () => Promise<void> = async () => undefined): Promise<void> {
    await cluster.stop(0);
    await cluster.start(0, "--log-file", log, "--log-level", "debug");
    expect((await cluster.run(["totals"])).status).toBe(0);
    await after();
    expect(await cluster.stop(0)).toBe(0);
  }

  test("whose log is on a full disk keeps serving, logs again when there is space, and stops on SIGTERM", async ({
    skip,
  }) => {
    const disk = join(directory, "disk");
    skip(!mountSmall(disk, "1m"));
    onTestFinished(() => void unmount(disk));
    fill(disk, 0);
    const log = join(disk, "log");
    await expectServes(log, async () => {
      rmSync(join(disk, "filler"));
      await eventually(() => expect(readFileSync(log, "utf8")).toContain("replica 0 of 1 runs"));
    });
    expect(readFileSync(log, "utf8")).toContain("the replica stops as requested");
  }, 120_000);

  test("whose log goes to a full pipe that nobody reads keeps serving, and stops on SIGTERM", async () => {
    const path = unreadPipe("log");
    const writer = openSync(path, constants.O_WRONLY | constants.O_NONBLOCK);
    expect(() => {
      for (;;) writeSync(writer, "x".repeat(4_096));
    }).toThrow("EAGAIN");
    closeSync(writer);
    await expectServes(path);
  }, 120_000);
});
