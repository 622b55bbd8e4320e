/** Finds out whether idempotency keys are used. The ledger keeps every used key for good. */
import { toHex } from "narses/client";
import { hasher } from "narses/protocol";
import { pipeline } from "../client/pipeline.ts";
import type { Payment } from "../csv/formats.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import { behavioursOf } from "../state-machine/behaviours.ts";
import { payloadDigest } from "../state-machine/digest.ts";
import { textsOf } from "../state-machine/idempotency.ts";
import { partyIdOf } from "../state-machine/party-keys.ts";
import type { UsedKeyAnswer } from "../state-machine/questions.ts";
import { usedKeyName, type UsedKey } from "../state-machine/records.ts";
import type { Search } from "./findings.ts";

export type KeyUse = NonNullable<UsedKeyAnswer["used"]> & { readonly isOfOtherKey?: true };

/** A key that a payment from this account may have used. */
interface Wanted {
  readonly key: string;
  readonly payer: string;
}

/** A key, and the id under which the ledger may keep it. */
interface Place {
  readonly key: string;
  readonly keeper: string;
}

const READS = { chunk: 32, chunksInFlight: 1 } as const;
const digestOf = payloadDigest(hasher);

/** Returns the ids under which the ledger may keep a payment from this account, beginning with the importer's. */
function keepersOf(payer: string, { reader, present }: Search): readonly string[] {
  const { formerOwners = [], party, owner } = present.get(payer) ?? {};
  const others = [owner && digestOf.clientOf(owner), party && partyIdOf(party, digestOf)];
  return [...new Set([reader.client.id, ...others.filter((id) => id !== undefined), ...formerOwners])];
}

/**
 * Returns the uses of these keys. Rules 6 have no question for that, so there each key needs a proof from a state after
 * block `atLeastSeq`.
 */
export async function usedKeys(
  wanted: readonly Wanted[],
  search: Search,
  atLeastSeq: number,
): Promise<ReadonlyMap<string, KeyUse>> {
  const { reader } = search;
  const { client, signal } = reader;
  const keepers = new Map<string, readonly string[]>();
  const places = wanted.flatMap(({ key, payer }) =>
    keepers.getOrInsertComputed(payer, () => keepersOf(payer, search)).map((keeper) => ({ key, keeper })),
  );
  const uses = new Map<string, KeyUse>();
  const note = ({ key, keeper }: Place, { used }: UsedKeyAnswer): void => {
    if (used === null) return;
    if (keeper === client.id) uses.set(key, used);
    else uses.getOrInsert(key, { ...used, isOfOtherKey: true });
  };
  const prove = async (place: Place): Promise<void> => {
    const { value } = await client.read(usedKeyName(place.keeper, place.key), { atLeastSeq, signal });
    const used = value as UsedKey | undefined;
    note(place, { used: used === undefined ? null : { ...used, payload: toHex(used.payload) } });
  };
  if (behavioursOf(reader).answersLookups)
    await reader.lookUp(places, ({ key, keeper }: Place) => ({ type: "used-key", keeper, idempotencyKey: key }), note);
  else await pipeline(places, prove, { ...READS, signal });
  return uses;
}

/** Returns whether a key was used for a payment with exactly this content. The fields are those of `applyPosting`. */
export function isUseOf({ payload }: KeyUse, payment: Payment): boolean {
  const { from, to, asset, minor } = payment;
  const issuance = ISSUANCE_PREFIX + asset;
  const outgoing = to === issuance ? ["redeem", from, ""] : ["transfer", from, to];
  const head = from === issuance ? ["issue", "", to] : outgoing;
  return payload === toHex(digestOf([...head, asset, minor.toString(), ...textsOf(payment)]));
}
