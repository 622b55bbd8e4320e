/** Defines the operations of a replay. Each depends only on its number, so every variant and every run gets the same. */
import { createHash } from "node:crypto";
import type { Operation } from "@narses/etcd/state-machine";
import { madeUpOrders } from "../load/standing-orders.ts";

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

/** Returns bytes that no storage engine can compress. */
const noise = (seed: number, outputLength: number): Buffer =>
  createHash("shake128", { outputLength }).update(String(seed)).digest();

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

/** The payments repeat the first `ordersMax` standing orders, each time with a new idempotency key. */
export function payments(perSlot: number, ordersMax?: number): Workload {
  const orders = madeUpOrders()
    .slice(0, ordersMax)
    .map((line) => {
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
