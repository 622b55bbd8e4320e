/** `start` and `stop` report what has become of a real process. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

const PROGRAM = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));

let site: Site;
const children: ChildProcess[] = [];
beforeEach(() => {
  site = new Site();
});
afterEach(async () => {
  for (const child of children.splice(0)) child.kill("SIGKILL");
  await site.close();
});

interface Started {
  readonly child: ChildProcess;
  readonly exit: Promise<unknown>;
  readonly printed: { out: string; err: string };
}

function start(flags: string): Started {
  const child = spawn(process.execPath, [PROGRAM, "start", ...flags.split(" ")], { cwd: site.root });
  children.push(child);
  const printed = { out: "", err: "" };
  child.stdout.on("data", (chunk) => (printed.out += String(chunk)));
  child.stderr.on("data", (chunk) => (printed.err += String(chunk)));
  return { child, exit: once(child, "close").then(([status]: unknown[]) => status), printed };
}

async function readyLine({ printed }: Started): Promise<string> {
  await until(() => printed.out.endsWith("\n"));
  return printed.out.replace(/pid \d+/, "pid N").trim();
}

test.each([
  [undefined, 1],
  [undefined, 3],
  ["raft", 1],
] as const)("a replica with other rules is never ready (engine %s, %i blocks)", async (engine, blocks) => {
  await site.createCluster(engine === undefined ? {} : { engine });
  await site.submit("old", blocks);
  const last = site.replicas.length - 1;
  await site.replicas.pop()?.stop();
  writeFileSync(site.path("other.mjs"), readFileSync(site.path("app.mjs"), "utf8").replace("?? 0) + 1", "?? 0) + 2"));

  const wrong = start(`--home old/replica-${last} --app other.mjs`);
  expect(await wrong.exit).toBe(3);
  expect(wrong.printed).toEqual({ out: "", err: expect.stringContaining("[APP_VERSION]") as string });
  expect(await readyLine(start(`--home old/replica-${last} --app app.mjs`))).toMatch(/^ready .* block [1-9]\d*$/);
});

test("a replica without data is ready with the block of its peers, or says that they may be further", async () => {
  await site.createCluster();
  const { seq } = await site.submit("old", 11);
  await site.replicas.pop()?.stop();
  const rejoin = (): Started => {
    rmSync(site.path("old/replica-3/data"), { recursive: true });
    return start("--home old/replica-3 --app app.mjs --rejoin");
  };
  const line = await readyLine(rejoin());
  // On a busy machine, the replica may give up waiting. It must say so then.
  expect(line).toMatch(new RegExp(`^ready replica 3 pid N block (${seq}|\\d+ \\(.+\\))$`));

  await site.stop();
  await site.ok("stop --home @old/replica-3");
  expect(await readyLine(rejoin())).toBe("ready replica 3 pid N block 0 (its peers may be further)");
});

test.runIf(existsSync("/proc/self"))("stop waits for a replica that is still loading its program", async () => {
  await site.ok(`init @slow --replicas 1 --port ${await site.port()}`);
  const program = `import { existsSync, writeFileSync } from "node:fs";
    writeFileSync("loading", "");
    while (!existsSync("go")) await new Promise((resolve) => setTimeout(resolve, 10));
    export const app = { apply: () => 0 };`;
  writeFileSync(site.path("slow.mjs"), program);
  const { child, exit } = start("--home slow/replica-0 --app slow.mjs");
  // At the event "spawn", the kernel may not show the command line yet.
  await until(() => existsSync(site.path("loading")));
  await site.expectOutput("stop --dir @slow --timeout 1", 5, new RegExp(`^error: process ${child.pid} runs .start.`));

  const stopping = site.ok("stop --dir @slow --timeout 100");
  writeFileSync(site.path("go"), "");
  expect(await stopping).toMatchObject({ stopped: [{ replica: 0, pid: child.pid }] });
  expect(await exit).toBe(0);
});
