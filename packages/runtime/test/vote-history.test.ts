/** Tests how a start judges the vote log, the superblock and the marker, within an epoch and across epochs. */
import { VIEWS_PER_EPOCH } from "@narses/client";
import { digest, replicaId, view, type LogRecord, type Memory } from "@narses/core";
import {
  createSuperblock,
  MemoryFileSystem,
  openVoteLog,
  readSuperblock,
  SuperblockFile,
  updateSuperblock,
} from "@narses/storage/portable";
import { describe, expect, test } from "vitest";
import type { Mark } from "../src/vote-history/noted.ts";
import { openVoteHistory, type VoteHistoryOptions } from "../src/vote-history/open.ts";
import { recordingLogger } from "./support/fakes.ts";

const identity = { clusterId: digest("ab".repeat(32)), replica: replicaId(3) };
const codec = {
  encodeRecord: (record: object) => Buffer.from(JSON.stringify(record)),
  decodeRecord: (bytes: Uint8Array) => JSON.parse(Buffer.from(bytes).toString()) as LogRecord,
};
const OVERRUN = VIEWS_PER_EPOCH + 500;

class Crash extends Error {}

class Home {
  mark: Mark | undefined;
  #files = new MemoryFileSystem();
  #writesLeft = Infinity;

  constructor() {
    this.wipe();
  }

