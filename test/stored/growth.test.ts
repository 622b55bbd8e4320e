/** Snapshots that were saved earlier verify, and replicas that had removed old blocks go on. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { verifySnapshot } from "@narses/host";
import { loadCluster, loadKeyFile, signingKeyFromSeed, silentLogger, startReplica } from "narses";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

/** As `make-growth.ts` printed it. */
const SAMPLES = [
  {
    name: "growth-1",
    seq: 144,
    stateRoot: "3f241ad9da880ab99e40c081c23506a1badd7f3aa215776c97a9bd9a7058b1bc",
    pruned: 131,
    head: 150,
  },
];

describe.each(SAMPLES)("the sample $name", ({ name, seq, stateRoot, pruned, head }) => {
  const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
  const home = join(directory, "cluster/replica-0");

  beforeAll(async () => {
    const { status, stderr } = spawnSync(
      "tar",
      ["xzf", fileURLToPath(new URL(`${name}.tar.gz`, import.meta.url)), "-C", directory],
      { encoding: "utf8" },
    );
    expect([status, stderr]).toEqual([0, ""]);
    const replica = JSON.parse(readFileSync(join(home, "replica.json"), "utf8")) as object;
    writeFileSync(
      join(home, "replica.json"),
      JSON.stringify({ ...replica, listen: [`/ip4/127.0.0.1/tcp/${String((await reservePorts(1))[0])}`] }),
    );
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  test("has a snapshot that verifies", async () => {
    expect(
      await verifySnapshot(
        join(directory, "state.snapshot"),
        await loadCluster(join(directory, "cluster/cluster.json")),
      ),
    ).toMatchObject({ seq, stateRoot, signers: [0] });
  });

  test("has a replica that knows which blocks it removed, and goes on", async () => {
    const replica = await startReplica({ home, app: rules, logger: silentLogger });
    try {
      expect(replica.status()).toMatchObject({ prunedSeq: pruned, blockGaps: [] });
      const client = await replica.client(signingKeyFromSeed(loadKeyFile(join(directory, "cluster/admin.key")).seed));
      expect((await client.submit({ put: "k0", value: "later" })).seq).toBe(head + 1);
      await expect(client.call(0, "block", { seq: pruned })).rejects.toMatchObject({
        code: "CALL_FAILED",
        data: { answer: { code: "BLOCKS_MISSING", prunedSeq: pruned } },
      });
      await client.close();
    } finally {
      await replica.stop();
    }
  });
});
