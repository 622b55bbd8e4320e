/**
 * The default application. Every operation adds one to a counter and returns the new count, so any repeated, lost or
 * reordered operation is visible.
 */
import { defineStateMachine, toHex, type StateMachine } from "@narses/core";

/** The first operation after an upgrade emits this event, so the answers show where the new rules began. */
export const UPGRADED_EVENT = "upgraded";

export const counterApp: StateMachine = defineStateMachine({
  sharesValues: true,
  version: 2,
  oldestVersion: 1,
  genesis(outsider, store) {
    store.put("count", 0);
    // In a run that restricts reading, the genesis data is the one key that may not read.
    if (typeof outsider === "string") store.put("outsider", outsider);
  },
  upgrade: (store) => store.put("just upgraded", true),
  mayRead: (publicKey, { store }) => toHex(publicKey) !== store.get("outsider"),
  apply(operation, { store, client, rid, emit, version }) {
    const count = (store.get("count") as number) + 1;
    store.put("count", count);
    // Give each client its own keys, so that the state spans several pages.
    store.put(`last/${client}/${rid % 8}`, { operation, count });
    if ((operation as { readonly announce?: unknown } | null)?.announce === true) emit(count);
    if (version === 2 && store.get("just upgraded") === true) {
      store.delete("just upgraded");
      emit(UPGRADED_EVENT);
    }
    return count;
  },
  query: (_question, { store }) => store.get("count"),
}) as StateMachine;
