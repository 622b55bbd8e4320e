/** Opens and funds the stand-ins of visitors' files, and limits how many there are. */
import { count, HttpError } from "@narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import { pipeline } from "../client/pipeline.ts";
import { mayOpen } from "../state-machine/names.ts";
import type { Bank } from "./banks.ts";
import { STAND_IN_FUNDS } from "./file-api.ts";
import type { Order } from "./stand-ins.ts";

const ROWS_MAX = 1_000;
/** The limit for all files of one run of the demo. */
const STAND_INS_MAX = 5_000;
const FLOW = { chunk: 250, chunksInFlight: 1 } as const;

/** Returns the file's account for each stand-in on these sides of the orders. */
function standInsOf(orders: readonly Order[], sides: readonly ("from" | "to")[]): ReadonlyMap<string, string> {
  const pairs = orders.flatMap(({ inFile, payment }) => sides.map((side) => [payment[side], inFile[side]] as const));
  return new Map(pairs.filter(([standIn, account]) => standIn !== account));
}

export class StandInAccounts {
  readonly #issuer: LedgerClient;
  readonly #banks: readonly Bank[];
  readonly #limit: number;
  readonly #opened = new Set<string>();
  readonly #funded = new Set<string>();

  constructor(issuer: LedgerClient, banks: readonly Bank[], limit: number = STAND_INS_MAX) {
    this.#issuer = issuer;
    this.#banks = banks;
    this.#limit = limit;
  }

  /** @throws HttpError if the file is too long, or needs more stand-ins than are left. */
  requireRoom(orders: readonly Order[]): void {
    if (orders.length > ROWS_MAX) {
      const limit = `The demo pays up to ${count(ROWS_MAX)} rows of a foreign file`;
      throw new HttpError(413, "FILE_INVALID", `${limit}, and this one has ${count(orders.length)}. Split it.`);
    }
    if (this.#opened.size + this.#unopened(orders).length > this.#limit) {
      const limit = `The demo opens up to ${count(this.#limit)} stand-ins, and this file needs more than are left.`;
      throw new HttpError(409, "LIMIT_REACHED", `${limit} Start the demo again.`);
    }
  }

  /** Returns whether the order needs a stand-in that has yet to be opened or funded. */
  isMissingFor(order: Order): boolean {
    const payers = [...standInsOf([order], ["from"]).keys()];
    return this.#unopened([order]).length > 0 || payers.some((id) => !this.#funded.has(id));
  }

  /** Repeating the call opens no further account, and issues no further money. */
  async open(orders: readonly Order[], signal: AbortSignal): Promise<void> {
    const unopened = this.#unopened(orders);
    for (const { ledger, party } of this.#banks) {
      const open = async ([id, account]: readonly [string, string]): Promise<void> => {
        await ledger.submit({ type: "account.create", id, name: `Stand-in for ${account}` }, { signal });
        this.#opened.add(id);
      };
      const own = unopened.filter(([id]) => mayOpen(party, id));
      await pipeline(own, open, { ...FLOW, signal });
    }
    const funding = { type: "issue", asset: "EUR", amount: STAND_IN_FUNDS, reference: "Opening balance" } as const;
    const fund = async (to: string): Promise<void> => {
      await this.#issuer.submit({ ...funding, to, idempotencyKey: `opening:${to}` }, { signal });
      this.#funded.add(to);
    };
    await pipeline([...standInsOf(orders, ["from"]).keys()], fund, { ...FLOW, signal });
  }

  #unopened(orders: readonly Order[]): readonly (readonly [standIn: string, account: string])[] {
    return [...standInsOf(orders, ["from", "to"])].filter(([id]) => !this.#opened.has(id));
  }
}
