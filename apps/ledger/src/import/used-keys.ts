/** Reads from the ledger's state whether idempotency keys were used. Each answer comes with a proof. */
import type { Client } from "narses";
import { hasher } from "narses/protocol";
import type { Payment } from "../csv/formats.ts";
import { payloadDigest } from "../state-machine/digest.ts";
import { textsOf } from "../state-machine/idempotency.ts";
import { usedKeyOf, type UsedKey } from "../state-machine/records.ts";
import { pipeline } from "./pipeline.ts";

const READS = { chunk: 32, chunksInFlight: 1 } as const;

export interface Reading {
  readonly client: Client;
  /** Reads must reflect the state after this block or a later one. */
  readonly atLeastSeq: number;
  readonly signal: AbortSignal;
}

function stateKeyOf(client: string, key: string): string {
  let found = "";
  usedKeyOf({ get: (name) => void (found = name) }, client, key);
  return found;
}

/** Returns the records of those keys that the client has used. */
export async function usedKeys(
  keys: readonly string[],
  { client, atLeastSeq, signal }: Reading,
): Promise<ReadonlyMap<string, UsedKey>> {
  const used = new Map<string, UsedKey>();
  const look = async (key: string): Promise<void> => {
    const { present, value } = await client.read(stateKeyOf(client.id, key), { atLeastSeq, signal });
    if (present) used.set(key, value as UsedKey);
  };
  await pipeline([...new Set(keys)], look, { ...READS, signal });
  return used;
}

const digestOf = payloadDigest(hasher);

/** Returns whether a key was used for a transfer with exactly this content. The fields are those of `applyPosting`. */
export function isUseOf({ payload }: UsedKey, payment: Payment): boolean {
  const { from, to, asset, minor } = payment;
  return digestOf.equal(payload, digestOf(["transfer", from, to, asset, minor.toString(), ...textsOf(payment)]));
}
