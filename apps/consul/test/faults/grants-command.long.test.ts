/** Follows the manual's recipes for grants with real replicas. All services share these commands. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createServiceCluster } from "@narses/coordination/gateway";
import { silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { reservePorts } from "../../../../test/support/ports.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { CONSUL } from "../../src/cli/consul-service.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { startGateway } from "../support/in-process.ts";

const NAMES = ["a", "b", "c", "d"];
const MEMBERS = NAMES.map((name) => `--member @${name}/member.json`).join(" ");

/** In a command line, @ stands for the test's directory. */
function workplace() {
  const root = temporaryDirectory();
  const at = (name: string) => join(root, name);
  const attempt = async (line: string) => {
    let printed = "";
    let result = "";
    const stream = { write: (text: string) => (printed += text) !== "" };
    const argv = line.split(" ").map((word) => word.replace(/^@/, `${root}/`));
    const exit = await runCommandLine(argv, {
      stdout: { write: (text: string) => stream.write(text) && (result += text) !== "" },
      stderr: stream,
      env: {},
      signal: new AbortController().signal,
    });
    return { exit, printed, result };
  };
  const run = async (line: string, expected = 0) => {
    const { exit, printed } = await attempt(line);
    expect(exit, `${line}: ${printed}`).toBe(expected);
    return printed;
  };
  const start = async (home: string) => {
    const replica = await startReplica({ home: at(home), app: createConsulApp(), logger: silentLogger });
    onTestFinished(() => replica.stop());
  };
  const makeMembers = async () => {
    for (const [id, port] of (await reservePorts(4)).entries())
      await run(`member new @${NAMES[id]} --host 127.0.0.1:${port}`);
  };
  const read = (name: string) => JSON.parse(readFileSync(at(name), "utf8"));
  const write = (name: string, value: object) => writeFileSync(at(name), JSON.stringify(value));
  return { at, attempt, run, start, makeMembers, read, write };
}

test("founders refuse a cluster file without grants, and one that gives their place to another key", async () => {
  const { run, makeMembers, read, write } = workplace();
  await makeMembers();
  expect(await run("init @own")).not.toContain("warning");
  expect(await run("init @wrong --grant a=a/", 2)).toContain("--member");
  for (const flag of ["--grant e=e/", "--grant a=", "--right a=users"]) await run(`init @wrong ${MEMBERS} ${flag}`, 2);
  expect(await run(`init @good ${MEMBERS} --right a=queries`)).toContain('b can write under "b/"');
  expect(await run("member review @b --cluster @good/cluster.json")).toContain(
    "warning: a can create, change and delete",
  );
  const cluster = read("good/cluster.json");
  write("old.json", { ...cluster, appVersion: undefined });
  expect(await run("member review @b --cluster @old.json", 3)).toContain("rules that ignore them");
  write("open.json", { ...cluster, genesis: { ...cluster.genesis, parties: undefined } });
  expect(await run("member review @b --cluster @open.json", 3)).toContain("has no grants");
  cluster.genesis.parties[1].keys.push(cluster.genesis.parties[0].keys.pop());
  write("forged.json", cluster);
  expect(await run("member review @b --cluster @forged.json", 3)).toContain("exactly your keys");
});

test("a gateway gets Consul's permission error until two of four parties have granted the prefix", async () => {
  const { at, attempt, run, start, makeMembers } = workplace();
  await makeMembers();
  const { fingerprint } = JSON.parse((await attempt(`init @founding ${MEMBERS} --json`)).result);
  for (const name of NAMES)
    await run(`member join @${name} --cluster @founding/cluster.json --fingerprint ${fingerprint}`);
  await Promise.all(NAMES.map(start));
  const api = await startGateway(at("a/gateway-0"));
  expect(await api.put("kv/a/k", "v")).toBe(true);
  await run("grants plan @grants.json --grant a=new/ --quota-bytes 99999 --dir @a");
  await run("grants approve @grants.json --home @b --dir @b");
  await run("grants withdraw --home @b --dir @b");
  await run("grants approve @grants.json --home @a --dir @a");
  const notice = /^pending: replica 0 approves the grants (\w+).*`narses-consul (.*)`.*: narses-consul (.*)$/m;
  const [, proposed = "none", show = "", approve = ""] = notice.exec((await attempt("status --dir @c")).printed) ?? [];
  const asParty = (line: string, name: string) => `${line.replace("grants.json", "@grants.json")} --dir @${name}`;
  // On a busy machine, a note on the wait comes first, so only the standard output counts.
  const shown = await attempt(asParty(show, "c"));
  expect([shown.exit, shown.result.split("\n")[0]]).toEqual([0, expect.stringContaining(proposed)]);
  expect(await api.call("PUT", "kv/new/k", "v")).toMatchObject({
    status: 403,
    text: expect.stringMatching(/^Permission denied/),
  });
  const { status, json } = await api.call("PUT", "txn", [{ KV: { Verb: "delete", Key: "new/k" } }]);
  expect([status, json.Errors]).toEqual([409, [{ OpIndex: 0, What: "Permission denied" }]]);
  for (const late of ["c", "d"])
    expect(await run(asParty(`${approve} --home @${late}`, late))).toContain("are in force");
  expect(await api.put("kv/new/k", "v")).toBe(true);
  expect(await run("grants show --dir @d")).toContain("the quota is 99999 bytes");
});

test("a cluster with the rules of release 0.3 is told to upgrade, and switches grants on while its gateway runs", async () => {
  const { at, attempt, run, start, read, write } = workplace();
  const [port = 0] = await reservePorts(1);
  const genesis = (admin: string) => CONSUL.genesisOf({}, admin);
  const { cluster } = await createServiceCluster(at("old"), 1, { replicas: 1, port, genesis });
  expect(await run(`init @old --replicas 1 --port ${port}`)).toContain("nothing was changed");
  await start("old/replica-0");
  const api = await startGateway(at("old/gateway-0"));
  const session = (await api.put("session/create", { Checks: [] })).ID;
  expect((await attempt("status --dir @old")).printed).toContain("--upgrade");
  expect(await run("grants show --dir @old", 3)).toContain("--upgrade");
  await run("cluster plan @rules.json --upgrade --dir @old");
  await run("cluster sign @rules.json --home @old/replica-0");
  await run("cluster apply @rules.json --dir @old");
  await run("grants plan @grants.json --quota-bytes 99999 --dir @old");
  write("grants.json", {
    ...read("grants.json"),
    parties: [{ name: "a", keys: cluster.clientKeys, prefixes: ["a/"], rights: [] }],
  });
  await run("grants approve @grants.json --home @old/replica-0 --dir @old");
  expect(await api.put(`kv/a/k?acquire=${session}`, "v")).toBe(true);
  expect((await api.call("PUT", "kv/b/k", "v")).status).toBe(403);
});
