/** `verify receipt`: one receipt, or all those of an import, against the cluster file alone. */
import { isDeepStrictEqual } from "node:util";
import { bundleVerifier, type VerifiedBundle, type VerifiedReceipt, type VerifiedState } from "@narses/client";
import { atOnce, NarsesError, originOf, traitsOf, type ClusterConfig } from "@narses/core";
import { EXIT, type Exit } from "../failure.ts";
import { clusterPath, type ClientFlags } from "../options.ts";
import { toJson, type Output } from "../output.ts";
import { readCluster } from "../locations.ts";
import type { Product } from "../product.ts";
import { attestationText, endedEpochFields, timeText } from "../receipts/attestation.ts";
import { readReceiptFile, type StoredReceipt } from "../receipts/receipt-file.ts";
import { approvalBeside, approvalText } from "../snapshot/approval.ts";
import { originText } from "../snapshot/format.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { fields, plural } from "../table.ts";

/** Lets an application describe the operations in its receipts. */
export interface ReceiptVocabulary {
  /** The application's word for an operation, in the singular. */
  readonly operation: string;
  /**
   * Returns an operation's fields as names and values, beginning with a summary. Returns undefined for an operation
   * that the application does not recognise.
   */
  readonly describe?: (operation: unknown) => readonly (readonly [name: string, value: string])[] | undefined;
  /** Whether the operation is the one that an import filed under `id`. */
  readonly isFiledUnder?: (operation: unknown, id: string) => boolean;
  /** Returns the block that applied the operation, if this result only repeats the one from there. */
  readonly replayedFrom?: (result: unknown) => number | undefined;
  /** Returns the entry of the state that the receipt of an ordered read proves. `verify state` then takes that receipt. */
  readonly entryIn?: (receipt: VerifiedReceipt) => Pick<VerifiedState, "key" | "present" | "value"> | undefined;
}

/** A script reads the answer's own fields after this command has passed, so they must be the proven ones. */
function matching(verified: VerifiedReceipt, { answer, line }: StoredReceipt, file: string): VerifiedReceipt {
  if (answer === undefined) return verified;
  const { seq, result } = verified;
  const proven = result.status === "ok" ? { seq, result: result.value } : { seq, code: result.code };
  const said = { ...answer, seq: answer["seq"] ?? seq };
  if (isDeepStrictEqual(JSON.parse(toJson(said)), JSON.parse(toJson(proven)))) return verified;
  const message = `${file}:${line}: the answer differs from its receipt, which proves ${toJson(proven)}; do not trust that gateway`;
  throw new NarsesError("RECEIPT_INVALID", message, { line, check: "answer" });
}

/** Returns the operations that a verified line proves. Each must match the id under which it is filed. */
function operationsIn(
  stored: StoredReceipt,
  bundle: VerifiedBundle,
  file: string,
  vocabulary: ReceiptVocabulary,
): readonly VerifiedReceipt[] {
  const { payments, line } = stored;
  if (payments === undefined) return [matching(bundle.own(), stored, file)];
  const all = bundle.all();
  return Object.entries(payments).map(([id, operation]) => {
    const verified = all.get(operation);
    const named = `${vocabulary.operation} ${id}`;
    if (verified === undefined)
      throw new NarsesError(
        "RECEIPT_INVALID",
        `${file}:${line}: ${named} is filed as operation ${operation}, which the receipt does not show`,
        { line, id },
      );
    if (
      verified.kind === "query" ||
      atOnce(vocabulary.isFiledUnder?.(verified.operation, id), "isFiledUnder must be synchronous") === false
    )
      throw new NarsesError(
        "RECEIPT_INVALID",
        `${file}:${line}: operation ${operation} of the bundle is not ${named}`,
        { line, id },
      );
    return verified;
  });
}

function earlierBlockOf({ kind, result }: VerifiedReceipt, vocabulary: ReceiptVocabulary): number | undefined {
  if (kind === "query" || result.status !== "ok") return undefined;
  return atOnce(vocabulary.replayedFrom?.(result.value), "replayedFrom must be synchronous");
}

/** A genuine receipt may prove that nothing happened, so only one of a success is called valid. */
function headingOf(receipt: VerifiedReceipt, output: Output, vocabulary: ReceiptVocabulary): string {
  const { operation } = vocabulary;
  if (receipt.result.status !== "ok") {
    const what = receipt.kind === "query" ? "the query was not answered" : `the ${operation} was not applied`;
    return output.style("red", `REFUSED: it proves that ${what}`);
  }
  const earlier = earlierBlockOf(receipt, vocabulary);
  return earlier === undefined
    ? output.style("green", "valid")
    : output.style("yellow", `REPLAYED: it proves the ${operation} of block ${earlier}, and no further one`);
}

