/**
 * @narses/storage: a replica's vote log (write-ahead log), authenticated state and blocks, and the lock on their
 * directory. Each store has an on-disk and an in-memory implementation.
 */
export {
  lockDataDirectory,
  peekAtDataDirectory,
  voteLogName,
  type DataDirectory,
  type Identity,
} from "./data-directory.ts";
export { makeSyncedDirectory, replaceFile, writeSynced } from "./files/durable.ts";
export type { File, FileSystem } from "./files/file-system.ts";
export { MemoryFileSystem, type DiskOperation, type MemoryFileSystemOptions } from "./files/memory-file-system.ts";
export { nodeFileSystem } from "./files/node-file-system.ts";

export {
  APPEND_BYTES_MAX,
  LOG_BYTES_MAX_DEFAULT,
  openVoteLog,
  SEGMENT_BYTES_DEFAULT,
  SEGMENT_BYTES_MIN,
  type SegmentedVoteLog,
  type VoteLogOptions,
} from "./votes/vote-log.ts";
export { lsnOf } from "./votes/record.ts";
export { memoryVoteLog, type MemoryVoteLog } from "./votes/memory-vote-log.ts";

export {
  CACHE_BYTES_DEFAULT,
  CACHE_BYTES_MIN,
  KEYS_LIMIT_MAX,
  memoryStateStore,
  type AuthenticatedState,
  type MemoryState,
} from "./state/state-store.ts";
export type { StateOptions } from "./state/options.ts";
export {
  openStateAsStored,
  openStateCopy,
  openStateStore,
  requireRoomToOpen,
  type StateStoreOptions,
} from "./state/level-state-store.ts";
export { CHECKPOINTS_IN_FLIGHT_MAX, CHECKPOINTS_KEPT, type StateCheckpoint } from "./state/checkpoint.ts";
export {
  BUCKET_BITS_DEFAULT,
  BUCKET_BITS_MAX,
  BUCKET_BITS_MIN,
  STATE_PAGE_BYTES_MAX,
  STATE_VALUE_BYTES_MAX,
  withValue,
} from "./state/page.ts";
export { bucketOf, STATE_KEY_BYTES_MAX } from "./state/state-key.ts";
export { differingBuckets, firstDifferingKey, verifyProof, type ProofVerdict, type StateProof } from "./state/proof.ts";
export type { StateAnchor } from "./state/anchor.ts";
export { FetchPlan, isTop, type FetchPiece, type FetchPlanOptions } from "./state/fetch-plan.ts";
export type { StateStaging } from "./state/staging.ts";
export { tableEntries, treeOf, type CertifiedRoot } from "./snapshot/layout.ts";
export { createSnapshotFile, type SnapshotContent, type SnapshotWriter } from "./snapshot/file-writer.ts";
export { openSnapshotFile, type SnapshotFile } from "./snapshot/file-reader.ts";
export type { SnapshotPage } from "./split/page-order.ts";
export type { HashTree, TreeNodes } from "./state/tree.ts";

export type { BlockCodec } from "./blocks/block-value.ts";
export { BLOCKS_WAITING_BYTES_MAX, openBlockStore, type BlockStoreOptions } from "./blocks/level-block-store.ts";
export { memoryBlockStore, type MemoryBlockStore } from "./blocks/memory-block-store.ts";

export { salvageBlocks } from "./blocks/salvage-blocks.ts";
export { scrubFiles } from "./level/guard.ts";
export { salvageFiles } from "./level/salvage.ts";
export { scrubBlocks, scrubPages } from "./scrub.ts";
export { stageAllPages } from "./state/level-backend.ts";
export { snapshotInMemory, type StateInMemory } from "./snapshot/in-memory.ts";
export { damageOf, isDamage } from "./errors.ts";
export { openAfterCrash } from "./level/copy.ts";
export { openRecords, type RecordStore } from "./records/record-store.ts";
export { freeBytesOf } from "./files/free-bytes.ts";
