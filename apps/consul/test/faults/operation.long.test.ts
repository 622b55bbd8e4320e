/** Tests `narses-consul` as an operator runs it: its guards, `allow`, and 10,000 waiting queries. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child, run } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { Api } from "../support/api.ts";
import { SCRIPT, startDev } from "../support/servers.ts";

const WAITING = 10_000;
/** A burst of more connections overflows the backlog of the port, and TCP then retries only after a second. */
const BURST = 250;

test.each([
  [["--listen=0.0.0.0:0"], 2, "needs TLS and tokens"],
  [["--dns-listen=0.0.0.0:0"], 2, "pass --dns-public"],
  [["--services=none.json"], 3, "--services none.json"],
  [["--peer=dc2=none"], 3, "--peer none is not the home directory of a gateway"],
  [["--datacenter=a.b"], 2, "such as dc1"],
])("dev %j exits with %i and names the cause", async (flags, status, cause) => {
  const child = new Child(
    process.execPath,
    [SCRIPT, "dev", "--listen=127.0.0.1:0", "--dns-listen=127.0.0.1:0", ...flags],
    { cwd: temporaryDirectory() },
  );
  expect([await child.exited, child.stderr]).toEqual([status, expect.stringContaining(cause)]);
});

test("the admin can allow a gateway, and a second run of dev continues with the data", async () => {
  const directory = join(temporaryDirectory(), "data");
  const flags = [`--data-dir=${directory}`, "--datacenter=west"];
  const first = await startDev(...flags);
  await first.put("kv/key", "kept");
  const key = (await first.get("agent/self")).json.Stats.narses.public_key;
  expect(await run(process.execPath, [SCRIPT, "allow", key, "--dir", directory])).toContain(
    "may change the registrations of all nodes",
  );
  const home = join(directory, "gateway-0");
  const fails = (...args: string[]) => expect(run(process.execPath, [SCRIPT, ...args])).rejects;
  await fails("allow", "ab".repeat(32), "--dir", directory).toThrow("does not admit the key");
  await fails("gateway", "--home", home, "--listen=127.0.0.1:0").toThrow("another gateway uses");
  await fails("dev", `--peer=wset=${home}`).toThrow("belongs to the datacenter west");
  await first.child.kill("SIGTERM");
  expect(await first.child.exited).toBe(0);
  expect((await (await startDev(...flags)).get("kv/key?raw&dc=west")).text).toBe("kept");
});

test("10,000 waiting queries hold up no other client, and take bounded memory", { timeout: 300_000 }, async () => {
  const api = await startDev();
  const crowd = new Api(api.address);
  const { index } = await api.get("kv/none");
  const answers: Promise<{ status: number }>[] = [];
  while (answers.length < WAITING) {
    for (let i = 0; i < BURST; i++)
      answers.push(crowd.get(`kv/${i % 2 ? `own/${answers.length}?` : "shared?recurse&"}index=${index}`));
    await eventually(async () => expect(await api.waitingQueries()).toBe(answers.length));
  }
  await api.put("kv/own/1", "one");
  expect((await answers[1])?.status).toBe(200);
  expect(await api.waitingQueries()).toBe(WAITING - 1);
  await api.put("kv/shared/key", "all");
  const woken = await Promise.all(answers.filter((_, i) => i % 2 === 0));
  expect(new Set(woken.map(({ status }) => status))).toEqual(new Set([200]));
  expect(api.child.peakMegabytes()).toBeLessThan(600);
  crowd.close();
  await Promise.allSettled(answers);
  await eventually(async () => expect(await api.waitingQueries()).toBe(0));
});
