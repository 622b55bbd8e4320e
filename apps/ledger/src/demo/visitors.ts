/** Admits the keys that people make on the demo's page. Each becomes a party beside the banks. */
import type { LedgerClient } from "../client/ledger-client.ts";
import type { Party } from "../state-machine/operations.ts";
import type { Bank } from "./banks.ts";

const BALANCE = "1000.00";
const ACCOUNTS_PER_VISITOR = 1_000;
/** The grants have room for only so many. An earlier visitor keeps its accounts, but opens no further one. */
const VISITORS_GRANTED = 50;

interface Welcome {
  readonly account: string;
  readonly seq: number;
}

export class Visitors {
  readonly #admin: LedgerClient;
  readonly #banks: readonly Party[];
  #visitors: readonly Party[] = [];
  /** Each admission replaces all grants, so they take turns. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(admin: LedgerClient, banks: readonly Bank[]) {
    this.#admin = admin;
    this.#banks = banks.map(({ party }) => party);
  }

  /** Gives a key a prefix and a funded account. Repeating the call for the same key issues no further money. */
  welcome(publicKey: string): Promise<Welcome> {
    const welcome = this.#turn.then(() => this.#admit(publicKey));
    this.#turn = welcome.catch(() => undefined);
    return welcome;
  }

  async #admit(publicKey: string): Promise<Welcome> {
    const id = `you.${publicKey.slice(0, 6)}`;
    const party = { name: `Visitor ${id}`, keys: [publicKey], prefixes: [id], accountsMax: ACCOUNTS_PER_VISITOR };
    const visitors = [...this.#visitors.filter(({ keys }) => !keys.includes(publicKey)), party].slice(
      -VISITORS_GRANTED,
    );
    await this.#admin.submit({ type: "grants.set", parties: [...this.#banks, ...visitors] });
    this.#visitors = visitors;
    await this.#admin.submit({ type: "member.set", publicKey, roles: ["member"], name: "from the explorer page" });
    const { seq } = await this.#admin.submit({
      type: "account.create",
      id,
      owner: publicKey,
      name: "opened on the explorer page",
      opening: [{ asset: "EUR", amount: BALANCE }],
    });
    return { account: id, seq };
  }
}
