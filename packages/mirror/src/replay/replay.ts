/**
 * Replays a chain, from genesis or from a snapshot, and checks that every block gives the same results and
 * state root. The commit certificates prove the order and the replay proves the outcome, so no replica has to be trusted.
 */
import { mkdirSync, readdirSync } from "node:fs";
import { NarsesError, view, type Block, type ClusterConfig, type StateMachine } from "@narses/core";
import { Epochs, verifySnapshotHead, type Membership, type OperationPlace } from "@narses/client";
import { hasher } from "@narses/crypto";
import {
  AbandonedInChain,
  checkAppVersion,
  createExecutor,
  type ExecutedSlot,
  type Executor,
  type Head,
} from "@narses/execution";
import { openHeads, silentLogger as logger } from "@narses/runtime";
import {
  memoryBlockStore,
  memoryStateStore,
  openStateStore,
  snapshotInMemory,
  type AuthenticatedState,
  type StateOptions,
} from "@narses/storage";
import { blockHash } from "@narses/wire";
import { requireSame } from "./difference.ts";

/** Executes the blocks of a chain in order. `openReplay` creates it. */
export interface Replay {
  /**
   * Executes the next block.
   * @throws NarsesError RECEIPT_INVALID when the outcome differs from the block's header.
   */
  execute(block: Block): Promise<void>;
  /**
   * Returns the operations that were skipped because the operators abandoned them.
   * @throws NarsesError RECEIPT_INVALID if the blocks so far record no signed decision for one of them.
   */
  abandoned(): readonly OperationPlace[];
  /** Stops the replay and frees its state. */
  close(): Promise<void>;
}

export class ChainReplay implements Replay {
  /** The block after which the replay has begun. */
  readonly start: Head;
  readonly state: AuthenticatedState;
  readonly #epochs: Epochs;
  readonly #app: StateMachine;
  readonly #inChain: AbandonedInChain;
  #executing: { readonly epoch: Membership; readonly executor: Executor } | undefined;

  constructor(epochs: Epochs, app: StateMachine, state: AuthenticatedState, start: Head) {
    this.start = start;
    this.#epochs = epochs;
    this.#app = app;
    this.state = state;
    this.#inChain = new AbandonedInChain(epochs);
  }

  /** The block after which the state is what it is now. */
  get head(): Head {
    return this.#executing?.executor.head ?? this.start;
  }

  async execute(block: Block): Promise<void> {
    const { seq } = block.header;
    if (seq < this.start.header.seq) return;
    if (seq === this.start.header.seq) return requireSame(block, { ...block, header: this.start.header });
    await this.next(block);
  }

  /** Executes the block after `head`, and returns what the executor knows about it. */
  async next(block: Block): Promise<ExecutedSlot> {
    const { seq, batchDigest: digest } = block.header;
    const { epoch, executor } = this.#executorFor(seq);
    if (seq !== executor.head.header.seq + 1) throw missingBlocks(executor.head.header.seq, seq);
    this.#inChain.next(block);
    const executed = executor.execute(seq, block.batch, { view: view(0), seq, digest, commits: [] });
    requireSame(block, executed.block);
    // This lets the state drop what it keeps about its changes.
    if (seq % epoch.cluster.parameters.checkpointInterval === 0) await this.state.checkpoint(seq);
    await this.state.writeEarly?.();
    return executed;
  }

  abandoned(): readonly OperationPlace[] {
    this.#inChain.requireApproved();
    return this.#inChain.skipped;
  }

  close(): Promise<void> {
    return this.state.close();
  }

  /** Each epoch has its own limits and may have its own rules. */
  #executorFor(seq: number): { readonly epoch: Membership; readonly executor: Executor } {
    const epoch = this.#epochs.at(seq);
    if (this.#executing?.epoch === epoch) return this.#executing;
    const parts = { state: this.state, app: this.#app, hasher, logger, epoch, intercept: this.#inChain.intercept };
    checkAppVersion(parts.state, parts.app, epoch.cluster);
    const { head } = this;
    this.#executing = { epoch, executor: createExecutor({ ...parts, parameters: epoch.cluster.parameters, head }) };
    return this.#executing;
  }
}

function missingBlocks(head: number, next: number): NarsesError {
  const message = `the replay has the state after block ${head}, but the next block is ${next}; use a later snapshot, or a chain that begins earlier`;
  return new NarsesError("BLOCKS_MISSING", message, { first: head + 1, last: next - 1 });
}

/** The directory is checked first, because even opening a state can change it. */
async function newStateIn(directory: string, layout: StateOptions): Promise<AuthenticatedState> {
  mkdirSync(directory, { recursive: true });
  if (readdirSync(directory).length > 0)
    throw new NarsesError("DATA_DIR_FOREIGN", `${directory} is not empty; pass an empty \`dir\``, { path: directory });
  return openStateStore({ ...layout, directory });
}

/**
 * Opens a replay, whose first block must be genesis (block 0). The caller must close it. The state is in memory, unless
 * `dir` names an empty directory for it, which the caller may remove after closing.
 * @throws NarsesError DATA_DIR_FOREIGN if `dir` is not empty.
 */
export async function openReplay(
  cluster: ClusterConfig,
  app: StateMachine,
  { dir }: { readonly dir?: string | undefined } = {},
): Promise<Replay> {
  const epochs = new Epochs(cluster);
  const layout = { hasher, bucketBits: cluster.parameters.stateBits };
  return replayFromGenesis(epochs, app, await (dir === undefined ? memoryStateStore(layout) : newStateIn(dir, layout)));
}

/** The replay owns the empty state, which is closed even if this fails. */
export async function replayFromGenesis(
  epochs: Epochs,
  app: StateMachine,
  state: AuthenticatedState,
): Promise<ChainReplay> {
  try {
    const parts = { epochs, app, state, blocks: memoryBlockStore(), hasher, logger };
    const { genesis } = await openHeads({ ...epochs.first, ...parts, mustExist: false });
    return new ChainReplay(epochs, app, state, genesis);
  } catch (error) {
    await state.close();
    throw error;
  }
}

/** Opens a replay that executes the blocks after a snapshot. It verifies the snapshot, and skips earlier blocks. */
export async function openReplayAfter(
  snapshot: string,
  cluster: ClusterConfig,
  app: StateMachine,
): Promise<ChainReplay> {
  const { state, header } = await snapshotInMemory(snapshot, hasher, (head) => verifySnapshotHead(head, cluster));
  return new ChainReplay(new Epochs(cluster), app, state, { header, hash: blockHash(hasher, header) });
}
