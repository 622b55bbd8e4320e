/** The forms in which a receipt travels as JSON. */
import { encodeReceipt } from "@narses/client";
import type { ClusterConfig, Receipt } from "@narses/core";

export const RECEIPT_TYPE = "narses-receipt";

/**
 * Encodes a receipt as a gateway sends it, in base64.
 * @example
 * const body = { result, receipt: receiptText(receipt, client.epochs.file) };
 */
export const receiptText = (receipt: Receipt, cluster: ClusterConfig): string =>
  Buffer.from(encodeReceipt(receipt, cluster)).toString("base64");

/** Returns the JSON document of a receipt file. */
export function receiptDocument(
  receipt: Receipt,
  cluster: ClusterConfig,
  payments?: Readonly<Record<string, number>>,
): Readonly<Record<string, unknown>> {
  const named = { type: RECEIPT_TYPE, version: 1, cluster: cluster.name, block: receipt.header.seq };
  return { ...named, ...(payments === undefined ? {} : { payments }), receipt: receiptText(receipt, cluster) };
}
