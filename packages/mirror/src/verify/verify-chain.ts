/**
 * Verifies a whole chain offline: hashes, roots, commit certificates, client signatures, and the execution of every
 * operation.
 */
import { verifyBlockChain, type OperationPlace, type VerifiedBlock } from "@narses/client";
import {
  NarsesError,
  NULL_DIGEST,
  type ClusterConfig,
  type Digest,
  type SeqNum,
  type StateMachine,
} from "@narses/core";
import { codecOf } from "../fetch/codec.ts";
import { openReplay, openReplayAfter } from "../replay/replay.ts";

/** A busy cluster enters a view every ten seconds, so a complete list would grow with the chain. */
const VIEWS_LISTED = 10_000;

/** Describes a chain that `verifyChain` has verified. `endedEpoch` is about its last block. */
export interface ChainReport extends Pick<VerifiedBlock, "endedEpoch"> {
  /** The number of blocks, including genesis. */
  readonly blocks: number;
  readonly bundles: number;
  /** The number of operations, including queries and duplicates that a session refused to repeat. */
  readonly operations: number;
  /** The total number of votes in the commit certificates. */
  readonly commits: number;
  /** The last block. */
  readonly head: {
    readonly seq: SeqNum;
    readonly hash: Digest;
    readonly stateRoot: Digest;
    readonly timestampMs: number;
  };
  /** The first block that was committed in each view. The list holds at most the first 9,999 views and the last one. */
  readonly views: readonly { readonly view: number; readonly firstBlock: number }[];
  /** The number of views that `views` leaves out. Absent if it is complete. */
  readonly viewsOmitted?: number;
  /** The operations that the replay skipped because the operators abandoned them. Absent if there are none. */
  readonly abandoned?: readonly OperationPlace[];
  /** With `snapshot`, the block after which the execution began. */
  readonly executedAfter?: number;
  /** Hash of each block that was asked for with `keep`. */
  readonly kept: ReadonlyMap<number, Digest>;
}

/** The options of `verifyChain`. */
export interface ChainOptions {
  /** Is called after each verified block, for example to show progress. */
  readonly onBlock?: ((seq: number) => unknown) | undefined;
  /** The numbers of the blocks whose hashes the report should include. */
  readonly keep?: ReadonlySet<number> | undefined;
  /** The hash of the block before the first one. By default, the chain starts at genesis. */
  readonly parent?: Digest;
  /** The path of a snapshot. `app` then executes only the blocks after it, so the chain need not start at genesis. */
  readonly snapshot?: string | undefined;
}

/**
 * Verifies a chain. Without `app`, nothing is executed: the certificates prove the order, but the results and state
 * roots in the headers are taken on trust.
 * @throws NarsesError RECEIPT_INVALID at the first block that does not verify.
 */
export async function verifyChain(
  blocks: AsyncIterable<Uint8Array>,
  cluster: ClusterConfig,
  app: StateMachine | undefined,
  options: ChainOptions = {},
): Promise<ChainReport> {
  const codec = codecOf(cluster);
  const resumed =
    app && options.snapshot !== undefined ? await openReplayAfter(options.snapshot, cluster, app) : undefined;
  const replay = resumed ?? (app && (await openReplay(cluster, app)));
  const counts = { bundles: 0, operations: 0, commits: 0 };
  const views: { view: number; firstBlock: number }[] = [];
  let viewsOmitted = 0;
  const kept = new Map<number, Digest>();
  let last: { readonly seq: number; readonly parent: Digest } | undefined;

  /** Executes each block only after it has been verified, so that only decided and client-signed operations run. */
  async function* executed(): AsyncGenerator<Uint8Array> {
    for await (const bytes of blocks) {
      yield bytes; // The consumer has verified the block by the time it asks for the next one.
      const block = codec.decodeBlock(bytes);
      await replay?.execute(block);
      const { header, certificate, batch } = block;
      if (last !== undefined && options.keep?.has(last.seq) === true) kept.set(last.seq, header.parent);
      last = { seq: header.seq, parent: header.parent };
      counts.bundles += batch?.bundles.length ?? 0;
      for (const bundle of batch?.bundles ?? []) counts.operations += bundle.operationCount;
      counts.commits += certificate?.commits.length ?? 0;
      if (certificate !== undefined && certificate.view !== views.at(-1)?.view)
        views.push({ view: certificate.view, firstBlock: header.seq });
      if (views.length > VIEWS_LISTED) {
        views.splice(-2, 1);
        viewsOmitted++;
      }
      await options.onBlock?.(header.seq);
    }
  }

  const parent = options.parent === undefined || options.parent === NULL_DIGEST ? undefined : { hash: options.parent };
  const { blocks: count, head } = await verifyBlockChain(executed(), cluster, parent).finally(() => replay?.close());
  if (options.keep?.has(head.header.seq) === true) kept.set(head.header.seq, head.hash);
  const { seq, stateRoot, timestampMs } = head.header;
  const executedAfter = resumed?.start.header.seq;
  if (executedAfter !== undefined && executedAfter >= seq) {
    const problem = `the snapshot is that of block ${executedAfter}, and the chain ends at block ${seq}`;
    throw new NarsesError("BLOCKS_MISSING", `${problem}, so nothing was executed; use an older snapshot`, { seq });
  }
  const abandoned = replay?.abandoned() ?? [];
  return {
    blocks: count,
    ...counts,
    head: { seq, hash: head.hash, stateRoot, timestampMs },
    views,
    ...(viewsOmitted > 0 && { viewsOmitted }),
    kept,
    ...(executedAfter !== undefined && { executedAfter }),
    ...(head.endedEpoch !== undefined && { endedEpoch: head.endedEpoch }),
    ...(abandoned.length > 0 && { abandoned }),
  };
}
