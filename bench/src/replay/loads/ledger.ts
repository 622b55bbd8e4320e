/** A strict ledger of four parties with 10,000 accounts. The first party pays its standing orders, run after run. */
import { versionOf, type StateMachine } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createLedger } from "@narses/ledger";
import { madeUpOrders } from "../../load/standing-orders.ts";
import { hexOfClient, noise, type Filler, type Load } from "./load.ts";

export interface LedgerShape {
  /** A checkout that lacks these rules takes its newest. */
  readonly rules: 5 | 6;
  /** How the ids of the orders are chosen. Only rising ids share records under rules 6. The default is "rising". */
  readonly ids?: "rising" | "same in each run" | "random";
  readonly oldPayments?: number;
  /** Replaces the standing orders with payments among this many accounts. */
  readonly accounts?: number;
}

interface Order {
  readonly party: number;
  readonly from: string;
  readonly to: string;
  readonly amount: string;
  readonly reference: string;
}

const PARTIES = ["A", "B", "C", "D"] as const;
/** As the importer does, the load announces each run to this many payers. */
const ANNOUNCEMENTS = 8;
const FIRST_ID = 1e7;
const ORDERS_PER_GROUP = 10;

function orderOfLine(line: string): Order {
  const [payer, bank = "", account, amount = "", reference = ""] = line.split(",");
  const party = 1 + (bank.charCodeAt(0) % 3);
  return { party, from: `A:${payer}`, to: `${PARTIES[party]}:${account}`, amount, reference };
}

/** Half of the accounts pay, and the others are paid. Each account occurs once in a run. */
const wideOrders = (accounts: number): readonly Order[] =>
  Array.from({ length: Math.ceil(accounts / 2) }, (_, i) => orderOfLine(`${i},B,${i},${10 + (i % 990)}.50,`));

/** Returns the records that the old payments would have left, in the layout of the rules. */
function fillerOf(
  orderOf: (index: number) => Order,
  runOf: (index: number) => string,
  rules: number,
  payments: number,
): Filler {
  const fields = (i: number): readonly unknown[] => {
    const { to, amount, reference } = orderOf(i);
    return [i >> 8, 1.7e12 + i, "999123456.78", to, "CZK", amount, reference, ""];
  };
  const run = (i: number): string => `old-${runOf(i)}`;
  const id = (i: number): string => String(2 * FIRST_ID + i);
  if (rules < 6)
    return { count: payments, key: (i) => `a/order/${orderOf(i).from}/import-run:${run(i)}:${id(i)}`, value: fields };
  // Each group of orders has two records: the orders themselves, and the first run that used their stem of ids.
  const firstOf = (record: number): number => ORDERS_PER_GROUP * (record >> 1);
  return {
    count: (2 * payments) / ORDERS_PER_GROUP,
    key(record) {
      const stem = id(firstOf(record)).slice(0, -1);
      return record % 2 === 0 ? `a/orders/import-run:${run(firstOf(record))}:${stem}` : `a/ids/${stem}`;
    },
    value(record) {
      const first = firstOf(record);
      if (record % 2 === 1) return [run(first), false];
      return Array.from({ length: ORDERS_PER_GROUP }, (_, k) =>
        [k + orderOf(first + k).from, ...fields(first + k)].join("\t"),
      );
    },
  };
}

function genesisOf(rules: number): unknown {
  const keys = PARTIES.map((_, client) => hexOfClient(client));
  return {
    ledger: rules,
    strict: true,
    members: PARTIES.map((name, i) => ({
      publicKey: keys[i],
      name,
      roles: i === 0 ? ["admin", "member"] : ["member"],
    })),
    parties: PARTIES.map((name, i) => ({ name, keys: [keys[i]], prefixes: [`${name}:`], accountsMax: 1e6 })),
    assets: [{ code: "CZK", decimals: 2, issuer: keys[0] }],
  };
}

export function ledgerLoad({ rules: wanted, ids = "rising", oldPayments = 0, accounts }: LedgerShape): Load {
  const app = createLedger(hasher) as StateMachine;
  const rules = Math.min(wanted, versionOf(app));
  const orders = accounts === undefined ? madeUpOrders().map(orderOfLine) : wideOrders(accounts);
  const orderOf = (index: number): Order => orders[index % orders.length] as Order;
  const runOf = (index: number): string => `run-${String(Math.floor(index / orders.length)).padStart(4, "0")}`;
  const idOf = {
    rising: (index: number) => FIRST_ID + index,
    "same in each run": (index: number) => 1 + (index % orders.length),
    random: (index: number) => noise(index, 16).toString("hex"),
  }[ids];
  const opening = [{ asset: "CZK", amount: "1000000000.00" }];
  const accountsOf = (party: number): readonly string[] => [
    ...new Set(
      party === 0 ? orders.map(({ from }) => from) : orders.flatMap((one) => (one.party === party ? [one.to] : [])),
    ),
  ];
  return {
    app,
    appVersion: rules,
    parameters: { orderedKeys: false, stateBits: 20, checkpointRoots: true },
    genesis: genesisOf(rules),
    opening: PARTIES.map((_, party) =>
      accountsOf(party).map((id) => ({ type: "account.create", id, ...(party === 0 && { opening }) })),
    ),
    operation(index) {
      const { from, to, amount, reference } = orderOf(index);
      const run = runOf(index);
      if (index % orders.length < ANNOUNCEMENTS) {
        const [content, withoutIds] = [run, ""].map((seed) => noise(seed, 12).toString("hex"));
        return { type: "run.begin", account: from, run, content, ids: content, withoutIds, confirmed: true };
      }
      const idempotencyKey = `import-run:${run}:${idOf(index)}`;
      return {
        type: "transfer",
        from,
        to,
        asset: "CZK",
        amount,
        ...(reference !== "" && { reference }),
        idempotencyKey,
      };
    },
    filler: fillerOf(orderOf, runOf, rules, oldPayments),
  };
}
