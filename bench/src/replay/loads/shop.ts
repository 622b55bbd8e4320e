/** An ordinary typed application with a schema, a table, two indexes and an event, and the defaults of a new cluster. */
import { defineApplication, defineTable, type StateMachine } from "@narses/core";
import * as z from "zod";
import { noise, type Load } from "./load.ts";

const OPEN_ORDERS = 1_000;
const CUSTOMERS = 5_000;

interface Item {
  readonly sku: string;
  readonly count: number;
  readonly cents: number;
}

interface Order {
  readonly customer: string;
  readonly items: readonly Item[];
  readonly cents: number;
  readonly status: "placed" | "shipped";
  readonly placedAt: number;
}

function createShop(): StateMachine {
  const orders = defineTable<Order>("order/")
    .withIndex("customer", (order) => order.customer)
    .withIndex("status", (order) => [order.status, order.placedAt]);
  const name = z.string().min(1).max(64);
  const item = z.object({ sku: name, count: z.int().min(1), cents: z.int().min(0) });
  return defineApplication({
    operation: z.discriminatedUnion("type", [
      z.object({ type: z.literal("place"), id: name, customer: name, items: z.array(item).max(50) }),
      z.object({ type: z.literal("ship"), id: name }),
    ]),
    handlers: {
      place({ id, customer, items }, { store, time, emit, refusal }) {
        if (orders.get(store, id) !== undefined) throw refusal("EXISTS", "this order exists");
        const cents = items.reduce((sum, one) => sum + one.count * one.cents, 0);
        orders.put(store, id, { customer, items, cents, status: "placed", placedAt: time });
        emit({ type: "placed", id, cents });
        return { cents };
      },
      ship({ id }, { store, emit, refusal }) {
        const order = orders.get(store, id);
        if (order?.status !== "placed") throw refusal("NOT_OPEN", "this order is not open");
        orders.put(store, id, { ...order, status: "shipped" });
        emit({ type: "shipped", id });
      },
    },
  }) as StateMachine;
}

const idOf = (order: number): string => noise(order, 8).toString("hex");

const itemsOf = (order: number): readonly Item[] =>
  [0, 1].map((k) => ({ sku: `sku-${(order * 7 + k) % 500}`, count: 1 + k, cents: 1_000 + (order % 900) }));

function place(order: number): unknown {
  const customer = `customer-${noise(order, 4).readUInt32LE() % CUSTOMERS}`;
  return { type: "place", id: idOf(order), customer, items: itemsOf(order) };
}

/** The operations place a new order and ship the oldest open one, in turns. The old rows are in no index. */
export const shopLoad = (oldRows = 0): Load => ({
  app: createShop(),
  parameters: {},
  opening: [Array.from({ length: OPEN_ORDERS }, (_, order) => place(order))],
  operation: (index) => (index % 2 === 0 ? place(OPEN_ORDERS + index / 2) : { type: "ship", id: idOf(index >> 1) }),
  filler: {
    count: oldRows,
    key: (i) => `a/old/${1e7 + i}`,
    value: (i) => ({ customer: `customer-${i % CUSTOMERS}`, items: itemsOf(i), cents: i, status: "shipped" }),
  },
});
