/** Defines the operations that a whole replica gets. Each depends only on its number, so every variant and every run gets the same. */
import type { Operation } from "@narses/etcd/state-machine";
import { madeUpOrders } from "../load/standing-orders.ts";
import { noise } from "./loads/load.ts";

export interface Slots {
  readonly perSlot: number;
  operation(index: number): unknown;
}

export interface Workload extends Slots {
  readonly product: "ledger" | "etcd";
  /** These operations come first, and are not measured. */
  readonly opening: readonly unknown[];
}

export const VALUE_BYTES = 3_000;
/** The keys are spread evenly over this many prefixes. */
export const GROUPS = 10;

type Step = Extract<Operation, { readonly type: "write" }>["txn"]["success"][number];

export const prefixOf = (group: number): Buffer =>
  Buffer.from(`/registry/pods/group-${String(group).padStart(2, "0")}/`);

/** The order of the keys differs from the order of their numbers. */
export function putOf(keyIndex: number, valueIndex: number, valueBytes: number = VALUE_BYTES): Step {
  const key = Buffer.concat([prefixOf(keyIndex % GROUPS), Buffer.from(noise(keyIndex, 12).toString("hex"))]);
  return { type: "put", key, value: noise(valueIndex, valueBytes), lease: "", reads: false };
}

/** Returns the operation that a gateway sends for these steps. */
export const writeOf = (success: readonly Step[]): Operation => ({
  type: "write",
  caller: null,
  txn: { type: "txn", compare: [], success, failure: [] },
});

/** Each put goes to one of `keys` keys, at random. */
export const puts = (keys: number, perSlot: number, valueBytes: number = VALUE_BYTES): Workload => ({
  product: "etcd",
  perSlot,
  opening: [],
  operation: (index) => writeOf([putOf(noise(index, 4).readUInt32LE() % keys, -1 - index, valueBytes)]),
});

/** The payments repeat the standing orders, each time with a new idempotency key. */
export function payments(perSlot: number): Workload {
  const orders = madeUpOrders().map((line) => {
    const [from, bank, account, amount] = line.split(",");
    return { type: "transfer", from, to: `${bank}:${account}`, asset: "CZK", amount };
  });
  const opening = [{ asset: "CZK", amount: "1000000000.00" }];
  const accounts = new Set(orders.flatMap(({ from, to }) => [from, to]));
  return {
    product: "ledger",
    perSlot,
    opening: [...accounts].map((id) => ({ type: "account.create", id, opening })),
    operation: (index) => ({ ...orders[index % orders.length], idempotencyKey: `standing-order:${index}` }),
  };
}
