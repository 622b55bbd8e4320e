/** Lists the rows and the pending timers of a state, one at a time, so that a long list needs no more memory. */
import { decodedValue } from "@narses/client";
import { RANGE_LIMIT_MAX, toHex, type AppEntry, type StateReader } from "@narses/core";
import { allTimers, appKey, decodeValue, leaseReader, timerPlace } from "@narses/execution";

export interface Listed<Item> {
  readonly item: Item;
  /** The size of the item's encoded values. */
  readonly bytes: number;
  /** The list continues after this item if it gets this text as `after`. */
  readonly cursor: string;
}

export interface PendingTimer {
  readonly id: string;
  /** When the timer is due, in Unix milliseconds. */
  readonly at: number;
  /** The public key that scheduled it, in hex. */
  readonly signer: string;
  readonly operation: unknown;
}

/** @throws NarsesError CONFIG_INVALID if the cluster keeps no order of its keys. */
export function* rowsUnder(
  { state, ordered }: { readonly state: StateReader; readonly ordered: boolean },
  prefix: string,
  start: string = "",
): Generator<Listed<AppEntry>> {
  const store = leaseReader(state, ordered);
  for (let after: string | undefined = start; after !== undefined;) {
    const keys: readonly string[] = store.keys({ prefix, after, limit: RANGE_LIMIT_MAX });
    for (const key of keys) {
      const stored = state.get(appKey(key)) ?? new Uint8Array(0);
      yield { item: { key, value: decodeValue(key, stored) }, bytes: stored.length, cursor: key };
    }
    after = keys[RANGE_LIMIT_MAX - 1];
  }
}

/** The earliest timer comes first. */
export function* pendingTimers(state: StateReader, after?: string): Generator<Listed<PendingTimer>> {
  for (const timer of allTimers(state, after)) {
    const { id, at, publicKey, payload } = timer;
    const item = { id, at, signer: toHex(publicKey), operation: decodedValue(payload) };
    yield { item, bytes: payload.length, cursor: timerPlace(timer) };
  }
}
