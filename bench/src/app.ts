/**
 * The application that the benchmarks replicate. It does as little as possible, so the framework is what gets measured.
 */
import { defineStateMachine } from "@narses/core";

/**
 * An operation is opaque bytes. The state has one key per client, with the count and total length of its operations.
 */
export const benchApp: ReturnType<typeof defineStateMachine<Uint8Array, number>> = defineStateMachine<
  Uint8Array,
  number
>({
  apply(operation, { store, client }) {
    const [count, bytes] = (store.get(client) as readonly [number, number] | undefined) ?? [0, 0];
    store.put(client, [count + 1, bytes + operation.length]);
    return count + 1;
  },
  query: () => null,
});
