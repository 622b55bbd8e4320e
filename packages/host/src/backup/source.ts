/**
 * The sources of a snapshot: a running replica, or the data directory of a stopped one. Neither is trusted, so the
 * caller verifies everything that a source returns.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  NarsesError,
  seqNum,
  STATE_BITS_MAX,
  traitsOf,
  type BlockHeader,
  type ClusterConfig,
  type SeqNum,
  type StableCheckpoint,
} from "@narses/core";
import {
  verifySnapshotHead,
  type AppClient,
  type Client,
  type Epochs,
  type VerifiedSnapshotHead,
} from "@narses/client";
import { acceptSnapshotHead, fetchLargePage } from "@narses/client/internal";
import { hasher } from "@narses/crypto";
import {
  openBlockStore,
  openStateStore,
  tableEntries,
  voteLogName,
  type AuthenticatedState,
  type HashTree,
} from "@narses/storage";
import { pagesOf } from "@narses/storage/portable/internal";
import * as z from "zod";
import { codecOf, epochStart, recoveryHorizon } from "@narses/runtime";
import { readEpochs } from "../home/epochs-file.ts";
import { loadHomeFiles } from "../home/home.ts";
import { inspectVoteLog } from "../offline/log-inspection.ts";

export interface StateSource {
  /** A name for messages, such as "replica 2". */
  readonly name: string;
  /** The block header and the signatures that certify it, as encoded by `encodeSnapshotHead`. */
  readonly head: Uint8Array;
  /** True for the caller's own disk, which may hold the state of an ended epoch. Other sources must not. */
  readonly isLocal?: boolean;
  /** Returns the page table, which holds the bucket and the hash of each page. */
  table(): Promise<Uint8Array>;
  /** Yields every page that the table lists, in the table's order, each followed by its subpages. */
  pages(tree: HashTree): AsyncGenerator<Uint8Array>;
  /** Releases the source. `saved` is true if the file was completely written and verified. */
  close(saved: boolean): Promise<void>;
}

/** The number of attempts per request. The replica or this process may be busy for longer than the timeout. */
const TRIES = 3;

const headAnswer = z.object({ seq: z.int().min(0), head: z.instanceof(Uint8Array) });
const next = z
  .int()
  .min(1)
  .max(2 ** STATE_BITS_MAX)
  .nullable();
/** The size of the largest page table, which has a bucket and a hash for every possible page. */
const TABLE_BYTES_MAX = 36 * 2 ** STATE_BITS_MAX;
// Only the last part may be empty. Otherwise a replica could send parts without end.
const tableAnswer = z
  .object({ entries: z.instanceof(Uint8Array), next })
  .refine((part) => part.next === null || part.entries.length > 0);
const pagesAnswer = z
  .object({
    pages: z.array(z.instanceof(Uint8Array)),
    large: z.object({ bucket: z.int(), size: z.int() }).optional(),
    subpages: z.array(z.string()).optional(),
    next,
  })
  .refine((part) => part.next === null || part.pages.length > 0 || part.large !== undefined);

const noProgress = (replica: number): NarsesError =>
  new NarsesError("FRAME_INVALID", `replica ${replica} makes no progress in sending its state; ask another replica`, {
    replica,
  });

/**
 * Opens the newest certified state of a running replica.
 * @throws NarsesError CALL_FAILED, NOT_CONNECTED, TIMEOUT or SNAPSHOT_INVALID.
 */
