/** @narses/mirror fetches the blocks of a cluster, verifies them and executes them again, without voting. */
export { fetchAgreedBlock } from "./fetch/agreed-block.ts";
export { codecOf } from "./fetch/codec.ts";
export { fetchBlock, fetchBlocks, fetchHead, isBlockUnavailable, type Head } from "./fetch/fetch-blocks.ts";
export type { Mirror, MirrorAnswer, MirrorListeners, MirrorQueryOptions } from "./follow/mirror-api.ts";
export { openMirror, startMirror, type MirrorOptions } from "./follow/open-mirror.ts";
export { operationsOf, reportOf, type OperationReport } from "./inspect/operations.ts";
export { pendingTimers, rowsUnder } from "./inspect/state-lists.ts";
export { Inspector } from "./inspect/inspector.ts";
export { openReplay, type ChainReplay, type Replay } from "./replay/replay.ts";
export { replayBefore } from "./replay/replay-before.ts";
export { saveBlock } from "./replay/save-block.ts";
export { verifyChain, type ChainOptions, type ChainReport } from "./verify/verify-chain.ts";
