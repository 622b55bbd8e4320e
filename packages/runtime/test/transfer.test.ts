/** Tests state transfer among full replicas, with empty disks, Byzantine and silent donors, crashes and divergence. */
import { seqNum, type StateMachine } from "@narses/core";
import { STATE_VALUE_BYTES_MAX } from "@narses/storage";
import { TAG } from "@narses/wire";
import { afterEach, describe, expect, test } from "vitest";
import { systemClock } from "../src/base/ticker.ts";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { until } from "../../../test/support/wait.ts";
import { InProcess, type Tamper, type TestClient } from "./support/cluster-in-process.ts";
import type { ReleaseName } from "../../../test/support/old-parameters.ts";

/** An operation that writes `blob` bytes under one key. */
interface Put {
  readonly key: string;
  readonly blob?: number;
}
const shelf: StateMachine<Put, string> = {
  apply({ key, blob = 8 }, { store, seq }) {
    store.put(key, new Uint8Array(blob).fill(seq));
    return key;
  },
};

let running: InProcess | undefined;
afterEach(async () => {
  await running?.stop();
  running = undefined;
});

function cluster(release: ReleaseName = "current"): InProcess {
  running = new InProcess(
    testCluster(4, { release, parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 } }),
    shelf as StateMachine,
  );
  running.bucketBits = 8;
  return running;
}

const puts = (prefix: string, count: number): ReturnType<typeof apply>[] =>
  Array.from({ length: count }, (_, i) => apply({ key: `${prefix} ${i}` }));
async function order(client: TestClient, prefix: string, batches: number): Promise<void> {
  for (let i = 0; i < batches; i++) await client.submit(puts(`${prefix} ${i}`, 20));
}

const status = (c: InProcess, id: number) => c.member(id).core.status();
/** Returns true if all replicas are at the same block, at slot `seq` or later. */
const agreed = (c: InProcess, seq: number): boolean => {
  const heads = [...c.members.keys()].map((id) => status(c, id).head);
  return heads.every((head) => head.seq >= seq) && new Set(heads.map(({ block }) => block)).size === 1;
};
const logged = (c: InProcess, id: number, part: string): boolean =>
  c.member(id).logger.lines.some(({ message }) => message.includes(part));
/** Correct donors are held back until this is true, because they could otherwise do all the work. */
const isLiarFound = (c: InProcess): boolean => c.members.has(3) && logged(c, 3, "replica 0 sent wrong data");
const isAnswer = (frame: Uint8Array): boolean =>
  [TAG.STATE_HEADER, TAG.STATE_NODES, TAG.STATE_PAGES].some((tag) => tag === frame[1]);

/** Waits for a replica's first transfer and returns its log fields. A later transfer overwrites `lastTransfer`. */
async function firstTransfer(c: InProcess, id: number) {
  const find = () => c.member(id).logger.lines.find(({ message }) => message.startsWith("state transfer done"));
  await until(`replica ${id} has taken over a state`, () => find() !== undefined);
  return find()?.fields ?? {};
}

