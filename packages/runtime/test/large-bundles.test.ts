/**
 * Tests large bundles in a cluster of full replicas. Clients send them to every replica, the primary names them by
 * digest, and a replica that lacks one fetches it.
 */
import type { Bundle, StateMachine } from "@narses/core";
import { afterEach, describe, expect, test } from "vitest";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { InProcess, type TestClient } from "./support/cluster-in-process.ts";

let running: InProcess | undefined;
afterEach(async () => {
  await running?.stop();
  running = undefined;
});

const length: StateMachine = { apply: (op) => (op as string).length };
const LARGE = "x".repeat(65_536);

async function cluster(
  parameters: NonNullable<Parameters<typeof testCluster>[1]>["parameters"] = {},
): Promise<InProcess> {
  running = new InProcess(testCluster(4, { parameters }), length);
  await running.startAll();
  return running;
}

const counters = (c: InProcess, id: number) => c.member(id).core.status().counters;
const agreed = (c: InProcess, seq: number): boolean => {
  const heads = [...c.members.values()].map(({ core }) => core.status().head);
  return heads.every((head) => head.seq >= seq) && new Set(heads.map(({ block }) => block)).size === 1;
};
const views = (c: InProcess): readonly number[] => [...c.members.values()].map(({ core }) => core.status().engine.view);
/** Returns a client that every replica knows, so that every replica replies to it. */
async function known(c: InProcess): Promise<TestClient> {
  const client = await c.client();
  for (const { id } of c.tools.cluster.replicas)
    await client.call(id, "session", { client: client.bundle([apply("")], 1).client });
  return client;
}
const large = (client: TestClient, rid: number): Bundle => client.bundle([apply(LARGE)], rid);

