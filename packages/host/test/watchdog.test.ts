/** The watchdog ends the call that it watches and nothing else, and it keeps no process alive. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const CHILD = fileURLToPath(new URL("./watchdog-child.ts", import.meta.url));

test.for([
  ["ends endless calls, each at its own limit, and leaves pending microtasks alone", "endless"],
  ["never ends later code if a call finishes just at its limit", "race"],
  ["cannot end a call while Node loads a global", "globals"],
  ["has a fallback that cannot end a call while Node loads a global", "globalsInVm"],
  ["does not count the time for which the process was stopped", "stopped"],
  ["leaves early, short and nested calls to node:vm, and all calls under a debugger", "fallback"],
] as const)("the watchdog %s", { timeout: 60_000 }, async ([, name], { signal }) => {
  const options = { signal, killSignal: "SIGKILL" } as const;
  const { stdout } = await promisify(execFile)(process.execPath, [CHILD, name], options);
  expect(stdout).toBe("done");
});