describe("a replica with an empty disk", () => {
  test("fetches the state while batches keep committing, despite a Byzantine donor and a silent one", async () => {
    const c = cluster();
    for (const id of [0, 1, 2]) await c.start(id);
    const client = await c.client();
    await client.submit([apply({ key: "large", blob: STATE_VALUE_BYTES_MAX - 5 })]);
    await order(client, "before", 16);
    c.tamper = (from, to, frame) => {
      if (to !== 3 || !isAnswer(frame)) return frame;
      if (from === 1) return undefined;
      if (frame[1] !== TAG.STATE_PAGES) return frame;
      if (from !== 0) return isLiarFound(c) ? frame : undefined;
      const wrong = frame.slice();
      wrong[wrong.length - 1] = (wrong[wrong.length - 1] ?? 0) ^ 1;
      return wrong;
    };
    await c.start(3);
    const more = order(client, "meanwhile", 12);
    const { bytes } = await firstTransfer(c, 3);
    await more;
    await until("all agree", () => agreed(c, 29));
    const { counters, lastTransfer, transfer, halted } = status(c, 3);
    expect(lastTransfer).toMatchObject({ reason: "behind", difference: null });
    expect(lastTransfer?.seq).toBeGreaterThanOrEqual(16);
    expect(bytes).toBeGreaterThan(1 << 20);
    expect([transfer, halted]).toEqual([null, null]);
    expect(counters.rejected.STATE_INVALID).toBeGreaterThanOrEqual(1); // There is one rejection per target.
    expect(logged(c, 3, "replica 0 sent wrong data")).toBe(true);
    // Replica 3 votes now, so the cluster continues without one of the others.
    await until("its log is in the window", () => status(c, 3).engine.stableSeq >= 28);
    await c.member(2).core.stop();
    c.members.delete(2);
    await order(client, "after", 3);
    await until("all agree again", () => agreed(c, 32));
    // The transferred state survives a power cut.
    const stores = await c.crash(3, "power-cut");
    await c.start(3, { stores, mustExist: true });
    await order(client, "restarted", 1);
    await until("all agree after a restart", () => agreed(c, 33));
  });

  test.each([
    ["header", TAG.STATE_HEADER, 20],
    ["nodes", TAG.STATE_NODES, -1],
    ["page", TAG.STATE_PAGES, -3],
  ] as const)("rejects a wrong %s and reports its sender", async (_what, tag, at) => {
    const c = cluster();
    for (const id of [0, 1, 2]) await c.start(id);
    const client = await c.client();
    await order(client, "before", 12);
    c.tamper = (from, to, frame) => {
      if (to !== 3 || frame[1] !== tag) return frame;
      if (from !== 0) return isLiarFound(c) ? frame : undefined;
      const wrong = frame.slice();
      const place = at < 0 ? wrong.length + at : at;
      wrong[place] = (wrong[place] ?? 0) ^ 1;
      return wrong;
    };
    await c.start(3);
    await until("all agree", () => agreed(c, 12));
    expect(status(c, 3).lastTransfer?.reason).toBe("behind");
    expect(status(c, 3).counters.rejected.STATE_INVALID).toBe(1);
    expect(logged(c, 3, "replica 0 sent wrong data")).toBe(true);
    expect(status(c, 3).engine).toMatchObject({ view: 0, active: true });
  });

  test("can fetch the state from a replica that fetched it itself", async () => {
    const c = cluster();
    for (const id of [0, 1, 2]) await c.start(id);
    const client = await c.client();
    await order(client, "before", 12);
    await c.start(3);
    await until("replica 3 has taken over a state", () => status(c, 3).lastTransfer !== null);
    await until("replica 3 has caught up", () => agreed(c, 12));
    const seq = status(c, 3).durableSeq;
    await c.member(2).core.stop();
    c.members.delete(2);
    // From now on, only replica 3 serves state.
    c.tamper = (from, to, frame) => (to === 2 && from !== 3 && isAnswer(frame) ? undefined : frame);
    await c.start(2);
    await until("replica 2 has taken over a state", () => status(c, 2).lastTransfer !== null);
    expect(status(c, 2).lastTransfer?.seq).toBe(seq);
    await until("all agree", () => agreed(c, 12));
  });
});

test.each(["kill", "power-cut"] as const)(
  "after a %s during a transfer, staged pages are not fetched again",
  async (how) => {
    const c = cluster();
    for (const id of [0, 1, 2]) await c.start(id);
    const client = await c.client();
    await order(client, "before", 16);
    let chunks = 0;
    const pagesOnce: Tamper = (_from, to, frame) =>
      to === 3 && frame[1] === TAG.STATE_PAGES && ++chunks > 1 ? undefined : frame;
    c.tamper = pagesOnce;
    await c.start(3);
    await until("some pages are staged", () => (status(c, 3).transfer?.pagesHere ?? 0) >= 60 && chunks > 2);
    const before = status(c, 3).transfer;
    expect(before).toMatchObject({ reason: "behind", phase: "fetching" });
    expect(status(c, 3).halted).toContain("executes nothing");
    const stores = await c.crash(3, how);
    expect(stores.state.durableSeq).toBe(0);
    c.tamper = undefined;
    await c.start(3, { stores, mustExist: true });
    const { bytes } = await firstTransfer(c, 3);
    expect(logged(c, 3, "reusing the pages of an earlier state transfer")).toBe(true);
    expect(bytes).toBeLessThan(16 * 20 * 40 - 60 * 30);
    await until("all agree", () => agreed(c, 16));
  },
);