  wipe(): void {
    this.#files = new MemoryFileSystem();
    createSuperblock(this.#files, "/", {
      ...identity,
      instance: 0,
      initialized: false,
      votesLost: false,
      view: undefined,
    });
  }

  copy(): ReadonlyMap<string, Uint8Array> {
    return this.#files.contents();
  }

  restore(copy: ReadonlyMap<string, Uint8Array>): void {
    this.#files = new MemoryFileSystem({}, copy);
  }

  removeLog(epoch: number): void {
    this.restore(new Map([...this.copy()].filter(([path]) => !path.startsWith(`/votes-${epoch}/`))));
  }

  /** Leaves the notes as release 0.6 writes them. */
  forgetEpochs(): void {
    updateSuperblock(this.#files, "/", { ...readSuperblock(this.#files, "/"), epoch: undefined });
    this.mark &&= { ...this.mark, epoch: undefined };
  }

  /** Starts in an epoch, and then writes the records. A number stands for a view that the replica leaves. */
  async run(
    epoch: number,
    records: readonly (number | object)[] = [],
    options: Partial<VoteHistoryOptions> = {},
  ): Promise<Memory> {
    const files = new MemoryFileSystem(
      { fault: (operation) => (operation === "sync" && this.#dies() ? "EIO" : undefined) },
      this.copy(),
    );
    this.#files = files;
    const found = readSuperblock(files, "/");
    const block = { ...found, instance: found.instance + 1 };
    updateSuperblock(files, "/", block);
    const history = await openVoteHistory({
      current: { epoch, firstView: view(epoch * VIEWS_PER_EPOCH), sharedFrom: (epoch + 1) * VIEWS_PER_EPOCH },
      superblock: new SuperblockFile(files, "/", block),
      mark: this.mark,
      writeMark: (marking) => {
        if (this.#dies()) throw new Crash();
        this.mark = { path: "replica.voted", ...marking };
      },
      openLog: (mustExist) => openVoteLog({ directory: `/votes-${epoch}`, files, mustExist, segmentBytes: 1 << 16 }),
      setLogAside: () => Promise.resolve("elsewhere"),
      codec,
      nonce: digest("00".repeat(32)),
      replicas: 4,
      countsStarts: false,
      rejoin: false,
      logger: recordingLogger(),
      ...options,
    });
    history.onOpened();
    for (const record of records) {
      history.log.append(
        codec.encodeRecord(typeof record === "number" ? { type: "view-left", view: record } : record),
        undefined,
      );
      history.log.sync();
      if (typeof record === "number") history.noteView(view(record));
    }
    await history.log.close();
    return history.memory;
  }

  /** Starts in an epoch, and cuts the power at a durable write. Returns false if the start has fewer writes. */
  async crashes(epoch: number, atWrite: number): Promise<boolean> {
    this.#writesLeft = atWrite;
    await this.run(epoch).catch(() => undefined);
    const hasCrashed = this.#writesLeft < 0;
    this.#writesLeft = Infinity;
    this.#files = this.#files.crash(() => false);
    return hasCrashed;
  }

  #dies(): boolean {
    return --this.#writesLeft < 0;
  }
}

describe("within an epoch", () => {
  test("a superblock with a later view than the vote log shows that the log has lost its end", async () => {
    const home = new Home();
    await home.run(0, [{ type: "stable" }]);
    const log = [...home.copy()].filter(([path]) => path.startsWith("/votes-0/"));
    await home.run(0, [7]);
    home.restore(new Map([...home.copy(), ...log]));
    expect((await home.run(0, [{ type: "amnesia", view: 7 }])).lost).toEqual({ view: 7 });
    expect(await home.run(0)).not.toHaveProperty("lost");
  });

  test("a marker with a later view than the data directory exposes an old copy, and is only a lower bound", async () => {
    const home = new Home();
    await home.run(0, [3]);
    const copy = home.copy();
    expect(await home.run(0, [4])).toEqual(expect.objectContaining({ viewAtLeast: 3 }));
    home.restore(copy);
    const why = "its data directory is an old copy: it ends in view 3, but replica.voted records view 4";
    const found = await home.run(0, [{ type: "amnesia", floor: { view: 6, seq: 40 } }]);
    expect(found).toMatchObject({ viewAtLeast: 4, lost: { view: undefined, why } });
    // Once the log records the loss, later starts report no new loss, unless the log falls behind the marker again.
    home.mark = { path: "replica.voted", view: view(6) };
    expect(await home.run(0)).not.toHaveProperty("lost");
    home.mark = { path: "replica.voted", view: view(7) };
    expect((await home.run(0)).lost).toMatchObject({ view: undefined });
  });

  test("a marker with as many starts as the data directory exposes an old copy, even in the same view", async () => {
    const home = new Home();
    await home.run(0, [], { countsStarts: true });
    expect(await home.run(0, [], { countsStarts: true })).not.toHaveProperty("lost");
    const copy = home.copy();
    await home.run(0, [], { countsStarts: true });
    home.restore(copy);
    expect(await home.run(0, [], { countsStarts: true })).toMatchObject({
      lost: { why: "its data directory is an old copy: it was started 2 times, but replica.voted records 3 starts" },
    });
  });

  test("after a lost data directory, the marker still bounds the view, and never decreases", async () => {
    const home = new Home();
    await home.run(0, [5]);
    home.wipe();
    const found = await home.run(0, [{ type: "amnesia" }], { rejoin: true });
    expect(found).toMatchObject({ viewAtLeast: 5, lost: { view: undefined } });
    // A restart before the floor is known does not look like an old copy, because the log records the amnesia.
    const again = await home.run(0, [4]);
    expect([again.viewAtLeast, again.lost, home.mark?.view]).toEqual([5, undefined, 5]);
  });

  test("a restart in a view of more than 32 bits keeps the vote history", async () => {
    const home = new Home();
    await home.run(4_096, [2 ** 32 + 1]);
    expect(await home.run(4_096)).not.toHaveProperty("lost");
    home.removeLog(4_096);
    expect((await home.run(4_096)).lost).toEqual({ view: 2 ** 32 + 1 });
  });

  test("the marker names its epoch only once the next epoch may have its view too", async () => {
    const home = new Home();
    await home.run(0, [VIEWS_PER_EPOCH - 1]);
    await home.run(1, [2 * VIEWS_PER_EPOCH - 1]);
    expect(home.mark?.epoch).toBeUndefined();
    await home.run(1, [2 * VIEWS_PER_EPOCH]);
    expect(home.mark?.epoch).toBe(1);
  });
});

describe.each([VIEWS_PER_EPOCH, OVERRUN, 3 * VIEWS_PER_EPOCH])("after an epoch that has reached view %i", (last) => {
  async function aged(): Promise<Home> {
    const home = new Home();
    await home.run(0, [last]);
    return home;
  }

  test("the next two epochs begin without a loss, and survive a restart", async () => {
    const home = await aged();
    for (const epoch of [1, 2]) {
      const first = epoch * VIEWS_PER_EPOCH;
      for (const records of [[], [first + 1], []]) expect(await home.run(epoch, records)).not.toHaveProperty("lost");
      expect(home.mark).toMatchObject({ epoch, view: first + 1 });
    }
  });

  test("a log that is lost in the next epoch is noticed, with the view of that epoch", async () => {
    const home = await aged();
    await home.run(1, [VIEWS_PER_EPOCH + 2]);
    home.removeLog(1);
    expect(await home.run(1)).toMatchObject({ viewAtLeast: VIEWS_PER_EPOCH + 2, lost: { view: VIEWS_PER_EPOCH + 2 } });
  });

  test.each([0, 1])(
    "an old copy from that epoch is noticed in epoch %i, although its view is not lower",
    async (epoch) => {
      const home = await aged();
      const copy = home.copy();
      await home.run(1);
      home.restore(copy);
      expect((await home.run(epoch)).lost).toMatchObject({ view: undefined });
      expect(home.mark).toMatchObject({ epoch: 1, view: VIEWS_PER_EPOCH });
    },
  );

  test("a disk that is lost before the next epoch costs no vote of that epoch", async () => {
    const home = await aged();
    home.wipe();
    expect(await home.run(1, [], { rejoin: true })).not.toHaveProperty("lost");
  });

  test("a power cut at any write of the switch loses no vote history", async () => {
    let write = 0;
    for (; ; write++) {
      const home = await aged();
      if (!(await home.crashes(1, write))) break;
      expect(await home.run(1), `write ${write}`).not.toHaveProperty("lost");
    }
    expect(write).toBeGreaterThan(12);
  });

  test("a power cut at any write of the first start after release 0.6 never misplaces the marker", async () => {
    let write = 0;
    for (; ; write++) {
      const home = await aged();
      home.forgetEpochs();
      if (!(await home.crashes(0, write))) break;
      const hasEpoch = readSuperblock(new MemoryFileSystem({}, home.copy()), "/").epoch !== undefined;
      // Notes without an epoch are corrected by the host, which has the old log as proof.
      if (!hasEpoch) await home.run(0);
      expect(await home.run(1), `write ${write}`).not.toHaveProperty("lost");
    }
    expect(write).toBeGreaterThan(8);
  });
});

test("a marker without an epoch that is ahead of an old copy is not taken for one of the copy's epoch", async () => {
  const home = new Home();
  await home.run(0, [3]);
  const copy = home.copy();
  await home.run(1, [VIEWS_PER_EPOCH + 1]);
  home.restore(copy);
  // A replica that is still in the old epoch shows it a higher view than the marker has.
  for (const epoch of [0, 1]) expect((await home.run(epoch, [OVERRUN])).lost).toMatchObject({ view: undefined });
});
