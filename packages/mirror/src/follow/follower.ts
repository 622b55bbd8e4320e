/** Keeps a mirror's state up to date: it executes the agreed blocks, and installs a snapshot where blocks are gone. */
import { NarsesError, originOf, toHex, type Application, type BlockHeader, type Logger } from "@narses/core";
import { BlockFeed, requestCheckpoint, Signal, type AgreedBlock, type AppClient, type Timers } from "@narses/client";
import { hasher } from "@narses/crypto";
import { CONFIG_KEY, type ExecutedSlot } from "@narses/execution";
import { genesisHeader, openHeads } from "@narses/runtime";
import { memoryBlockStore, type AuthenticatedState } from "@narses/storage/portable";
import { catchUpFrom } from "./catch-up.ts";
import { LocalChain } from "./local-chain.ts";

/** A new mirror begins with a snapshot if the cluster has more blocks than this, and if it may skip blocks. */
const REPLAY_BLOCKS_MAX = 1_024;
/** A few blocks can still be full. A new mirror that has written this many keys takes a snapshot for the rest. */
const REPLAY_WRITES_MAX = 100_000;
/** The mirror lets the process do other work after this many blocks in a row. */
const BLOCKS_PER_TURN = 32;
const RETRY_MS = 250;
const CHECKPOINT_MS = 10_000;

export interface FollowerOptions {
  readonly client: AppClient;
  readonly app: Application;
  readonly state: AuthenticatedState;
  /** The block that readers saw before the state was rebuilt, or 0. The mirror never shows them an earlier one. */
  readonly seenSeq: number;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Called with each key of the state that a block writes. */
  readonly onWrite: (key: string) => void;
  readonly onBlock: (block: AgreedBlock) => void;
  /** Called before `onBlock`, with what only the execution of the block shows. */
  readonly onExecuted?: ((block: AgreedBlock, executed: ExecutedSlot) => void) | undefined;
  readonly onReset: (seq: number) => void;
  /** Returns false if a listener relies on every block, and would not hear of a snapshot. */
  readonly maySkipBlocks: () => boolean;
  /** Called whenever `chain` has a new head. */
  readonly onProgress: () => void;
  /** Returns whether the listeners have handled every block. Until then, a saved state could lose one. */
  readonly isDelivered: () => boolean;
  /** Resolves when the listeners allow the next block, or when the mirror stops. */
  readonly waitForListeners: () => Promise<void>;
}

export class Follower {
  /** The state and its block. It is undefined while the state must not be read. */
  chain: LocalChain | undefined;
  /** Why the last attempt to fetch a snapshot failed, while the mirror needs one. */
  obstacle: string | undefined;
  /** Grows with each executed block and each answer with verified pages, and when a snapshot is installed. */
  progress = 0;
  /** True while a fetched state is being put in place, which needs only the disk. */
  isInstalling = false;
  readonly #options: FollowerOptions;
  readonly #feed: BlockFeed;
  readonly #stopping: Signal;
  /** The donors that the log has named. Each is named once, so that none can flood the log. */
  readonly #blamed = new Set<number>();
  #stopped: Error | undefined;
  #donor: number;
  /** How many more keys the first replay may write. */
  #writesLeft = Infinity;

  constructor(options: FollowerOptions) {
    const { client, state, timers, logger } = options;
    this.#options = options;
    this.#stopping = new Signal(timers);
    // The client id is a hash, so different mirrors begin with different replicas.
    this.#donor = Number.parseInt(client.id.slice(0, 4), 16);
    const feedOptions = {
      epochs: client.epochs,
      timers,
      call: client.call.bind(client),
      get endsAtGap() {
        return !options.maySkipBlocks();
      },
      onEnded: (reason: Error) => this.stop(reason),
      onInvalid: (replica: number, problem: string) =>
        logger.warn({ replica }, `replica ${replica} is faulty: ${problem}`),
    };
    const isHeaderKnown = state.durableSeq === 0 || state.anchor !== undefined;
    this.#feed = new BlockFeed(feedOptions, state.durableSeq + (isHeaderKnown ? 1 : 0), this.#donor);
  }

