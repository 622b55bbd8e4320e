/** `import` validates a whole payment file and then applies each payment once. */
import { writeFile } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { setFlagsFromString } from "node:v8";
import { visible } from "@narses/admin";
import {
  addClusterOptions,
  argument,
  bar,
  CommandError,
  count,
  examples,
  EXIT,
  Option,
  plural,
  requireNewFile,
  usage,
  type ClientFlags,
  type Command,
  type CommandContext,
  type Exit,
  type Output,
  type Runner,
} from "@narses/cli";
import { readInputFile } from "@narses/storage/input-file";
import { formatForPeople } from "../../amount.ts";
import { openReader } from "../../client/reader.ts";
import { FORMATS, type PaymentFormat } from "../../csv/formats.ts";
import { readMapping, type Mapping } from "../../csv/mapping.ts";
import { CSV_BYTES_MAX } from "../../csv/parse.ts";
import { PROBLEMS_SHOWN_MAX } from "../../csv/payment-table.ts";
import { formatProblem, type LineProblem } from "../../csv/problem.ts";
import { isEncoding } from "../../csv/text.ts";
import { payFile, prepareFile, type PaidFile, type PreparedFile } from "../../import/file.ts";
import type { ImportProgress } from "../../import/importer.ts";
import { NEW_ACCOUNTS, type NewAccounts } from "../../import/new-accounts.ts";
import { accountsIn, movesSupply, partsOfKey, shortDigest, transferOf } from "../../import/plan.ts";
import { expectedResults, resultsCsv } from "../../import/results.ts";
import { receiptCollector } from "../../receipts/collector.ts";
import { beginReceipts, endReceipts, isLeftBy, isUnfinished } from "../../receipts/unfinished.ts";
import { withConnection, type Connection } from "../connection.ts";
import {
  notDueText,
  previewOf,
  previewText,
  tally,
  sumLines,
  summaryText,
  type Preview,
  type Tally,
} from "../import-summary.ts";
import { checkAmount } from "../values.ts";
import { proposeMapping } from "./import-guess.ts";

interface ImportFlags extends ClientFlags {
  readonly asset?: string;
  readonly openingBalance?: string;
  readonly newAccounts?: NewAccounts;
  readonly format?: PaymentFormat["name"];
  readonly encoding?: string;
  readonly map?: string;
  readonly guess?: boolean;
  readonly overdrafts?: boolean;
  readonly issue?: boolean;
  readonly batchId?: string;
  readonly dryRun?: boolean;
  readonly receipts?: string;
  readonly results?: string;
  readonly repeat?: boolean;
  readonly reportOnly?: boolean;
}

const LARGE_FILE_BYTES = 4 << 20;

function readFile(file: string): Uint8Array {
  const refuse = (problem: string): CommandError =>
    new CommandError("FILE_TOO_LARGE", EXIT.input, `${file} ${problem}; split it`, { file });
  return readInputFile(file, CSV_BYTES_MAX, refuse);
}

function showWarnings(output: Output, file: string, warnings: readonly LineProblem[], all = warnings.length): void {
  for (const warning of warnings.slice(0, PROBLEMS_SHOWN_MAX)) output.note(`warning: ${formatProblem(file, warning)}`);
  if (all > PROBLEMS_SHOWN_MAX) output.note(`… and ${plural(all - PROBLEMS_SHOWN_MAX, "more warning")}`);
}

const showRemarks = (output: Output, file: string, { remarks, remarked }: Tally): void =>
  showWarnings(output, file, remarks, remarked);

