/**
 * Follows the container recipe in the manual, with the recipe's own command and replica.json, as far as that is
 * possible without Docker. The process is the first in its PID namespace. Its user does not own the mounted files and
 * cannot write them. The test does not cover building the image, real mounts, or an application in TypeScript.
 */
import { spawn, spawnSync, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  chownSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createCluster } from "@narses/host";
import { bundleProgram, type Program } from "./bundle.ts";
import { reservePorts } from "../support/ports.ts";
import { suiteDirectory } from "../support/directories.ts";

/** The uid of the user `node` in the image. */
const USER = 1_000;
const isRoot = process.getuid?.() === 0;
const AS_FIRST = ["unshare", "--pid", "--fork", "setpriv", `--reuid=${USER}`, `--regid=${USER}`, "--clear-groups"];
const canBeFirst = isRoot && spawnSync(AS_FIRST[0] ?? "", [...AS_FIRST.slice(1), "true"]).status === 0;

const recipe = readFileSync(new URL("../../apps/docs/operate/containers.md", import.meta.url), "utf8");
const [, command = "[]"] = /^ENTRYPOINT (.*)$/m.exec(recipe) ?? [];
const [, replicaJson = "{}"] = /```json\n([^]*?)\n```/.exec(recipe) ?? [];

const root = suiteDirectory();
/** Translates the recipe's paths and ports to those of this test. */
let here: (text: string) => string;
let program: Program;
const children = new Set<ChildProcess>();

beforeAll(async () => {
  program = await bundleProgram(new URL("../../packages/cli/src/main.ts", import.meta.url));
  const [port = 0, admin = 0] = await reservePorts(2);
  here = (text) =>
    text
      .replace(/(?<=")\/(?:config|secret|data|marker|app)\b/g, (path) => root + path)
      .replace("7100", String(port))
      .replace("9100", String(admin))
      .replaceAll("0.0.0.0", "127.0.0.1")
      .replace("app/rules", "app/app.mjs");
  const { homes } = await createCluster(join(root, "made"), { replicas: 1, port });
  const home = homes[0] ?? "";
  for (const name of ["config", "secret/..data", "data", "marker", "app"])
    mkdirSync(join(root, name), { recursive: true });
  cpSync(join(home, "cluster.json"), join(root, "config/cluster.json"));
  writeFileSync(join(root, "config/replica.json"), here(replicaJson));
  writeFileSync(join(root, "app/app.mjs"), "export const app = { apply: (operation) => operation };\n");
  // Kubernetes mounts a secret in this way, as a link to a file that root owns.
  cpSync(join(home, "replica.key"), join(root, "secret/..data/replica.key"));
  symlinkSync("..data/replica.key", join(root, "secret/replica.key"));
  chmodSync(join(root, "secret/..data/replica.key"), canBeFirst ? 0o440 : 0o400);
  if (canBeFirst) {
    chownSync(join(root, "secret/..data/replica.key"), 0, USER);
    for (const name of ["data", "marker"]) chownSync(join(root, name), USER, USER);
  }
  for (const path of [
    root,
    join(root, "config"),
    join(root, "secret"),
    join(root, "secret/..data"),
    dirname(program.argv[0] ?? ""),
  ])
    chmodSync(path, 0o555);
});

afterAll(() => {
  for (const child of children) child.kill("SIGKILL");
  for (const path of [
    root,
    join(root, "config"),
    join(root, "secret"),
    join(root, "secret/..data"),
    dirname(program.argv[0] ?? ""),
  ])
    chmodSync(path, 0o755);
  program.remove();
});

/** Resolves with the process and its first line. */
async function run(): Promise<{ readonly child: ChildProcess; readonly ready: string }> {
  const [, ...args] = JSON.parse(here(command)) as readonly string[];
  const [file = "", ...before] = [...(canBeFirst ? AS_FIRST : []), process.execPath, ...program.argv];
  const child = spawn(file, [...before, ...args], {
    cwd: join(root, "app"),
    env: { PATH: process.env["PATH"], HOME: root },
    stdio: ["ignore", "pipe", "pipe"],
  });
  children.add(child);
  let log = "";
  child.stderr.on("data", (chunk: Buffer) => (log += chunk.toString()));
  const ready = await Promise.race([
    once(child.stdout, "data").then(([chunk]) => String(chunk)),
    once(child, "close").then(() => log),
  ]);
  return { child, ready };
}

/** Sends SIGTERM to the replica itself, because `unshare` does not forward signals. */
function stop({ pid = 0 }: ChildProcess): void {
  process.kill(canBeFirst ? Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8")) : pid, "SIGTERM");
}

test("a replica in a container runs with a mounted key and a read-only home, stops on SIGTERM, and starts again", async ({
  skip,
}) => {
  for (const _ of ["new", "again"]) {
    const { child, ready } = await run();
    expect(ready).toMatch(canBeFirst ? /^ready replica 0 pid 1 / : /^ready replica 0 /);
    const ended = once(child, "exit");
    stop(child);
    expect(await ended).toEqual([0, null]);
  }
  expect(readdirSync(join(root, "marker"))).toEqual(["replica.voted"]);
  skip(!canBeFirst, "this machine allows no PID namespace, so the replica ran only as an ordinary process");
}, 120_000);
