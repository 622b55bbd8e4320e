/** Keeps the ids and names of accounts in memory, because a search for a part of one would otherwise read them all. */
import type { RecordStore } from "@narses/storage";
import type { Hit } from "./api.ts";
import { under, type StoredAccount } from "./history-keys.ts";

/** The number of accounts in whose ids and names a search looks. It finds the others by the beginning of their id. */
const SEARCHED_ACCOUNTS_MAX = 50_000;

export const NAMES: ReturnType<typeof under> = under("name/");

/** Returns the account that a record under `name/` describes. */
export function accountHit(key: string, json: string): Hit {
  const id = key.slice(key.lastIndexOf("/") + 1);
  const { name = "" } = JSON.parse(json) as StoredAccount;
  return { kind: "account", account: id, text: id, ...(name !== "" && { name }) };
}

export class AccountNames {
  /** True if the history has more accounts than are kept here. */
  isPartial = false;
  /** Each account by the key of its record, with its id and name in lower case. */
  readonly #accounts = new Map<string, { readonly hit: Hit; readonly id: string; readonly name: string }>();

  /** Nothing may write to the records meanwhile. */
  static async load(records: RecordStore): Promise<AccountNames> {
    const names = new AccountNames();
    for await (const [key, json] of records.entries({ ...NAMES, limit: SEARCHED_ACCOUNTS_MAX + 1 }))
      names.note(key, json);
    return names;
  }

  /** Takes note of a record that has been written. */
  note(key: string, json: string): void {
    if (this.#accounts.size >= SEARCHED_ACCOUNTS_MAX && !this.#accounts.has(key)) {
      this.isPartial = true;
      return;
    }
    const hit = accountHit(key, json);
    this.#accounts.set(key, { hit, id: hit.text.toLowerCase(), name: (hit.name ?? "").toLowerCase() });
  }

  /** Returns the accounts whose id or name contains this text in lower case, in the order of their records. */
  containing(wanted: string): readonly Hit[] {
    const found: (readonly [key: string, Hit])[] = [];
    for (const [key, { hit, id, name }] of this.#accounts)
      if (id.includes(wanted) || name.includes(wanted)) found.push([key, hit]);
    return found.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, hit]) => hit);
  }
}
