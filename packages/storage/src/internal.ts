/** What other packages of Narses need from this one. No release promises these names. */
export { peekAtDataDirectory, raiseDataFormat } from "./data-directory.ts";
export { openPageLog } from "./page-log/page-log.ts";
export { snapshotInMemory, type StateInMemory } from "./snapshot/in-memory.ts";
export { damageOf, isDamage } from "./errors.ts";
export { openAfterCrash } from "./level/copy.ts";
export { openRecords, type RecordStore } from "./records/record-store.ts";
export { openStateCopy } from "./state/level-state-store.ts";
export { freeBytesOf } from "./files/free-bytes.ts";
