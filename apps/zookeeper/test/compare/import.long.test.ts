/** Imports the tree of a real ZooKeeper, and compares what clients then see on both. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { interrupted } from "@narses/cli";
import { expect, onTestFinished, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { OP } from "../../src/protocol/requests.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { call, create, exists, getAcl, getChildren, getData, logIn, MODE, remove, setData } from "../support/calls.ts";
import { Client, dial } from "../support/client.ts";
import { startGateway, startLoneReplica } from "../support/in-process.ts";
import { startZooKeeper } from "../support/servers.ts";

const MANY = Array.from({ length: 600 }, (_, index) => `/many/${index}`);

async function runImport(port: number, flags: readonly string[], signal = new AbortController().signal) {
  const printed = { stdout: "", stderr: "" };
  const stdout = { write: (text: string) => (printed.stdout += text) };
  const stderr = { write: (text: string) => (printed.stderr += text) };
  const status = await runCommandLine(["import", `127.0.0.1:${port}`, ...flags], { stdout, stderr, env: {}, signal });
  return { status, ...printed };
}

/** Returns the port of a proxy that calls `interrupt` in the middle of the walk over `MANY`, and awaits it. */
async function interruptingProxy(port: number, interrupt: (cut: () => void) => unknown): Promise<number> {
  const server = createServer((near) => {
    const far = dial(port);
    for (const socket of [near, far]) socket.on("error", () => undefined);
    near.pipe(far).pipe(near);
    const onData = (): void => {
      if (far.bytesRead <= 80_000) return;
      far.off("data", onData);
      near.unpipe(far);
      void Promise.resolve(interrupt(() => near.destroy())).then(() => near.pipe(far));
    };
    far.on("data", onData);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

async function fill(port: number): Promise<Client> {
  const [alice, bob] = [await Client.connect(port), await Client.connect(port)];
  await alice.must(logIn("alice:secret"));
  await bob.must(logIn("bob:secret"));
  await bob.must(create("/bob", "", 0, [[31, "auth", ""]]), create("/bob/below"));
  await bob.must(
    create("/hidden-digest", "", 0, [
      [31, "auth", ""],
      [1, "world", "anyone"],
    ]),
  );
  await alice.must(
    ...[setData("/", "root"), create("/null", null), create("/large", "x".repeat(1_000_000))],
    ...[
      create("/alice", "1", 0, [
        [31, "auth", ""],
        [1, "ip", "10.0.0.0/8"],
      ]),
      setData("/alice", "2"),
    ],
    ...[create("/queue"), create("/queue/n-", "", MODE.SEQUENTIAL), create("/queue/n-", "", MODE.SEQUENTIAL)],
    ...[remove("/queue/n-0000000000"), call(OP.SET_ACL, "/queue", { acl: OPEN_ACL }, 0)],
    ...[create("/locks"), create("/locks/n-", "", MODE.EPHEMERAL_SEQUENTIAL)],
    call(OP.CREATE_CONTAINER, "/container", { data: "" }, { acl: OPEN_ACL }, MODE.CONTAINER),
    ...["/many", ...MANY].map((path) => create(path, path)),
  );
  return alice;
}

test.skipIf(!hasPrograms("zookeeper-java"))(
  "an import survives interruptions, and keeps or reports every node",
  async () => {
    const [realPort, directory] = await Promise.all([startZooKeeper(), startLoneReplica()]);
    const real = await fill(realPort);
    writeFileSync(join(directory, "logins.txt"), "alice:secret\r\n");
    const flags = ["--dir", directory, "--login-file", join(directory, "logins.txt")];

    const incomplete = expect.stringContaining("Run the same command again");
    const cutting = await interruptingProxy(realPort, (cut) => cut());
    expect(await runImport(cutting, flags)).toMatchObject({ status: 5, stderr: incomplete });
    const stop = new AbortController();
    const stopping = await interruptingProxy(realPort, () => stop.abort(interrupted("SIGINT")));
    expect(await runImport(stopping, flags, stop.signal)).toMatchObject({ status: 130, stderr: incomplete });
    await expect(startGateway(directory)).rejects.toThrow("an import is in progress");

    const { status, stdout } = await runImport(realPort, flags);
    const { zxid: lastZxid } = await real.send(exists("/"));
    expect([status, stdout]).toEqual([
      7,
      expect.stringContaining("Imported 609 nodes, and left out 1 ephemeral node."),
    ]);
    expect(stdout).toContain('"/bob": its ACL forbids reading it');
    expect(stdout).toContain('"/hidden-digest": its ACL is shown only with the permission admin');
    expect(await runImport(realPort, flags)).toMatchObject({
      status: 4,
      stderr: expect.stringContaining("new cluster"),
    });

    const { port } = await startGateway(directory);
    const ours = await Client.connect(port, { lastZxid });
    expect(await ours.send(getData("/alice"))).toMatchObject({ error: -102 });
    await ours.must(logIn("alice:secret"));
    const paths = ["/null", "/large", "/alice", "/queue", "/queue/n-0000000001", "/container", "/many", ...MANY];
    const reads = paths.flatMap((path) => [getData(path), getAcl(path), getChildren(path)]);
    const seenBy = async (client: Client) => (await client.must(...reads)).map((reply) => ({ ...reply, zxid: 0 }));
    expect(await seenBy(ours)).toEqual(await seenBy(real));
    expect(await ours.send(getData("/"))).toMatchObject({ data: "root", stat: { version: 1 } });
    expect(await ours.send(exists("/locks/n-0000000000"))).toMatchObject({ error: -101 });
    const next = await ours.must(...["/queue/n-", "/locks/n-"].map((path) => create(path, "", MODE.SEQUENTIAL)));
    expect(next.map(({ path }) => path)).toEqual(["/queue/n-0000000002", "/locks/n-0000000001"]);
    expect(next[0]?.zxid).toBeGreaterThan(lastZxid);
  },
);

test.skipIf(!hasPrograms("zookeeper-java"))("an import fails if ZooKeeper is written to while it is read", async () => {
  const [realPort, directory] = await Promise.all([startZooKeeper(), startLoneReplica()]);
  const real = await Client.connect(realPort);
  await real.must(...["/many", ...MANY].map((path) => create(path, path)));
  const port = await interruptingProxy(realPort, () => real.must(setData("/many", "later")));
  const { status, stdout } = await runImport(port, ["--dir", directory, "--json"]);
  expect([status, JSON.parse(stdout)]).toMatchObject([7, { missed: 0, wasChanging: true }]);
});
