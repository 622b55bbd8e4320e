/**
 * The default application. Every operation adds one to a counter and returns the new count, so any repeated, lost or
 * reordered operation is visible.
 */
import { defineStateMachine, type StateMachine } from "@narses/core";

export const counterApp: StateMachine = defineStateMachine({
  sharesValues: true,
  genesis: (_data, store) => store.put("count", 0),
  apply(operation, { store, client, rid, emit }) {
    const count = (store.get("count") as number) + 1;
    store.put("count", count);
    // Give each client its own keys, so that the state spans several pages.
    store.put(`last/${client}/${rid % 8}`, { operation, count });
    if ((operation as { readonly announce?: unknown } | null)?.announce === true) emit(count);
    return count;
  },
  query: (_question, { store }) => store.get("count"),
}) as StateMachine;
