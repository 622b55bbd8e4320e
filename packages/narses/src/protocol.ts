/**
 * `narses/protocol` exposes how blocks, operations and results are encoded and hashed. Explorers, auditors and tests
 * need it, and most applications do not. It also loads in browsers.
 */
export {
  clientId,
  digest,
  NULL_DIGEST,
  originOf,
  requestId,
  seqNum,
  sessionNumber,
  SESSIONS_PER_ANCHOR,
  verdict,
  type Hasher,
  type Pbft,
  type Vote,
} from "@narses/core";
export { hasher, merkleRoot } from "@narses/crypto";
export {
  blockHash,
  createCodec,
  decodePayload,
  decodeResult,
  encodePayload,
  encodeResult,
  resultLeaves,
  type Codec,
  type Decoded,
  type OperationResult,
} from "@narses/wire";
