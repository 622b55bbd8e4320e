/**
 * Checks that no operation has two different valid receipts. A receipt names the hash of its block, which covers every
 * result, so all receipts of one slot must name the same hash.
 */
import { hasher } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import { fail, type Oracle } from "./oracle.ts";

export function receiptsOracle(): Oracle {
  const firstAt = new Map<number, { readonly hash: string; readonly text: string }>();
  return {
    name: "receipts",
    onReceipt: ({ header, outcomes }) => {
      const hash = blockHash(hasher, header);
      const text = `${outcomes.map(({ body }) => `r${body.sender}`).join(", ")} signed block ${hash.slice(0, 6)}`;
      const first = firstAt.get(header.seq) ?? { hash, text };
      firstAt.set(header.seq, first);
      if (first.hash !== hash)
        fail("receipts", `slot ${header.seq} has two different valid receipts: ${first.text}, but ${text}`);
    },
  };
}
