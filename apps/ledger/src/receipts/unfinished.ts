/**
 * Lets an interrupted import be repeated with the same file of receipts. A second file beside it names the import until
 * that has ended. Only the same import replaces the receipts, and it fetches all of them again.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";

const noteOf = (file: string): string => `${file}.unfinished`;

export const isUnfinished = (file: string): boolean => existsSync(noteOf(file));

export const isLeftBy = (file: string, importId: string): boolean =>
  isUnfinished(file) && readFileSync(noteOf(file), "utf8") === importId;

/** The note comes first, so that a kill leaves no receipts without it. */
export function beginReceipts(file: string, importId: string): void {
  if (isLeftBy(file, importId)) rmSync(file, { force: true });
  else writeFileSync(noteOf(file), importId, { flush: true });
}

export const endReceipts = (file: string): void => rmSync(noteOf(file), { force: true });
