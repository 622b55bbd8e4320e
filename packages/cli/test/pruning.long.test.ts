/**
 * Tests `keepBlocks` on a small real cluster in which all replicas but one prune old blocks. Every command that needs
 * old blocks must report the pruning.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { StateMachine } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createCluster, startReplica, type CreatedCluster, type RunningReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { run } from "./run.ts";
import { withoutWaitingNote } from "./waiting-note.ts";
import { LONG_WAIT, until } from "../../../test/support/wait.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const directory = join(root, "cluster");
const receipt = join(root, "first.receipt");
const replicas: (RunningReplica | undefined)[] = [];
const ARCHIVE = 3;
let made: CreatedCluster;

const app: StateMachine = {
  apply: (op, { store }) => {
    store.put("last", op);
    return op;
  },
};

async function start(id: number): Promise<void> {
  replicas[id] = await startReplica({ home: made.homes[id] as string, app, logger: silentLogger });
}
async function stop(id: number): Promise<void> {
  await replicas[id]?.stop();
  replicas[id] = undefined;
}
const statusOf = (id: number): ReturnType<RunningReplica["status"]> => (replicas[id] as RunningReplica).status();

const head = (): number => Math.max(...[0, 1, 2].map((id) => statusOf(id).head.seq));

async function submitMany(count: number): Promise<void> {
  const client = await (replicas[0] as RunningReplica).client(signingKeyFromSeed(loadKeyFile(made.adminKeyPath).seed));
  for (let i = 0; i < count; i++) await client.submit(i);
  await client.close();
}

beforeAll(async () => {
  const [port = 0] = await reservePorts(4);
  made = await createCluster(directory, {
    port,
    parameters: { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 },
  });
  for (const [id, home] of made.homes.entries()) {
    const file = join(home, "replica.json");
    const replica = JSON.parse(readFileSync(file, "utf8")) as object;
    if (id !== ARCHIVE)
      writeFileSync(file, JSON.stringify({ ...replica, keepBlocks: { blocks: 10, archive: "none" } }));
  }
  await Promise.all([0, 1, 2, 3].map(start));
  // The first client's last reply is never acknowledged.
  expect(await run("submit", '"first"', "--dir", directory, "--receipt", receipt)).toMatchObject({ exit: 0 });
  await submitMany(90);
  await until(() => [0, 1, 2].every((id) => (statusOf(id).prunedSeq ?? 0) >= 64), LONG_WAIT);
});
afterAll(async () => {
  await Promise.all([0, 1, 2, 3].map(stop));
});

describe("a cluster whose replicas remove old blocks", () => {
  it("shows in its status which blocks each replica keeps", async () => {
    const { exit, out } = await run("status", "--dir", directory);
    expect([exit, out.match(/keeps blocks from \d+ on/g)?.length]).toEqual([0, 3]);
    expect(statusOf(ARCHIVE).prunedSeq).toBeUndefined();
  });

  it("verifies the whole chain from the replica that keeps all blocks, and the certified remainder from any other", async () => {
    const whole = await run("verify", "chain", "--dir", directory, "--json");
    expect([whole.exit, JSON.parse(whole.out)]).toEqual([
      0,
      expect.objectContaining({ valid: true, source: `replica ${ARCHIVE}` }),
    ]);
    const { prunedSeq = 0, head } = statusOf(1);
    const rest = await run("verify", "chain", "--dir", directory, "--from-replica", "1", "--json");
    expect([rest.exit, withoutWaitingNote(rest.err)]).toEqual([0, ""]);
    expect(JSON.parse(rest.out)).toMatchObject({
      pruned: prunedSeq,
      blocks: head.seq - prunedSeq,
      certified: { signers: [expect.any(Number), expect.any(Number)] },
    });
  });

  it("verifies a receipt for a pruned block, and says where that block can be found", async () => {
    expect(await run("verify", "receipt", receipt, "--dir", directory)).toMatchObject({ exit: 0 });
    const there = await run("verify", "chain", "--dir", directory, "--receipt", receipt, "--from-replica", "1");
    expect([there.exit, there.err]).toEqual([5, expect.stringContaining("ask a replica that keeps all")]);
    expect(await run("verify", "chain", "--dir", directory, "--receipt", receipt)).toMatchObject({ exit: 0 });
  });

  it("keeps its pruned state over a restart, and verifies from a stopped replica's disk", async () => {
    await stop(0);
    const { exit, out, err } = await run(
      "verify",
      "chain",
      "--dir",
      directory,
      "--data",
      join(made.homes[0] as string, "data"),
      "--json",
    );
    expect([exit, withoutWaitingNote(err)]).toEqual([0, ""]);
    const { pruned, certified } = JSON.parse(out) as {
      readonly pruned: number;
      readonly certified: { readonly signers: readonly number[] };
    };
    expect(pruned).toBeGreaterThanOrEqual(64);
    expect(certified.signers.length).toBeGreaterThanOrEqual(3);
    await start(0);
    expect(statusOf(0).prunedSeq).toBe(pruned);
  });

  it("readmits a replica whose missing blocks were pruned everywhere, which reports the gap and votes", async () => {
    await stop(ARCHIVE);
    const away = head();
    await submitMany(80);
    await until(() => [0, 1, 2].every((id) => (statusOf(id).prunedSeq ?? 0) > away), LONG_WAIT);
    await start(ARCHIVE);
    await until(() => statusOf(ARCHIVE).head.seq === head(), LONG_WAIT);
    expect(statusOf(ARCHIVE).lastTransfer).toMatchObject({ reason: "behind" });
    await until(() => statusOf(ARCHIVE).backfill?.lackedBy.length === 3, LONG_WAIT);
    expect((replicas[ARCHIVE] as RunningReplica).why().findings.join()).toContain(
      "3 connected peers (0, 1 and 2) no longer have them",
    );
    await stop(0); // its vote is needed now
    expect(await run("submit", '"and on"', "--dir", directory)).toMatchObject({ exit: 0 });
  });
});
