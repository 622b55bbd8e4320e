/** Exports a tree, starts a real ZooKeeper from it, and compares what clients then see on both. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { OP } from "../../src/protocol/requests.ts";
import { OPEN_ACL } from "../../src/state-machine/acl.ts";
import { call, create, exists, getAcl, getChildren, getData, logIn, MODE, remove, setData } from "../support/calls.ts";
import { Client } from "../support/client.ts";
import { startGateway, startLoneReplica } from "../support/in-process.ts";
import { startZooKeeper } from "../support/servers.ts";

const QUIET = { write: () => true };
const run = (...args: string[]) =>
  runCommandLine(args, { stdout: QUIET, stderr: QUIET, env: {}, signal: new AbortController().signal });

test.runIf(hasPrograms("zookeeper-java"))("a tree moves to ZooKeeper and back with all its fields", async () => {
  const directory = await startLoneReplica();
  const ours = await Client.connect((await startGateway(directory, {}, { maxRequestBytes: 2_000_000 })).port);
  const long = `/${"é".repeat(300)}`;
  await ours.must(logIn("alice:secret"));
  await ours.must(
    ...[setData("/", "root"), create("/null", null), create("/large", "x".repeat(1_500_000))],
    ...[create("/alice", "1", 0, [[31, "auth", ""]]), setData("/alice", "2"), create(long), create(long + long)],
    ...[create("/locks"), create("/locks/n-", "", MODE.EPHEMERAL_SEQUENTIAL)],
    call(OP.CREATE_CONTAINER, "/container", { data: "" }, { acl: OPEN_ACL }, MODE.CONTAINER),
    create("/container/child"),
    // The numbers are the mode of a TTL node, and the two halves of its lifetime.
    call(OP.CREATE_TTL, "/ttl", { data: "" }, { acl: OPEN_ACL }, 5, 0, 1_000),
    create("/ttl/child"),
  );
  const data = join(temporaryDirectory(), "data");
  expect(await run("export", data, "--dir", temporaryDirectory())).toBe(3);
  // The client's session is still open.
  expect(await run("export", data, "--dir", directory)).toBe(7);
  expect(await run("export", data, "--dir", directory)).toBe(2);
  expect(readdirSync(data)).toEqual(["version-2"]);

  const port = await startZooKeeper(data, "-Djute.maxbuffer=2000000", "-Dznode.container.checkIntervalMs=100");
  const real = await Client.connect(port, { lastZxid: (await ours.send(exists("/"))).zxid });
  expect(await real.send(getData("/alice"))).toMatchObject({ error: -102 });
  await real.must(logIn("alice:secret"));
  const paths = ["/", "/null", "/large", "/alice", long, long + long, "/container", "/ttl"];
  const reads = paths.flatMap((path) => [getData(path), getAcl(path), getChildren(path)]);
  const seenBy = async (client: Client) => (await client.must(...reads)).map((reply) => ({ ...reply, zxid: 0 }));
  expect(await seenBy(real)).toEqual(await seenBy(ours));
  expect(await real.send(create("/locks/n-", "", MODE.SEQUENTIAL))).toMatchObject({ path: "/locks/n-0000000001" });
  await real.must(remove("/container/child"), remove("/ttl/child"), remove("/alice"));
  for (const gone of ["/locks/n-0000000000", "/container", "/ttl"])
    await eventually(async () => expect(await real.send(exists(gone))).toMatchObject({ error: -101 }));

  // The status 0 says that the large node was copied too.
  const again = await startLoneReplica();
  expect(await run("import", `127.0.0.1:${port}`, "--dir", again)).toBe(0);
  expect(await run("export", `${data}-again`, "--dir", again)).toBe(0);
});