export async function runningSource(client: Client, replica: number, signal?: AbortSignal): Promise<StateSource> {
  const ask = async <T>(shape: z.ZodType<T>, question: object): Promise<T> => {
    for (let tries = 1; ; tries++) {
      try {
        const answer = shape.safeParse(
          await client.call(replica, "snapshot", question, signal === undefined ? {} : { signal }),
        );
        if (answer.success) return answer.data;
        throw new NarsesError(
          "FRAME_INVALID",
          `replica ${replica} sent a malformed answer to the "snapshot" call; ask another replica`,
          { replica },
        );
      } catch (error) {
        if (!(error instanceof NarsesError && error.code === "TIMEOUT") || tries === TRIES) throw error;
      }
    }
  };
  const { seq, head } = await ask(headAnswer, { part: "head" });
  // The client may know that an epoch has ended, although the caller's cluster file does not.
  const { epochs } = client as Partial<AppClient>;
  if (epochs?.isAhead(head) === false) acceptSnapshotHead(epochs, head);
  const pagesFrom = (from: number, subpages?: readonly string[]): Promise<z.infer<typeof pagesAnswer>> =>
    ask(pagesAnswer, { part: "pages", seq, from, ...(subpages && { subpages }) });
  const askForSlice = async (question: object): Promise<readonly Uint8Array[]> =>
    (await ask(pagesAnswer, { ...question, seq })).pages;
  return {
    name: `replica ${replica}`,
    head,
    async table() {
      const parts: Uint8Array[] = [];
      let bytes = 0;
      for (let from: number | null = 0; from !== null; ) {
        const answer: z.infer<typeof tableAnswer> = await ask(tableAnswer, { part: "table", seq, from });
        bytes += answer.entries.length;
        if (bytes > TABLE_BYTES_MAX || (answer.next !== null && answer.next <= from)) throw noProgress(replica);
        parts.push(answer.entries);
        from = answer.next;
      }
      return Buffer.concat(parts);
    },
    async *pages() {
      let coming: Promise<z.infer<typeof pagesAnswer>> | undefined = pagesFrom(0);
      let from = 0;
      let isInBucket = false;
      while (coming !== undefined) {
        const answer: z.infer<typeof pagesAnswer> = await coming;
        const further = answer.next;
        // An answer with subpages may end before the same bucket. The caller verifies them, so they are progress too.
        if (further !== null && further < (isInBucket ? from : from + 1)) throw noProgress(replica);
        isInBucket = answer.subpages !== undefined;
        from = further ?? from;
        // Fetch the next part while this one is written.
        coming = further === null ? undefined : pagesFrom(further, answer.subpages);
        coming?.catch(() => undefined); // The next iteration awaits this promise and sees its error.
        yield* answer.pages;
        if (answer.large !== undefined) yield await fetchLargePage(answer.large, askForSlice);
      }
    },
    close: (saved) =>
      client.call(replica, "snapshot", { part: "end", seq, saved }).then(
        () => undefined,
        () => undefined,
      ), // If the call fails, the replica releases the state by itself later.
  };
}

type Codec = ReturnType<typeof codecOf>;

const sorted = ({ proof }: StableCheckpoint): StableCheckpoint["proof"] =>
  [...proof].sort((a, b) => a.body.sender - b.body.sender);

/** Reads the newest vote log in the directory. The cluster file may know later epochs that this directory never saw. */
function newestLog(dataDirectory: string, epochs: Epochs): ReturnType<typeof inspectVoteLog> {
  let epoch = epochs.count - 1;
  while (epoch > 0 && !existsSync(join(dataDirectory, voteLogName(epoch)))) epoch--;
  return inspectVoteLog({
    dataDirectory,
    codec: codecOf(epochs, epochs.of(epochs.first.cluster.epoch + epoch)),
    epoch,
  });
}

/** Returns the last stable checkpoint in the vote log of a stopped replica. */
async function stableOf(dataDirectory: string, epochs: Epochs): Promise<StableCheckpoint | undefined> {
  const { records } = await newestLog(dataDirectory, epochs);
  return records.reduce<StableCheckpoint | undefined>(
    (last, { record }) => (record.type === "stable" ? record.stable : last),
    undefined,
  );
}

/**
 * Returns the last slot that may have been decided, according to the vote log of a stopped replica. If `unread` is set,
 * it explains why the log could not be read in full, and later slots may exist.
 */
export async function lastLogged(
  dataDirectory: string,
  cluster: ClusterConfig,
): Promise<{ readonly seq: number; readonly unread: string | undefined }> {
  try {
    const log = await newestLog(dataDirectory, readEpochs(cluster, dataDirectory));
    const records = log.records.map(({ record }) => record);
    return {
      seq: recoveryHorizon(records, { head: records.findLast((record) => record.type === "stable")?.stable.seq }),
      unread: log.damage?.message,
    };
  } catch (error) {
    if (error instanceof NarsesError) return { seq: 0, unread: error.message };
    throw error;
  }
}

