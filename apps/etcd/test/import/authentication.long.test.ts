/** Imports the snapshot of a real etcd that has users, and asks both stores the same questions. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "narses";
import { describe, expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";
import { Child, run } from "../../../../test/support/processes.ts";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { asRoot } from "../../src/import/accounts.ts";
import { runHere } from "../cli/program.ts";
import { newCluster } from "../support/in-process.ts";
import { startCommand, startEtcd } from "../support/servers.ts";

const SETUP = [
  "put /shop/a 1",
  "put /private/a 2",
  "role add staff",
  "role grant-permission staff read /shop/ --prefix",
  "role grant-permission staff write /shop/own",
  "user add root:rööt",
  "user grant-role root root",
  "user add ann:first",
  "user grant-role ann staff",
  "user add robot --no-password",
];

/** Each question has whether etcd answers it. */
const QUESTIONS = [
  ["get /shop/a", false],
  ["get /shop/a --user=ann:wrong", false],
  ["get /shop/a --user=robot:any", false],
  ["get /shop/a --user=ann:first", true],
  ["get /private/a --user=ann:first", false],
  ["put /shop/a 3 --user=ann:first", false],
  ["put /shop/own 3 --user=ann:first", true],
  ["user list --user=ann:first", false],
  ["user list --user=root:rööt", true],
  ["user get ann --user=root:rööt", true],
  ["role get staff --user=root:rööt", true],
  ["get /private/a --user=root:rööt", true],
] as const;

async function ask(address: string, line: string) {
  const { status, stdout } = await new Child("etcdctl", [`--endpoints=${address}`, ...line.split(" ")]).ended();
  return { isAnswered: status === 0, stdout };
}

async function snapshotAfter(lines: readonly string[]) {
  const { address } = await startEtcd();
  const path = join(temporaryDirectory(), "etcd.db");
  for (const line of lines) await run("etcdctl", [`--endpoints=${address}`, ...line.split(" ")]);
  const login = lines.includes("auth enable") ? ["--user=root:rööt"] : [];
  await run("etcdctl", [`--endpoints=${address}`, ...login, "snapshot", "save", path]);
  return { address, path };
}

async function startTarget() {
  const cluster = await newCluster();
  await cluster.startReplica();
  const { directory } = cluster;
  const client = await connect({ cluster: join(directory, "cluster.json"), key: join(directory, "admin.key") });
  onTestFinished(() => client.close());
  return { ...cluster, client, runImport: (path: string) => runHere("import", path, "--dir", directory, "--json") };
}

describe.runIf(hasPrograms("etcd", "etcdctl"))("an import", () => {
  test("keeps users, passwords, roles and authentication, also if it was interrupted", async () => {
    const real = await snapshotAfter([...SETUP, "auth enable"]);
    const { directory, client, runImport } = await startTarget();
    await client.submit({ type: "import-begin", snapshot: readFileSync(real.path).subarray(-32).toHex() });
    await client.submit(asRoot({ type: "add-role", role: "staff" }));
    await client.submit(asRoot({ type: "add-user", user: "robot", secret: null }));
    const { stdout } = await runImport(real.path);
    expect(JSON.parse(stdout)).toMatchObject({ keys: 2, users: 3, roles: 1, authEnabled: true });

    // The program itself serves, because its bundle must hold the thread that checks these passwords.
    const address = await reserveAddress();
    await startCommand("gateway", "--home", join(directory, "gateway-0"), "--listen", address);
    for (const [line, isAnswered] of QUESTIONS) {
      const expected = await ask(real.address, line);
      expect(expected.isAnswered, line).toBe(isAnswered);
      expect(await ask(address, line), line).toEqual(expected);
    }
  });

  test("leaves authentication off if etcd had it off", async () => {
    const { path } = await snapshotAfter(SETUP);
    const { runImport, startGateway } = await startTarget();
    expect(await runImport(path)).toMatchObject({ status: 0 });
    const { port } = await startGateway();
    expect(await ask(`127.0.0.1:${port}`, "user list")).toEqual({ isAnswered: true, stdout: "ann\nrobot\nroot\n" });
  });

  test("writes nothing if a name is too long, the cluster has users, or the party lacks a right", async () => {
    const { path } = await snapshotAfter(SETUP);
    const tooLong = await snapshotAfter([...SETUP, `role add ${"r".repeat(129)}`]);
    const { directory, client, runImport } = await startTarget();
    const expectRefusal = async (file: string, status: number, code: string) => {
      const ended = await runImport(file);
      expect([ended.status, ended.stdout + ended.stderr]).toEqual([status, expect.stringContaining(`"${code}"`)]);
      expect((await client.query(null)).result).toMatchObject({ importing: null, revision: 1 });
    };
    await expectRefusal(tooLong.path, 7, "SNAPSHOT_INVALID");
    await client.submit(asRoot({ type: "add-user", user: "root", secret: null }));
    await expectRefusal(path, 4, "NOT_EMPTY");

    const proposal = join(temporaryDirectory(), "grants.json");
    const parties = [{ name: "acme", keys: [client.publicKey.toHex()], prefixes: ["/"], rights: ["import"] }];
    writeFileSync(proposal, JSON.stringify({ number: 1, quotaBytes: 1e6, parties }));
    await runHere("grants", "approve", proposal, "--home", join(directory, "replica-0"), "--dir", directory);
    await expectRefusal(path, 4, "PERMISSION_DENIED");
  });
});
