/**
 * Replays a chain from genesis in memory, and checks that every block gives the same results and state root. The commit
 * certificates prove the order and the replay proves the outcome, so no replica has to be trusted.
 */
import {
  NarsesError,
  replicaId,
  seqNum,
  type Block,
  type BlockHeader,
  type BlockStore,
  type ClusterConfig,
  type StateMachine,
  type TransportHandlers,
} from "@narses/core";
import { Epochs, type Membership } from "@narses/client";
import type { OperationPlace } from "@narses/client/internal";
import { generateSeed, hasher, signingKeyFromSeed, verifyingKey } from "@narses/crypto";
import { AbandonedInChain } from "@narses/execution";
import { runReplica, silentLogger, systemClock, type ReplicaParts, type RunningCore } from "@narses/runtime";
import { memoryStateStore, memoryVoteLog } from "@narses/storage";
import { ChainReader } from "./chain-reader.ts";

/** Executes the blocks of a chain in order, in memory. `openReplay` creates it. */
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

const COMPARED = [
  "resultRoot",
  "stateRoot",
  "bundleRoot",
  "batchDigest",
  "timestampMs",
  "parent",
  "seq",
] as const satisfies readonly (keyof BlockHeader)[];
const NAMES: Readonly<Record<(typeof COMPARED)[number], string>> = {
  resultRoot: "result root",
  stateRoot: "state root",
  bundleRoot: "transaction root",
  batchDigest: "batch digest",
  timestampMs: "time",
  parent: "parent",
  seq: "number",
};

function requireSame(expected: BlockHeader, computed: BlockHeader | undefined): void {
  for (const field of COMPARED) {
    if (expected[field] === computed?.[field]) continue;
    const advice =
      expected.seq === 0
        ? "check that the application is the one that the cluster ran, " +
          "and that it still supports the cluster's first version; if so, do not rely on this block"
        : "do not rely on it";
    const difference =
      `executing it again gives ${NAMES[field]} ${String(computed?.[field])}, ` +
      `but its header says ${expected[field]}`;
    throw new NarsesError(
      "RECEIPT_INVALID",
      `block ${expected.seq} does not verify: ${difference} [execution]; ${advice}`,
      {
        check: "execution",
        seq: expected.seq,
        field,
        expected: expected[field],
        computed: computed?.[field],
      },
    );
  }
}

/** A block store that keeps only genesis and the last block. */
class LastBlock implements BlockStore {
  #genesis: Block | undefined;
  #last: Block | undefined;

  get head(): BlockStore["head"] {
    return this.#last?.header.seq;
  }
  readonly gaps: BlockStore["gaps"] = [];
  readonly pruned = undefined;
  get last(): Block | undefined {
    return this.#last;
  }
  put(block: Block): void {
    this.#genesis ??= block;
    this.#last = block;
  }
  get(seq: Block["header"]["seq"]): Promise<Block | undefined> {
    return Promise.resolve([this.#genesis, this.#last].find((block) => block?.header.seq === seq));
  }
  skip(): Promise<void> {
    return Promise.reject(new TypeError("a chain is replayed without gaps"));
  }
  fill(): Promise<void> {
    return this.skip();
  }
  prune(): Promise<void> {
    return this.skip();
  }
  sync(): Promise<void> {
    return Promise.resolve();
  }
  close(): Promise<void> {
    return Promise.resolve();
  }
}

/** A transport without peers. It keeps the handlers, which the replay calls to wake the engine. */
class NoNetwork {
  handlers: TransportHandlers | undefined;
  start(handlers: TransportHandlers): Promise<void> {
    this.handlers = handlers;
    return Promise.resolve();
  }
  send(): boolean {
    return false;
  }
  stop(): Promise<void> {
    return Promise.resolve();
  }
}

/** Opens a replay, whose first block must be genesis (block 0). The caller must close it. */
export async function openReplay(cluster: ClusterConfig, app: StateMachine): Promise<Replay> {
  const epochs = new Epochs(cluster);
  const inChain = new AbandonedInChain(epochs);
  const parts = {
    app,
    epochs,
    intercept: inChain.intercept,
    blocks: new LastBlock(),
    state: await memoryStateStore({ hasher, bucketBits: cluster.parameters.stateBits }),
  };
  let epoch = epochs.first;
  let instance = await startInstance(epoch, parts);
  return {
    execute: async (block) => {
      const { seq } = block.header;
      if (seq > 0 && epochs.at(seq) !== epoch) {
        // Each epoch has its own limits, so it gets a new replica instance, which starts from the previous state.
        await instance.replica.stop();
        await parts.state.checkpoint(seqNum(seq - 1));
        epoch = epochs.at(seq);
        instance = await startInstance(epoch, parts);
      }
      inChain.next(block);
      if (seq > 0) await instance.execute(block);
      requireSame(block.header, parts.blocks.last?.header);
    },
    abandoned() {
      inChain.requireApproved();
      return inChain.skipped;
    },
    close: () => instance.replica.stop(),
  };
}

interface ReplicaInstance {
  readonly replica: RunningCore;
  execute(block: Block): Promise<void>;
}

type SharedParts = Pick<ReplicaParts, "app" | "state" | "intercept"> & {
  readonly epochs: Epochs;
  readonly blocks: LastBlock;
};

async function startInstance(
  { cluster, clusterId, codec, start }: Membership,
  shared: SharedParts,
): Promise<ReplicaInstance> {
  const self = replicaId(0);
  const engine = new ChainReader(cluster.replicas.length, start.seq);
  const transport = new NoNetwork();
  const replica = await runReplica({
    ...shared,
    self,
    cluster,
    clusterId,
    codec,
    hasher,
    verifyingKey,
    transport,
    engine: () => engine,
    signingKey: signingKeyFromSeed(generateSeed()), // No signature leaves this process.
    replicaKeys: [],
    log: memoryVoteLog(),
    clock: systemClock,
    localQueries: false,
    mustExist: false,
    logger: silentLogger,
  });
  const broken = replica.ended.then((error) => {
    throw error ?? new NarsesError("CLOSED", "the replay was closed");
  });
  broken.catch(() => undefined); // `execute` rethrows the error.
  return {
    replica,
    async execute(block) {
      const executed = engine.read(block);
      transport.handlers?.onPeer(self, true);
      await Promise.race([executed, broken]);
    },
  };
}
