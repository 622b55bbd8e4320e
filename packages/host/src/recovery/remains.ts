/**
 * Gives one interface to everything that remains of a lost cluster: the homes of stopped survivors, snapshots,
 * archives, receipts and the links between epochs. Nothing here is trusted yet.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { Epochs, VerifiedReceipt } from "@narses/client";
import {
  NarsesError,
  NULL_DIGEST,
  seqNum,
  type Batch,
  type Block,
  type BlockHeader,
  type ClusterConfig,
  type Digest,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  openBlockStore,
  openStateAsStored,
  salvageFiles,
  tableEntries,
  treeOf,
  voteLogName,
  type HashTree,
  type SnapshotPage,
  type StateCheckpoint,
} from "@narses/storage";
import { pagesOf } from "@narses/storage/portable";
import { blockHash } from "@narses/wire";
import { codecOf, recoveryHorizon, type LogRecord } from "@narses/runtime";
import type { HomeFiles } from "../home/home.ts";
import { inspectVoteLog } from "../offline/log-inspection.ts";
import { certifiedBlock } from "../backup/source.ts";
import type { OpenSnapshot } from "../backup/verify.ts";

/** Consecutive encoded blocks, not yet verified. */
export interface BlockArchive {
  readonly name: string;
  /** The cluster file, including the epochs that the blocks belong to. */
  readonly cluster: ClusterConfig;
  readonly first: number;
  readonly last: number;
  /** Describes the damage, if the archive once held blocks after `last`. */
  readonly damage?: string | undefined;
  /**
   * Returns an encoded block.
   * @throws if the block is damaged or missing.
   */
  readonly get: (seq: number) => Uint8Array;
}

/** What one source holds for a slot: the decision, the hash of the resulting block, or both. */
export type SlotCopy = Partial<Pick<Block, "batch" | "certificate" | "results">> & {
  readonly hash?: Digest | undefined;
};

/**
 * A complete state. Its tree has the header's state root, and each page is checked against the tree when it is read.
 */
export interface HeldState {
  readonly header: BlockHeader;
  readonly tree: HashTree;
  pages(): AsyncIterable<SnapshotPage>;
}

/**
 * A crash-fault replica's log entry for a slot, which may be undecided. If the slot was decided, the entry with the
 * highest rank in any quorum is the decided one.
 */
export interface LogEntry {
  readonly rank: number;
  readonly batch: Batch | undefined;
}

export interface Remains {
  readonly name: string;
  /**
   * The last block that the source knows was executed. `horizon` is the last slot that its votes say may be decided.
   */
  readonly last: number;
  readonly horizon?: number;
  /** The hash of a block that a quorum has signed. The signatures have been verified. */
  readonly certified?: Digest | undefined;
  readonly state?: HeldState | undefined;
  readonly log?: ReadonlyMap<number, LogEntry>;
  at(seq: number): SlotCopy | undefined | Promise<SlotCopy | undefined>;
  close?(): Promise<void>;
}

/**
 * Runs `read`. If it fails, records the damage under `name` and returns undefined, because another source may hold an
 * intact copy.
 */
export type Salvage = <T>(name: string, read: () => T | Promise<T>) => Promise<T | undefined>;

const copyOf = (block: Block): SlotCopy => ({ ...block, hash: blockHash(hasher, block.header) });

export const ofEpochs = (epochs: Epochs): Remains => ({
  name: "the chain of epochs",
  last: epochs.current.start.seq,
  certified: epochs.current.start.root,
  at(seq) {
    const { start } = epochs.at(seq + 1);
    return start.seq === seq ? { hash: start.root } : undefined;
  },
});

export const ofSnapshot = (snapshot: OpenSnapshot): Remains => ({
  name: snapshot.file,
  last: snapshot.seq,
  certified: snapshot.block,
  state: snapshot,
  at: (seq) => (seq === snapshot.seq ? { hash: snapshot.block } : undefined),
  close: () => snapshot.close(),
});

export const ofReceipt = ({ seq: last, block }: VerifiedReceipt): Remains => ({
  name: `a receipt for block ${last}`,
  last,
  at: (seq) => (seq === last ? { hash: block } : undefined),
});

export const ofArchive = ({ name, first, last, get }: BlockArchive, epochs: Epochs): Remains => ({
  name,
  last,
  at: (seq) => (seq < first || seq > last ? undefined : copyOf(epochs.at(seq).codec.decodeBlock(get(seq)))),
});

/**
 * Presents a checkpoint as a `HeldState`.
 * @throws NarsesError SNAPSHOT_INVALID if the checkpoint is not the state of `header`.
 */
export function heldState(checkpoint: StateCheckpoint, header: BlockHeader, name: string): HeldState {
  const tree = treeOf(
    tableEntries(checkpoint.nodes).entries,
    { hasher, bits: checkpoint.nodes.bits, root: header.stateRoot },
    `from ${name}`,
  );
  return {
    header,
    tree,
    pages: () => pagesOf(hasher, checkpoint),
  };
}

/**
 * Returns the decisions in a vote log. Blocks are written at checkpoints, so after a kill only the vote log holds the
 * later decisions.
 */