describe("large bundles", () => {
  test("go to all replicas, so the primary sends only digests, a fortieth of the bytes, and no replica fetches", async () => {
    const c = await cluster({ statusIntervalTicks: 1_000, proposalDelayTicksMax: 0 });
    const client = await known(c);
    const before = counters(c, 0).bytesSent;
    for (let rid = 1; rid <= 4; rid++) {
      const bundle = large(client, rid);
      for (const to of [1, 2, 3]) client.send(to, bundle);
      await until("the backups hold it", () => [1, 2, 3].every((id) => counters(c, id).bundlesAdmitted >= rid));
      expect((await client.order(bundle, [0])).values).toEqual([LARGE.length]);
    }
    await until("all heads agree", () => agreed(c, 4));
    expect(counters(c, 0).sent).toMatchObject({ "pre-prepare": 0, "compact-pre-prepare": 12 });
    expect(counters(c, 0).bytesSent - before).toBeLessThan((4 * 3 * LARGE.length) / 40);
    expect([1, 2, 3].map((id) => counters(c, id).sent["fetch-bundles"])).toEqual([0, 0, 0]);
    expect([1, 2, 3].map((id) => counters(c, id).sent.forward)).toEqual([0, 0, 0]);
  });

  test("a backup that lacks one fetches it, votes and executes, even if only the primary has it", async () => {
    const c = await cluster({ statusIntervalTicks: 1_000 });
    const client = await known(c);
    const bundle = large(client, 1);
    for (const to of [0, 1, 2]) client.send(to, bundle);
    await until("all heads agree", () => agreed(c, 1));
    expect(counters(c, 3)).toMatchObject({ bundlesFetched: 1, bundlesAdmitted: 0 });
    client.send(0, large(client, 2));
    await until("all heads agree", () => agreed(c, 2));
    expect([1, 2, 3].map((id) => counters(c, id).bundlesFetched)).toEqual(
      [1, 1, 2].map((fetched, i) => (i === 2 ? fetched : 1)),
    );
    expect(views(c)).toEqual([0, 0, 0, 0]);
  });

  test("a backup catches up without a view change when the primary withholds a bundle from it", async () => {
    const c = await cluster();
    c.tamper = (from, to, frame) => {
      const decoded = c.tools.codec.decodePeer(frame);
      return from === 0 &&
        to === 3 &&
        decoded.ok &&
        (decoded.value.type === "forward" || decoded.value.type === "pre-prepare")
        ? undefined
        : frame;
    };
    const client = await known(c);
    const bundle = large(client, 1);
    for (const to of [0, 1, 2]) client.send(to, bundle);
    await until("all heads agree", () => agreed(c, 1));
    expect(views(c)).toEqual([0, 0, 0, 0]);
  });

  test("a primary that names a bundle nobody has is replaced, and the next primary orders the pending requests", async () => {
    const c = await cluster({ requestTimeoutTicks: 20, disconnectTimeoutTicks: 10 });
    const { codec } = c.tools;
    /** The findings of replica 1, captured each time it fetches a bundle, because it soon leaves the view. */
    const waited: string[] = [];
    c.tamper = (from, _to, frame) => {
      const decoded = codec.decodePeer(frame);
      if (from === 1 && decoded.ok && decoded.value.type === "fetch-bundles")
        waited.push(...c.member(1).core.why().findings);
      if (from !== 0 || !decoded.ok) return frame;
      if (decoded.value.type === "forward" || decoded.value.type === "pre-prepare") return undefined;
      if (decoded.value.type !== "compact-pre-prepare") return frame;
      const nobodys = c.tools.bundle([apply("never sent")]);
      const batch = c.tools.batch([nobodys], decoded.value.timestampMs);
      const signed = c.tools.prePrepare(decoded.value.signed.body.seq, batch.digest);
      return codec.encodePeer({
        type: "compact-pre-prepare",
        signed,
        timestampMs: batch.timestampMs,
        bundles: [nobodys.digest],
      });
    };
    const client = await known(c);
    const bundle = large(client, 1);
    for (const to of [0, 1, 2, 3]) client.send(to, bundle);
    await until("the backups have executed it in a later view", () =>
      [1, 2, 3].every((id) => c.member(id).core.status().head.seq >= 1 && (views(c)[id] ?? 0) >= 1),
    );
    await until("the client has its answer", () => client.answerTo(bundle) !== undefined);
    expect(waited).toContainEqual(expect.stringMatching(/^1 of 1 large bundles that the proposal for slot 1 names/));
    // A replica drops the proposal of the old view at its next tick.
    for (const id of [1, 2, 3])
      await eventually(() =>
        expect(c.member(id).core.status()).toMatchObject({ proposalsAwaited: [], proposalsAwaitedBytes: 0 }),
      );
  });

  test("one that no client signed is not prepared, and blames the primary that named it", async () => {
    const c = await cluster({ requestTimeoutTicks: 1_000 });
    const good = c.tools.bundle([apply(LARGE)]);
    const bytes = good.bytes.slice();
    bytes[bytes.length - 1] = (bytes.at(-1) ?? 0) ^ 1;
    const decoded = c.tools.codec.decodeBundle(bytes);
    if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
    const forged = decoded.value;
    const { codec } = c.tools;
    // The primary names the forgery instead of its real proposal. It sends the forgery, in place of its STATUS, to each
    // replica that asked for it.
    c.tamper = (from, to, frame) => {
      const sent = codec.decodePeer(frame);
      if (from !== 0 || !sent.ok) return frame;
      if (sent.value.type === "status") return counters(c, to).sent["fetch-bundles"] > 0 ? forged.bytes : frame;
      if (sent.value.type !== "compact-pre-prepare") return undefined;
      const batch = c.tools.batch([forged], sent.value.timestampMs);
      return codec.encodePeer({
        type: "compact-pre-prepare",
        signed: c.tools.prePrepare(1, batch.digest),
        timestampMs: batch.timestampMs,
        bundles: [forged.digest],
      });
    };
    const client = await known(c);
    client.send(0, large(client, 1));
    await until("the view is left", () => c.member(1).core.status().engine.view === 1);
    // The backups that see the forgery first can end the view before the last one has fetched it.
    const backups = [1, 2, 3].map((id) => counters(c, id));
    expect(backups.map(({ rejected }) => rejected.BATCH_INVALID)).toContain(1);
    expect(backups.map(({ slotsExecuted }) => slotsExecuted)).toEqual([0, 0, 0]);
  });

  test("a replica killed after its vote has the payload in its log", async () => {
    const c = await cluster();
    const client = await known(c);
    await client.order(large(client, 1));
    await until("all heads agree", () => agreed(c, 1));
    const stores = await c.crash(2, "power-cut");
    await c.start(2, { stores, mustExist: true });
    await until("it has executed it again", () => agreed(c, 1));
    expect((await client.order(large(client, 2), [0, 1, 2])).values).toEqual([LARGE.length]);
  });

  test("a fetched and prepared bundle is logged in full, so the next primary can propose it after all lose power", async () => {
    const c = await cluster({ requestTimeoutTicks: 200, disconnectTimeoutTicks: 10, viewChangeTimeoutTicks: 20 });
    // Nothing is decided in view 0, either before or after the power cut.
    c.tamper = (_from, _to, frame) => {
      const decoded = c.tools.codec.decodePeer(frame);
      return decoded.ok &&
        decoded.value.type === "votes" &&
        decoded.value.signed.body.votes.some(({ phase, view }) => phase === "commit" && view === 0)
        ? undefined
        : frame;
    };
    const client = await known(c);
    client.send(0, large(client, 1));
    await until("the backups fetched it and made it durable", () =>
      [1, 2, 3].every((id) => counters(c, id).bundlesFetched === 1 && counters(c, id).records >= 2),
    );
    const stores = await Promise.all([0, 1, 2, 3].map((id) => c.crash(id, "power-cut")));
    for (const id of [1, 2, 3]) await c.start(id, { stores: stores[id] as (typeof stores)[number], mustExist: true });
    await until("all heads agree", () => agreed(c, 1));
    expect([1, 2, 3].map((id) => counters(c, id).operationsExecuted)).toEqual([1, 1, 1]);
    expect(Math.min(...views(c))).toBeGreaterThan(0);
  });
});

test("a bundle that was ordered too early is relayed at once when it returns, so it cannot frame the primary", async () => {
  const c = await cluster({ statusIntervalTicks: 10_000, requestTimeoutTicks: 100_000 });
  const client = await known(c);
  const early = c.tools.bundle([apply("x".repeat(4_000))], { ridFirst: 5, ackLow: 0, fifo: true });
  for (const times of [1, 2, 3]) {
    client.send(1, early);
    await until("the backup has admitted it", () => counters(c, 1).bundlesAdmitted === times);
    expect(counters(c, 1).sent.forward).toBe(times);
    const isSettled = () => [0, 1].every((id) => c.member(id).core.status().engine.executedSeq === times);
    await until("it is ordered", isSettled);
  }
});