  /** Follows the log until `stop` or a failure, and rejects with that reason. */
  async run(): Promise<never> {
    await this.#begin();
    for (let blocks = 1; ; blocks++) {
      if (!this.#options.isDelivered()) await this.#waitForListeners();
      const { chain } = this;
      if (chain === undefined || !(await this.#step(chain))) {
        if (!(await this.#catchUp())) await this.#pause(RETRY_MS);
      } else if (blocks % BLOCKS_PER_TURN === 0) await this.#pause(0);
      if (this.#writesLeft < 0) await this.#shortenReplay();
    }
  }

  /** A mirror that is only a checkpoint or two behind finishes its replay, and so does one that gets no snapshot. */
  async #shortenReplay(): Promise<void> {
    const { client, maySkipBlocks } = this.#options;
    this.#writesLeft = Infinity;
    const behind = (this.#feed.head ?? 0) - (this.chain?.head.header.seq ?? Infinity);
    if (behind > 2 * client.epochs.current.cluster.parameters.checkpointInterval && maySkipBlocks())
      await this.#catchUp();
  }

  stop(reason: Error): void {
    this.#stopped ??= reason;
    this.#feed.close(reason);
    this.#stopping.notify();
  }

  /** Stops, and lets nobody read the state any more. */
  abandon(damage: Error): void {
    this.chain = undefined;
    this.stop(damage);
  }

  /** Executes the next block. Returns false if that block is gone. */
  async #step(chain: LocalChain): Promise<boolean> {
    const { client, state, onBlock, onProgress, isDelivered } = this.#options;
    const agreed = await this.#feed.next(chain.head.header.seq + 1);
    if (agreed === undefined) return false;
    // The rules of the next epoch are in its link, which the client fetches when a replica mentions that epoch.
    while (chain.hasEnded(client.epochs.current.cluster.epoch)) await this.#pause(RETRY_MS / 10);
    if (this.chain !== chain) return false;
    // If the block fails, nobody may read what it has left of the state.
    this.chain = undefined;
    const executed = chain.execute(agreed);
    this.chain = chain;
    this.obstacle = undefined;
    this.progress++;
    this.#options.onExecuted?.(agreed, executed);
    onBlock(agreed);
    onProgress();
    if (!isDelivered()) await this.#waitForListeners();
    await (isDelivered() ? chain.checkpointIfDue() : state.writeEarly?.());
    return true;
  }

  async #waitForListeners(): Promise<void> {
    await this.#options.waitForListeners();
    if (this.#stopped !== undefined) throw this.#stopped;
  }

  /** Finds the block that the state on disk belongs to. `chain` stays undefined if only a snapshot can help. */
  async #begin(): Promise<void> {
    const { client, state, app, logger, onReset } = this.#options;
    const { epochs } = client;
    const { cluster, clusterId } = epochs.first;
    const owner = state.get(CONFIG_KEY);
    if (owner !== undefined && toHex(owner) !== clusterId) {
      const whose = `its state belongs to cluster ${toHex(owner)}, and not to ${clusterId}`;
      throw new NarsesError("DATA_DIR_FOREIGN", whose);
    }
    // Nothing was saved since this snapshot, so its listeners may not have finished.
    if (state.anchor !== undefined) return this.#use(state.anchor.header, () => onReset(state.durableSeq));
    if (state.durableSeq > 0) {
      const header = (await this.#feed.next(state.durableSeq))?.block.header;
      // A state that the replicas do not confirm is replaced like one that is too old.
      if (header?.stateRoot === state.root()) this.#use(header);
      return;
    }
    if (originOf(cluster) !== undefined || this.#options.seenSeq > 0) return;
    // After an upgrade, the program may no longer have the rules of the first blocks.
    const isUpgraded = cluster.appVersion !== epochs.current.cluster.appVersion;
    const maySkip = this.#options.maySkipBlocks();
    if (isUpgraded && maySkip) return;
    await openHeads({
      cluster,
      clusterId,
      epochs,
      app,
      state,
      hasher,
      logger,
      blocks: memoryBlockStore(),
      mustExist: false,
    });
    while (this.#feed.head === undefined && !this.#feed.lacks(1)) await this.#pause(RETRY_MS / 10);
    if (maySkip && (this.#feed.head ?? Infinity) > REPLAY_BLOCKS_MAX && (await this.#catchUp())) return;
    this.#writesLeft = REPLAY_WRITES_MAX;
    this.#use(genesisHeader(state.root()));
  }

  /** `announce` runs before any waiting query sees the state. */
  #use(header: BlockHeader, announce?: () => void): void {
    const { client, state, app, logger, onProgress } = this.#options;
    const onWrite = (key: string): void => {
      this.#writesLeft--;
      this.#options.onWrite(key);
    };
    this.chain = new LocalChain({ state, app, epochs: client.epochs, logger, onWrite }, header);
    announce?.();
    onProgress();
  }

  /** Asks for a snapshot until each replica has failed once. Returns whether one was installed. */
  async #catchUp(): Promise<boolean> {
    const { client, state, timers, logger, onReset } = this.#options;
    if (this.#options.isDelivered()) await this.chain?.flush();
    this.#refuseToSkip();
    const { quorums } = client.epochs.current;
    // A state without a confirmed block may be replaced by one of the same slot.
    const after = this.chain?.head.header.seq ?? Math.max(0, state.durableSeq - 1, this.#options.seenSeq - 1);
    const onPages = (): void => void this.progress++;
    const onSwitch = (): void => {
      this.isInstalling = true;
      this.chain = undefined;
    };
    const first = this.#donor++;
    const left = new Set(Array.from({ length: quorums.n }, (_, i) => (first + i) % quorums.n));
    const onFailure = (donor: number, error: unknown): void => {
      left.delete(donor);
      this.obstacle = `it needs a snapshot, but replica ${donor} gave none: ${(error as Error).message}`;
      if (error instanceof NarsesError && error.code === "SNAPSHOT_INVALID" && !this.#blamed.has(donor)) {
        this.#blamed.add(donor);
        logger.warn({ replica: donor }, `replica ${donor} sent an invalid snapshot: ${error.message}`);
      }
    };
    const onError = (error: unknown): undefined => {
      const isLocal = error instanceof NarsesError && ["DISK_FAILED", "DATA_CORRUPT"].includes(error.code);
      if (this.isInstalling || isLocal) throw error;
      this.obstacle ??= `it needs a snapshot, but could not take one: ${(error as Error).message}`;
      return undefined;
    };
    const options = { client, state, timers, after, onPages, onFailure, onSwitch };
    for (let tries = 0; tries < quorums.n && left.size > 0 && this.#stopped === undefined; tries++) {
      const installed = await catchUpFrom([...left], options).catch(onError);
      if (installed === undefined) continue;
      const { header, donor } = installed;
      this.#refuseToSkip(); // A listener may have been added while the pages arrived.
      logger.info({ seq: header.seq, donor }, `the mirror has installed the state after block ${header.seq}`);
      this.obstacle = undefined;
      this.isInstalling = false;
      this.progress++;
      this.#use(header, () => onReset(header.seq));
      return true;
    }
    if (this.chain !== undefined || this.#stopped !== undefined) return false;
    await requestCheckpoint({
      membership: client.epochs.current,
      connected: () => client.status().connected,
      call: client.call.bind(client),
      change: (change) => client.change(change, { timeoutMs: CHECKPOINT_MS }),
      // A restored cluster may have no block 1 yet. Asking for block 0 makes the first checkpoint all the same.
      seq: after === 0 ? 0 : after + 1,
      timeoutMs: CHECKPOINT_MS,
      timers,
    });
    return false;
  }

  /** @throws NarsesError if a snapshot would make a listener miss blocks without knowing it. */
  #refuseToSkip(): void {
    const { client, state, seenSeq, maySkipBlocks } = this.#options;
    if (this.#stopped !== undefined || maySkipBlocks()) return;
    const refusal = (code: "BLOCKS_PRUNED" | "UNAVAILABLE", cause: string, data = {}): NarsesError =>
      new NarsesError(
        code,
        `${cause}, so the mirror needs a snapshot, and its onBlock listener would miss blocks. ` +
          "Add an onReset listener that rebuilds from the state what you derive from the blocks",
        data,
      );
    const seq = this.chain === undefined ? state.durableSeq : this.chain.head.header.seq + 1;
    if (seq > 0) throw refusal("BLOCKS_PRUNED", `too few replicas have block ${seq} of the mirror's history`, { seq });
    const isRestored = seenSeq === 0 && originOf(client.epochs.first.cluster) !== undefined;
    throw refusal("UNAVAILABLE", isRestored ? "the cluster began with a restored state" : "the local state is damaged");
  }

  /** @throws the reason for which the mirror has stopped. */
  async #pause(ms: number): Promise<void> {
    if (this.#stopped === undefined) await this.#stopping.wait(ms);
    if (this.#stopped !== undefined) throw this.#stopped;
  }
}
