/** Reads a whole payment file of any kind, and reports all of its problems before anything is submitted. */
import { isUtf8 } from "node:buffer";
import {
  csvSource,
  failed,
  readPaymentTable,
  type PaymentFile,
  type PaymentFileOptions,
  type TableSource,
} from "../csv/payment-table.ts";
import { CSV_BYTES_MAX } from "../csv/parse.ts";
import { lineProblem } from "../csv/problem.ts";
import { statementProblem } from "../csv/statements.ts";
import { readText } from "../csv/text.ts";
import { isJournal, readJournalFile } from "../hledger/payments.ts";
import { declaredEncoding, isXml, readCreditTransfers } from "./credit-transfers.ts";
import { isJson, readJsonTable } from "./json-table.ts";

function jsonSource(text: string): TableSource {
  const { header, rows, problems } = readJsonTable(text);
  return {
    find: (accept) => {
      if (rows.length === 0 && problems[0] !== undefined) return problems[0];
      const found = accept(header.cells);
      return found === undefined ? undefined : { separator: ",", header, found, rows, problems };
    },
    first: header.line,
    parts: "fields",
  };
}

function read(text: string, options: PaymentFileOptions): PaymentFile {
  const { format, mapping } = options;
  const isTable = format !== undefined || mapping !== undefined;
  const statement = statementProblem(text);
  if (statement !== undefined) return failed(lineProblem(1, statement));
  if (isXml(text))
    return isTable
      ? failed(lineProblem(1, "the file is XML, which has no columns: leave out --format and --map"))
      : readCreditTransfers(text, options);
  if (isJson(text)) return readPaymentTable(jsonSource(text), options);
  const { isNone, ...table } = readPaymentTable(csvSource(text, mapping), options);
  if (isNone !== true) return table;
  // This is JSON with stray text above the objects. The JSON reader will report that line.
  if (/^[^\S\r\n\u2028\u2029]*\{\s*"/m.test(text)) return readPaymentTable(jsonSource(text), options);
  return !isTable && isJournal(text) ? readJournalFile(text, options) : table;
}

/** Reads a payment file. Invalid content is reported in `problems` and never thrown. */
export function readPaymentFile(bytes: Uint8Array, options: PaymentFileOptions): PaymentFile {
  if (bytes.length > CSV_BYTES_MAX)
    return failed(
      lineProblem(1, `the file has ${bytes.length} bytes, more than the limit of ${CSV_BYTES_MAX}; split it`),
    );
  // The declaration is ignored for valid UTF-8, because programs that write UTF-8 often declare another encoding.
  const declared = isUtf8(bytes) ? undefined : declaredEncoding(bytes);
  const decoded = readText(bytes, options.encoding ?? options.mapping?.encoding ?? declared);
  if ("problem" in decoded) return failed(lineProblem(decoded.line, decoded.problem));
  const { text, encoding } = decoded;
  if (text.trim() === "")
    return failed(lineProblem(1, "the file is empty; it needs a header and at least one payment"));
  const file = read(text, options);
  const remarks = [...(encoding === "utf-8" ? [] : [`its text was read as ${encoding}`]), ...(file.remarks ?? [])];
  const { remarks: _, ...rest } = file;
  return remarks.length === 0 ? rest : { ...rest, remarks };
}
