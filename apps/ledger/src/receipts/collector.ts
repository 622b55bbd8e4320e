/** Collects the receipts of an import. If a receipt shows its whole bundle, the payments in it share one line. */
import type { ClusterConfig, Receipt } from "narses";
import { openReceiptFile } from "@narses/cli";

/**
 * The number of bundles that are buffered before the oldest is written. Far fewer are in flight, so a bundle is
 * complete when it is written.
 */
const BUNDLES_OPEN_MAX = 64;

export interface ReceiptCollector {
  add(id: string, receipt: Receipt): void;
  close(): void;
}

/**
 * Returns a collector that writes to a new file. If `file` is undefined, it discards the receipts.
 * @throws CommandError FILE_EXISTS. `add` and `close` may throw DISK_FAILED.
 */
export function receiptCollector(file: string | undefined, cluster: ClusterConfig): ReceiptCollector {
  if (file === undefined) return { add: () => undefined, close: () => undefined };
  const writer = openReceiptFile(file, cluster);
  const bundles = new Map<Uint8Array, { readonly receipt: Receipt; readonly payments: Record<string, number> }>();
  const flush = (keep: number): void => {
    for (const [key, { receipt, payments }] of bundles) {
      if (bundles.size <= keep) return;
      writer.add(receipt, payments);
      bundles.delete(key);
    }
  };
  return {
    add: (id, receipt) => {
      if ("excerpt" in receipt) return writer.add(receipt, { [id]: receipt.operation });
      const open = bundles.get(receipt.bundle);
      // Rows of different payers may share an id, and one line can name only one of them.
      const isTaken = open !== undefined && Object.hasOwn(open.payments, id);
      if (isTaken) writer.add(open.receipt, open.payments);
      const bundle = open === undefined || isTaken ? { receipt, payments: {} as Record<string, number> } : open;
      bundle.payments[id] = receipt.operation;
      bundles.set(receipt.bundle, bundle);
      flush(BUNDLES_OPEN_MAX);
    },
    close: () => {
      try {
        flush(0);
      } finally {
        writer.close();
      }
    },
  };
}