test("a disk that fills up freezes a transfer, which then finishes its checkpoint once there is space", async () => {
  const c = cluster();
  const disk = { directory: "/var/lib/replica", reserveBytes: 1_000, free: 1 << 20, freeBytes: () => disk.free };
  c.disks.set(3, disk);
  for (const id of [0, 1, 2]) await c.start(id);
  const client = await c.client();
  await order(client, "before", 16);
  // Only one piece is withheld, so one donor after another times out. Once all had, the transfer would change its target.
  let withheld: Uint8Array | undefined;
  c.tamper = (_from, to, frame) => {
    if (to !== 3 || frame[1] !== TAG.STATE_PAGES) return frame;
    withheld ??= frame;
    return Buffer.compare(frame, withheld) === 0 ? undefined : frame;
  };
  await c.start(3);
  await until("some pages are staged", () => (status(c, 3).transfer?.pagesHere ?? 0) > 0);
  disk.free = 17;
  await until("it is frozen", () => status(c, 3).disk?.frozenMs !== null);
  const { seq = 0, pagesHere } = status(c, 3).transfer ?? {};
  c.tamper = undefined; // From now on, no pages are dropped.
  await order(client, "meanwhile", 16); // The others move on, but hold the target checkpoint.
  expect(status(c, 3)).toMatchObject({ transfer: { seq, pagesHere, phase: "fetching" }, lastTransfer: null });
  expect(c.member(3).core.why().findings).toEqual([
    expect.stringContaining(
      "space on its disk: 17 B are free on the file system of /var/lib/replica, and the replica resumes when 2.0 KiB are free",
    ) as string,
    expect.stringMatching(
      /^the state after slot \d+ from its peers \(fetching, \d+ of \d+ pages are here\), because it is too far behind/,
    ) as string,
  ]);
  disk.free = 1 << 20;
  expect(await firstTransfer(c, 3)).toMatchObject({ seq });
  await until("all agree", () => agreed(c, 32));
  expect(status(c, 3).counters.diskFreezes).toBe(1);
});

test("a transfer switches to a later checkpoint when the donors have dropped its target", async () => {
  const c = cluster();
  for (const id of [0, 1, 2]) await c.start(id);
  const client = await c.client();
  await order(client, "before", 12);
  let open = false;
  c.tamper = (_from, to, frame) => (to === 3 && !open && frame[1] === TAG.STATE_PAGES ? undefined : frame);
  await c.start(3);
  await until("it asks for pages", () => status(c, 3).transfer?.phase === "fetching");
  const first = status(c, 3).transfer?.seq ?? 0;
  await order(client, "meanwhile", 16);
  // A donor holds the target only until it restarts.
  for (const id of [0, 1, 2]) await c.start(id, { stores: await c.crash(id, "kill"), mustExist: true });
  open = true;
  const { seq } = await firstTransfer(c, 3);
  expect(seq).toBeGreaterThan(first);
  expect(logged(c, 3, "goes on for checkpoint")).toBe(true);
  await until("all agree", () => agreed(c, 28));
});