function receiptText(
  receipt: VerifiedReceipt,
  cluster: ClusterConfig,
  output: Output,
  vocabulary: ReceiptVocabulary & { readonly approval: string },
): string {
  const { describe, approval } = vocabulary;
  const { result, kind, operation } = receipt;
  const origin = originOf(cluster);
  const outcome =
    result.status === "ok"
      ? `${kind === "query" ? "answered" : "applied"}: ${JSON.stringify(result.value)}`
      : output.style("red", `${result.status}: ${result.code}: ${result.message}`);
  const proof = receipt.isExcerpt === true ? ", as the replicas attest" : "";
  return fields([
    ["receipt", headingOf(receipt, output, vocabulary)],
    ...(kind === "query"
      ? [["query", `${JSON.stringify(operation)} (it changed nothing)`] as const]
      : (atOnce(describe?.(operation), "describe must be synchronous") ?? [
          ["operation", JSON.stringify(operation)] as const,
        ])),
    ["result", outcome],
    ["signed by", `client key ${Buffer.from(receipt.publicKey).toString("hex")}${proof}`],
    ["block", `${receipt.seq} ${receipt.block}`],
    ["time", timeText(receipt.timestampMs)],
    ["attested by", attestationText(receipt, cluster)],
    ...endedEpochFields(receipt),
    ...(origin === undefined ? [] : [["cluster", originText(origin)] as const, ["recovery", approval] as const]),
  ]);
}

export async function receipt(
  { output }: CommandContext,
  args: Args,
  flags: ClientFlags,
  vocabulary: ReceiptVocabulary & Pick<Product, "name">,
): Promise<Exit> {
  const file = argument(args, 0);
  const cluster = await readCluster(flags);
  const problems: string[] = [];
  const stored = readReceiptFile(file, (problem) => void problems.push(problem));
  let operations = 0;
  let refused = 0;
  let replayed = 0;
  let queries = 0;
  const blocks = new Set<number>();
  const ended = new Map<number, NonNullable<VerifiedReceipt["endedEpoch"]>>();
  let only: VerifiedReceipt | undefined;
  // A file can repeat a line, or name one operation under several ids. That proves no further operation.
  const counted = new Set<string>();
  const digests = new Set<string>();
  const verify = bundleVerifier(cluster);
  for (const entry of stored) {
    const bundle = verify(entry.bytes);
    digests.add(bundle.digest);
    for (const verified of operationsIn(entry, bundle, file, vocabulary)) {
      const place = `${verified.seq}/${bundle.digest}/${verified.rid}`;
      if (counted.has(place)) continue;
      counted.add(place);
      blocks.add(verified.seq);
      if (verified.kind === "query") queries++;
      else operations++;
      if (verified.kind !== "query" && verified.result.status !== "ok") refused++;
      if (earlierBlockOf(verified, vocabulary) !== undefined) replayed++;
      if (verified.endedEpoch !== undefined) ended.set(verified.endedEpoch.epoch, verified.endedEpoch);
      only = verified;
    }
  }
  const counts = { ...(refused > 0 && { refused }), ...(replayed > 0 && { replayed }) };
  const origin = originOf(cluster);
  const approval = approvalText(clusterPath(flags), vocabulary);
  const recovery = origin !== undefined && { restoredFrom: origin, approval: approvalBeside(clusterPath(flags)) };
  if (stored.length === 1 && stored[0]?.payments === undefined && only !== undefined) {
    const { result, ...rest } = only;
    const publicKey = Buffer.from(only.publicKey).toString("hex");
    output.result(
      { valid: true, ...counts, ...rest, publicKey, ...recovery, result },
      receiptText(only, cluster, output, { ...vocabulary, approval }),
    );
  } else {
    const bundles = digests.size;
    const attesters = traitsOf(cluster).faults === "byzantine" ? "f+1 replicas" : "one replica";
    const heading =
      refused === 0
        ? `${output.style("green", "valid")}:`
        : `${output.style("red", `REFUSED: ${plural(refused, vocabulary.operation)} not applied`)}, among`;
    const remarks = [
      ...(replayed === 0 ? [] : [`REPLAYED: ${plural(replayed, vocabulary.operation)} had been applied before`]),
      ...(queries === 0 ? [] : [`not counted: ${plural(queries, "query", "queries")}`]),
      ...(origin === undefined ? [] : [`the cluster ${originText(origin)}`, approval]),
      ...[...ended.values()].flatMap((endedEpoch) => endedEpochFields({ endedEpoch }).map((row) => row.join(": "))),
      ...problems,
    ];
    output.result(
      {
        valid: true,
        bundles,
        [`${vocabulary.operation}s`]: operations,
        blocks: blocks.size,
        ...counts,
        ...(queries > 0 && { queries }),
        ...(ended.size > 0 && { endedEpochs: [...ended.values()] }),
        ...recovery,
        ...(problems.length > 0 && { problems }),
      },
      `${heading} ${plural(operations, vocabulary.operation)} in ${plural(bundles, "bundle")} of ` +
        `${plural(blocks.size, "block")}, each attested by ${attesters} of cluster ${cluster.name}` +
        remarks.map((remark) => `\n${output.style("yellow", remark)}`).join(""),
    );
  }
  // A script may deliver goods once this command has passed.
  return refused === 0 ? EXIT.ok : EXIT.refused;
}
