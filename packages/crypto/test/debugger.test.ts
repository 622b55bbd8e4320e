import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

/** The second signal follows the first through the event loop, so the first has been handled when it arrives. */
const PROGRAM = `
  import { url } from "node:inspector";
  import { generateSeed, signingKeyFromSeed } from "../src/index.ts";
  const listeners = () => process.listenerCount("SIGUSR1");
  const before = listeners();
  for (let i = 0; i < 20; i++) signingKeyFromSeed(generateSeed());
  const alive = setInterval(() => {}, 1_000);
  process.on("SIGUSR2", () => { console.log(before, listeners(), url()); clearInterval(alive); });
  process.kill(process.pid, "SIGUSR1");
  process.kill(process.pid, "SIGUSR2");`;

test("a process that holds a key takes SIGUSR1 away from the debugger, and still ends by itself", () => {
  const flags = ["--conditions=@narses/source", "--input-type=module"];
  const options = { cwd: import.meta.dirname, encoding: "utf8", env: { ...process.env, FORCE_COLOR: "0" } } as const;
  const { status, stdout } = spawnSync(process.execPath, [...flags, "-e", PROGRAM], options);
  expect([status, stdout]).toEqual([0, "0 1 undefined\n"]);
});
