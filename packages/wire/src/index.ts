/** Bytes ↔ messages: fixed binary layouts, digests and signing inputs, msgpack payloads, strict validation. */
export { createCodec, createPaxosCodec, createRaftCodec, type Codec } from "./codec.ts";
export type { CodecOptions } from "./binary/context.ts";
export { operationOf, type BundleParts } from "./client/bundle.ts";
export type { SignedParts } from "./binary/envelope.ts";
export type { Decoded } from "./binary/malformed.ts";
export { clusterId } from "./cluster-id.ts";
export { canonicalJson } from "./binary/canonical-json.ts";
export { clientIdOf } from "./client/client-id.ts";
export { blockHash } from "./stored/block-header.ts";
export { encodedResultLeaf, hasResultsOf, resultLeaf } from "./client/results.ts";
export { itemised, resultLeaves, resultTreeOf } from "./stored/result-leaves.ts";
export { excerptLeaf, type OperationTree } from "./client/operation-tree.ts";
export { decodeOwnPayload, decodePart, decodePayload, encodePayload } from "./msgpack/payload.ts";
export { PAYLOAD_LIMITS, type PayloadLimits } from "./msgpack/payload-rules.ts";
export { APP_STATE_PREFIX } from "./stored/state-receipt.ts";
export { epochKey, restrictedEpochKey, type EpochLink } from "./stored/epoch-link.ts";
export { addKey, APP_INDEX, indexedKeys, INDEX_PREFIX, removeKey } from "./key-index/key-index.ts";
export {
  asRepeated,
  decodeResult,
  encodeResult,
  EVENTS_PER_OPERATION_MAX,
  eventsOf,
  withEvents,
  type OperationResult,
  hasFailed,
  isNotExecuted,
  isRepeated,
} from "./client/result.ts";
export { CALL_RESULT_BYTES_MAX } from "./client/client-frames.ts";
export { needsSingleReplies } from "./client/single-reply.ts";
export {
  BUNDLE_BYTES_MIN,
  METHOD_BYTES_MAX,
  OPERATION_ENTRY_BYTES,
  REFUSAL_CODE_BYTES_MAX,
  REFUSAL_DETAIL_BYTES_MAX,
  RESULT_BYTES_MAX,
  RESULTS_BYTES_MAX,
} from "./limits.ts";
export { DOMAIN } from "./binary/domains.ts";
export { BLOCK_VERSION, PROTOCOL_VERSION, RECEIPT_VERSION, RECORD_VERSION, TAG } from "./binary/tags.ts";
