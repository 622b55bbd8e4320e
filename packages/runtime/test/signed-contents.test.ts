/** Tests receipts and links that enough replicas have signed, but whose contents are incomplete or malformed. */
import { encodeNextEpoch, Epochs, verifyRangeReceipt, verifyReceipt, VIEWS_PER_EPOCH } from "@narses/client";
import {
  digest,
  epoch,
  fromHex,
  keyBounds,
  NULL_DIGEST,
  replicaId,
  seqNum,
  toHex,
  view,
  type BlockHeader,
  type StateProof,
} from "@narses/core";
import { hasher, merkleRoot } from "@narses/crypto";
import { memoryStateStore } from "@narses/storage";
import {
  addKey,
  APP_INDEX,
  APP_STATE_PREFIX,
  blockHash,
  encodePayload,
  encodeResult,
  epochKey,
  indexedKeys,
  resultLeaf,
} from "@narses/wire";
import { describe, expect, test } from "vitest";
import { failing } from "../../client/test/support/refusal.ts";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";

const tools = testCluster(4);
const { cluster, codec } = tools;
/** This byte begins neither a value nor a result. */
const MALFORMED = Uint8Array.of(0xc1);
const HEADER: BlockHeader = {
  seq: seqNum(128),
  parent: NULL_DIGEST,
  timestampMs: 1_000,
  batchDigest: NULL_DIGEST,
  bundleRoot: NULL_DIGEST,
  resultRoot: NULL_DIGEST,
  stateRoot: NULL_DIGEST,
};

function signedHeaderOf(stateRoot: BlockHeader["stateRoot"], signers: readonly number[]) {
  const header = { ...HEADER, stateRoot };
  return { header, checkpoints: signers.map((id) => tools.checkpoint(id, header.seq, blockHash(hasher, header))) };
}

describe("a range receipt", () => {
  const ENTRY = `${APP_STATE_PREFIX}key`;
  const VALUE = encodePayload("value");
  const range = { limit: 1 };

  /** Proves and reads a state whose index names one key. `edit` may change the proofs in between. */
  async function read(
    value: Uint8Array | undefined,
    edit?: (proofs: Map<string, StateProof>) => unknown,
  ): Promise<unknown> {
    const state = await memoryStateStore({ hasher, bucketBits: 6 });
    addKey(state, APP_INDEX, "key");
    if (value !== undefined) state.put(ENTRY, value);
    const signedHeader = signedHeaderOf(state.root(), [0, 1]);
    const proofs = new Map([[ENTRY, state.prove(ENTRY)]]);
    const get = (key: string): Uint8Array | undefined => {
      proofs.set(key, state.prove(key));
      return state.get(key);
    };
    indexedKeys({ get }, APP_INDEX, keyBounds(range));
    edit?.(proofs);
    return verifyRangeReceipt(codec.encodeRangeReceipt({ version: 1, ...signedHeader, range, proofs }), cluster)
      .entries;
  }

  test("needs a proof for each entry", async () => {
    expect(await read(VALUE)).toEqual([{ key: "key", value: "value" }]);
    await expect(read(VALUE, (proofs) => proofs.delete(ENTRY))).rejects.toThrow(failing("range-path"));
  });

  test("cannot hide its entries by claiming that the pages of the index are empty", async () => {
    const emptied = read(VALUE, (proofs) => {
      for (const [key, proof] of proofs) proofs.set(key, { ...proof, page: new Uint8Array(0) });
    });
    await expect(emptied).rejects.toThrow(failing("state-path"));
  });

  /** Proves the range in a state that has these entries and nothing else. */
  async function readRaw(own: typeof tools, entries: Readonly<Record<string, Uint8Array>>): Promise<unknown> {
    const state = await memoryStateStore({ hasher, bucketBits: 6 });
    for (const [key, value] of Object.entries(entries)) state.put(key, value);
    const header = { ...HEADER, stateRoot: state.root() };
    const checkpoints = [0, 1].map((id) => own.checkpoint(id, header.seq, blockHash(hasher, header)));
    const proofs = new Map(["i/a/0", ...Object.keys(entries)].map((key) => [key, state.prove(key)]));
    const bytes = own.codec.encodeRangeReceipt({ version: 1, header, checkpoints, range, proofs });
    return verifyRangeReceipt(bytes, own.cluster).entries;
  }

  test("cannot prove that a range is empty in a cluster without an index", async () => {
    const unordered = testCluster(4, { parameters: { orderedKeys: false } });
    await expect(readRaw(unordered, { [ENTRY]: VALUE })).rejects.toThrow(failing("range-path"));
  });

  test("is refused if the index leads to one node twice", async () => {
    const emptyLeaf = fromHex("01000000000000");
    const toNodeOne = "000000000001";
    const once = fromHex(`02000000000001${toNodeOne}`);
    expect(await readRaw(tools, { "i/a/0": once, "i/a/1": emptyLeaf })).toEqual([]);
    const twice = fromHex(`02000000000002${toNodeOne}00016100000001`);
    await expect(readRaw(tools, { "i/a/0": twice, "i/a/1": emptyLeaf })).rejects.toThrow(failing("range-path"));
  });

  test("is refused if the index names a key that has no value", async () => {
    await expect(read(undefined)).rejects.toThrow(failing("range-path"));
  });

  test("is refused if a value cannot be decoded", async () => {
    await expect(read(MALFORMED)).rejects.toThrow(failing("value-encoding"));
  });
});

