/** A restore that is interrupted at any point can be repeated, and no replica treats a partial restore as complete. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { fromHex, seqNum, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { lockDataDirectory, memoryStateStore, openStateStore, tableEntries } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { beforeAll, describe, expect, test } from "vitest";
import { CONFIG_KEY } from "../../execution/src/state/state-keys.ts";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { restoreCluster, restoreHome } from "../src/backup/new-cluster.ts";
import { saveSnapshot, type SnapshotInfo } from "../src/backup/save.ts";
import type { StateSource } from "../src/backup/source.ts";
import { startReplica } from "../src/start/start.ts";
import { silentLogger } from "../../runtime/src/telemetry/log.ts";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { makeHomes } from "../../runtime/test/support/cluster-in-process.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const tools = testCluster(4);
const root = suiteDirectory();
const file = join(root, "one.snapshot");
const KEYS = 3_000;
const app: StateMachine = { apply: (op) => op };
let saved: SnapshotInfo;
let source: StateSource;

beforeAll(async () => {
  const state = await memoryStateStore({ hasher });
  state.put(CONFIG_KEY, fromHex(tools.clusterId));
  for (let i = 0; i < KEYS; i++) state.put(`a/${i}`, Uint8Array.of(i >>> 8, i));
  state.put("s/somebody", Uint8Array.of(1));
  await state.checkpoint(seqNum(5));
  const [checkpoint] = state.checkpoints;
  if (checkpoint === undefined) throw new TypeError("no checkpoint");
  const header = { ...genesisHeader(checkpoint.root), seq: seqNum(5) };
  const checkpoints = [0, 1, 3].map((id) => tools.checkpoint(id, 5, blockHash(hasher, header)));
  source = {
    name: "the test",
    head: tools.codec.encodeSnapshotHead({ header, checkpoints, bits: checkpoint.nodes.bits }),
    table: async () => tableEntries(checkpoint.nodes).entries,
    async *pages(tree) {
      for (let bucket = 0; bucket < 2 ** tree.bits; bucket++)
        if (tree.hasPage(bucket)) yield { bytes: await checkpoint.page(bucket) };
    },
    close: async () => undefined,
  };
  saved = await saveSnapshot(file, source, tools.cluster);
});

/** Restores into `home`, and leaves a copy of it as it was at each of some moments. */
async function withCopies(home: string): Promise<readonly string[]> {
  const copies: string[] = [];
  await restoreHome(home, file, {
    onProgress: ({ pages }) => {
      if (pages % 500 !== 1) return;
      copies.push(`${home}-${pages}`);
      cpSync(home, `${home}-${pages}`, { recursive: true });
    },
  });
  expect(copies.length).toBeGreaterThan(4);
  return copies;
}

describe("an interrupted restore", () => {
  test("of a member can be repeated, and marks the votes as lost from the very start", async () => {
    const { homes, remove } = await makeHomes(tools);
    const home = homes[2] as string;
    for (const copy of [...(await withCopies(home)), home]) {
      const lock = await lockDataDirectory(join(copy, "data"), {
        clusterId: tools.clusterId,
        replica: tools.cluster.replicas[2]?.id as never,
      });
      expect([lock.votesLost, lock.initialized]).toEqual([true, false]);
      await lock.release();
      expect(await restoreHome(copy, file)).toMatchObject({ as: "member", seq: 5, pages: saved.pages });
      const state = await openStateStore({ directory: join(copy, "data/state"), hasher });
      expect([state.fresh, (await state.stage()).staged.size]).toEqual([true, saved.pages]);
      await state.close();
    }
    await remove();
  });

  test("of a new cluster can be repeated, gives the same genesis state, and blocks any start until then", async () => {
    const made = await restoreCluster(join(root, "new"), file, {
      cluster: tools.cluster,
      reason: "a test",
      port: 7_100,
    });
    const home = made.homes[0] as string;
    const copies = await withCopies(home);
    const roots = new Set<string>();
    for (const [i, copy] of [...copies, home].entries()) {
      if (i < copies.length)
        await expect(startReplica({ home: copy, app, logger: silentLogger })).rejects.toMatchObject({
          code: "CONFIG_INVALID",
        });
      const restored = await restoreHome(copy, file);
      if (restored.as === "genesis") roots.add(restored.stateRoot);
      const state = await openStateStore({ directory: join(copy, "data/state"), hasher });
      expect([state.durableSeq, state.get("s/somebody"), state.get(`a/${KEYS - 1}`)?.length]).toEqual([
        0,
        undefined,
        2,
      ]);
      expect(state.root()).toBe([...roots][0]);
      await state.close();
    }
    expect(roots.size).toBe(1);
  });
});

describe("a snapshot is not saved", () => {
  const refused = (changes: Partial<StateSource>): Promise<unknown> =>
    saveSnapshot(join(root, "none.snapshot"), { ...source, ...changes }, tools.cluster);

  test("if the replica gives anything but the certified state", async () => {
    const { header, checkpoints, bits } = (
      tools.codec.decodeSnapshotHead(source.head) as {
        readonly value: Parameters<typeof tools.codec.encodeSnapshotHead>[0];
      }
    ).value;
    const head = (changes: object): Uint8Array =>
      tools.codec.encodeSnapshotHead({ header, checkpoints, bits, ...changes });
    const table = await source.table();
    await expect(refused({ head: head({ checkpoints: checkpoints.slice(1) }) })).rejects.toThrow(
      /2 replicas have signed the snapshot, but 3 are needed/,
    );
    await expect(
      refused({ head: head({ checkpoints: [checkpoints[0], checkpoints[0], checkpoints[1]] }) }),
    ).rejects.toThrow(/senders must ascend/);
    await expect(refused({ head: head({ header: { ...header, stateRoot: header.parent } }) })).rejects.toThrow(
      /checkpoint-block/,
    );
    await expect(refused({ table: async () => table.slice(36) })).rejects.toMatchObject({
      code: "SNAPSHOT_INVALID",
      data: { part: "table" },
    });
    await expect(
      refused({
        pages: () =>
          (async function* () {
            yield { bytes: Uint8Array.of(1) };
          })(),
      }),
    ).rejects.toThrow(/does not match the certified hash/);
    await expect(refused({ pages: () => (async function* () {})() })).rejects.toHaveProperty(
      "code",
      "SNAPSHOT_INVALID",
    );
    // nothing of the others is left in its way
    await expect(saveSnapshot(join(root, "none.snapshot"), source, tools.cluster)).resolves.toMatchObject({ seq: 5 });
  });
});
