/** Admits the keys that people make on the demo's page. Each becomes a party beside the banks. */
import type { LedgerClient } from "../client/ledger-client.ts";
import type { AdminOperation, Party } from "../state-machine/operations.ts";
import type { Bank } from "./banks.ts";
import { APPROVALS } from "./founding.ts";

export const VISITOR_PREFIX = "you.";
const BALANCE = "1000.00";
const ACCOUNTS_PER_VISITOR = 1_000;
/** The grants have room for only so many. An earlier visitor keeps its accounts, but opens no further one. */
const VISITORS_GRANTED = 50;

interface Welcome {
  readonly account: string;
  readonly seq: number;
}

export class Visitors {
  readonly #issuer: LedgerClient;
  readonly #banks: readonly Bank[];
  #visitors: readonly Party[] = [];
  /** Each admission replaces all grants, so they take turns. */
  #turn: Promise<unknown> = Promise.resolve();

  constructor(issuer: LedgerClient, banks: readonly Bank[]) {
    this.#issuer = issuer;
    this.#banks = banks;
  }

  /** Gives a key a prefix and a funded account. Repeating the call for the same key issues no further money. */
  welcome(publicKey: string): Promise<Welcome> {
    const welcome = this.#turn.then(() => this.#admit(publicKey));
    this.#turn = welcome.catch(() => undefined);
    return welcome;
  }

  async #admit(publicKey: string): Promise<Welcome> {
    const id = VISITOR_PREFIX + publicKey.slice(0, 6);
    const party = { name: `Visitor ${id}`, keys: [publicKey], prefixes: [id], accountsMax: ACCOUNTS_PER_VISITOR };
    const visitors = [...this.#visitors.filter(({ keys }) => !keys.includes(publicKey)), party].slice(
      -VISITORS_GRANTED,
    );
    await this.#decide({ type: "grants.set", parties: [...this.#banks.map((bank) => bank.party), ...visitors] });
    this.#visitors = visitors;
    await this.#decide({ type: "member.set", publicKey, roles: ["member"], name: "from the explorer page" });
    await this.#decide({ type: "account.create", id, owner: publicKey, name: "opened on the explorer page" });
    const { seq } = await this.#issuer.submit({
      type: "issue",
      to: id,
      asset: "EUR",
      amount: BALANCE,
      reference: "Opening balance",
      idempotencyKey: `opening:${id}`,
    });
    return { account: id, seq };
  }

  /** No bank can admit anybody alone. */
  async #decide(operation: AdminOperation): Promise<void> {
    await Promise.all(
      this.#banks.slice(0, APPROVALS).map(({ ledger }) => ledger.submit({ type: "approve", operation })),
    );
  }
}
