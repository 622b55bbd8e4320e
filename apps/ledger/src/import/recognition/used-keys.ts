/** Reads from the ledger's state whether idempotency keys were used. Each answer comes with a proof. */
import type { Client } from "narses";
import { hasher } from "narses/protocol";
import type { Payment } from "../../csv/formats.ts";
import { ISSUANCE_PREFIX } from "../../state-machine/accounts.ts";
import { payloadDigest } from "../../state-machine/digest.ts";
import { textsOf } from "../../state-machine/idempotency.ts";
import { partyIdOf } from "../../state-machine/party-keys.ts";
import type { AccountAnswer } from "../../state-machine/questions.ts";
import { usedKeyOf, type UsedKey } from "../../state-machine/records.ts";
import type { PaidBefore } from "./journal.ts";
import { pipeline } from "../pipeline.ts";
import { idempotencyKeyOf } from "../plan.ts";

const READS = { chunk: 32, chunksInFlight: 1 } as const;

export interface Reading {
  readonly client: Client;
  /** Reads must reflect the state after this block or a later one. */
  readonly atLeastSeq: number;
  readonly signal: AbortSignal;
  /** Returns the client ids of the keys that owned an account before. */
  readonly formerOwnersOf?: (account: string) => readonly string[];
}

export type KeyUse = UsedKey & Pick<PaidBefore, "isOfFormerOwner">;

function stateKeyOf(client: string, key: string): string {
  let found = "";
  usedKeyOf({ get: (name) => void (found = name) }, client, key);
  return found;
}

/** Returns the records of the payments' keys that the client, or a former owner of the paying account, has used. */
export async function usedKeys(
  batchId: string,
  payments: readonly Payment[],
  { client, atLeastSeq, signal, formerOwnersOf }: Reading,
): Promise<ReadonlyMap<string, KeyUse>> {
  const used = new Map<string, KeyUse>();
  const look = async ([key, payer]: readonly [string, string]): Promise<void> => {
    for (const owner of new Set([client.id, ...(formerOwnersOf?.(payer) ?? [])])) {
      const { present, value } = await client.read(stateKeyOf(owner, key), { atLeastSeq, signal });
      if (!present) continue;
      used.set(key, { ...(value as UsedKey), ...(owner !== client.id && { isOfFormerOwner: true }) });
      return;
    }
  };
  const payers = new Map(payments.map((payment) => [idempotencyKeyOf(batchId, payment), payment.from]));
  await pipeline([...payers], look, { ...READS, signal });
  return used;
}

const digestOf = payloadDigest(hasher);

/** Returns the ids under which the ledger keeps what other keys have paid from this account. */
export function otherKeepersOf(account: AccountAnswer | undefined): readonly string[] {
  const { formerOwners = [], party, owner = "" } = account ?? {};
  return party === undefined ? formerOwners : [partyIdOf(party, digestOf), digestOf.clientOf(owner), ...formerOwners];
}

/** Returns whether a key was used for a payment with exactly this content. The fields are those of `applyPosting`. */
export function isUseOf({ payload }: UsedKey, payment: Payment): boolean {
  const { from, to, asset, minor } = payment;
  const issuance = ISSUANCE_PREFIX + asset;
  const outgoing = to === issuance ? ["redeem", from, ""] : ["transfer", from, to];
  const head = from === issuance ? ["issue", "", to] : outgoing;
  return digestOf.equal(payload, digestOf([...head, asset, minor.toString(), ...textsOf(payment)]));
}
