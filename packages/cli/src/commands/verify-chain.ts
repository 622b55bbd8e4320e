/**
 * `verify chain` verifies every block from genesis, read from a running replica, a stopped replica's disk or an
 * archive.
 */
import { Epochs, placeText, refuseRetiredKeys, verifyUnconfirmedReceipt, type VerifiedReceipt } from "@narses/client";
import { NarsesError, originOf, traitsOf, type ClusterConfig } from "@narses/core";
import { readArchive } from "@narses/admin";
import { chainFromCluster } from "../chain/from-cluster.ts";
import { archivedChain, storedChain, type CertifiedBlock, type ChainSource } from "../chain/source.ts";
import { verifyChain, type ChainReport } from "@narses/mirror";
import { withConnection } from "../connection.ts";
import { CommandError, EXIT, usage, type Exit } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import { appOf, type AppFlags, type Product } from "../product.ts";
import { endedEpochFields } from "../receipts/attestation.ts";
import { readReceiptFile } from "../receipts/receipt-file.ts";
import type { CommandContext } from "../context.ts";
import { count, fields, plural, seconds } from "../table.ts";

export interface ChainFlags extends ClientFlags, AppFlags {
  readonly fromReplica?: number;
  readonly data?: string;
  readonly archive?: string;
  readonly snapshot?: string;
  readonly receipt?: string;
}

/** Checks that the receipt's block is in the chain, which ties the chain to the history that a client saw. */
function requireReceiptInChain(verified: VerifiedReceipt, report: ChainReport, { pruned, name }: ChainSource): void {
  if (pruned !== undefined && verified.seq <= pruned)
    throw new CommandError(
      "BLOCKS_PRUNED",
      EXIT.unreachable,
      `the receipt is for block ${verified.seq}, but ${name} lacks blocks 1 to ${pruned}: ` +
        "check the receipt alone with `verify receipt`; " +
        "to find it in the chain, ask a replica that keeps all blocks (--from-replica)",
      { seq: verified.seq, pruned },
    );
  if (verified.seq > report.head.seq)
    throw new NarsesError(
      "RECEIPT_INVALID",
      `the receipt is for block ${verified.seq}, but the chain ends at ${report.head.seq}; fetch a longer chain`,
      { check: "receipt" },
    );
  const hash = report.kept.get(verified.seq);
  if (hash !== verified.block)
    throw new NarsesError(
      "RECEIPT_INVALID",
      `block ${verified.seq} of the chain has hash ${String(hash)}, but the receipt says ${verified.block}: ` +
        "they belong to different histories",
      { check: "receipt" },
    );
}

/** Checks a pruned chain against its certified block, whose signatures also cover all earlier blocks. */
function requireCertified({ certified, name }: ChainSource, { kept }: ChainReport): void {
  if (certified === undefined || kept.get(certified.seq) === certified.block) return;
  const what =
    `replicas ${certified.signers.join(", ")} signed block ${certified.seq} ${certified.block}, ` +
    `but the chain of ${name} has ${String(kept.get(certified.seq))} there`;
  throw new NarsesError("RECEIPT_INVALID", `${what}; do not rely on it`, {
    check: "checkpoint-block",
    seq: certified.seq,
  });
}

interface Wanted {
  /** The blocks of the receipts that were given. */
  readonly keep: readonly number[];
  readonly flags: ChainFlags;
  readonly product: Product;
}

interface Verified {
  readonly report: ChainReport;
  readonly source: ChainSource;
  readonly executed: boolean;
  /** Whether f + 1 running replicas confirm the last block. It is absent for a chain in files. */
  readonly confirmed?: boolean;
}

async function verifySource(
  { output }: CommandContext,
  source: ChainSource,
  cluster: ClusterConfig,
  { keep, flags, product }: Wanted,
): Promise<Verified> {
  const onBlock = (seq: number): void => {
    if (seq % 20 === 0) output.progress(`verified ${count(seq)} blocks`, seq % 1_000 === 0 && seq > 0);
  };
  const { certified, parent, pruned } = source;
  const { snapshot } = flags;
  // Without a snapshot, a replay must start from genesis, which a pruned or restored chain lacks.
  const hasStart = snapshot !== undefined || (pruned === undefined && originOf(cluster) === undefined);
  const app = hasStart ? await appOf(product, flags) : undefined;
  const wanted = new Set(certified === undefined ? keep : [...keep, certified.seq]);
  const report = await verifyChain(source.blocks, cluster, app, { onBlock, parent, snapshot, keep: wanted });
  requireCertified(source, report);
  return { report, source, executed: app !== undefined };
}

async function verifyFrom(context: CommandContext, clusterFile: ClusterConfig, wanted: Wanted): Promise<Verified> {
  const { flags, product } = wanted;
  await appOf(product, flags); // Report a broken application before anything is opened.
  if (flags.data !== undefined) {
    const { readEpochs } = await import("@narses/host");
    const { file } = readEpochs(clusterFile, flags.data);
    return verifySource(context, await storedChain(flags.data, file), file, wanted);
  }
  const { output, signal } = context;
  return withConnection(flags, { anonymous: true, replicasNeeded: 1, signal, note: output.note }, (connection) =>
    chainFromCluster({
      connection,
      output,
      signal,
      wanted: flags.fromReplica,
      timeoutMs: flags.timeout * 1_000,
      verify: (source, keep) =>
        verifySource(context, source, connection.epochs.file, { ...wanted, keep: [...wanted.keep, ...keep] }),
    }),
  );
}

const matchText = (receipts: readonly VerifiedReceipt[]): string =>
  receipts.length === 1
    ? `block ${receipts[0]?.seq} of this chain matches the receipt`
    : `this chain matches all ${count(receipts.length)} receipts of the file`;

