/** Writes a gateway's journal of idempotency keys in format 1. The product only reads such journals. */
import { sha256 } from "@narses/crypto";
import { openRecords } from "@narses/storage";
import { encodePayload } from "@narses/wire";

/** A receipt or a signed bundle in base64, and the operation that the key was used for. */
export type JournalEntry = { readonly value: string | number } & (
  | { readonly receipt: string }
  | { readonly bundle: string }
);

export async function writeJournal(
  directory: string,
  clusterId: string,
  entries: Readonly<Record<string, JournalEntry>> = {},
): Promise<void> {
  const changes = new Map([["format", JSON.stringify({ version: 1, clusterId })]]);
  for (const [key, { value, ...answer }] of Object.entries(entries)) {
    changes.set(`key/${key}`, JSON.stringify({ operation: sha256(encodePayload(value)).toHex(), ...answer }));
    changes.set(`age/${String(Date.now()).padStart(15, "0")}/${key}`, "0");
  }
  const records = await openRecords(directory);
  await records.write(changes);
  await records.close();
}
