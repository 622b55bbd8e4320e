/** Measures in counted time what a further donor costs a state transfer. */
import { setImmediate as turn } from "node:timers/promises";
import { NULL_DIGEST, replicaId, seqNum, type BlockHeader, type StateMessage } from "@narses/core";
import { hasher } from "@narses/crypto";
import { memoryStateStore } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { expect, test } from "vitest";
import { bytesRepeated, rateKept, THIRD_DONORS, type DonorLinks } from "../../../test/support/donors.ts";
import { bytesOf, createDonor, type DonorOptions } from "../src/transfer/donor.ts";
import { DonorState } from "../src/transfer/donors.ts";
import { Fetch } from "../src/transfer/fetch.ts";

const TICK_MS = 10;
const STORE = { hasher, bucketBits: 12 };
const seq = seqNum(8);
const state = await memoryStateStore(STORE);
state.splitPages?.(8_192);
for (let i = 0; i < 8_000; i++) state.put(`key ${i}`, new Uint8Array(i % 20 === 0 ? 9_000 : 3_000));
await state.checkpoint(seq);
const roots = { parent: NULL_DIGEST, batchDigest: NULL_DIGEST, bundleRoot: NULL_DIGEST, resultRoot: NULL_DIGEST };
const header: BlockHeader = { ...roots, seq, timestampMs: 0, stateRoot: state.root() };

function answerOf(links: DonorLinks, donor: number, message: StateMessage): StateMessage {
  if (message.type === "state-pages") return { ...message, pages: links.itemsOf(donor, message.pages) };
  return message.type === "state-nodes" ? { ...message, nodes: links.itemsOf(donor, message.nodes) } : message;
}

async function transfer(links: DonorLinks): Promise<number> {
  const run = { tick: 0, isDone: false, pages: [] as unknown[] };
  const coming = new Set<{ dueTick: number; source: DonorState; message: StateMessage }>();
  const sources = links.donors.map((_, id) => Object.assign(new DonorState(replicaId(id)), { connected: true }));
  const donors = sources.map((source) => {
    const send: DonorOptions["send"] = (_to, whole) => {
      const message = answerOf(links, source.replica, whole);
      const ms = links.send(source.replica, bytesOf(message), run.tick * TICK_MS);
      coming.add({ dueTick: run.tick + ms / TICK_MS, source, message });
      return true;
    };
    const blocks = { get: async () => ({ header }) };
    return createDonor({
      state,
      blocks,
      send,
      nowMs: () => 0,
      quarantined: () => false,
      stopped: () => false,
    } as never);
  });
  const fetch = new Fetch({
    target: { seq, root: blockHash(hasher, header), proof: [] },
    staging: await (await memoryStateStore(STORE)).stage(),
    hasher,
    sources,
    now: () => run.tick,
    send(to, request) {
      donors[to]?.request(replicaId(3), request as never);
      return true;
    },
    onWrongData: (_from, { detail }) => expect.fail(detail),
    onPage: async (id) => void run.pages.push(id),
    onDone: () => Object.assign(run, { isDone: true }),
    onFailed: (error) => expect.fail(String(error)),
  });
  while (!run.isDone) {
    fetch.tick();
    await turn();
    run.tick++;
    for (const answer of coming)
      if (answer.dueTick <= run.tick && coming.delete(answer)) fetch.message(answer.source, answer.message as never);
    for (const donor of donors) donor.tick();
  }
  expect([run.pages.length, new Set(run.pages).size]).toEqual([fetch.plan?.pagesTotal, fetch.plan?.pagesTotal]);
  return run.tick * TICK_MS;
}

test.each(THIRD_DONORS)("a transfer keeps four fifths of its rate beside a donor that %s", async (_, third) => {
  expect(await rateKept(transfer, third)).toBeGreaterThanOrEqual(0.8);
});

test.each([5, 20])("a transfer repeats few bytes on a shared link of %i Mbit/s", async (mbit) => {
  expect(await bytesRepeated(transfer, mbit)).toBeLessThan(0.05);
});
