/**
 * The state machines of the stored samples. Their rules must never change: they are executed again when a sample opens.
 */
import { defineStateMachine, toHex, type Application } from "narses";

export interface Put {
  readonly put: string;
  readonly value: unknown;
  readonly ttlMs?: number;
}

export const rules: Application<Put, number> = defineStateMachine<Put, number>({
  apply({ put, value, ttlMs }, { store, seq, time, emit, schedule }) {
    if (ttlMs !== undefined) schedule(put, time + ttlMs, { put, value: null });
    store.put(put, value);
    emit({ put, value });
    return seq;
  },
});

/** The genesis names each key's party, and an operation removes a key. */
export const partyRules: Application<string> = defineStateMachine<string>({
  genesis(parties, store) {
    for (const [key, party] of Object.entries(parties as object)) store.put(key, party);
  },
  partyOf: (publicKey, { store }) => store.get(toHex(publicKey)) as string | undefined,
  apply: (key, { store }) => void store.delete(key),
});
