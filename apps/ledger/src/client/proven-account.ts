/** Reads an account with a proof. */
import { refusalOf } from "@narses/cli";
import type { StaleAnswer, VerifiedState } from "@narses/client";
import type { Client, NarsesError, ReadOptions, Receipt, VerifiedReceipt } from "narses";
import { formatMinor } from "../amount.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import { accountOf, assetOf, type Account } from "../state-machine/records.ts";
import type { LedgerClient } from "./ledger-client.ts";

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

/**
 * Reads the account's record and the decimals of its assets from the last checkpoint, without the state machine.
 * @throws NarsesError UNAVAILABLE and the other errors of `Client.read`.
 */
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

/** Orders a read of the account. Its receipt shows no other account, unlike the proof of a page of the state. */
export async function provableAccount(
  ledger: LedgerClient,
  id: string,
): Promise<{ readonly account: AccountAnswer | undefined; readonly receipt: Receipt }> {
  try {
    const { result, receipt } = await ledger.prove({ type: "account", id });
    return { account: result as AccountAnswer, receipt };
  } catch (error) {
    // The absence of an account has a proof too.
    if (refusalOf(error)?.code !== "ACCOUNT_UNKNOWN") throw error;
    return { account: undefined, receipt: (error as NarsesError).data["receipt"] as Receipt };
  }
}

/** Returns what the receipt of such a read says about the account, or undefined for any other receipt. */
export function accountIn({
  kind,
  operation,
  result,
}: VerifiedReceipt): Pick<VerifiedState, "key" | "present" | "value"> | undefined {
  const { type, id } = (operation ?? {}) as { readonly type?: unknown; readonly id?: unknown };
  if (kind !== "query" || type !== "account" || typeof id !== "string") return undefined;
  const key = keyLookedUp((store) => accountOf(store, id));
  if (result.status === "ok") return { key, present: true, value: result.value };
  return result.code === "ACCOUNT_UNKNOWN" ? { key, present: false, value: undefined } : undefined;
}
