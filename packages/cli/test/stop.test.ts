/**
 * `stop` ends the processes that hold data directories, and no others. These tests use stand-in processes. The ledger's
 * tests stop real replicas.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { run } from "./run.ts";
import { LONG_WAIT, until } from "../../../test/support/wait.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const children: ChildProcess[] = [];
afterAll(() => {
  for (const child of children) child.kill("SIGKILL");
});

const statOf = (pid: number): readonly string[] => {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
};

function home(cluster: string, replica: number, holder?: object): string {
  const path = join(root, cluster, `replica-${replica}`);
  mkdirSync(join(path, "data"), { recursive: true });
  writeFileSync(join(path, "replica.json"), JSON.stringify({ replica }));
  if (holder !== undefined) writeFileSync(join(path, "data/holder.json"), JSON.stringify(holder));
  return path;
}

/** Spawns a stand-in for a replica. On SIGTERM, it exits with status 7 after a short delay. */
async function holding(): Promise<{
  readonly child: ChildProcess;
  readonly ended: Promise<unknown>;
  readonly holder: { readonly pid: number; readonly startTime: string | undefined };
}> {
  const program =
    'process.on("SIGTERM", () => setTimeout(() => process.exit(7), 200)); console.log("ready"); setInterval(() => undefined, 1_000);';
  const child = spawn(process.execPath, ["-e", program], { stdio: ["ignore", "pipe", "inherit"] });
  children.push(child);
  await once(child.stdout, "data");
  const { pid = 0 } = child;
  return { child, ended: once(child, "exit"), holder: { pid, startTime: statOf(pid)[19] } };
}

describe("stop", () => {
  it("stops the process of one home, then those of the whole directory, and then finds nothing to stop", async () => {
    const [first, second] = await Promise.all([holding(), holding()]);
    const one = home("bank", 0, first.holder);
    const two = home("bank", 1, second.holder);
    const three = home("bank", 2, second.holder); // in one process
    home("bank", 3);
    expect(await run("stop", "--home", one)).toEqual({
      exit: 0,
      out: `stopped replica 0 in ${one} (process ${first.holder.pid})\n`,
      err: "",
    });
    expect([await first.ended, second.child.exitCode]).toEqual([[7, null], null]);
    const { exit, out } = await run("stop", "--dir", join(root, "bank"), "--json");
    const { pid } = second.holder;
    expect([exit, JSON.parse(out)]).toEqual([
      0,
      {
        stopped: [
          { home: two, replica: 1, pid },
          { home: three, replica: 2, pid },
        ],
      },
    ]);
    expect(await second.ended).toEqual([7, null]);
    expect(await run("stop", "--dir", join(root, "bank"))).toMatchObject({
      exit: 0,
      out: `no replica of ${join(root, "bank")} runs on this machine\n`,
    });
  });

  it("ignores a process that reuses the pid of a crashed replica", async () => {
    const { child, holder } = await holding();
    home("crashed", 0, { ...holder, startTime: "1" });
    expect(await run("stop", "--dir", join(root, "crashed"), "--json")).toMatchObject({
      exit: 0,
      out: '{"stopped":[]}\n',
    });
    expect(child.exitCode).toBeNull();
  });

  it("treats a zombie process as stopped", async () => {
    const parent = spawn("sh", ["-c", "sleep 120 & echo $!; exec sleep 120"], { stdio: ["ignore", "pipe", "inherit"] });
    children.push(parent);
    const pid = Number(String((await once(parent.stdout, "data"))[0]));
    // The shell would reap its child, so the child must end only after `sleep` has replaced the shell.
    await until(() => readFileSync(`/proc/${parent.pid}/comm`, "utf8") === "sleep\n");
    process.kill(pid, "SIGKILL");
    await until(() => statOf(pid)[0] === "Z", LONG_WAIT);
    home("zombie", 0, { pid, startTime: statOf(pid)[19] });
    expect(await run("stop", "--dir", join(root, "zombie"), "--json")).toMatchObject({
      exit: 0,
      out: '{"stopped":[]}\n',
    });
  });

  it("times out on a hung process, and refuses a directory without homes", async () => {
    const { child, holder } = await holding();
    child.kill("SIGSTOP");
    home("hung", 0, holder);
    expect(await run("stop", "--dir", join(root, "hung"), "--timeout", "1")).toMatchObject({
      exit: 5,
      err: expect.stringContaining(`kill -9 ${holder.pid}`) as string,
    });
    expect(await run("stop", "--dir", join(root, "nowhere"))).toMatchObject({
      exit: 3,
      err: expect.stringContaining("holds no home directory of a replica") as string,
    });
  });
});
