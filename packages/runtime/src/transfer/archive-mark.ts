/** Tracks the last block that the archive named in `keepBlocks` has reported. Later blocks must not be pruned. */
import { fromHex, toHex, type Digest, type VerifyingKey } from "@narses/core";
import { archiveSigningInput } from "@narses/client";
import * as z from "zod";
import { CallError } from "../base/call-error.ts";

export interface ArchiveMark {
  /** The last archived block. It is 0 before the first report, and undefined if this replica waits for no archive. */
  readonly seq: number | undefined;
  /**
   * Handles the call `archived`.
   * @throws CallError NOT_ALLOWED if this replica waits for no archive or for another one.
   */
  report(params: unknown): null;
}

const reportParams = z.strictObject({ seq: z.int().min(0), signature: z.instanceof(Uint8Array) });

export interface ArchiveMarkParts {
  readonly keepBlocks?: { readonly archive?: string | undefined } | undefined;
  readonly clusterId: Digest;
  readonly verifyingKey: (publicKey: Uint8Array) => VerifyingKey;
  readonly archiveReport?: { read(): Uint8Array; keep(bytes: Uint8Array): void };
}

export function createArchiveMark(parts: ArchiveMarkParts): ArchiveMark {
  const key = parts.keepBlocks?.archive;
  const isSigned = (seq: number, signature: Uint8Array): boolean => {
    try {
      return parts.verifyingKey(fromHex(key ?? "")).verify(archiveSigningInput(parts.clusterId, seq), signature);
    } catch {
      return false; // The signature suite does not accept these bytes as a key or a signature.
    }
  };
  // The stored report is verified like any other, so a damaged file only delays pruning.
  const text = new TextDecoder().decode(parts.archiveReport?.read());
  const [, stored, signed] = /^(\d{1,15}) ([0-9a-f]{128})$/.exec(text) ?? [];
  let archived = signed !== undefined && isSigned(Number(stored), fromHex(signed)) ? Number(stored) : 0;
  return {
    get seq() {
      return key === undefined ? undefined : archived;
    },
    report(params) {
      const { seq, signature } = reportParams.parse(params);
      if (key === undefined || !isSigned(seq, signature)) {
        throw new CallError("NOT_ALLOWED", `this archive is not the one that "keepBlocks" in replica.json names`);
      }
      // The latest report counts even if it is lower, because the archive may have been restored from a backup.
      if (seq !== archived) parts.archiveReport?.keep(new TextEncoder().encode(`${seq} ${toHex(signature)}`));
      archived = seq;
      return null;
    },
  };
}
