/**
 * Reads a chain from a running replica, the disk of a stopped replica, or an archive. A replica that has pruned old
 * blocks provides the remaining ones, with a signed checkpoint that attests them.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import { acceptState, type Client, type Epochs } from "@narses/client";
import { NarsesError, NULL_DIGEST, seqNum, type ClusterConfig, type Digest } from "@narses/core";
import { openBlockStore } from "@narses/storage";
import type { BlockArchive } from "@narses/host";
import { codecOf, fetchBlock, fetchBlocks, fetchHead } from "@narses/mirror";
import { replicaState } from "@narses/admin";
import { CommandError, EXIT } from "../failure.ts";

/** A block that replicas have signed. Its hash also covers all earlier blocks. */
export interface CertifiedBlock {
  readonly seq: number;
  readonly block: Digest;
  readonly signers: readonly number[];
}

export interface ChainSource {
  /** A name for messages, such as "replica 2". */
  readonly name: string;
  /** The source lacks blocks 1 up to this number. Undefined if it has all blocks. */
  readonly pruned: number | undefined;
  /** The hash of the block before the source's first block, as the source itself claims. */
  readonly parent: Digest;
  /**
   * The block that attests a pruned chain. Undefined if nothing was pruned or no signed checkpoint is available, in
   * which case the blocks' own certificates are the only proof.
   */
  readonly certified: CertifiedBlock | undefined;
  /**
   * The last slot in the vote log that lies next to the stored blocks. It reveals lost final blocks, which LevelDB may
   * not notice and which leave a valid shorter chain.
   */
  readonly logged?: { readonly seq: number; readonly unread: string | undefined };
  readonly blocks: AsyncIterable<Uint8Array>;
}

/**
 * Reads the chain of a running replica, from genesis or, with `rest`, from its first unpruned block. The
 * replica must supply the blocks up to `atLeast`, so that it cannot hide the end of the chain.
 * @throws NarsesError BLOCKS_MISSING or BLOCKS_PRUNED while `blocks` is read, and any error of the client.
 */
export async function runningChain(
  { client, epochs }: { readonly client: Client; readonly epochs: Epochs },
  replica: number,
  { rest, atLeast }: { readonly rest: boolean; readonly atLeast: number },
): Promise<ChainSource> {
  const name = `replica ${replica}`;
  const lastSeq = async (): Promise<number> => Math.max(atLeast, (await fetchHead(client, replica)).seq);
  if (!rest) {
    return {
      name,
      pruned: undefined,
      parent: NULL_DIGEST,
      certified: undefined,
      blocks: fetchBlocks(client, { replica, first: 0, last: await lastSeq() }),
    };
  }
  const { prunedSeq: pruned = 0 } = await replicaState(client, replica);
  // Any key will do, because only the certified block in the proof is needed.
  const receipt = await client.call(replica, "prove", { key: "-" });
  if (!(receipt instanceof Uint8Array)) throw new TypeError(`${name} answered "prove" with something other than bytes`);
  const certified = acceptState(epochs, receipt, "-");
  const last = await lastSeq();
  const first = pruned + 1;
  const { codec } = epochs.at(first);
  const { header } = codec.decodeBlock((await fetchBlock(client, replica, first, codec)).bytes);
  return { name, pruned, parent: header.parent, certified, blocks: fetchBlocks(client, { replica, first, last }) };
}

export function archivedChain({ name, cluster, first, last, get }: BlockArchive): ChainSource {
  async function* blocks(): AsyncGenerator<Uint8Array> {
    // Signals can be handled only between blocks.
    for (let seq = first; seq <= last; seq++) yield await yieldToEventLoop(get(seq));
  }
  const header = first === 0 ? undefined : codecOf(cluster).decodeBlock(get(first)).header;
  // Nobody signs the archive's own numbering, from which the report says where the chain begins.
  if (header !== undefined && header.seq !== first)
    throw new NarsesError(
      "RECEIPT_INVALID",
      `${name} claims to begin with block ${first}, but its first block is ${header.seq}; do not rely on it`,
      { check: "sequence", seq: first },
    );
  const parent = header?.parent ?? NULL_DIGEST;
  return { name, pruned: first === 0 ? undefined : first - 1, parent, certified: undefined, blocks: blocks() };
}

/** The chain in the data directory of a stopped replica. Read `blocks` to the end, or close it with `return`. */
export async function storedChain(directory: string, cluster: ClusterConfig): Promise<ChainSource> {
  const path = join(directory, "blocks");
  if (!existsSync(path)) {
    const advice = `there is no ${path}; pass the data directory of a replica, for example DIR/replica-0/data`;
    throw new CommandError("DATA_MISSING", EXIT.setup, `--data ${directory}: ${advice}`, { field: "data", directory });
  }
  const codec = codecOf(cluster);
  const store = await openBlockStore({ directory: path, codec, mustExist: true, scrub: true });
  try {
    if (store.head === undefined)
      throw new CommandError(
        "BLOCKS_MISSING",
        EXIT.setup,
        `${path} holds no block: verify the chain of another replica`,
        { directory },
      );
    const { pruned } = store;
    const first = pruned === undefined ? 0 : pruned + 1;
    const parent = (await store.get(seqNum(first)))?.header.parent ?? NULL_DIGEST;
    const { certifiedBlock, lastLogged } = await import("@narses/host");
    const certified =
      pruned === undefined
        ? undefined
        : await certifiedBlock(directory, cluster, async (seq) => (await store.get(seq))?.header);
    return {
      name: directory,
      pruned,
      parent,
      certified,
      logged: await lastLogged(directory, cluster),
      blocks: storedBlocks(store, first, path, codec),
    };
  } catch (error) {
    await store.close();
    throw error;
  }
}

type Store = Awaited<ReturnType<typeof openBlockStore>>;

async function* storedBlocks(
  store: Store,
  first: number,
  path: string,
  codec: ReturnType<typeof codecOf>,
): AsyncGenerator<Uint8Array> {
  try {
    for (let seq = first; store.head !== undefined && seq <= store.head; seq++) {
      const block = await store.get(seqNum(seq));
      const gap = store.gaps.find((one) => one.first <= seq && seq <= one.last);
      if (gap !== undefined)
        throw new CommandError(
          "BLOCKS_MISSING",
          EXIT.setup,
          `${path} lacks blocks ${gap.first} to ${gap.last}: ` +
            `that replica received the state after slot ${gap.last} by state transfer, ` +
            `so its blocks start at ${gap.last + 1}; verify the chain of another replica`,
          { first: gap.first, last: gap.last },
        );
      if (block === undefined) throw new NarsesError("DATA_CORRUPT", `block ${seq} is missing in ${path}`, { seq });
      yield codec.encodeBlock(block);
    }
  } finally {
    await store.close();
  }
}
