/** Tries the `mayRead` of the next rules in a dry run. */
import { atOnce, fromHex, type Application, type SeqNum, type StateReader } from "@narses/core";
import { rulesAt } from "@narses/core/internal";
import { endLease, leaseReader } from "../state/app-store.ts";

/** A dry run asks `mayRead` about this many known keys, because the cluster pauses meanwhile. */
const READERS_TRIED_MAX = 1_000;

export interface KnownReaders {
  /** Public keys in hex. The first one applies the plan. */
  readonly keys: readonly string[];
  readonly seq: SeqNum;
  readonly time: number;
}

/** The key that applies the plan will not read. With "all", it reads now, and no other known key will read either. */
export type LockedOut = "all" | "applier";

interface Rules {
  readonly app: Application;
  readonly version: number;
  readonly state: StateReader;
  readonly ordered: boolean;
}

function admits({ app, version, state, ordered }: Rules, { seq, time }: KnownReaders, key: string): boolean {
  const store = leaseReader(state, ordered);
  try {
    const answer: unknown = rulesAt(app, version).mayRead?.(fromHex(key), { store, seq, time, version });
    return atOnce(answer, "mayRead must be synchronous") === true;
  } catch {
    return false; // A replica refuses the key too.
  } finally {
    endLease(store);
  }
}

export function lockedOutBy(next: Rules, current: Rules, readers: KnownReaders): LockedOut | undefined {
  const [applier = "", ...others] = readers.keys.slice(0, READERS_TRIED_MAX);
  if (admits(next, readers, applier)) return undefined;
  return others.some((key) => admits(next, readers, key)) || !admits(current, readers, applier) ? "applier" : "all";
}