test("a receipt is refused if its result cannot be decoded", () => {
  const bundle = tools.bundle([apply(1)]);
  const verify = (result: Uint8Array): unknown => {
    const results = [result];
    const header = { ...HEADER, resultRoot: digest(toHex(merkleRoot([resultLeaf(hasher, bundle.digest, results)]))) };
    const body = { type: "outcome", epoch: cluster.epoch, seq: header.seq, block: blockHash(hasher, header) } as const;
    const outcomes = [0, 1].map((id) => tools.sign({ ...body, sender: replicaId(id) }));
    const place = { leafIndex: 0, leafCount: 1, path: [], operation: 0 };
    return verifyReceipt({ version: 1, header, outcomes, bundle: bundle.bytes, results, ...place }, cluster).result;
  };
  const valid = encodeResult({ status: "ok", value: 1 });
  expect(verify(valid)).toEqual({ status: "ok", value: 1 });
  expect(() => verify(Uint8Array.of(...valid.subarray(0, 1), ...MALFORMED))).toThrow(failing("result-encoding"));
});

describe("a link", () => {
  /** Follows a link from block 128, whose state has this record of epoch 1. Returns the epoch that it leads to. */
  async function follow(record?: { readonly from: number; readonly epoch: number }): Promise<number> {
    const state = await memoryStateStore({ hasher, bucketBits: 6 });
    const key = epochKey(1);
    if (record !== undefined) {
      const config = { ...cluster, epoch: epoch(record.epoch) };
      state.put(key, encodeNextEpoch({ from: seqNum(record.from), firstView: view(VIEWS_PER_EPOCH), config }));
    }
    const link = codec.encodeEpochLink({ ...signedHeaderOf(state.root(), [0, 1, 2]), proof: state.prove(key) });
    return new Epochs(cluster).add(link).cluster.epoch;
  }

  test("from the last block of an epoch leads to the next epoch", async () => {
    expect(await follow({ from: 128, epoch: 1 })).toBe(1);
  });

  test.each([
    ["from a checkpoint before the reconfiguration", undefined],
    ["from a checkpoint between the reconfiguration and the end of the epoch", { from: 256, epoch: 1 }],
    ["whose configuration skips an epoch", { from: 128, epoch: 2 }],
  ])("%s is refused", async (_, record) => {
    await expect(follow(record)).rejects.toThrow(failing("sequence"));
  });
});
