/** Tests that a block's batch and results must fit its header, offline and after f + 1 replicas agreed on its hash. */
import { digest, NULL_DIGEST, requestId, toHex, type Block } from "@narses/core";
import { hasher, merkleRoot } from "@narses/crypto";
import { blockHash, encodeResult, resultLeaves } from "@narses/wire";
import { expect, test } from "vitest";
import { verifyBlock } from "../src/verify/block.ts";
import { acceptBlock } from "../src/verify/verifier.ts";
import { FakeCluster, keyOf } from "./support/fake-cluster.ts";
import { failing } from "./support/refusal.ts";

const cluster = new FakeCluster();
const { codec, config } = cluster;
const operations = [{ kind: "apply", payload: Uint8Array.of(1) }] as const;
const bundle = codec.makeBundle({ key: keyOf("client"), session: 0, ridFirst: requestId(1), ackLow: 0, operations });
const genesis = cluster.blocks[0] as Block;
const block = cluster.makeBlock([bundle]);
const agreed = { seq: 1, hash: blockHash(hasher, block.header) };
const RESULT = encodeResult({ status: "ok", value: "forged" });

/** Returns the block with other results and their root. Its commit certificate covers neither. */
function withResults(results: Block["results"]): Block {
  const resultRoot = digest(toHex(merkleRoot(resultLeaves(hasher, { ...block, results }, false))));
  return { ...block, results, header: { ...block.header, resultRoot } };
}

const verify = (given: Block): unknown => verifyBlock(given, given.header.parent, config).signers;

test.each([
  ["a time", { timestampMs: 1 }, undefined],
  ["the root of some results", { resultRoot: block.header.resultRoot }, undefined],
  ["a batch", { batchDigest: block.header.batchDigest }, block.batch],
])("a genesis block cannot have %s", (_, fields, batch) => {
  expect(() => verify({ ...genesis, batch, header: { ...genesis.header, ...fields } })).toThrow(failing("genesis"));
});

test("the error for a wrong number of results names the bundle", () => {
  expect(() => verify(withResults([[RESULT, RESULT]]))).toThrow("bundle 0 has 2 results for 1 operations");
});

test("only the results of the timers may follow those of the bundles", () => {
  expect(verify(withResults([[RESULT], [RESULT]]))).toEqual([0, 1, 2]);
  expect(() => verify(withResults([[RESULT], [RESULT], [RESULT]]))).toThrow(failing("result-count"));
});

test("the agreed block is accepted only for its own slot", () => {
  expect(acceptBlock(block, agreed)).toEqual({ block, hash: agreed.hash });
  expect(() => acceptBlock(block, { ...agreed, seq: 2 })).toThrow(failing("contradiction"));
});

test.each<[string, Partial<Block>]>([
  ["another state root", { header: { ...block.header, stateRoot: NULL_DIGEST } }],
  ["another batch of the same bundles", { batch: codec.makeBatch(config.epoch, 999, [bundle]) }],
  ["another result", { results: [[RESULT]] }],
])("a copy of the agreed block with %s is refused", (_, fields) => {
  expect(() => acceptBlock({ ...block, ...fields }, agreed)).toThrow(failing("contradiction"));
});

test("a block that lacks results is refused even if its hash is the agreed one", () => {
  const lacking = withResults([]);
  const hash = blockHash(hasher, lacking.header);
  expect(() => acceptBlock(lacking, { seq: 1, hash })).toThrow(failing("contradiction"));
});
