/** Session records that name a party must keep their meaning, because they decide which session a block evicts. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { namedTestKey } from "@narses/crypto";
import { silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { partyRules } from "./rules.ts";

/** As `make-parties.ts` printed it. */
const HEAD = { seq: 21, stateRoot: "aa4ad7956946ccfcacbcb1b9b6cc28ebcaebe8c4746bc1b0274fc5b8dc4bd67a" };

test("the sample parties-1 executes its last blocks to the same state, and admits the same keys", async () => {
  const directory = temporaryDirectory();
  execFileSync("tar", ["xzf", join(import.meta.dirname, "parties-1.tar.gz"), "-C", directory]);
  const home = join(directory, "cluster/replica-0");
  const listen = [`/ip4/127.0.0.1/tcp/${(await reservePorts(1))[0]}`];
  writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, listen }));
  const replica = await startReplica({ home, app: partyRules, logger: silentLogger });
  onTestFinished(() => replica.stop());
  expect(replica.status().durableSeq).toBe(16);
  await eventually(() => expect(replica.status().head).toMatchObject(HEAD));

  const submitAs = async (name: string) => {
    await using client = await replica.client(namedTestKey(name));
    return await client.submit("nobody");
  };
  expect(await submitAs("Bäckerei 1")).toMatchObject({ seq: HEAD.seq + 1 });
  await expect(submitAs("acme 0")).rejects.toMatchObject({ code: "ACCESS_DENIED" });
});
