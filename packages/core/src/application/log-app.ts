/** The built-in application `narses:log`. Its results are stored in blocks, so its rules must never change. */
import type { Application } from "./application.ts";
import { defineStateMachine } from "./definition.ts";

/**
 * A log of opaque messages, which `--app narses:log` runs. Each operation is a message, and is emitted as an event. Its
 * result is its number, counted from 1. Any question returns the number of messages. Only blocks hold the messages.
 *
 * @example
 * const client = await connect({ cluster: "cluster.json", app: logApp });
 * const { result: number } = await client.submit({ any: "value" });
 */
export const logApp: Application<unknown, number, unknown, number> = /* @__PURE__ */ defineStateMachine({
  apply(message, { store, emit }) {
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    emit(message);
    return count;
  },
  query: (_question, { store }) => Number(store.get("count") ?? 0),
});
