/**
 * Reads an account directly from the replicated state, with a proof and without querying the state machine. It reads
 * the account's record and the decimals of its assets.
 */
import type { StaleAnswer } from "@narses/client";
import type { Client, ReadOptions } from "narses";
import { formatMinor } from "../amount.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import { accountOf, assetOf, type Account } from "../state-machine/records.ts";

export interface ProvenAccount {
  /** Undefined when the proof shows that the account does not exist. */
  readonly account: AccountAnswer | undefined;
  /** The proof of the account's record. The decimals of an asset never change and are proven separately. */
  readonly proof: StaleAnswer;
}

/** Returns the store key that `look` reads, which keeps the key layout in `records.ts`. */
function keyLookedUp(look: (store: { get(key: string): unknown }) => unknown): string {
  let found = "";
  look({ get: (key) => void (found = key) });
  return found;
}

/** @throws NarsesError UNAVAILABLE and the other errors of `Client.read`. */
export async function readProvenAccount(client: Client, id: string, options: ReadOptions): Promise<ProvenAccount> {
  const proof = await client.read(
    keyLookedUp((store) => accountOf(store, id)),
    options,
  );
  if (!proof.present) return { account: undefined, proof };
  const record = proof.value as Account;
  const codes = [...new Set([...Object.keys(record.balances), ...Object.keys(record.overdrafts)])];
  const holdings = await Promise.all(
    codes.map(async (code) => {
      const asset = await client.read(
        keyLookedUp((store) => assetOf(store, code)),
        // A lagging replica could otherwise prove a state in which the asset does not exist yet.
        { atLeastSeq: proof.seq, ...(options.signal !== undefined && { signal: options.signal }) },
      );
      const { decimals } = asset.value as { decimals: number };
      const amount = (minor: string | undefined): string => formatMinor(BigInt(minor ?? "0"), decimals);
      return { asset: code, balance: amount(record.balances[code]), overdraft: amount(record.overdrafts[code]) };
    }),
  );
  return {
    account: {
      id: record.id,
      owner: record.owner,
      name: record.name,
      kind: record.kind,
      holdings,
      ...(record.closed && { closed: record.closed }),
    },
    proof,
  };
}
