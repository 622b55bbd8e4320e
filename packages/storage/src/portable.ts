/**
 * The parts of this package that run without LevelDB, for simulators and for code that must not load a native module.
 * They are the vote log and the superblock over any `FileSystem`, the state over any `PageBackend`, and the in-memory
 * stores.
 */
export type { File, FileSystem } from "./files/file-system.ts";
export { MemoryFileSystem, type DiskOperation } from "./files/memory-file-system.ts";
export { openVoteLog, SEGMENT_BYTES_MIN, type SegmentedVoteLog, type VoteLogOptions } from "./votes/vote-log.ts";
export { openStateOver, type AuthenticatedState } from "./state/state-store.ts";
export type { StateOptions } from "./state/options.ts";
export type { StateCheckpoint } from "./state/checkpoint.ts";
export { FetchPlan, isTop, type FetchPiece } from "./state/fetch-plan.ts";
export { entriesOf } from "./state/entries.ts";
export type { HashTree } from "./state/tree.ts";
export { tableEntries, treeOf } from "./snapshot/layout.ts";
export { firstDifferingKey } from "./state/proof.ts";
export type { StateStaging } from "./state/staging.ts";
export { STATE_VALUE_BYTES_MAX } from "./state/page.ts";
export type { BackendSnapshot, PageBackend, StateWrite } from "./state/backend.ts";
export { MemoryBackend } from "./state/memory-backend.ts";
export { memoryBlockStore, type MemoryBlockStore } from "./blocks/memory-block-store.ts";
export { createSuperblock, readSuperblock, superblockExists, updateSuperblock, type Superblock } from "./superblock.ts";
export { keyThatDiffers } from "./split/difference.ts";
export { bucketOfId, compareIds, type PageId } from "./split/names.ts";
export { idOf, PageOrder, pagesOf, placeOfId, readPage } from "./split/page-order.ts";
export { referencesIn } from "./split/references.ts";
export { replacingValue } from "./split/replace-value.ts";
export { SuperblockFile } from "./superblock-file.ts";
export { openPageLog } from "./page-log/page-log.ts";
export { snapshotInMemory } from "./snapshot/in-memory.ts";
