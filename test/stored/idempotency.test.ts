/** Stored idempotency keys, and the ids of a restored cluster, must keep their meaning. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, cursorText, loadCluster, logApp, silentLogger, startReplica, type EventCursor } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";

test("the sample knows the keys from before its restore, from its checkpoint, and from the blocks that it replays", async () => {
  const directory = temporaryDirectory();
  execFileSync("tar", ["xzf", join(import.meta.dirname, "idempotency-1.tar.gz"), "-C", directory]);
  const path = (name: string) => join(directory, "cluster", name);
  const listen = [`/ip4/127.0.0.1/tcp/${(await reservePorts(1))[0]}`];
  writeFileSync(path("replica-0/replica.json"), JSON.stringify({ replica: 0, listen }));
  const replica = await startReplica({ home: path("replica-0"), app: logApp, logger: silentLogger });
  onTestFinished(() => replica.stop());
  const cluster = { ...(await loadCluster(path("cluster.json"))), moved: { 0: listen } };
  await using client = await connect({ cluster, key: path("client.key") });
  const repeat = (name: string, i: number) => client.submit({ name, i }, { idempotencyKey: `${name} ${i}` });

  await expect(repeat("old", 1)).rejects.toHaveProperty("data.code", "ALREADY_EXECUTED");
  expect([await repeat("new", 1), await repeat("new", 20)]).toMatchObject([
    { result: 21, seq: 1 },
    { result: 40, seq: 20 },
  ]);
  const { value } = await (await client.subscribe({ from: 1 })).next();
  expect(cursorText(value as EventCursor)).toBe(`1:0@${client.epochs.clusterId.slice(0, 16)}`);
});
