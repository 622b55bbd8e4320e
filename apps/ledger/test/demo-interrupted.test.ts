/** Tests that the demo exits and leaves no processes or keys behind when it is interrupted during start-up. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { LONG_WAIT, until } from "../../../test/support/wait.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();

const program = fileURLToPath(new URL("../../../packages/narses/bin/narses.js", import.meta.url));

/** Returns whether the process group still has a process. */
function isAnyLeft(group: number): boolean {
  try {
    return process.kill(-group, 0);
  } catch {
    return false;
  }
}

test.each([1, 2])("the demo cleans up when Ctrl-C is pressed %i times while replicas start", async (times) => {
  const demo = spawn(process.execPath, [program, "demo"], {
    env: { ...process.env, TMPDIR: root },
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const group = demo.pid ?? 0;
  let printed = "";
  for (const stream of [demo.stdout, demo.stderr])
    stream.on("data", (chunk: Buffer) => void (printed += chunk.toString()));
  const ended = once(demo, "exit");
  const isStarting = (): boolean =>
    readdirSync(root).some(
      (name) => name.startsWith("narses-demo-") && existsSync(join(root, name, "replica-0/replica.log")),
    );
  await until(isStarting, LONG_WAIT);
  // The demo may be gone before the second press, and signalling an empty group throws.
  for (let i = 0; i < times && demo.exitCode === null; i++) {
    process.kill(-group, "SIGINT"); // A terminal signals the whole group.
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  expect(await ended).toEqual([130, null]);
  // The demo prints this once all replicas are ready, so it has not waited for them.
  expect(printed).not.toContain("replicas run as processes");
  expect(readdirSync(root).filter((name) => name.startsWith("narses-demo-"))).toEqual([]);
  await until(() => !isAnyLeft(group), LONG_WAIT);
});
