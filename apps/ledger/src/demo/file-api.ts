/** What the demo and its page exchange about a payment file. */
import type { RowResult } from "../import/results.ts";

/** As base64, a file of this size fits into one request to the gateway. */
export const DROPPED_BYTES_MAX: number = 256 << 10;
export const TOO_LARGE: string = `The demo takes files of up to ${DROPPED_BYTES_MAX >> 10} KiB. Split this one.`;
/** The EUR that a stand-in gets before its first payment. */
export const STAND_IN_FUNDS = "1000000.00";

export interface DroppedFile {
  readonly name: string;
  /** The bytes of the file, as base64. */
  readonly content: string;
  /** The same as `--batch-id` and `--repeat` of `narses-ledger import`. */
  readonly batchId?: string | undefined;
  readonly repeat?: boolean | undefined;
  /**
   * What the demo does with a file that has foreign accounts or currencies. "offer" returns a {@link FileOffer}, and
   * "pay" pays the offered rows. Without this field, the banks take the file as it is.
   */
  readonly standIns?: "offer" | "pay" | undefined;
}

/** A row as the banks pay it. */
export interface FileRow extends Pick<RowResult, "line" | "id" | "from" | "to" | "amount" | "asset" | "reference"> {
  /** What the file says, if the demo has replaced any of it. */
  readonly inFile?: Pick<RowResult, "from" | "to" | "asset">;
}

export type PaidRow = FileRow & RowResult;

/** The rows that the demo would pay in place of the file's. The ledger has seen nothing of them. */
export interface FileOffer {
  readonly offered: readonly FileRow[];
  /** True if the file does not name its run. */
  readonly needsRun: boolean;
}

export interface FileResults {
  /** The names of the banks that signed the rows, as a phrase. */
  readonly bank: string;
  readonly run: string;
  readonly rows: readonly PaidRow[];
}