function decisionsIn(records: readonly LogRecord[]): ReadonlyMap<number, SlotCopy> {
  const batches = new Map(
    records.flatMap((record) =>
      "batch" in record && record.batch !== undefined ? [[record.batch.digest, record.batch] as const] : [],
    ),
  );
  const certificates = records.flatMap((record) => (record.type === "committed" ? [record.certificate] : []));
  const whole = certificates.filter(({ digest }) => digest === NULL_DIGEST || batches.has(digest));
  return new Map(
    whole.map((certificate) => [certificate.seq, { certificate, batch: batches.get(certificate.digest) }]),
  );
}

/**
 * Returns the ranked log entries by slot. In Multi-Paxos, a vote's rank is its ballot. In Raft, every entry has the
 * term of the log's last entry as its rank, and a new entry replaces all entries from its slot on.
 */
export function entriesIn(records: readonly LogRecord[]): ReadonlyMap<number, LogEntry> {
  const end = records.findLast((record) => record.type === "entry");
  const entries = new Map<number, LogEntry>();
  for (const record of records) {
    if (record.type === "accepted") entries.set(record.seq, { rank: record.ballot, batch: record.batch });
    if (record.type === "entry" && end !== undefined && record.seq <= end.seq)
      entries.set(record.seq, { rank: end.term, batch: record.batch });
  }
  return entries;
}

/**
 * Reads a survivor's vote log of its last epoch. If the survivor has lost the links to that epoch, another source may
 * supply them. Missing or damaged parts are recorded as damage.
 */
async function readLog(
  { home, dataDirectory, epochs: own }: HomeFiles,
  epochs: Epochs,
  salvage: Salvage,
): Promise<readonly LogRecord[] | undefined> {
  const note = (problem: string): Promise<unknown> =>
    salvage(home, () => Promise.reject(new NarsesError("DATA_CORRUPT", problem)));
  const held = (existsSync(dataDirectory) ? readdirSync(dataDirectory) : []).map((name) =>
    Number(/^votes-(\d+)$/.exec(name)?.[1] ?? 0),
  );
  const unknown = held.find((epoch) => epoch >= epochs.count);
  if (unknown !== undefined)
    await note(
      `${join(dataDirectory, voteLogName(unknown))} belongs to an epoch that none ` +
        "of the given files proves: pass the newest cluster file",
    );
  const epoch = Math.max(own.count - 1, ...held.filter((each) => each < epochs.count));
  const log = await salvage(home, () =>
    inspectVoteLog({ dataDirectory, codec: codecOf(epochs, epochs.of(epochs.first.cluster.epoch + epoch)), epoch }),
  );
  if (log?.segments.length === 0) await note(`the files of the vote log in ${log.directory} are missing`);
  if (log?.damage !== undefined) await note(log.damage.message);
  return log?.records.map(({ record }) => record);
}

/**
 * Opens the remains of a stopped replica, without its key. A damaged database is noted, and then salvaged.
 * @throws NarsesError CONFIG_INVALID if neither the votes, the blocks nor the state can be read.
 */
export async function ofSurvivor(home: HomeFiles, epochs: Epochs, salvage: Salvage): Promise<Remains> {
  const { home: name, dataDirectory, epochs: own } = home;
  const log = await readLog(home, epochs, salvage);
  const opened = async <Store>(
    part: string,
    open: (directory: string) => Promise<Store>,
  ): Promise<Store | undefined> => {
    const directory = join(dataDirectory, part);
    const intact = await salvage(name, () => open(directory));
    return intact ?? salvage(name, () => salvageFiles(directory).then(() => open(directory)));
  };
  const codec = codecOf(epochs);
  const blocks = await opened("blocks", (directory) => openBlockStore({ directory, codec, mustExist: true }));
  const store = await opened("state", (directory) => openStateAsStored({ directory, hasher, mustExist: true }));
  if ((log ?? blocks ?? store) === undefined) {
    throw new NarsesError(
      "CONFIG_INVALID",
      `no votes, blocks or state can be read in ${dataDirectory}: check that it is mounted, or leave ${name} out`,
      { home: name },
    );
  }
  const records = log ?? [];
  const decisions = decisionsIn(records);
  const headerAt = async (seq: number): Promise<BlockHeader | undefined> =>
    store?.anchor?.header.seq === seq ? store.anchor.header : (await blocks?.get(seqNum(seq)))?.header;
  const state = await salvage(name, async () => {
    const [checkpoint] = store?.checkpoints ?? [];
    const header = checkpoint && (await headerAt(checkpoint.seq));
    return checkpoint && header && heldState(checkpoint, header, name);
  });
  return {
    name,
    state,
    log: entriesIn(records),
    last: Math.max(blocks?.head ?? 0, store?.durableSeq ?? 0),
    horizon: recoveryHorizon(records, { head: undefined }),
    certified: (await salvage(name, () => certifiedBlock(dataDirectory, own.file, headerAt)))?.block,
    async at(seq) {
      const block = await salvage(name, () => blocks?.get(seqNum(seq)));
      return block === undefined
        ? { ...decisions.get(seq), hash: state?.header.seq === seq ? blockHash(hasher, state.header) : undefined }
        : copyOf(block);
    },
    close: async () => void (await Promise.all([blocks?.close(), store?.close()])),
  };
}
