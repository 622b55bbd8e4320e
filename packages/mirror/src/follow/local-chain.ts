/** A mirror's own state. It executes agreed blocks, and checks that each gives the hash that the replicas agree on. */
import {
  hasOwnStateRoot,
  NarsesError,
  requireKnownParameters,
  seqNum,
  view,
  type Application,
  type BlockHeader,
  type Caller,
  type CommitCertificate,
  type Logger,
  type QueryContext,
} from "@narses/core";
import type { AgreedBlock, Epochs, Membership } from "@narses/client";
import { hasher } from "@narses/crypto";
import {
  AbandonedInChain,
  appVersionIn,
  callerOf,
  checkAppVersion,
  createExecutor,
  membershipOf,
  namesParty,
  nextEpochOf,
  partyIn,
  queryInPlace,
  readInPlace,
  type ExecutedSlot,
  type Executor,
  type Head,
} from "@narses/execution";
import type { AuthenticatedState } from "@narses/storage/portable";
import { blockHash } from "@narses/wire";
import { HeldStates } from "./held-states.ts";
import type { Mirror } from "./mirror-api.ts";

export interface LocalChainOptions {
  readonly state: AuthenticatedState;
  readonly app: Application;
  readonly epochs: Epochs;
  readonly logger: Logger;
  /** Called with each key of the state that a block writes. */
  readonly onWrite: (key: string) => void;
}

export class LocalChain {
  readonly #options: LocalChainOptions;
  readonly #abandoned: AbandonedInChain;
  readonly #held: HeldStates;
  #head: Head;
  #executing: { readonly epoch: Membership; readonly executor: Executor } | undefined;
  #checkpoint: Promise<unknown> = Promise.resolve();
  #checkpointSeq: number;

  /** `header` belongs to the block after which the state is the given one. */
  constructor(options: LocalChainOptions, header: BlockHeader) {
    this.#options = options;
    this.#held = new HeldStates(options.state, options.onWrite);
    this.#abandoned = new AbandonedInChain(options.epochs);
    this.#head = { header, hash: blockHash(hasher, header) };
    this.#checkpointSeq = header.seq;
    requireKnownParameters(options.epochs.at(header.seq).cluster, "the cluster's configuration");
    checkAppVersion(options.state, options.app, options.epochs.at(header.seq).cluster);
  }

  get head(): Head {
    return this.#head;
  }

  /** Returns whether the last slot of an epoch is executed. The link to the next epoch may still be unknown. */
  hasEnded(epoch: number): boolean {
    const { state, epochs } = this.#options;
    const { cluster } = epochs.of(epoch) ?? epochs.current;
    return (nextEpochOf(state, { cluster })?.from ?? Infinity) <= this.#head.header.seq;
  }

  /**
   * Executes the next block. After a failure the state is of no use.
   * @throws NarsesError APP_VERSION, and the failures of the disk.
   */
  execute({ block, hash }: AgreedBlock): ExecutedSlot {
    const { seq, batchDigest } = block.header;
    if (block.header.parent !== this.#head.hash) throw diverged(seq - 1, this.#head.hash, block.header.parent);
    const certificate: CommitCertificate = { view: view(0), seq, digest: batchDigest, commits: [] };
    const executor = this.#executorFor(seq);
    this.#abandoned.next(block);
    const executed = executor.execute(seq, block.batch, certificate);
    if (executor.head.hash !== hash) throw diverged(seq, executor.head.hash, hash);
    this.#head = executor.head;
    return executed;
  }

  /** Answers a question from the state as it is, without any limit on the answer's size. */
  query(question: unknown, caller: Caller): unknown {
    const { app } = this.#options;
    return queryInPlace(question, { ...this.reading(), app, caller: () => callerOf(caller, this.#partyOf(caller)) });
  }

  #partyOf({ publicKey }: Caller): string | undefined {
    const { app, epochs } = this.#options;
    const { state, ordered, place } = this.reading();
    if (!namesParty(epochs.at(place.seq).cluster.parameters)) return undefined;
    const membership = membershipOf(epochs.current.cluster, epochs.clusterId);
    return partyIn({ app, state, ordered, version: appVersionIn(state), place: { ...place, membership } }, publicKey)
      .party;
  }

  read<T>(read: (context: QueryContext) => T): T {
    return readInPlace(read, this.reading());
  }

  hold(): ReturnType<Required<Mirror>["hold"]> {
    const state = this.#held.hold();
    const reading = { ...this.reading(), state };
    return { read: (read) => readInPlace(read, reading), release: () => state.release() };
  }

  reading(): Parameters<typeof readInPlace>[1] {
    const { state, epochs } = this.#options;
    const { seq, timestampMs: time } = this.#head.header;
    return { state, ordered: epochs.at(seq).cluster.parameters.orderedKeys === true, place: { seq, time } };
  }

  /** Begins to write the state to disk if that is due by slots or by bytes. It waits only for the previous write. */
  async checkpointIfDue(): Promise<void> {
    const { seq } = this.#head.header;
    const { state, epochs } = this.#options;
    const isDue = seq - this.#checkpointSeq >= epochs.at(seq).cluster.parameters.checkpointInterval;
    if (!isDue || !this.#isConfirmable()) return state.writeEarly?.();
    await this.#checkpoint;
    this.#beginCheckpoint();
  }

  /** Resolves when the state is on disk. With `checkpointRoots`, that is the state of the last checkpoint. */
  async flush(): Promise<void> {
    await this.#checkpoint;
    if (this.#head.header.seq > this.#checkpointSeq && this.#isConfirmable()) this.#beginCheckpoint();
    await this.#checkpoint;
  }

  /** After a restart, the mirror uses its stored state only if the block of that slot holds the state's root. */
  #isConfirmable(): boolean {
    const { seq } = this.#head.header;
    return hasOwnStateRoot(this.#options.epochs.at(seq).cluster.parameters, seq);
  }

  #beginCheckpoint(): void {
    this.#checkpointSeq = this.#head.header.seq;
    this.#checkpoint = this.#options.state.checkpoint(seqNum(this.#checkpointSeq));
    this.#checkpoint.catch(() => undefined); // The next checkpoint awaits this one and sees its failure.
  }

  #executorFor(seq: number): Executor {
    const { app, epochs, logger } = this.#options;
    const state = this.#held.store;
    const epoch = epochs.at(seq);
    if (this.#executing?.epoch !== epoch) {
      checkAppVersion(state, app, epoch.cluster);
      const { parameters } = epoch.cluster;
      const { intercept } = this.#abandoned;
      const executor = createExecutor({ state, app, hasher, parameters, logger, head: this.#head, epoch, intercept });
      this.#executing = { epoch, executor };
    }
    return this.#executing.executor;
  }
}

function diverged(seq: number, own: string, agreed: string): NarsesError {
  // Genesis is the only state that reaches the disk before the replicas have confirmed it.
  const cleanUp = seq === 0 ? ", and delete the mirror's `dir` if it has one" : "";
  return new NarsesError(
    "APP_VERSION",
    `the mirror computes block ${seq} as ${own}, but the replicas agree on ${agreed}. Its state machine has other ` +
      `rules than the cluster's, or is not deterministic. Pass the application that the replicas run${cleanUp}. ` +
      `If they run a newer release of Narses, upgrade the mirror too`,
    { seq, own, agreed },
  );
}