const replayedText = ({ executedAfter, head, operations, bundles }: ChainReport): string =>
  executedAfter === undefined
    ? `${plural(operations, "operation")} in ${plural(bundles, "signed bundle")}`
    : `blocks ${executedAfter + 1} to ${head.seq}, from the snapshot`;

function removedText(pruned: number, certified: CertifiedBlock | undefined): string {
  const signed =
    `replicas ${certified?.signers.join(", ")} signed block ${certified?.seq}, ` +
    "whose hash covers the blocks before it";
  const proof = certified === undefined ? "the remaining blocks are proven by their own certificates" : signed;
  return `blocks 1 to ${pruned}, pruned by this replica's keepBlocks setting; ${proof}`;
}

export async function chain(context: CommandContext, flags: ChainFlags, product: Product): Promise<Exit> {
  if (flags.data !== undefined && flags.fromReplica !== undefined)
    throw usage("--data and --from-replica cannot be combined: pass only one", "data");
  if (flags.archive !== undefined && (flags.data ?? flags.fromReplica) !== undefined)
    throw usage("--archive cannot be combined with --data or --from-replica: pass only one", "archive");
  if (flags.snapshot !== undefined && (flags.app ?? product.loadApp) === undefined)
    throw usage("--snapshot is the start of a replay, which needs --app", "snapshot");
  const given = await readCluster(flags);
  const archive = flags.archive === undefined ? undefined : await readArchive(flags.archive, given);
  const cluster = archive?.cluster ?? given;
  const stored = flags.receipt === undefined ? [] : readReceiptFile(flags.receipt, context.output.note);
  const anchors = stored.map(({ bytes }) => verifyUnconfirmedReceipt(bytes, cluster));
  const started = performance.now();
  const wanted = { keep: anchors.map(({ seq }) => seq), flags, product };
  const { report, source, executed, confirmed } = await (archive === undefined
    ? verifyFrom(context, cluster, wanted)
    : verifySource(context, archivedChain(archive), cluster, wanted));
  if (confirmed !== true) refuseRetiredKeys("the chain", report, new Epochs(cluster));
  for (const anchor of anchors) requireReceiptInChain(anchor, report, source);
  const { head } = report;
  const { pruned, certified } = source;
  const { seq: logged = 0, unread } = source.logged ?? {};
  const absent = logged > head.seq && { absent: { first: head.seq + 1, last: logged } };
  const why =
    "they were undecided or not yet stored when the replica stopped, or its last blocks are lost; " +
    "a running replica has those that were decided";
  const begins =
    originOf(cluster) === undefined
      ? "a replay needs all blocks from genesis, or --snapshot"
      : "the cluster started from a snapshot, so it cannot be replayed from genesis; pass a later one as --snapshot";
  const whyNot =
    pruned === undefined && originOf(cluster) === undefined ? "pass --app FILE to replay the blocks" : begins;
  const views = report.views.length > 1 ? `, in views ${report.views[0]?.view} to ${report.views.at(-1)?.view}` : "";
  const complete = confirmed !== false && absent === false && unread === undefined;
  const verdict = complete
    ? context.output.style("green", "valid")
    : context.output.style("yellow", "valid so far, but it may be INCOMPLETE");
  const text = fields([
    ["chain", `${verdict}, from ${source.name} (${seconds(performance.now() - started)})`],
    [
      "blocks",
      `${count(report.blocks)}, ${pruned === undefined ? "genesis" : pruned + 1} to ${head.seq}: parent hashes, ` +
        "transaction, result and state roots are consistent",
    ],
    ...(pruned === undefined
      ? []
      : [
          [
            "removed",
            archive === undefined
              ? removedText(pruned, certified)
              : `blocks 1 to ${pruned}: the archive began after them`,
          ] as const,
        ]),
    [
      "certificates",
      traitsOf(cluster).certifiesBlocks
        ? `${count(report.commits)} COMMIT votes, a quorum for each block${views}`
        : "none: this engine tolerates only crashes, so the replicas are trusted",
    ],
    [
      "executed again",
      executed
        ? `${replayedText(report)}: every result and state root is the same`
        : `no: the results and state roots in the headers are ${confirmed === true ? "confirmed by f + 1 replicas" : "taken on trust"}; ${whyNot}`,
    ],
    ...(report.abandoned ?? []).map((place) => ["abandoned", `${placeText(place)}, by a signed decision`] as const),
    ...(absent === false
      ? []
      : [["NOT HERE", `slots ${head.seq + 1} to ${logged}, which appear in the replica's vote log: ${why}`] as const]),
    ...(unread === undefined
      ? []
      : [["NOT COMPARED", `with the replica's vote log, so later blocks may be missing: ${unread}`] as const]),
    ...(confirmed === false
      ? [["NOT CONFIRMED", "too few other replicas have answered with the last block of this chain"] as const]
      : []),
    ...(confirmed === true ? [] : endedEpochFields(report)),
    ["head", head.hash],
    ["state root", head.stateRoot],
    ...(anchors.length === 0 ? [] : [["receipt", matchText(anchors)] as const]),
  ]);
  const { kept: _kept, ...numbers } = report;
  const rest = pruned !== undefined && {
    pruned,
    certified: certified === undefined ? null : { seq: certified.seq, signers: certified.signers },
  };
  const caveats = {
    ...((product.loadApp === undefined || !executed) && { executed }),
    ...rest,
    ...absent,
    ...(confirmed !== undefined && { confirmed }),
    ...(unread !== undefined && { notCompared: unread }),
  };
  context.output.result({ valid: true, source: source.name, ...numbers, ...caveats }, text);
  return complete ? EXIT.ok : EXIT.unreachable;
}
