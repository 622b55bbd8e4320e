/**
 * `import --guess` proposes a mapping for a file, writes it and shows how the first rows are read. It does not contact
 * the ledger.
 */
import { writeFileSync } from "node:fs";
import { visible } from "@narses/admin";
import { CommandError, count, EXIT, table, type CommandContext, type Exit } from "@narses/cli";
import { guessMapping } from "../../csv/guess.ts";
import { readMapping, TO_FILL_IN } from "../../csv/mapping.ts";
import type { PaymentFile } from "../../csv/payment-table.ts";
import { formatProblem, lineProblem, quoted } from "../../csv/problem.ts";
import { readPaymentFile } from "../../files/payment-file.ts";

const ROWS_SHOWN = 5;
/** Placeholders for the values that the user must fill in, so that rows can already be shown. */
const SAMPLES: Readonly<Record<string, string>> = {
  account: "YOUR-ACCOUNT",
  other: "OTHER-PARTY",
  from: "WHO-PAYS",
  to: "WHO-IS-PAID",
  asset: "CURRENCY",
};

/** Accepts every asset with the maximum number of decimals, because only the ledger knows the real ones. */
class AnyAsset extends Map<string, number> {
  override get(): number {
    return 8;
  }
  override has(): boolean {
    return true;
  }
}

/** Reads the rows, using placeholders for the open values. Returns undefined if the mapping is invalid even then. */
function rowsOf(bytes: Uint8Array, mapping: Readonly<Record<string, unknown>>): PaymentFile | undefined {
  const filled = Object.entries(mapping).map(([field, value]) => {
    const open = typeof value === "object" && value !== null && "value" in value && value.value === TO_FILL_IN;
    return [field, open ? { value: SAMPLES[field] } : value];
  });
  const read = readMapping(JSON.stringify(Object.fromEntries(filled)));
  return "mapping" in read ? readPaymentFile(bytes, { decimals: new AnyAsset(), mapping: read.mapping }) : undefined;
}

export interface GuessOptions {
  readonly file: string;
  readonly bytes: Uint8Array;
  /** The path of the mapping to write. The file must not exist yet. */
  readonly map: string;
  readonly encoding: string | undefined;
}

const PARTS = ["line", "from", "to", "amount", "asset", "reference"] as const;

export function proposeMapping({ output }: CommandContext, { file, bytes, map, encoding }: GuessOptions): Exit {
  const guess = guessMapping(bytes, encoding);
  const reason =
    guess === undefined
      ? "no header has a name that --guess knows for amounts, such as Amount, or Debit and Credit; " +
        "rename that column, or write the mapping by hand"
      : "problem" in guess
        ? guess.problem
        : undefined;
  if (guess === undefined || "problem" in guess)
    throw new CommandError(
      "FILE_INVALID",
      EXIT.input,
      formatProblem(file, lineProblem(guess?.line ?? 1, reason ?? "")),
      { file },
    );
  const { mapping, toFillIn, unused } = guess;
  writeFileSync(map, `${JSON.stringify(mapping, null, 2)}\n`, { flag: "wx", flush: true });
  const read = rowsOf(bytes, mapping);
  const rows = (read?.payments ?? [])
    .slice(0, ROWS_SHOWN)
    .map((payment) => Object.fromEntries(PARTS.map((part) => [part, payment[part]])));
  const problems = (read?.problems ?? []).slice(0, ROWS_SHOWN).map((problem) => formatProblem(file, problem));
  const unreadable = `${read?.hasMoreProblems === true ? "more than " : ""}${count(read?.problems.length ?? 0)}`;
  const shown = table(
    PARTS.map((title) => ({ title, right: title === "amount" })),
    rows.map((row) => PARTS.map((part) => visible(String(row[part])))),
  );
  const text = [
    `${visible(map)}: a proposed mapping for ${visible(file)}; ` +
      (toFillIn.length === 0 ? "check below that it reads the file correctly" : 'fill in every value that is "?"'),
    ...toFillIn.map((open) => `  ${visible(open)}`),
    ...(unused.length === 0
      ? []
      : ["", "these columns are not used; check that none holds a fee, or marks a row as pending:"]),
    ...unused.map(({ column, values }) =>
      visible(`  ${quoted(column)}: ${values.map((value) => quoted(value)).join(", ") || "always empty"}`),
    ),
    ...("skipRows" in mapping ? ["", visible(`these rows are skipped: ${JSON.stringify(mapping["skipRows"])}`)] : []),
    ...(rows.length === 0
      ? []
      : ["", `the first ${rows.length} of ${count(read?.payments.length ?? 0)} payments:`, shown]),
    ...(problems.length === 0 ? [] : ["", `${unreadable} lines cannot be read with this mapping:`, ...problems]),
    "",
    `next, run: narses-ledger import ${visible(file)} --map ${visible(map)} --dry-run`,
  ];
  output.result(
    { file, map, mapping, toFillIn, unused, payments: read?.payments.length ?? 0, rows, problems },
    text.join("\n"),
  );
  return EXIT.ok;
}