/** Checks the key's rights before anything is submitted, so that one error replaces a refusal for every account. */
function requireRights(publicKey: string, { plan, assets, rights: { membership } }: PreparedFile): void {
  if ((membership.member?.roles.length ?? 0) === 0) {
    throw new CommandError(
      "NOT_A_MEMBER",
      EXIT.refused,
      `key ${publicKey.slice(0, 16)}… is not a member of this ledger; ` +
        `use another --key, or ask an admin to add it with: narses-ledger member set ${publicKey} --role member`,
      { field: "key" },
    );
  }
  if (plan.overdrafts.length > 0 && membership.member?.roles.includes("admin") !== true)
    throw new CommandError(
      "NOT_ALLOWED",
      EXIT.refused,
      "--overdrafts sets overdraft limits, which only an admin may do; pass an admin's key with --key",
      { field: "key" },
    );
  if (membership.standing?.isActive === false)
    throw new CommandError(
      "NOT_ALLOWED",
      EXIT.refused,
      `key ${publicKey.slice(0, 16)}… no longer acts for its party; pass a key that narses-ledger grants show lists with --key`,
      { field: "key" },
    );
  const issued = plan.payments
    .filter((payment) => movesSupply(payment) && !plan.paid.has(payment))
    .map(({ asset }) => asset);
  const needed = new Set([
    ...issued,
    ...plan.accounts.flatMap((account) => account.opening?.map((opening) => opening.asset) ?? []),
  ]);
  const foreign = assets.find((asset) => needed.has(asset.code) && asset.issuer !== publicKey);
  if (foreign !== undefined) {
    throw new CommandError(
      "NOT_ALLOWED",
      EXIT.refused,
      `this import issues or redeems ${foreign.code}, which needs the key of its issuer ${foreign.issuer.slice(0, 16)}…; ` +
        "pass that key with --key, or open empty accounts with --new-accounts alone",
      { field: "key", asset: foreign.code },
    );
  }
}

function showProgress(output: Output): (progress: ImportProgress) => void {
  let milestone = 0;
  return ({ phase, done, total, elapsedMs }) => {
    const tenth = Math.floor((10 * done) / total);
    const rate = elapsedMs === 0 ? 0 : Math.round((done * 1_000) / elapsedMs);
    const reached = done === total || tenth > milestone;
    milestone = done === total ? 0 : Math.max(milestone, tenth);
    if (reached || done % 50 === 0)
      output.progress(
        `${phase.padEnd(8)} ${bar(done, total)} ${count(done)} of ${count(total)}, ${count(rate)}/s`,
        reached,
      );
  };
}

interface Work {
  readonly file: string;
  readonly prepared: PreparedFile;
  readonly preview: Preview;
  readonly flags: ImportFlags;
}

async function execute(
  context: CommandContext,
  connection: Connection,
  { file, prepared, preview, flags }: Work,
  importId: string,
): Promise<Exit> {
  const { ledger, cluster } = connection;
  const { plan } = prepared;
  if (flags.receipts !== undefined) {
    if (!isLeftBy(flags.receipts, importId)) requireNewFile(flags.receipts);
    beginReceipts(flags.receipts, importId);
  }
  const receipts = receiptCollector(flags.receipts, cluster);
  let paid: PaidFile;
  try {
    paid = await payFile(ledger, prepared, {
      signal: context.signal,
      timeoutMs: Math.max(flags.timeout, 120) * 1_000,
      onProgress: showProgress(context.output),
      wantsReceipts: flags.receipts !== undefined,
      // A receipt is filed under the id in its idempotency key. An earlier import may have spelt the id differently.
      onPayment:
        flags.receipts === undefined
          ? undefined
          : (payment, { receipt }) =>
              receipts.add(partsOfKey(transferOf(plan, payment).idempotencyKey)?.id ?? payment.id, receipt),
    });
  } finally {
    receipts.close();
  }
  const sums = await sumLines(await openReader(connection, context.signal), plan.totals);
  const { report, rows } = paid;
  const { refused } = report;
  if (flags.results !== undefined)
    await writeFile(flags.results, resultsCsv(plan.batchId, rows), { flag: "wx", flush: true });
  if (flags.receipts !== undefined) endReceipts(flags.receipts);
  const counts = tally(rows);
  if (flags.reportOnly !== true) showRemarks(context.output, file, counts);
  const { refused: _, ...numbers } = report;
  const payments = prepared.payments.length;
  const value = {
    file,
    batchId: plan.batchId,
    payments,
    ...numbers,
    refused: refused.length,
    refusals: refused
      .slice(0, PROBLEMS_SHOWN_MAX)
      .map(({ payment, code, message }) => ({ line: payment.line, id: payment.id, code, message })),
    notDue: counts.notDue,
    sums,
    ...preview,
  };
  context.output.resultWithRows(value, rows, summaryText({ file, counts, plan, report, sums }, context.output));
  return report.applied + report.replayed < payments ? EXIT.refused : EXIT.ok;
}

