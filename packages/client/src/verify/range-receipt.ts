/**
 * Verifies range receipts offline. A range receipt proves which keys were in a range after one block, and their values.
 * The verifier walks the key index as a replica does and needs a proof for each node, so no entry can be omitted or
 * added.
 */
import {
  keyBounds,
  NarsesError,
  PROVEN_ENTRIES_MAX,
  type AppEntry,
  type ClusterConfig,
  type KeyRange,
  type StateReader,
} from "@narses/core";
import { APP_INDEX, APP_STATE_PREFIX, indexedKeys } from "@narses/wire";
import { checkOffline } from "./offline.ts";
import { describe, invalid } from "./invalid.ts";
import type { Membership } from "../cluster/membership.ts";
import { storedValue } from "./state-receipt.ts";
import { checkCheckpointSigners, provenValue, type VerifiedBlockState } from "./checkpoint-signers.ts";

/** The facts that a valid range receipt proves. */
export interface VerifiedRange extends VerifiedBlockState {
  /** The range that the proof covers. */
  readonly range: KeyRange;
  /** The entries in the range's order, up to its limit. */
  readonly entries: readonly AppEntry[];
}

const SUBJECT = "the receipt";

/**
 * Compares the range `a` of a proof with the requested range `b`. A proof always has a limit, but a request may not.
 */
export const isSameRange = (a: KeyRange, b: KeyRange): boolean =>
  (["prefix", "from", "to"] as const).every((name) => (a[name] ?? "") === (b[name] ?? "")) &&
  (a.limit ?? PROVEN_ENTRIES_MAX) === Math.min(b.limit ?? PROVEN_ENTRIES_MAX, PROVEN_ENTRIES_MAX) &&
  (a.reverse === true) === (b.reverse === true);

/**
 * Returns the answer, unless it may have been silently truncated.
 * @throws RangeError if the request had no limit and the range may hold more entries than one proof covers.
 */
export function notCutShort<Answer extends VerifiedRange>({ limit }: KeyRange, answer: Answer): Answer {
  if (limit !== undefined || answer.entries.length < PROVEN_ENTRIES_MAX) return answer;
  const remedy = "pass a `limit` of at most that many, and continue after the last key";
  throw new RangeError(
    `readRange: one proof covers at most ${PROVEN_ENTRIES_MAX} ` +
      `entries, and there may be more in this range: ${remedy}`,
  );
}

export function checkRangeReceiptBytes(bytes: Uint8Array, membership: Membership): VerifiedRange {
  const decoded = membership.codec.decodeRangeReceipt(bytes);
  if (!decoded.ok) throw invalid(SUBJECT, "encoding", describe(decoded.rejection));
  const { header, range, proofs } = decoded.value;
  const found = checkCheckpointSigners(decoded.value, membership);
  // Without an index, its root is provably absent, and every range would seem empty.
  if (membership.cluster.parameters.orderedKeys !== true)
    throw invalid(SUBJECT, "range-path", "this cluster keeps no order of its keys (parameters.orderedKeys)");
  const alreadyRead = new Set<string>();
  const state: StateReader = {
    get(key) {
      // A forged index whose nodes share children could otherwise keep the walk busy for ever.
      if (alreadyRead.has(key)) throw invalid(SUBJECT, "range-path", `its index leads to ${JSON.stringify(key)} twice`);
      alreadyRead.add(key);
      const proof = proofs.get(key);
      if (proof === undefined)
        throw invalid(
          SUBJECT,
          "range-path",
          `it has no proof for ${JSON.stringify(key)}, which is needed to read the range`,
        );
      return provenValue(header, key, proof);
    },
  };
  return { ...found, range, entries: keysOf(state, range).map((key) => ({ key, value: entryOf(state, key) })) };
}

function keysOf(state: StateReader, range: KeyRange): readonly string[] {
  try {
    return indexedKeys(state, APP_INDEX, keyBounds(range));
  } catch (error) {
    if (error instanceof NarsesError && error.code === "RECEIPT_INVALID") throw error;
    throw invalid(SUBJECT, "range-path", error instanceof Error ? error.message : String(error));
  }
}

function entryOf(state: StateReader, key: string): unknown {
  const bytes = state.get(APP_STATE_PREFIX + key);
  if (bytes === undefined)
    throw invalid(SUBJECT, "range-path", `the index names ${JSON.stringify(key)}, which is proven absent`);
  return storedValue(bytes);
}

/**
 * Verifies the receipt of a `readRange` offline, and returns the proven entries with their block. The cluster file must
 * come from a source that you trust.
 *
 * @throws NarsesError RECEIPT_INVALID if the receipt does not verify. `data.check` names the failed check.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { receipt } = await client.readRange({ prefix: "account/", limit: 50 });
 * const { range, entries, seq } = verifyRangeReceipt(receipt, client.epochs.file);
 */
export const verifyRangeReceipt = (bytes: Uint8Array, cluster: ClusterConfig): VerifiedRange =>
  checkOffline(cluster, bytes, (signers) => checkRangeReceiptBytes(bytes, signers));
