/**
 * Reads credit transfers in ISO 20022 pain.001, from version 3 (2009) onwards. The differences between versions, such
 * as the date element and BIC, do not affect how the ledger pays.
 */
import { checkPayment, type FormatOptions, type Payment } from "../csv/formats.ts";
import { escapedId } from "../csv/id-fault.ts";
import { idFromContent } from "../csv/mapped-layout.ts";
import { datedMemo, oneLine, splitText } from "../csv/memo.ts";
import type { PaymentFile } from "../csv/payment-table.ts";
import { quoted, type LineProblem } from "../csv/problem.ts";
import { textOf } from "../csv/resaved.ts";
import { Accounts, NO_ID, type Problem } from "./pain001-account.ts";
import { readPain001, type Group, type PaymentGroup } from "./pain001-document.ts";

export const isXml = (text: string): boolean => /^\s*<(?:[?!]|[\w.:-]+[\s>/])/.test(text);

/**
 * Returns the encoding in the XML declaration. UTF-8 and UTF-16 are ignored, because they are detected from the bytes.
 */
export function declaredEncoding(bytes: Uint8Array): string | undefined {
  const start = String.fromCharCode(...bytes.subarray(0, 100));
  const name = /^\s*<\?xml[^>]*encoding=["']([\w.:-]+)["']/.exec(start)?.[1];
  return name === undefined || /^utf-?(8|16)/i.test(name) ? undefined : name;
}

const ID_LENGTH_MAX = 64;
/** Replaces the date in an id that is derived from a repeated one. Like any given id, it is not tied to a day. */
const NO_DATE = "0000-00-00";

/** Returns the end-to-end id, or else the instruction id, or else "". */
const writtenIdOf = ({ leaves }: Group): string =>
  [leaves.get("PmtId/EndToEndId"), leaves.get("PmtId/InstrId")].find((text) => text !== undefined && text !== NO_ID) ??
  "";

const idOf = (transfer: Group): string => escapedId(writtenIdOf(transfer));

/** Turns 12.50000 into 12.50. The format allows five decimals. */
const withoutZeros = (amount: string): string => amount.replace(/^(\d+\.\d\d(?:\d*[1-9])?)0+$/, "$1");

/** The elements that make up the reference, in order. */
const TEXTS = ["Strd/CdtrRefInf/Ref", "Strd/RfrdDocInf/Nb", "Strd/AddtlRmtInf", "Ustrd"] as const;
/** The elements that release 0.2 read. */
const FORMER_TEXTS = ["Strd/CdtrRefInf/Ref", "Ustrd"] as const;

const remittanceOf = ({ leaves }: Group, elements: readonly string[]): string =>
  elements.flatMap((element) => leaves.get(`RmtInf/${element}`) ?? []).join(" ");

interface Reading {
  readonly options: FormatOptions;
  readonly accounts: Accounts;
  /** The ids that several payments of the file have, normalised by `textOf`. */
  readonly repeated: ReadonlySet<string>;
  /** The counters of identical lines, now and as release 0.2 counted them. */
  readonly counts: Map<string, number>;
  readonly formerCounts: Map<string, number>;
}

function repeatedIds(transfers: readonly Group[]): ReadonlySet<string> {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const id of transfers.map((transfer) => textOf(idOf(transfer)))) (seen.has(id) ? repeated : seen).add(id);
  return repeated;
}

/** Gives a payment an id that is unique in its file, and the memo that tells it from the same id on another date. */
function identified(payment: Payment, transfer: Group, date: string, { repeated, counts }: Reading): Payment {
  if (payment.id === "") {
    const invoices = remittanceOf(transfer, ["Strd/RfrdDocInf/Nb"]);
    return { ...payment, id: idFromContent(payment, date, counts, invoices === "" ? [] : [textOf(invoices)]) };
  }
  const derived = idFromContent(payment, NO_DATE, counts, [textOf(payment.id), textOf(payment.reference)]);
  const isRepeated = repeated.has(textOf(payment.id));
  return {
    ...payment,
    id: isRepeated ? derived : payment.id,
    otherId: isRepeated ? payment.id : derived,
    ...(/^\d{4}-\d\d-\d\d$/.test(date) && { memo: datedMemo(date, payment.memo) }),
  };
}

function readTransfer(transfer: Group, group: PaymentGroup, reading: Reading): Payment | Problem {
  const { leaves, line } = transfer;
  const from = reading.accounts.read(group, "Dbtr");
  const to = reading.accounts.read(transfer, "Cdtr");
  if ("reason" in from) return from;
  if ("reason" in to) return to;
  const amount = leaves.get("Amt/InstdAmt");
  if (amount === undefined) {
    const asksForExchange = leaves.has("Amt/EqvtAmt/Amt");
    return {
      field: "Amt/InstdAmt",
      reason: asksForExchange
        ? "is missing: the payment asks for a currency exchange, which the ledger does not support"
        : "is missing",
    };
  }
  const id = idOf(transfer);
  if ([...writtenIdOf(transfer)].length > ID_LENGTH_MAX)
    return {
      field: "PmtId/EndToEndId",
      reason: `${quoted(writtenIdOf(transfer))} is longer than ${ID_LENGTH_MAX} characters`,
    };
  const text = splitText(remittanceOf(transfer, TEXTS));
  const read = checkPayment(
    {
      id: ["PmtId/EndToEndId", id],
      from: ["DbtrAcct", from.id],
      to: ["CdtrAcct", to.id],
      asset: ["Amt/InstdAmt@Ccy", leaves.get("Amt/InstdAmt@Ccy") ?? ""],
      amount: ["Amt/InstdAmt", withoutZeros(amount)],
      reference: ["RmtInf", text.reference],
    },
    { line, cell: () => "", decimal: (plain) => ({ text: plain }) },
    reading.options,
  );
  if ("reason" in read) return read;
  const payment = identified({ ...read.payment, ...text }, transfer, dateOf(group), reading);

  // Release 0.2 left out the codes of banks, and some of the texts.
  const reference = oneLine(remittanceOf(transfer, FORMER_TEXTS));
  const former = { ...read.payment, from: from.number, to: to.number, reference };
  const formerId = id === "" ? idFromContent(former, dateOf(group), reading.formerCounts) : id;
  const isReadAlike =
    from.id === from.number &&
    to.id === to.number &&
    reference === oneLine(remittanceOf(transfer, TEXTS)) &&
    (id !== "" || formerId === payment.id);
  return isReadAlike ? payment : { ...payment, formerly: [{ ...former, id: formerId }] };
}

