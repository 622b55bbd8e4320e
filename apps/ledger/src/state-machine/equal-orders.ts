/**
 * Finds an order that another run has paid with the same account, id and content, under rules 6.
 *
 * A mark under the digest of that content names the latest such run. One mark for each order would cost a page each,
 * so the first run that uses a stem of ids needs none: its orders are found under its own name.
 *
 *   ids/<stem>                        Stem, for the ids that differ only in their last character
 *   run-content/<account>/<digest>    the mark. Under rules 5, the importer sets the same marks through `run.begin`.
 */
import { toHex, type AppReader, type AppStore } from "narses/client";
import type { PayloadDigest } from "./digest.ts";
import { keyOfOrder, orderOfKey, type OrderName } from "./order-key.ts";
import { hasContent, orderOf, type Layout, type Order, type OrderContent } from "./order-records.ts";
import { runContentKey, type Moment } from "./records.ts";

export type EqualOrder = Order & OrderName;

interface Wanted {
  readonly from: string;
  /** The key of an order. */
  readonly idempotencyKey: string;
  /** A key with the id that the order would have in another export of its file. */
  readonly otherKey?: string | undefined;
  readonly content: OrderContent;
}

/** The first run that used the stem, and whether another run has used it since. */
type Stem = readonly [run: string, isShared: boolean];

/** A mark names its run behind this prefix. The name of a real run has no colon. */
export const MARK_PREFIX = "row:";

export function digestOfOrder(id: string, content: OrderContent, digestOf: PayloadDigest): string {
  const { to, asset, amount, reference = "", memo = "" } = content;
  return toHex(digestOf(["order", id, to, asset, amount, reference, memo])).slice(0, 24);
}

const later = (one: EqualOrder | undefined, other: EqualOrder | undefined): EqualOrder | undefined =>
  one === undefined || (other !== undefined && other.time >= one.time) ? other : one;

export class EqualOrders {
  readonly #store: AppReader;
  readonly #layout: Layout;
  readonly #wanted: Wanted;
  readonly #digestOf: PayloadDigest;
  readonly #name: OrderName;
  readonly #stemKey: string;
  readonly #stem: Stem | undefined;
  #markKey: string | undefined;

  constructor(store: AppReader, layout: Layout, wanted: Wanted, digestOf: PayloadDigest) {
    this.#store = store;
    this.#layout = layout;
    this.#wanted = wanted;
    this.#digestOf = digestOf;
    this.#name = orderOfKey(wanted.idempotencyKey) as OrderName;
    this.#stemKey = `ids/${this.#name.id.slice(0, -1)}`;
    this.#stem = store.get(this.#stemKey) as Stem | undefined;
  }

  latest(): EqualOrder | undefined {
    const { otherKey, ...wanted } = this.#wanted;
    const own = this.#underOwnId();
    const id = orderOfKey(otherKey)?.id;
    if (id === undefined) return own;
    const idempotencyKey = keyOfOrder({ run: this.#name.run, id });
    const other = new EqualOrders(this.#store, this.#layout, { ...wanted, idempotencyKey }, this.#digestOf);
    return later(own, other.#underOwnId());
  }

  #underOwnId(): EqualOrder | undefined {
    const [firstRun, isShared = false] = this.#stem ?? [];
    const first = this.#paidBy(firstRun);
    if (!isShared && !this.#layout.hasOlderOrders) return first;
    const mark = this.#store.get(this.#keyOfMark()) as { readonly run: string } | undefined;
    const marked = this.#paidBy(mark?.run.slice(MARK_PREFIX.length));
    return later(first, marked);
  }

  /** Makes the order findable, once it is paid. */
  record(store: AppStore, now: Moment): void {
    const { run } = this.#name;
    if (this.#stem === undefined) {
      store.put(this.#stemKey, [run, false] satisfies Stem);
      return;
    }
    const [firstRun, isShared] = this.#stem;
    if (firstRun === run) return;
    if (!isShared) store.put(this.#stemKey, [firstRun, true] satisfies Stem);
    store.put(this.#keyOfMark(), { run: MARK_PREFIX + run, ...now });
  }

  #keyOfMark(): string {
    const { from, content } = this.#wanted;
    this.#markKey ??= runContentKey(from, digestOfOrder(this.#name.id, content, this.#digestOf));
    return this.#markKey;
  }

  #paidBy(run: string | undefined): EqualOrder | undefined {
    if (run === undefined || run === this.#name.run) return undefined;
    const { from, content } = this.#wanted;
    const order = orderOf(this.#store, this.#layout, from, keyOfOrder({ run, id: this.#name.id }));
    return order !== undefined && hasContent(order, content) ? { ...order, run, id: this.#name.id } : undefined;
  }
}
