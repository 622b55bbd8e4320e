/**
 * Reads and writes receipt files. A single receipt is a small JSON document. An import writes one on each line.
 * Verification trusts only the `receipt` bytes, and the other
 * fields help to find a receipt.
 */
import { closeSync, fsyncSync, ftruncateSync, openSync, writeSync } from "node:fs";
import { bareProofIn, documentsIn } from "@narses/client";
import { unawaited, type ClusterConfig, type Receipt } from "@narses/core";
import { RECEIPT_TYPE, receiptDocument } from "@narses/gateway";
import { readInputFile } from "@narses/storage/input-file";
import { CommandError, EXIT, failureOf } from "../failure.ts";
import { requireNewFile, writeNewFile, writeWhole, type Write } from "./new-file.ts";
import { isBase64, jsonProblem, parseProofJson } from "./proof-text.ts";

/** Files above this size are not read. */
export const RECEIPT_FILE_BYTES_MAX: number = 512 << 20;

/** One receipt as `readReceiptFile` returns it. It has not been verified. */
export interface StoredReceipt {
  /** The line number in the file, counted from 1. */
  readonly line: number;
  /** The encoded receipt. */
  readonly bytes: Uint8Array;
  /** Maps each payment id to the index of its operation in the bundle. Undefined for a single receipt. */
  readonly payments: Readonly<Record<string, number>> | undefined;
  /** If the line is a gateway's answer or refusal, this is what the gateway says beside the receipt. */
  readonly answer?: Readonly<Record<string, unknown>>;
}

const unreadable = (file: string, problem: string): CommandError =>
  new CommandError("RECEIPT_FILE", EXIT.unverified, `receipt file ${file}: ${problem}`, { field: "file", file });

const line = (...parts: Parameters<typeof receiptDocument>): string => `${JSON.stringify(receiptDocument(...parts))}\n`;

/**
 * Writes one receipt to a new file.
 * @throws CommandError FILE_EXISTS, or with the code of the file system. A failed write leaves no partial file.
 */
export function saveReceipt(file: string, receipt: Receipt, cluster: ClusterConfig): void {
  writeNewFile(file, line(receipt, cluster, undefined));
}

/**
 * Saves the receipt of an operation that has already been applied. If the file cannot be written, returns an error for
 * the caller to throw. The error states that the operation was applied and contains the receipt, so the user neither
 * resubmits nor loses the proof.
 */
export function keepReceipt(
  file: string,
  receipt: Receipt,
  cluster: ClusterConfig,
  write: Write = writeSync,
): CommandError | undefined {
  const text = line(receipt, cluster, undefined);
  try {
    writeNewFile(file, text, write);
    return undefined;
  } catch (error) {
    const { seq } = receipt.header;
    const problem =
      `the operation is applied, in block ${seq}: do not submit it again. ` +
      `Only its receipt could not be saved: ${failureOf(error).message}`;
    const rest = "The next line is the receipt. Save it to a file, and it verifies like any other:";
    const data = { field: "receipt", file, applied: true, block: seq, receipt: JSON.parse(text) as unknown };
    return new CommandError("RECEIPT_NOT_SAVED", EXIT.setup, `${problem}\n${rest}\n${text.trim()}\n`, data);
  }
}

/** Appends receipts to a file that `openReceiptFile` has created. */
export interface ReceiptWriter {
  /** Writes one receipt as a line. `payments` maps each payment id to the index of its operation in the bundle. */
  add(receipt: Receipt, payments: Readonly<Record<string, number>> | undefined): void;
  /** Syncs the file to disk and closes it. */
  close(): void;
}

/**
 * Creates a new file for many receipts, one per line. After a failed write, the file ends with the last whole line.
 * @throws CommandError FILE_EXISTS; DISK_FAILED from `add` and `close`.
 */
export function openReceiptFile(file: string, cluster: ClusterConfig, write: Write = writeSync): ReceiptWriter {
  requireNewFile(file);
  const descriptor = openSync(file, "wx");
  let lines = 0;
  let size = 0;
  const failed = (error: unknown): CommandError => {
    const { code: errno, message } = error as NodeJS.ErrnoException;
    const cause = errno === "ENOSPC" ? "the disk is full" : message;
    const text =
      `${file}: ${cause}; it has ${lines} whole ${lines === 1 ? "line" : "lines"} of receipts, ` +
      "and the others are lost. " +
      "Free some space and run the same import again with another receipt file: it applies nothing twice, " +
      "and writes all receipts again";
    return new CommandError("DISK_FAILED", EXIT.setup, text, { field: "receipts", file, errno });
  };
  return {
    add: (receipt, payments) => {
      const bytes = Buffer.from(line(receipt, cluster, payments));
      try {
        writeWhole(descriptor, bytes, write);
      } catch (error) {
        ftruncateSync(descriptor, size);
        throw failed(error);
      }
      size += bytes.length;
      lines++;
    },
    close: () => {
      try {
        fsyncSync(descriptor);
      } catch (error) {
        throw failed(error);
      } finally {
        closeSync(descriptor);
      }
    },
  };
}

