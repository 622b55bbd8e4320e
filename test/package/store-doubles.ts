/** This code of earlier releases must keep compiling, against the sources and against the installed package. */
import type { AppEntry, OperationContext, OrderedReader, OrderedStore, QueryContext } from "narses";

// Test doubles of release 0.2 have no `keys`.
export const double: OrderedStore = { get: () => 1, put() {}, delete() {}, range: () => [] };
export const withDouble = (context: OperationContext): OperationContext => ({ ...context, store: double });

export class EmptyReader implements OrderedReader {
  get(): unknown {
    return undefined;
  }
  range(): readonly AppEntry[] {
    return [];
  }
}

// Programs of release 0.3 implement `keys`, and call it without a check.
export const listing: OrderedStore = { ...double, keys: (range) => [range?.prefix ?? ""] };
export const lengths = (store: OrderedStore): number[] => store.keys({ limit: 1 }).map((key) => key.length);
export const all = ({ store }: QueryContext): ReturnType<OrderedReader["keys"]> => store.keys();