describe("a diverged state", () => {
  /** Returns a state machine that writes two extra keys in its first operation. */
  const oddOnce = (): StateMachine => {
    let done = false;
    return {
      apply(op, context) {
        if (!done) {
          context.store.put("odd", 1);
          context.store.put("zz", 1);
        }
        done = true;
        return (shelf as StateMachine).apply(op, context);
      },
    };
  };

  async function diverging(release?: ReleaseName): Promise<{ c: InProcess; client: TestClient; open: () => void }> {
    const c = cluster(release);
    let open = false;
    c.tamper = (_from, to, frame) => (to === 3 && !open && isAnswer(frame) ? undefined : frame);
    for (const id of [0, 1, 2]) await c.start(id);
    await c.start(3, undefined, oddOnce());
    const client = await c.client();
    await order(client, "first", 5);
    await until("replica 3 has noticed", () => status(c, 3).halted !== null);
    return { c, client, open: () => void (open = true) };
  }

  test("is quarantined, so its replica neither executes nor answers while the others continue", async () => {
    const { c, client } = await diverging();
    expect(logged(c, 3, "DIVERGED")).toBe(true);
    const { head, transfer } = status(c, 3);
    await order(client, "on", 4);
    expect(status(c, 3).head).toEqual(head);
    expect(transfer).toMatchObject({ reason: "diverged", seq: 4 });
    client.send(3, client.bundle([apply({ key: "x" })]));
    await until("refusal", () =>
      client.received.some(
        ({ from, message }) => from === 3 && message.type === "refused" && message.code === "DIVERGED",
      ),
    );
    await expect(client.call(3, "app-query", { question: null })).rejects.toBeInstanceOf(Error);
    expect(await client.call(3, "status")).toMatchObject({ halted: expect.stringContaining("slot 4") as string });
  });

  test("that diverges again waits in quarantine for its next repair, and the replica logs the delay and advice", async () => {
    const c = cluster();
    for (const id of [0, 1, 2]) await c.start(id);
    // Stop the replica's clock from when it begins to wait until the test has inspected it.
    let heldMs: number | undefined;
    let looked = false;
    const waiting = (): boolean =>
      !looked && c.members.get(3)?.logger.lines.some(({ message }) => message.includes("DIVERGED AGAIN")) === true;
    c.clock = {
      ...systemClock,
      monotonicMs: () => (waiting() ? (heldMs ??= systemClock.monotonicMs()) : systemClock.monotonicMs()),
    };
    await c.start(3, undefined, {
      apply(op, context) {
        context.store.put("odd", context.seq);
        return (shelf as StateMachine).apply(op, context);
      },
    });
    const client = await c.client();
    await order(client, "wrong", 5);
    await until("it is repaired", () => status(c, 3).counters.repairs === 1);
    await order(client, "wrong again", 8);
    await until("it waits", () => status(c, 3).transfer?.phase === "waiting");
    expect(status(c, 3)).toMatchObject({
      transfer: { reason: "diverged", phase: "waiting", repairs: 2 },
      counters: { repairs: 1 },
    });
    expect(status(c, 3).transfer?.waitsMs).toBeLessThanOrEqual(1_000);
    expect(c.member(3).core.why().headline).toMatch(
      /is waiting for the next repair, which fetches the state after slot \d+ in 1 s: its state diverged again soon after 1 repair\./,
    );
    looked = true;
    await until("it is repaired again", () => status(c, 3).counters.repairs === 2);
  });

  // Since release 0.2, the extra key also changes a page of the index of ordered keys.
  test.each([
    ["current", 3],
    ["0.2", 3],
    ["0.1", 2],
  ] as const)(
    "is repaired from the others, page by page, and names the first key that differed (release %s)",
    async (release, pages) => {
      const { c, client, open } = await diverging(release);
      open();
      await until("replica 3 is repaired", () => status(c, 3).lastTransfer !== null);
      const { lastTransfer, halted } = status(c, 3);
      expect(lastTransfer).toMatchObject({ reason: "diverged", seq: 4, difference: { seq: 4, key: "a/odd", pages } });
      expect(lastTransfer?.difference?.header).toEqual(expect.arrayContaining(["stateRoot"]));
      expect(lastTransfer?.pages).toBe(pages); // The repair is incremental, so no other page was fetched.
      expect(halted).toBeNull();
      expect(logged(c, 3, "REPAIRED")).toBe(true);
      expect(logged(c, 3, 'differed in key "a/odd"')).toBe(true);
      await order(client, "after", 4);
      await until("all agree", () => agreed(c, 9));
      await until("its checkpoints are right again", () => status(c, 3).engine.stableSeq >= 8);
      expect(status(c, 0).counters.rejected.EQUIVOCATION).toBeUndefined();
    },
  );

  test("leaves none of its wrong blocks behind, even below a checkpoint that became stable without a comparison", async () => {
    const c = cluster();
    const seqOf = (frame: Uint8Array, at: number): number =>
      Number(new DataView(frame.buffer, frame.byteOffset).getBigUint64(at));
    let restarted = false;
    let open = false;
    c.tamper = (_from, to, frame) => {
      if (frame[1] === TAG.CHECKPOINT && !open && (to === 3 || seqOf(frame, 8) > 4)) return undefined;
      return frame[1] === TAG.STABLE && to === 3 && !restarted ? undefined : frame;
    };
    for (const id of [0, 1, 2]) await c.start(id);
    await c.start(3, undefined, oddOnce());
    await order(await c.client(), "first", 9);
    await until("replica 3 has made its wrong state durable twice", () => c.member(3).stores.state.durableSeq === 8);
    const stores = await c.crash(3, "kill");
    restarted = true;
    await c.start(3, { stores, mustExist: true });
    await until(
      "the first checkpoint is stable for it, as its state has passed it",
      () => status(c, 3).engine.stableSeq === 4,
    );
    expect(status(c, 3).halted).toBeNull();
    open = true;
    await until("replica 3 is repaired", () => status(c, 3).lastTransfer?.reason === "diverged");
    await until("it lacks no block", () => c.member(3).stores.blocks.gaps.length === 0 && agreed(c, 9));
    for (let seq = 1; seq <= 9; seq++) {
      const [right, own] = await Promise.all([0, 3].map((id) => c.member(id).stores.blocks.get(seqNum(seq))));
      expect(own?.header, `block ${seq}`).toEqual(right?.header);
    }
  });
});
