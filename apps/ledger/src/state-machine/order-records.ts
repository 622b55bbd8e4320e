/**
 * Stores the paid orders of a strict ledger. Every order stays for good, so its record leaves out the names of the fields.
 *
 *   order/<account>/<key>   one order, as a list
 *   orders/<stem>           rules 6: a group of orders whose keys differ only in their last character, one text each
 *
 * The store scatters its keys, so each new record costs a page. With groups, ten rising ids share that cost.
 */
import type { AppReader, AppStore } from "narses/client";
import { behavioursOf } from "./behaviours.ts";
import type { Moment, Strict } from "./records.ts";

export interface OrderContent {
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
  readonly reference?: string | undefined;
  readonly memo?: string | undefined;
}

/** A paid order. It keeps its content, so that a conflict can show it after the block is pruned. */
export interface Order extends OrderContent, Moment {
  readonly balance: string;
}

/** Where a ledger keeps its orders. */
export interface Layout {
  readonly hasGroups: boolean;
  /** True if rules 5 may have stored some of them. */
  readonly hasOlderOrders: boolean;
}

type StoredOrder = readonly [number, number, string, string, string, string, string, string];

/** All parties share the groups, so these limits keep one from making the orders of another expensive. */
const GROUP_ORDERS_MAX = 16;
const GROUP_LENGTH_MAX = 3_000;
/** No field of an order may have a control character. */
const SEPARATOR = "\t";

export function layoutOf(context: { readonly version: number }, strict: Strict | undefined): Layout {
  const hasGroups = behavioursOf(context).groupsOrders;
  return { hasGroups, hasOlderOrders: !hasGroups || strict?.hasOlderOrders === true };
}

const CONTENT = ["to", "asset", "amount", "reference", "memo"] as const;
export const hasContent = (order: OrderContent, content: OrderContent): boolean =>
  CONTENT.every((field) => order[field] === content[field]);

const singleKey = (account: string, key: string): string => `order/${account}/${key}`;
const groupKey = (key: string): string => `orders/${key.slice(0, -1)}`;
const groupOf = (store: AppReader, key: string): readonly string[] =>
  (store.get(groupKey(key)) as readonly string[] | undefined) ?? [];
const headOf = (account: string, key: string): string => key.slice(-1) + account + SEPARATOR;

/** A full group stays full, and each further order gets a record of its own. */
const isFull = (group: readonly string[]): boolean =>
  group.length >= GROUP_ORDERS_MAX || group.reduce((sum, text) => sum + text.length, 0) >= GROUP_LENGTH_MAX;

function storedOrder(store: AppReader, layout: Layout, account: string, key: string): StoredOrder | undefined {
  if (layout.hasGroups) {
    const group = groupOf(store, key);
    const head = headOf(account, key);
    const [, seq, time, ...texts] = group.find((text) => text.startsWith(head))?.split(SEPARATOR) ?? [];
    if (seq !== undefined) return [Number(seq), Number(time), ...texts] as unknown as StoredOrder;
    if (!layout.hasOlderOrders && !isFull(group)) return undefined;
  }
  return store.get(singleKey(account, key)) as StoredOrder | undefined;
}

export function orderOf(store: AppReader, layout: Layout, account: string, key: string): Order | undefined {
  const stored = storedOrder(store, layout, account, key);
  if (stored === undefined) return undefined;
  const [seq, time, balance, to, asset, amount, reference, memo] = stored;
  return {
    seq,
    time,
    balance,
    to,
    asset,
    amount,
    ...(reference !== "" && { reference }),
    ...(memo !== "" && { memo }),
  };
}

export function putOrder(store: AppStore, layout: Layout, account: string, key: string, order: Order): void {
  const { seq, time, balance, to, asset, amount, reference = "", memo = "" } = order;
  const stored: StoredOrder = [seq, time, balance, to, asset, amount, reference, memo];
  const group = layout.hasGroups ? groupOf(store, key) : undefined;
  if (group === undefined || isFull(group)) store.put(singleKey(account, key), stored);
  else store.put(groupKey(key), [...group, headOf(account, key) + stored.join(SEPARATOR)]);
}
