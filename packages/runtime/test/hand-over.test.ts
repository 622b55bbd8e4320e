/** Tests when blocks count as handed over, and who may hand them over. */
import { Epochs } from "@narses/client";
import { epoch, replicaId } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { setImmediate as turn } from "node:timers/promises";
import { expect, test } from "vitest";
import { linkOf, own } from "../../execution/test/support/links.ts";
import { clusterOf, keyOf } from "../../execution/test/support/members.ts";
import { createBlockOffer } from "../src/epochs/block-offer.ts";
import { handOverBlocks } from "../src/epochs/hand-over-blocks.ts";
import { createHandOverCall, handOverSigningInput } from "../src/epochs/hand-over-call.ts";
import { silentLogger } from "../src/telemetry/log.ts";
import { newCounters } from "../src/telemetry/counters.ts";
import { BlockDonors } from "../src/transfer/block-donors.ts";
import { notHandedOver } from "../src/transfer/holdings.ts";

const keeper = (first: number) => ({ held: [{ first, last: 100 }], keepsFrom: 1, keepsAll: true });
const pruning = (first: number, keepsFrom = first) => ({ ...keeper(first), keepsFrom, keepsAll: false });

test.each([
  ["two members hold everything", [keeper(1), keeper(1), keeper(90)], []],
  ["one member claims everything, and may lie", [keeper(1), keeper(40), keeper(90)], [[1, 39, [1, 2]]]],
  ["the only member that keeps the old blocks has them", [keeper(1), pruning(50), pruning(50)], []],
  ["no member keeps the old blocks", [pruning(50), pruning(50), pruning(90, 50)], []],
  ["the holders will prune what another keeps for good", [pruning(1), pruning(1), keeper(90)], [[1, 89, [2]]]],
])("the blocks that are not handed over when %s", (_when, members, expected) => {
  const open = notHandedOver([{ first: 1, last: 100 }], members, 2);
  expect(open.map(({ first, last, fetchers }) => [first, last, fetchers])).toEqual(expected);
});

test("a member takes blocks only from a retired key that has signed for this member", async () => {
  const epochs = new Epochs(clusterOf(5));
  epochs.add(await linkOf(epochs.first, 16, { ...clusterOf(4), epoch: epoch(1) }, own(0, 1, 2, 3)));
  const { cluster, clusterId } = epochs.current;
  const requests = [{ seq: 7, offset: 0 }];
  const call = createHandOverCall(
    { self: replicaId(0), cluster, clusterId, epochs, verifyingKey },
    { backfill: { exchange: () => requests, refusedFrom: () => undefined }, pruner: { holdings: keeper(8) } },
  );
  const greeting = (replica: number, signer: number, member: number) => {
    const signed = handOverSigningInput(clusterId, cluster.replicas[member]?.networkKey ?? "");
    return { epoch: 0, replica, after: 1, signature: keyOf(`replica ${signer}`).sign(signed) };
  };
  const connection = { label: "leaver", send: () => true };
  for (const [params, code] of [
    [greeting(3, 3, 0), "UNAVAILABLE"],
    [greeting(9, 4, 0), "UNAVAILABLE"],
    [greeting(4, 3, 0), "SIGNATURE_INVALID"],
    [greeting(4, 4, 1), "SIGNATURE_INVALID"],
    [{ parts: [] }, "NOT_ALLOWED"],
  ] as const)
    expect(() => call(params, connection)).toThrow(expect.objectContaining({ code }));
  expect(call(greeting(4, 4, 0), connection)).toEqual({ holdings: keeper(8), requests, links: [] });
  expect(call({ parts: [] }, connection).requests).toEqual(requests);
});

test.each([256, 65_536])("a large block arrives in calls of %i bytes, although some are lost", async (callBytes) => {
  const block = Uint8Array.from({ length: 40 * callBytes }, (_, i) => i % 251);
  const parts = { blocks: { get: async () => ({ certificate: {} }) }, codec: { encodeBlock: () => block } };
  const offer = createBlockOffer(parts as never, { holdings: keeper(1) });
  const donors = new BlockDonors({ f: 1, send: () => false, counters: newCounters() });
  const seq = 2 ** 40;
  donors.want({ first: seq, last: seq });
  let calls = 0;
  for (let round = 0; round < 20; round++) {
    for (const packed of await offer.pack(donors.exchange("leaver", []), { bundleBytesMax: callBytes })) {
      expect(encodePayload({ parts: packed }).length).toBeLessThanOrEqual(callBytes);
      if (++calls % 13 !== 0) donors.exchange("leaver", packed);
    }
  }
  expect(Buffer.concat(donors.take(seq)?.parts ?? []).equals(block)).toBe(true);
});

const claim = (first: number, links: Uint8Array[] = []) => ({ holdings: keeper(first), requests: [], links });
const refusal = (code: string) => ({ code, message: "" });

test.each([
  ["stays if only one member claims its blocks", [claim(1), claim(9), claim(9), claim(9)], false],
  ["stays if the other members are silent", [claim(1)], false],
  ["stays after a forged link", [claim(1, [Uint8Array.of(1)]), claim(9)], false],
  ["stays while the members are not in the new epoch", Array(4).fill(refusal("UNAVAILABLE")), false],
  ["leaves when two members hold its blocks, whatever the others say", [claim(1), "garbage", claim(1)], true],
])("a removed replica %s", async (_what, answers, leaves) => {
  const epochs = new Epochs(clusterOf(5));
  epochs.add(await linkOf(epochs.first, 16, { ...clusterOf(4), epoch: epoch(1) }, own(0, 1, 2, 3)));
  let hasLeft = false;
  void handOverBlocks({
    epochs,
    epoch: 0,
    logger: silentLogger,
    signal: new AbortController().signal,
    timers: { set: () => undefined, clear: () => undefined },
    offer: { replica: replicaId(4), holdings: () => keeper(1), sign: () => new Uint8Array(64), pack: async () => [] },
    transport: {
      send: () => true,
      stop: async () => undefined,
      async start({ onReplica, onFrame }) {
        for (const [i, answer] of answers.entries()) {
          onReplica(replicaId(i), true);
          const result = { type: "call-result", id: i + 1, ok: true, value: encodePayload(answer) } as const;
          onFrame(replicaId(i), epochs.current.codec.encodeToClient(result));
        }
      },
    },
  }).then(() => (hasLeft = true));
  await turn();
  expect(hasLeft).toBe(leaves);
});
