/** What the demo and its page exchange about a payment file. */
import type { RowResult } from "../import/results.ts";

/** As base64, a file of this size fits into one request to the gateway. */
export const DROPPED_BYTES_MAX: number = 256 << 10;
export const TOO_LARGE: string = `The demo takes files of up to ${DROPPED_BYTES_MAX >> 10} KiB. Split this one.`;
/** The EUR that a stand-in gets before its first payment. */
export const STAND_IN_FUNDS = "1000000.00";

/** The encodings that the page offers for a file that is not UTF-8, by their names in the Encoding Standard. */
export const ENCODINGS: Readonly<Record<string, string>> = {
  "windows-1252": "Western European",
  "windows-1250": "Central European",
  "iso-8859-2": "Central European",
  "iso-8859-15": "Western European",
  "windows-1257": "Baltic",
  "windows-1251": "Cyrillic",
  "windows-1253": "Greek",
  "windows-1254": "Turkish",
  "windows-1255": "Hebrew",
  "windows-1256": "Arabic",
  shift_jis: "Japanese",
  gb18030: "Simplified Chinese",
  big5: "Traditional Chinese",
  "euc-kr": "Korean",
  "utf-16le": "Unicode, little-endian",
  "utf-16be": "Unicode, big-endian",
};

export interface DroppedFile {
  readonly name: string;
  /** The bytes of the file, as base64. */
  readonly content: string;
  /** The same as `--batch-id`, `--repeat` and `--encoding` of `narses-ledger import`. */
  readonly batchId?: string | undefined;
  readonly repeat?: boolean | undefined;
  readonly encoding?: string | undefined;
}

/** A row as the banks pay it. */
export interface FileRow extends Pick<RowResult, "line" | "id" | "from" | "to" | "amount" | "asset" | "reference"> {
  /** What the file says, if the demo has replaced any of it. */
  readonly inFile?: Pick<RowResult, "from" | "to" | "asset">;
}

export type PaidRow = FileRow & RowResult;

export interface PreviewRow extends FileRow, Pick<RowResult, "block" | "code" | "message"> {
  /** What a payment would make of the row. It is absent if the dry run cannot tell. */
  readonly expected?: RowResult["status"];
}

/** The result of a dry run, which has changed nothing in the ledger. */
export interface FilePreview {
  readonly rows: readonly PreviewRow[];
  /** The name under which the rows were looked up. It is present only if the file does not name its run. */
  readonly batchId?: string;
  /** Why the ledger would refuse the whole run. */
  readonly objection?: { readonly code: string; readonly message: string };
}

export interface FileResults {
  /** The names of the banks that signed the rows, as a phrase. */
  readonly bank: string;
  readonly run: string;
  readonly rows: readonly PaidRow[];
}