/** This has room for the most characters of a mapping, in any script. */
const MAPPING_FILE_BYTES_MAX = 256 << 10;

function loadMapping(path: string | undefined): Mapping | undefined {
  if (path === undefined) return undefined;
  const refuse = (problem: string): CommandError =>
    new CommandError("MAPPING_INVALID", EXIT.usage, `--map ${path}: ${problem}`, { field: "map", path });
  const read = readMapping(readInputFile(path, MAPPING_FILE_BYTES_MAX, refuse).toString());
  if ("mapping" in read) return read.mapping;
  throw refuse(read.problem);
}

function checkFlags(flags: ImportFlags): void {
  checkAmount(flags.openingBalance ?? "0", "--opening-balance", { zeroAllowed: true });
  if (flags.batchId !== undefined && !/^\P{C}{1,48}$/u.test(flags.batchId))
    throw usage("--batch-id must have 1 to 48 printable characters", "batch-id");
  if (flags.encoding !== undefined && !isEncoding(flags.encoding))
    throw usage(
      `--encoding ${flags.encoding} is not an encoding that this machine supports; use a name such as windows-1252`,
      "encoding",
    );
  if (flags.map !== undefined && flags.format !== undefined)
    throw usage("--map and --format cannot be used together; pass only one of them", "map");
  if (flags.receipts !== undefined && !isUnfinished(flags.receipts)) requireNewFile(flags.receipts);
  if (flags.results === undefined) return;
  requireNewFile(flags.results);
  if (flags.receipts !== undefined && resolve(flags.receipts) === resolve(flags.results))
    throw usage("--results and --receipts name the same file; give each its own", "results");
}

function dryRun(context: CommandContext, { file, prepared, preview }: Work): Exit {
  const { parsed, plan, decimals } = prepared;
  const total = [...plan.totals]
    .map(([asset, minor]) => `${formatForPeople(minor, decimals.get(asset) ?? 0)} ${asset}`)
    .join(", ");
  const accounts = accountsIn(parsed.payments).size;
  const what = `${plural(parsed.payments.length, "payment")} between ${plural(accounts, "account")}, ${total}`;
  const refusals = [...prepared.refused, ...(prepared.blocked ?? [])].sort((a, b) => a.payment.line - b.payment.line);
  const refused = refusals.map(({ payment, code, message }) => ({
    line: payment.line,
    id: payment.id,
    code,
    message,
  }));
  const rows = expectedResults(prepared, refusals);
  const counts = tally(rows);
  showRemarks(context.output, file, counts);
  const verdict = refused.length === 0 ? "every line is valid" : `${plural(refused.length, "line")} would be refused`;
  const lines = refused
    .slice(0, PROBLEMS_SHOWN_MAX)
    .map(({ line, id, message }) => `  ${visible(file)}:${line}: payment ${id}: ${message}`);
  context.output.resultWithRows(
    {
      file,
      format: parsed.format,
      batchId: plan.batchId,
      payments: parsed.payments.length,
      accounts,
      applied: 0,
      problems: [],
      ...preview,
      refused: refused.length,
      refusals: refused.slice(0, PROBLEMS_SHOWN_MAX),
      notDue: counts.notDue,
    },
    rows,
    [
      `${visible(basename(file))}: ${what}; ${verdict}, nothing was applied (--dry-run)`,
      ...previewText(preview),
      ...(counts.notDue === 0 ? [] : [`leaves ${notDueText(counts)}`]),
      ...lines,
    ].join("\n"),
  );
  return refused.length + counts.notDue > 0 ? EXIT.refused : EXIT.ok;
}

