/** Imports the bytes of a payment file in two steps. The first changes nothing, and the second pays. */
import { visible } from "@narses/admin";
import { CommandError, EXIT, plural } from "@narses/cli";
import { rulesOld } from "@narses/core";
import type { Connection } from "../cli/connection.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import { openReader } from "../client/reader.ts";
import type { Payment } from "../csv/formats.ts";
import { PROBLEMS_SHOWN_MAX, type PaymentFile, type PaymentFileOptions } from "../csv/payment-table.ts";
import { formatProblem } from "../csv/problem.ts";
import { readPaymentFile } from "../files/payment-file.ts";
import { behavioursOf } from "../state-machine/behaviours.ts";
import type { AssetAnswer } from "../state-machine/questions.ts";
import { existingOf } from "./accounts.ts";
import { requireRun } from "./announce.ts";
import type { Search } from "./findings.ts";
import { rightsOf, type Rights } from "./grants.ts";
import { withPaidReadings } from "./history/misread.ts";
import { runImport, type ImportOptions, type ImportReport } from "./importer.ts";
import type { NewAccounts } from "./new-accounts.ts";
import { accountsIn } from "./plan.ts";
import { prepareImport, type Prepared } from "./prepare.ts";
import type { Settled } from "./remarks.ts";
import { resultsOf, type RowResult } from "./results.ts";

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
  readonly issue?: boolean | undefined;
  readonly repeat?: boolean | undefined;
  readonly reportOnly?: boolean | undefined;
  readonly dryRun?: boolean | undefined;
  readonly signal: AbortSignal;
}

export interface PreparedFile extends Prepared {
  readonly parsed: PaymentFile;
  readonly decimals: ReadonlyMap<string, number>;
  readonly assets: readonly AssetAnswer[];
  readonly rights: Rights;
  /** Whether the payments must be made in the order of the file. */
  readonly inOrder: boolean;
}

export interface PaidFile {
  readonly report: ImportReport;
  readonly rows: Iterable<RowResult>;
}

function requireNoProblems(
  file: string,
  { problems, hasMoreProblems }: Pick<PaymentFile, "problems" | "hasMoreProblems">,
): void {
  if (problems.length === 0) return;
  const shown = problems.slice(0, PROBLEMS_SHOWN_MAX).map((problem) => `  ${formatProblem(file, problem)}`);
  const more =
    problems.length > shown.length ? `\n  … and ${plural(problems.length - shown.length, "more problem")}` : "";
  throw new CommandError(
    "FILE_INVALID",
    EXIT.input,
    `${hasMoreProblems === true ? "more than " : ""}${plural(problems.length, "problem")} in ${visible(file)}; nothing was applied:\n${shown.join("\n")}${more}`,
    {
      file,
      problems: problems.slice(0, PROBLEMS_SHOWN_MAX),
      count: problems.length,
      applied: 0,
    },
  );
}

function localDay(): string {
  return Temporal.Instant.fromEpochMilliseconds(Date.now())
    .toZonedDateTimeISO(Temporal.Now.timeZoneId())
    .toPlainDate()
    .toString();
}

/** @throws NarsesError RULES_OLD, CommandError FILE_INVALID or RUN_MISSING, and the errors of {@link prepareImport}. */
export async function prepareFile(
  connection: Connection,
  bytes: Uint8Array,
  options: FileOptions,
): Promise<PreparedFile> {
  const { name, batchId, openingBalance, overdrafts = false, signal } = options;
  const reader = await openReader(connection, signal);
  const summary = await reader.ask({ type: "summary" });
  const { assets, accounts } = summary;
  // An upgrade takes effect with the next block, which an ordered question makes.
  const strictSince = summary.strict ?? (await connection.ledger.ask({ type: "summary" }, { signal })).result.strict;
  if (strictSince === undefined || !behavioursOf(reader).groupsOrders) throw rulesOld("an import");
  const decimals = new Map(assets.map((asset) => [asset.code, asset.decimals]));
  const reading = { ...options, decimals };
  const parsed = options.parsed ?? readPaymentFile(bytes, reading);
  requireNoProblems(name, parsed);
  const run = requireRun(batchId ?? parsed.messageId);
  const former = parsed.payments.flatMap(({ formerly = [] }) => formerly);
  const [present, rights] = await Promise.all([
    existingOf(reader, accountsIn(parsed.payments).union(accountsIn(former)), accounts),
    rightsOf(reader, connection.publicKey),
  ]);
  const { createdMs } = parsed;
  const { repeat = false, dryRun = false } = options;
  const search: Search = { reader, bytes, decimals, present, run, createdMs, strictSince, repeat, dryRun };
  const payments = options.parsed?.payments ?? (await withPaidReadings(parsed, reading, search));
  // A journal accounts for all money itself, so its payments are made in order and get no opening balances.
  const inOrder = parsed.format === "journal" || overdrafts;
  const prepared = await prepareImport(payments, search, {
    rights,
    namedMs: batchId === undefined ? createdMs : undefined,
    today: localDay(),
    opening: inOrder || /^0*(\.0*)?$/.test(openingBalance ?? "") ? undefined : openingBalance,
    newAccounts: options.newAccounts ?? (openingBalance === undefined ? "none" : "checked"),
    overdrafts: inOrder ? overdrafts : undefined,
    issue: options.issue === true,
    reportOnly: options.reportOnly === true,
  });
  requireNoProblems(name, prepared);
  return { ...prepared, parsed, decimals, assets, rights, inOrder };
}

export async function payFile(
  ledger: LedgerClient,
  prepared: PreparedFile,
  options: ImportOptions = {},
): Promise<PaidFile> {
  const settled = new Map<Payment, Settled>();
  let last: Settled | undefined;
  const ran = await runImport(ledger, prepared.plan, {
    ...options,
    ...(prepared.inOrder && { chunksInFlight: 1 }),
    onPayment: (payment, outcome) => {
      const { replayed, seq, timeMs, equal } = outcome;
      // The rows of a block share one entry, because a file may have a million.
      if (last?.seq !== seq || last.timeMs !== timeMs || last.replayed !== replayed || last.equal !== equal)
        last = { replayed, seq, timeMs, equal };
      settled.set(payment, last);
      options.onPayment?.(payment, outcome);
    },
  });
  const refused = [...ran.refused, ...prepared.refused].sort((a, b) => a.payment.line - b.payment.line);
  return {
    report: { ...ran, accountsPresent: ran.accountsPresent + prepared.existing, refused },
    rows: resultsOf(prepared, refused, settled),
  };
}
