/** Imports the bytes of a payment file in two steps. The first changes nothing, and the second pays. */
import { visible } from "@narses/admin";
import { CommandError, EXIT, plural, usage } from "@narses/cli";
import { rulesOfLedger, type Connection } from "../cli/connection.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { Payment } from "../csv/formats.ts";
import { PROBLEMS_SHOWN_MAX, type PaymentFile, type PaymentFileOptions } from "../csv/payment-table.ts";
import { formatProblem, type LineProblem } from "../csv/problem.ts";
import { readPaymentFile } from "../files/payment-file.ts";
import type { NewAccounts } from "./accounts.ts";
import { requireRun } from "./announce.ts";
import { runImport, type ImportOptions, type ImportReport } from "./importer.ts";
import { BATCH_ID_PATTERN, BY_CONTENT } from "./plan.ts";
import { prepareImport, type Prepared } from "./prepare.ts";
import type { Settled } from "./remarks.ts";
import { resultsOf, type RowResult } from "./results.ts";

/** What a new paying account receives by default, unless the ledger is strict. */
export const OPENING_BALANCE = "10000.00";

/** The optional fields mean the same as the options of `narses-ledger import`. */
export interface FileOptions extends Omit<PaymentFileOptions, "decimals"> {
  /** The name of the file, for messages. */
  readonly name: string;
  /** The file as the caller has read and changed it. It replaces what the bytes say. */
  readonly parsed?: PaymentFile | undefined;
  readonly batchId?: string | undefined;
  readonly openingBalance?: string | undefined;
  readonly newAccounts?: NewAccounts | undefined;
  readonly overdrafts?: boolean | undefined;
  readonly repeat?: boolean | undefined;
  readonly reportOnly?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
  readonly signal: AbortSignal;
}

export interface PreparedFile extends Prepared {
  readonly parsed: PaymentFile;
  readonly decimals: ReadonlyMap<string, number>;
  /** Whether the payments must be made in the order of the file. */
  readonly inOrder: boolean;
}

export interface PaidFile {
  readonly report: ImportReport;
  readonly rows: readonly RowResult[];
}

function requireNoProblems(file: string, problems: readonly LineProblem[]): void {
  if (problems.length === 0) return;
  const shown = problems.slice(0, PROBLEMS_SHOWN_MAX).map((problem) => `  ${formatProblem(file, problem)}`);
  const more =
    problems.length > shown.length ? `\n  … and ${plural(problems.length - shown.length, "more problem")}` : "";
  throw new CommandError(
    "FILE_INVALID",
    EXIT.input,
    `${plural(problems.length, "problem")} in ${visible(file)}; nothing was applied:\n${shown.join("\n")}${more}`,
    {
      file,
      problems: problems.slice(0, PROBLEMS_SHOWN_MAX),
      count: problems.length,
      applied: 0,
    },
  );
}

/** @throws CommandError FILE_INVALID, RUN_MISSING, and the errors of {@link prepareImport}. */
export async function prepareFile(
  connection: Connection,
  bytes: Uint8Array,
  options: FileOptions,
): Promise<PreparedFile> {
  const { name, batchId = BY_CONTENT, overdrafts = false, signal } = options;
  const { assets, strict: since } = (await connection.ledger.ask({ type: "summary" }, { signal })).result;
  // A strict ledger takes any name, so that a correction can name the MsgId of its first export.
  if (since === undefined && !BATCH_ID_PATTERN.test(batchId))
    throw usage("--batch-id must have 1 to 48 characters from A-Z a-z 0-9 . _ -", "batch-id");
  const decimals = new Map(assets.map((asset) => [asset.code, asset.decimals]));
  const parsed = options.parsed ?? readPaymentFile(bytes, { ...options, decimals, idsPerPayer: since !== undefined });
  requireNoProblems(name, parsed.problems);
  // A journal accounts for all money itself, so its payments are made in order and get no opening balances.
  const inOrder = parsed.format === "journal" || overdrafts;
  const opening = options.openingBalance ?? (since === undefined ? OPENING_BALANCE : "0");
  const prepared = await prepareImport(connection, {
    bytes,
    payments: parsed.payments,
    decimals,
    batchId,
    strict: since && {
      since,
      run: requireRun(batchId, parsed.messageId),
      rules: await rulesOfLedger(connection.ledger, { signal }),
    },
    opening: inOrder || /^0*(\.0*)?$/.test(opening) ? undefined : opening,
    newAccounts: options.newAccounts ?? "checked",
    overdrafts: inOrder ? overdrafts : undefined,
    isRequestedDate: parsed.format === "pain.001",
    createdMs: parsed.createdMs,
    repeat: options.repeat === true,
    reportOnly: options.reportOnly === true,
    dryRun: options.dryRun === true,
    signal,
  });
  requireNoProblems(name, prepared.problems);
  return { ...prepared, parsed, decimals, inOrder };
}

export async function payFile(
  ledger: LedgerClient,
  prepared: PreparedFile,
  options: ImportOptions = {},
): Promise<PaidFile> {
  const settled = new Map<Payment, Settled>();
  const ran = await runImport(ledger, prepared.plan, {
    ...options,
    ...(prepared.inOrder && { chunksInFlight: 1 }),
    onPayment: (payment, outcome) => {
      const { replayed, seq, timeMs, equal } = outcome;
      settled.set(payment, { replayed, seq, timeMs, equal });
      options.onPayment?.(payment, outcome);
    },
  });
  const refused = [...ran.refused, ...prepared.refused].sort((a, b) => a.payment.line - b.payment.line);
  return {
    report: { ...ran, accountsPresent: ran.accountsPresent + prepared.existing.size, refused },
    rows: resultsOf(prepared, refused, settled),
  };
}
