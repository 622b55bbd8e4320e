/** Lists the cases of `bench replay`. */
import { etcdLoad } from "./loads/etcd.ts";
import { ledgerLoad, type LedgerShape } from "./loads/ledger.ts";
import type { Load } from "./loads/load.ts";
import { shopLoad } from "./loads/shop.ts";

export interface Case {
  readonly title: string;
  readonly perSlot: number;
  /** The checkpoint intervals of the warm-up, and those of the measurement. */
  readonly intervals: readonly [warm: number, measured: number];
  readonly cacheMib: number;
  /** `scale` shrinks the number of old records. */
  load(scale: number): Load;
}

const ledger = (title: string, shape: LedgerShape): Case => ({
  title,
  perSlot: 250,
  intervals: [2, 2],
  cacheMib: 64,
  load: (scale) => ledgerLoad({ ...shape, oldPayments: Math.round(scale * (shape.oldPayments ?? 0)) }),
});

const APP = { perSlot: 50, intervals: [2, 2], cacheMib: 64 } as const;
const PUT = { perSlot: 20, intervals: [3, 3], cacheMib: 64 } as const;

export const CASES: Readonly<Record<string, Case>> = {
  app: { ...APP, title: "a typed application", load: () => shopLoad() },
  "app-far": {
    ...APP,
    title: "the same with a million old rows and 16 MiB of cache",
    cacheMib: 16,
    load: (scale) => shopLoad(Math.round(scale * 1e6)),
  },
  ledger: ledger("a young ledger, rules 6", { rules: 6 }),
  "ledger-5m": ledger("five million payments, rules 6", { rules: 6, oldPayments: 5e6 }),
  "ledger-same-ids": ledger("a young ledger, rules 6, the same ids in each run", { rules: 6, ids: "same in each run" }),
  "ledger-random-ids": ledger("a young ledger, rules 6, random ids", { rules: 6, ids: "random" }),
  "ledger-wide": {
    ...ledger("100,000 accounts, rules 6", { rules: 6 }),
    intervals: [4, 2],
    load: (scale) => ledgerLoad({ rules: 6, accounts: scale * 1e5 }),
  },
  "rules-5": ledger("a young ledger, rules 5", { rules: 5 }),
  "rules-5-5m": ledger("five million payments, rules 5", { rules: 5, oldPayments: 5e6 }),
  put: { ...PUT, title: "a put of the etcd service", load: () => etcdLoad(1_000) },
  "put-far": {
    ...PUT,
    title: "the same with 100,000 old values and 16 MiB of cache",
    cacheMib: 16,
    load: (scale) => etcdLoad(1e6, Math.round(scale * 1e5)),
  },
};

export function caseNamed(name: string): Case {
  const found = CASES[name];
  if (found === undefined)
    throw new RangeError(`there is no case ${name}; choose from ${Object.keys(CASES).join(", ")}`);
  return found;
}