const dateOf = ({ leaves }: Group): string =>
  (leaves.get("ReqdExctnDt") ?? leaves.get("ReqdExctnDt/Dt") ?? leaves.get("ReqdExctnDt/DtTm") ?? "").slice(0, 10);

/** The maximum number of decimals in a control sum. */
const SUM_DECIMALS = 17;
function exactly(text: string | undefined): bigint | undefined {
  const [, whole = "", fraction = ""] = /^(\d{1,20})(?:\.(\d{1,17}))?$/.exec(text ?? "") ?? [];
  return whole === "" ? undefined : BigInt(whole + fraction.padEnd(SUM_DECIMALS, "0"));
}

/** Checks the number of transactions and the control sum, which reveal payments that were lost or changed. */
function controlProblems(group: Group, transfers: readonly Group[]): readonly LineProblem[] {
  const count = group.leaves.get("NbOfTxs");
  const sum = group.leaves.get("CtrlSum");
  const problems: LineProblem[] = [];
  const wrong = (field: string, what: string): void => {
    const reason = `${what}: payments were lost, added or changed; export the file again`;
    problems.push({ line: group.line, column: undefined, field, reason });
  };
  if (count !== undefined && Number(count) !== transfers.length)
    wrong("NbOfTxs", `says ${quoted(count)} payments, but there are ${transfers.length}`);
  const amounts = transfers.map(({ leaves }) => exactly(leaves.get("Amt/InstdAmt") ?? leaves.get("Amt/EqvtAmt/Amt")));
  // An invalid amount is reported separately.
  if (sum === undefined || amounts.includes(undefined)) return problems;
  const total = amounts.reduce<bigint>((all, amount) => all + (amount ?? 0n), 0n);
  const digits = total.toString().padStart(SUM_DECIMALS + 1, "0");
  const shown = withoutZeros(`${digits.slice(0, -SUM_DECIMALS)}.${digits.slice(-SUM_DECIMALS)}`);
  if (exactly(sum) !== total) wrong("CtrlSum", `says ${quoted(sum)}, but the amounts add up to ${shown}`);
  return problems;
}

/** Locates a problem by the payment's number as well, because many programs write the whole file as one line. */
const locatedProblem = (line: number, nth: number, { field, reason }: Problem): LineProblem => ({
  line,
  column: undefined,
  field: `payment ${nth}, ${field}`,
  reason,
});

/** Reads a pain.001 file. Invalid content is reported in `problems` and never thrown. */
export function readCreditTransfers(text: string, options: FormatOptions): PaymentFile {
  const document = readPain001(text);
  if ("reason" in document) return { format: "pain.001", payments: [], problems: [document] };
  const { header, groups } = document;
  const payments: Payment[] = [];
  const transfers = groups.flatMap((group) => group.transfers);
  const problems: LineProblem[] = [...controlProblems(header, transfers)];
  const reading: Reading = {
    options,
    accounts: new Accounts(),
    repeated: repeatedIds(transfers),
    counts: new Map(),
    formerCounts: new Map(),
  };
  let nth = 0;
  for (const group of groups) {
    problems.push(...controlProblems(group, group.transfers));
    const method = group.leaves.get("PmtMtd") ?? "TRF";
    // TRA is a transfer for which the payer also wants an advice.
    if (method !== "TRF" && method !== "TRA")
      problems.push({
        line: group.line,
        column: undefined,
        field: "PmtMtd",
        reason: `is ${quoted(method)}; only transfers (TRF or TRA) can be paid here`,
      });
    for (const transfer of group.transfers) {
      nth++;
      const read = readTransfer(transfer, group, reading);
      if ("id" in read) payments.push(read);
      else problems.push(locatedProblem(transfer.line, nth, read));
    }
  }
  if (nth === 0 && problems.length === 0)
    problems.push({ line: header.line, column: undefined, field: undefined, reason: "the file has no payments" });
  const dates = [...new Set(groups.map(dateOf).filter((date) => date !== ""))].sort();
  const remarks =
    dates.length === 0
      ? []
      : [
          `it asks for execution on ${dates
            .slice(0, 3)
            .map((date) => quoted(date))
            .join(", ")}; the ledger pays at once`,
        ];
  const messageId = header.leaves.get("MsgId") ?? NO_ID;
  const createdMs = Date.parse((header.leaves.get("CreDtTm") ?? "").replace(/T[\d:.]+$/, "$&Z"));
  return {
    format: "pain.001",
    payments,
    problems: problems.sort((a, b) => a.line - b.line),
    remarks,
    ...(messageId !== NO_ID && { messageId }),
    ...(!Number.isNaN(createdMs) && { createdMs }),
  };
}