/**
 * Returns the newest block of a stopped replica that a quorum has signed, verified against the cluster file. Returns
 * undefined if the vote log holds no such certificate, or if the block's header is missing.
 * @throws NarsesError SNAPSHOT_INVALID if the certificate is invalid, and the errors of {@link stoppedSource}.
 */
export async function certifiedBlock(
  dataDirectory: string,
  cluster: ClusterConfig,
  header: (seq: SeqNum) => Promise<BlockHeader | undefined>,
): Promise<VerifiedSnapshotHead | undefined> {
  const epochs = readEpochs(cluster, dataDirectory);
  const stable = await stableOf(dataDirectory, epochs);
  const of = stable === undefined || stable.proof.length === 0 ? undefined : await header(stable.seq);
  if (stable === undefined || of === undefined) return undefined;
  return verifySnapshotHead(
    epochs.at(of.seq).codec.encodeSnapshotHead({ header: of, checkpoints: sorted(stable), bits: 0 }),
    epochs.file,
  );
}

const uncertified = (home: string, seq: number, stable: number): NarsesError =>
  new NarsesError(
    "UNAVAILABLE",
    `the replica in ${home} stopped in the middle of a checkpoint: its state is at block ` +
      `${seq}, but its vote log holds the certificate of block ${stable}. ` +
      "Start the replica and save the snapshot while it runs, or save it from another " +
      "replica. If the cluster is lost, `recover plan` needs no snapshot",
    { home, seq, stable },
  );

/** The state of a stopped replica. */
export interface StoppedSource extends StateSource {
  readonly cluster: ClusterConfig;
  /** The last slot that the replica's vote log knows. The state may be older. */
  readonly lastBlock: number;
}

/**
 * Opens the state of the stopped replica in `home`. It needs no key, and changes nothing in the databases that it
 * opens.
 * @throws NarsesError CONFIG_INVALID, DATA_DIR_LOCKED while the replica runs, DATA_CORRUPT, or UNAVAILABLE if the home
 * holds no certificate for its newest state.
 */
export async function stoppedSource(home: string): Promise<StoppedSource> {
  const { epochs, dataDirectory } = await loadHomeFiles(home);
  const cluster = epochs.file;
  if (!traitsOf(cluster).certifiesCheckpoints) {
    const message =
      `${home} belongs to a crash-fault cluster, whose replicas sign their state only ` +
      "while they run: start the replica, then save the snapshot";
    throw new NarsesError("UNAVAILABLE", message, { home });
  }
  const stable = await stableOf(dataDirectory, epochs);
  const state = await openStateStore({ directory: join(dataDirectory, "state"), hasher, mustExist: true });
  try {
    const [checkpoint] = state.checkpoints;
    const isStable = stable !== undefined && stable.proof.length > 0 && checkpoint?.seq === stable.seq;
    const own = isStable
      ? { header: await headerOf(state, join(dataDirectory, "blocks"), codecOf(epochs)), checkpoints: sorted(stable) }
      : undefined;
    const { header, checkpoints = [] } = own ?? epochStart(epochs, state) ?? {};
    if (checkpoint === undefined || header === undefined) throw uncertified(home, state.durableSeq, stable?.seq ?? 0);
    return {
      cluster,
      lastBlock: (await lastLogged(dataDirectory, cluster)).seq,
      name: home,
      isLocal: true,
      head: epochs.at(header.seq).codec.encodeSnapshotHead({ header, checkpoints, bits: checkpoint.nodes.bits }),
      table: () => Promise.resolve(tableEntries(checkpoint.nodes).entries),
      async *pages() {
        for await (const { bytes } of pagesOf(hasher, checkpoint)) yield bytes;
      },
      close: () => state.close(),
    };
  } catch (error) {
    await state.close();
    throw error;
  }
}

async function headerOf(state: AuthenticatedState, directory: string, codec: Codec): Promise<BlockHeader | undefined> {
  if (state.anchor !== undefined) return state.anchor.header;
  const blocks = await openBlockStore({ directory, codec, mustExist: true });
  try {
    return (await blocks.get(seqNum(state.durableSeq)))?.header;
  } finally {
    await blocks.close();
  }
}
