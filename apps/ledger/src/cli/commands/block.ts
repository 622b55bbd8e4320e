/** `block show` prints one block with its operations and their results. */
import { verifyBlockBytes } from "@narses/client";
import { fetchBlock } from "@narses/mirror";
import { fetchAgreedBlock, fetchHead, NarsesError, type Block, type Operation } from "narses";
import {
  addClusterOptions,
  examples,
  fields,
  integerOption,
  plural,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { NULL_DIGEST } from "@narses/core";
import { decodePayload, decodeResult } from "@narses/wire";
import { describeOperation } from "../../state-machine/operations.ts";
import { readOperation } from "../../state-machine/schemas.ts";
import { withConnection, type Connection } from "../connection.ts";

interface BlockFlags extends ClientFlags {
  readonly fromReplica?: number;
  readonly limit: number;
}

interface OperationView {
  readonly client: string;
  readonly kind: Operation["kind"];
  readonly operation: unknown;
  readonly text: string;
  readonly status: string;
  readonly code: string | undefined;
}

/** Describes an operation in words, or as JSON if it is not a ledger operation. */
function describe(operation: unknown, kind: Operation["kind"]): string {
  if (kind === "change") return "a reconfiguration of the cluster";
  if (kind === "query") return `query ${JSON.stringify(operation)}`;
  try {
    return describeOperation(readOperation(operation));
  } catch {
    return `unknown operation ${JSON.stringify(operation)?.slice(0, 120) ?? ""}`;
  }
}

function operationsOf(block: Block): readonly OperationView[] {
  return (block.batch?.bundles ?? []).flatMap((bundle, i) =>
    bundle.operations.map(({ kind, payload }, j): OperationView => {
      const operation = decodePayload(payload);
      const bytes = block.results[i]?.[j];
      const result = bytes === undefined ? undefined : decodeResult(bytes);
      const outcome = result?.ok === true ? result.value : undefined;
      return {
        client: bundle.client,
        kind,
        operation: operation.ok ? operation.value : null,
        text: operation.ok ? describe(operation.value, kind) : "malformed payload",
        status: outcome?.status ?? "unknown",
        code: outcome === undefined || outcome.status === "ok" ? undefined : outcome.code,
      };
    }),
  );
}

const signersOf = (block: Block): readonly number[] =>
  [...new Set((block.certificate?.commits ?? []).map((commit) => Number(commit.frame.body.sender)))].sort(
    (a, b) => a - b,
  );

interface Found {
  readonly bytes: Uint8Array;
  readonly hash: string;
  readonly replica: number;
  /** Whether f + 1 replicas agree on the block. */
  readonly confirmed: boolean;
}

/** Fetches a block from a replica that the user has chosen, which may be the only one that still has it. */
async function blockOfReplica(connection: Connection, replica: number, wanted: number | "latest"): Promise<Found> {
  const { client, epochs } = connection;
  const seq = wanted === "latest" ? (await fetchHead(client, replica)).seq : wanted;
  const agreed = await fetchAgreedBlock(connection, seq).catch(() => undefined);
  const { codec } = epochs.at(seq);
  const { bytes } = await fetchBlock(client, replica, seq, codec);
  const { header, hash } = verifyBlockBytes(bytes, codec.decodeBlock(bytes).header.parent, epochs.file);
  if (header.seq === seq && hash === (agreed?.hash ?? hash))
    return { bytes, hash, replica, confirmed: agreed !== undefined };
  const message = `replica ${replica} sent another block ${seq} than the cluster has; ask without --from-replica`;
  throw new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", replica, seq });
}

async function show(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: BlockFlags,
): Promise<undefined> {
  const which = args[0] ?? "latest";
  if (which !== "latest" && !/^\d{1,15}$/.test(which))
    throw usage(`SEQ ${JSON.stringify(which)} must be a block number from 0, or latest`, "SEQ");
  await withConnection(
    flags,
    { anonymous: true, replicasNeeded: 1, signal: context.signal, note: context.output.note },
    async (connection) => {
      const wanted = which === "latest" ? which : Number(which);
      const onInvalid = (liar: number, problem: string): void =>
        context.output.note(`warning: replica ${liar} sent an invalid block: ${problem}`);
      const { bytes, hash, replica, confirmed } =
        flags.fromReplica === undefined
          ? { ...(await fetchAgreedBlock(connection, wanted, onInvalid)), confirmed: true }
          : await blockOfReplica(connection, flags.fromReplica, wanted);
      const block = connection.epochs.in(bytes).codec.decodeBlock(bytes);
      const { header, certificate } = block;
      const operations = operationsOf(block);
      const rows: (readonly [string, string])[] = [
        ["block", `${header.seq}${header.seq === 0 ? " (genesis)" : ""}`],
        ["hash", hash],
        ["parent", header.parent],
        ["time", header.seq === 0 ? "–" : new Date(header.timestampMs).toISOString()],
        ["transaction root", header.bundleRoot],
        ["result root", header.resultRoot],
        ["state root", header.stateRoot],
        [
          "batch",
          header.batchDigest === NULL_DIGEST
            ? "empty"
            : `${header.batchDigest}, ${plural(operations.length, "operation")} in ` +
              plural(block.batch?.bundles.length ?? 0, "bundle"),
        ],
        [
          "committed by",
          certificate === undefined ? "–" : `replicas ${signersOf(block).join(", ")} in view ${certificate.view}`,
        ],
        confirmed
          ? ["source", `replica ${replica}, confirmed by f + 1 replicas`]
          : ["NOT CONFIRMED", `too few replicas have this block, so it is only the word of replica ${replica}`],
      ];
      const shown = operations
        .slice(0, flags.limit)
        .map((op, i) => `  ${String(i + 1).padStart(4)}  ${op.text}: ${op.code ?? op.status}`);
      const more =
        operations.length > shown.length
          ? [`        … and ${plural(operations.length - shown.length, "more operation")}; use --limit`]
          : [];
      const value = {
        hash,
        ...header,
        view: certificate?.view,
        signers: signersOf(block),
        operations: operations.slice(0, flags.limit),
        operationCount: operations.length,
        fromReplica: replica,
        confirmed,
      };
      context.output.result(value, [fields(rows), ...(shown.length > 0 ? ["", ...shown, ...more] : [])].join("\n"));
    },
  );
  return undefined;
}

export function addBlock(block: Command, runner: Runner): void {
  const command = block
    .command("show [SEQ]")
    .description("show the header, commit certificate and operations of a block (default: the latest)")
    .option(
      "--from-replica <N>",
      "show the block of this replica, even if too few others have it",
      integerOption(0, 255),
    )
    .option("--limit <N>", "show at most this many operations", integerOption(0, 100_000), 20);
  runner.run(
    examples(addClusterOptions(command, { signs: true }), [
      "narses-ledger block show",
      "narses-ledger block show 17 --limit 100",
      "narses-ledger block show latest --json",
    ]),
    show,
  );
}
