/** Reads a whole payment file of any kind, and reports its problems before anything is submitted. */
import {
  csvSource,
  failed,
  readPaymentTable,
  type PaymentFile,
  type PaymentFileOptions,
} from "../csv/payment-table.ts";
import { CSV_BYTES_MAX } from "../csv/parse.ts";
import { lineProblem, PROBLEMS_MAX } from "../csv/problem.ts";
import { statementProblem } from "../csv/statements.ts";
import { readText, type FileText } from "../csv/text.ts";
import { isJournal, readJournalFile } from "../hledger/payments.ts";
import { isXml, readCreditTransfers } from "./credit-transfers.ts";
import { isJson, jsonSource } from "./json-table.ts";

function read(text: FileText, options: PaymentFileOptions): PaymentFile {
  const { start } = text;
  if (text.pieces().every((piece) => piece.trim() === ""))
    return failed(lineProblem(1, "the file is empty; it needs a header and at least one payment"));
  const { format, mapping } = options;
  const isTable = format !== undefined || mapping !== undefined;
  const statement = statementProblem(start);
  if (statement !== undefined) return failed(lineProblem(1, statement));
  if (isXml(start))
    return isTable
      ? failed(lineProblem(1, "the file is XML, which has no columns: leave out --format and --map"))
      : readCreditTransfers(text.whole(), options);
  if (isJson(start)) return readPaymentTable(jsonSource(text.whole()), options);
  const { isNone, ...table } = readPaymentTable(csvSource(text, mapping), options);
  if (isNone !== true) return table;
  const whole = text.whole();
  // This is JSON with stray text above the objects. The JSON reader will report that line.
  if (/^[^\S\r\n\u2028\u2029]*\{\s*"/m.test(whole)) return readPaymentTable(jsonSource(whole), options);
  return !isTable && isJournal(whole) ? readJournalFile(whole, options) : table;
}

/** Reads a payment file. Invalid content is reported in `problems` and never thrown. */
export function readPaymentFile(bytes: Uint8Array, options: PaymentFileOptions): PaymentFile {
  if (bytes.length > CSV_BYTES_MAX)
    return failed(
      lineProblem(1, `the file has ${bytes.length} bytes, more than the limit of ${CSV_BYTES_MAX}; split it`),
    );
  const decoded = readText(bytes, options.encoding ?? options.mapping?.encoding);
  if ("problem" in decoded)
    return { ...failed(decoded.problem), ...(decoded.needsEncoding && { needsEncoding: true }) };
  const { encoding } = decoded;
  const { problems, remarks: inferred = [], ...file } = read(decoded, options);
  // V8 keeps the subject of the last match alive, which may be the whole text.
  /^/.test("");
  const remarks = [...(encoding === "utf-8" ? [] : [`its text was read as ${encoding}`]), ...inferred];
  return {
    ...file,
    encoding,
    problems: problems.toSorted((a, b) => a.line - b.line).slice(0, PROBLEMS_MAX),
    ...(problems.length > PROBLEMS_MAX && { hasMoreProblems: true }),
    ...(remarks.length > 0 && { remarks }),
  };
}
