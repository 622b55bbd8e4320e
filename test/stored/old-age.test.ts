/** The home of an old replica must keep opening, with its superblock of format 4 and its session numbers above 2^53. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { nodeFileSystem } from "@narses/storage";
import { readSuperblock } from "@narses/storage/portable";
import { silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { readMark } from "../../packages/host/src/home/voted-marker.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { rules } from "./rules.ts";

/** As `make-old-age.ts` printed it. */
const SAMPLE = {
  clusterId: "47155f372227289e8c94e8131d7493c415b690ca38d6bafebbf404a4e69eff4a",
  head: { seq: 2 ** 33 + 29, stateRoot: "28ce98b88291c0bd14b62f29ec071187b39c8cbb3a4132855e0d4b7824fa601c" },
};

test("the sample old-age-1 keeps its view and epoch, and executes its last blocks to the same state", async () => {
  const directory = temporaryDirectory();
  execFileSync("tar", ["xzf", fileURLToPath(new URL("old-age-1.tar.gz", import.meta.url)), "-C", directory]);
  const home = join(directory, "cluster/replica-0");
  const superblock = readSuperblock(nodeFileSystem, join(home, "data"));
  const noted = { view: 2 ** 33 + 3, epoch: 1 };
  expect([readFileSync(join(home, "data/superblock"))[7], superblock]).toMatchObject([4, noted]);
  expect(await readMark({ home, self: superblock.replica, clusterId: superblock.clusterId })).toMatchObject(noted);

  const listen = [`/ip4/127.0.0.1/tcp/${String((await reservePorts(1))[0])}`];
  writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, listen }));
  const replica = await startReplica({ home, app: rules, logger: silentLogger });
  onTestFinished(() => replica.stop());
  expect(replica.status().durableSeq).toBe(2 ** 33 + 16);
  // The new term begins with an empty block.
  const head = { ...SAMPLE.head, seq: SAMPLE.head.seq + 1 };
  await eventually(() => expect(replica.status()).toMatchObject({ ...SAMPLE, head }));
});