async function importFile(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ImportFlags,
): Promise<Exit> {
  const file = argument(args, 0);
  checkFlags(flags);
  const bytes = readFile(file);
  // V8 would otherwise let the garbage grow to three times the rows, which stay in memory until the end.
  if (bytes.length > LARGE_FILE_BYTES) setFlagsFromString("--heap-growing-percent=30");
  if (flags.guess === true)
    return proposeMapping(context, { file, bytes, map: flags.map ?? `${file}.map.json`, encoding: flags.encoding });
  const mapping = loadMapping(flags.map);
  return withConnection(flags, { signal: context.signal }, async (connection) => {
    const prepared = await prepareFile(connection, bytes, { ...flags, name: file, mapping, signal: context.signal });
    const { parsed, plan, decimals } = prepared;
    if (parsed.remarks !== undefined) context.output.note(`${visible(basename(file))}: ${parsed.remarks.join("; ")}`);
    showWarnings(context.output, file, prepared.warnings);
    const preview = previewOf(plan, decimals);
    if (flags.dryRun === true) return dryRun(context, { file, prepared, preview, flags });
    requireRights(connection.publicKey, prepared);
    for (const line of previewText(preview)) context.output.note(line);
    try {
      return await execute(
        context,
        connection,
        { file, prepared, preview, flags },
        `${plan.batchId} ${shortDigest(bytes)}\n`,
      );
    } catch (error) {
      const isRefused =
        error instanceof CommandError && (error.code.startsWith("RUN_") || error.code === "FILE_EXISTS");
      if (!(error instanceof Error) || isRefused || flags.reportOnly === true) throw error;
      context.output.note(
        "the import was interrupted: some payments may have been applied; " +
          "run the same command again to apply the rest without paying anything twice",
      );
      throw error;
    }
  });
}

export function addImport(command: Command, runner: Runner): void {
  command
    .option("--asset <CODE>", "asset of a file that names none (default: the ledger's asset, if it has only one)")
    .option(
      "--opening-balance <AMOUNT>",
      "open the missing accounts, and issue this amount to each of them that pays (needs the issuer's key)",
    )
    .addOption(
      new Option("--format <FORMAT>", "format of the file (default: detected from its header)").choices(
        Object.keys(FORMATS),
      ),
    )
    .addOption(
      new Option(
        "--new-accounts [RULE]",
        "open the missing accounts: any, checked (all except likely typos), " +
          "payees (like checked, but never a payer's account), or none",
      )
        .choices(NEW_ACCOUNTS)
        .preset("checked"),
    )
    .option(
      "--overdrafts",
      "let accounts go below zero as far as the file needs, " +
        "instead of issuing an opening balance (needs an admin's key)",
    )
    .option("--issue", "let rows from and to an issuance account create and destroy money (needs the issuer's key)")
    .option("--map <FILE>", "read any other layout, for example a bank's export, with this mapping file")
    .option(
      "--guess",
      "propose such a mapping from the file, write it (to --map, or FILE.map.json) and show the first rows; " +
        "nothing is paid",
    )
    .option(
      "--encoding <NAME>",
      "encoding of the file, for example windows-1252 (default: UTF-8, or what the file declares)",
    )
    .option(
      "--batch-id <ID>",
      "name of this run, which every file needs unless it has a MsgId; keep it when you repeat or correct the file",
    )
    .option("--dry-run", "check the file and show what would happen, without applying anything")
    .option("--repeat", "confirm that a file or rows which equal earlier ones are due once more")
    .option("--report-only", "pay nothing, and only fetch the results and receipts of what earlier imports paid")
    .option("--results <FILE>", "save the result of every row as a table (CSV)")
    .option("--receipts <FILE>", "save the receipts of the payments");
  addClusterOptions(command, { signs: true });
  runner.run(
    examples(command, [
      "narses-ledger import orders.csv --batch-id march --asset CZK --new-accounts",
      "narses-ledger import payment-day.csv --batch-id day-1 --opening-balance 60000.00 --receipts day.receipts",
      "narses-ledger import salaries.xml --dry-run",
      "narses-ledger import salaries.xml --report-only --results salaries.csv",
      "narses-ledger import household.journal --batch-id books --new-accounts --overdrafts",
      "narses-ledger import statement.csv --guess",
      "narses-ledger import statement.csv --map statement.csv.map.json --batch-id march",
    ]),
    importFile,
  );
  command.addHelpText(
    "after",
    `\nThe file may be a table (CSV), JSON, bank credit transfers (pain.001) or a journal (hledger).
Its type is detected from its content.
\nColumns of tables, and fields of JSON objects:\n${Object.values(FORMATS)
      .map((format) => `  ${format.name.padEnd(9)} ${format.columns.join(",")}`)
      .join(
        "\n",
      )}\n  orders: from HOME:<account_from> to <bank_to>:<account_to>; payments: from <debtor_bank>:<debtor_account> to <creditor_bank>:<creditor_account>`,
  );
}
