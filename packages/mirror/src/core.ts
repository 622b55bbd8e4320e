/** The mirror without files or sockets, for a simulator. */
export { RunningMirror } from "./follow/mirror.ts";
export { operationsOf, reportOf, type OperationReport } from "./inspect/operations.ts";
export { SAVED_BLOCK_FILES } from "./replay/saved-files.ts";
