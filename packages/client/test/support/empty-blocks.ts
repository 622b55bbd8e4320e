/** Makes blocks without a batch, which a feed accepts by their hash. */
import { NULL_DIGEST, seqNum, toHex, type Block, type Digest } from "@narses/core";
import { merkleRoot } from "@narses/crypto";

const EMPTY = toHex(merkleRoot([])) as Digest;
const HASHES = { parent: EMPTY, batchDigest: NULL_DIGEST, bundleRoot: EMPTY, resultRoot: EMPTY, stateRoot: EMPTY };

export const blockAt = (seq: number): Block => ({
  header: { ...HASHES, seq: seqNum(seq), timestampMs: 0 },
  batch: undefined,
  results: [],
  certificate: undefined,
});