function isJson(text: string): boolean {
  try {
    parseProofJson(text);
    return true;
  } catch {
    return false;
  }
}

/** Gives a gateway's answer or refusal the form of a receipt file. */
function asDocument(value: unknown): unknown {
  const { result, error, type } = (value ?? {}) as Record<string, unknown>;
  const { seq, receipt, code } = (error ?? value ?? {}) as Record<string, unknown>;
  // A gateway must not escape the comparison by giving its answer the type of a receipt file.
  const isAnswer = result !== undefined || error !== undefined || (type === undefined && seq !== undefined);
  if (isAnswer) return { type: RECEIPT_TYPE, version: 1, receipt, answer: { seq, result, code } };
  // The ledger's gateway sends a receipt with nothing beside it.
  const isAlone = receipt !== undefined && Object.keys(value as object).length === 1;
  return { ...(isAlone && { type: RECEIPT_TYPE, version: 1 }), ...(value as object), answer: undefined };
}

/** The answer to a forwarded bundle has only a list, with an answer for each operation. */
function outcomesIn(value: unknown): readonly unknown[] | undefined {
  const { outcomes } = (value ?? {}) as Record<string, unknown>;
  const isList = Array.isArray(outcomes) && outcomes.length > 0 && Object.keys(value as object).length === 1;
  return isList ? outcomes : undefined;
}

function parseDocument(file: string, text: string, number: number): readonly StoredReceipt[] {
  let value: unknown;
  try {
    value = parseProofJson(text);
  } catch (error) {
    throw unreadable(file, `line ${number} ${jsonProblem(error)}; the file is damaged or is not a receipt file`);
  }
  return (outcomesIn(value) ?? [value]).map((document) => receiptIn(file, document, number));
}

function receiptIn(file: string, value: unknown, number: number): StoredReceipt {
  const { type, version, receipt, payments, answer } = asDocument(value) as {
    answer?: StoredReceipt["answer"];
    type?: unknown;
    version?: unknown;
    receipt?: unknown;
    payments?: unknown;
  };
  if (type !== RECEIPT_TYPE || typeof receipt !== "string")
    throw unreadable(
      file,
      `line ${number} is not a receipt: it needs "type": "${RECEIPT_TYPE}" and "receipt", or must be the answer of /submit?receipt=true`,
    );
  if (version !== 1)
    throw unreadable(
      file,
      `line ${number} has version ${JSON.stringify(version)}, but this program reads only version 1`,
    );
  if (!isBase64(receipt)) throw unreadable(file, `line ${number}: "receipt" is not base64`);
  return {
    line: number,
    ...(answer !== undefined && { answer }),
    bytes: new Uint8Array(Buffer.from(receipt, "base64")),
    payments: readPayments(file, payments, number),
  };
}

function readPayments(file: string, payments: unknown, number: number): StoredReceipt["payments"] {
  if (payments === undefined) return undefined;
  if (
    typeof payments !== "object" ||
    payments === null ||
    !Object.values(payments).every((index) => Number.isSafeInteger(index) && (index as number) >= 0)
  ) {
    throw unreadable(file, `line ${number}: "payments" must map each payment id to its index in the bundle`);
  }
  return payments as Record<string, number>;
}

/**
 * Reads all receipts in a file, which may also hold only the bytes of one receipt or their base64.
 * A truncated last line, as after a full disk or a kill, is reported to `onCutOff`, and
 * the earlier lines are still returned.
 * @throws CommandError RECEIPT_FILE, or the error of the file system.
 */
export function readReceiptFile(
  file: string,
  onCutOff: (problem: string) => void = () => undefined,
): readonly StoredReceipt[] {
  const bytes = readInputFile(file, RECEIPT_FILE_BYTES_MAX, (problem) =>
    unreadable(file, `${problem}; split it by lines`),
  );
  const whole = new TextDecoder().decode(bytes);
  const bare = bareProofIn(bytes, whole);
  if (bare !== undefined) return [{ line: 1, bytes: new Uint8Array(bare), payments: undefined }];
  const documents = isJson(whole) ? [{ line: 1, text: whole }].values() : documentsIn(whole);
  const receipts: StoredReceipt[] = [];
  for (const { text, line: number } of documents) {
    try {
      for (const receipt of parseDocument(file, text, number)) receipts.push(receipt);
    } catch (error) {
      if (documents.next().done !== true || receipts.length === 0 || isJson(text)) throw error;
      unawaited(onCutOff(`line ${number} is cut off, so this file does not prove the payments on that line`));
    }
  }
  if (receipts.length === 0) throw unreadable(file, "is empty");
  return receipts;
}
