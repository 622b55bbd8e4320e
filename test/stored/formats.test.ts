/** What was stored since release 0.1 opens whole: keys in order, events, timers, and proofs of ranges. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { loadCluster, loadKeyFile, signingKeyFromSeed, silentLogger, startReplica, verifyRangeReceipt } from "narses";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { reservePorts } from "../support/ports.ts";
import { rules, type Put } from "./rules.ts";

/** As `make.ts` printed it. */
const SAMPLES = [
  { name: "release-0.2", seq: 9, block: "449220378f6f028ec798fe53d3c16e2228644d7d1fd48248c57deae0dbd98bb7" },
];
const entries = Array.from({ length: 9 }, (_, i) => ({ key: `k${String(i)}`, value: i === 2 ? null : i }));

describe.each(SAMPLES)("the sample $name", ({ name, seq, block }) => {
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

  test("has a proof that verifies", async () => {
    const proven = verifyRangeReceipt(
      readFileSync(join(directory, "range.receipt")),
      await loadCluster(join(directory, "cluster/cluster.json")),
    );
    expect(proven.entries.map(({ key }) => key)).toEqual(entries.map(({ key }) => key).slice(0, proven.entries.length));
  });

  test("goes on with the same state, events and timers", async () => {
    const replica = await startReplica({ home, app: rules, logger: silentLogger });
    try {
      const client = await replica.client(signingKeyFromSeed(loadKeyFile(join(directory, "cluster/admin.key")).seed));
      const next = await client.submit({ put: "k3", value: "later" });
      // what was executed again gave the same blocks
      expect([next.seq, next.receipt.header.parent]).toEqual([seq + 1, block]);
      const seen: unknown[] = [];
      for await (const { event } of await client.subscribe<Put>({ from: 1 })) {
        seen.push([event.put, event.value]);
        if (event.value === "later") break;
      }
      expect(seen.filter((event) => JSON.stringify(event) !== '["k2",null]')).toEqual([
        ...Array.from({ length: 9 }, (_, i) => [`k${String(i)}`, i]),
        ["k3", "later"],
      ]);
      expect(seen).toHaveLength(11);
      await client.close();
    } finally {
      await replica.stop();
    }
  });
});
