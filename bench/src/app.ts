/**
 * The application that the benchmarks replicate. It does as little as possible, so the framework is what gets measured.
 */
import type { StateMachine } from "@narses/core";

/**
 * An operation is opaque bytes. The state has one key per client, with the count and total length of its operations.
 */
export const app: StateMachine<Uint8Array, number> = {
  apply(operation, { store, client }) {
    const [count, bytes] = (store.get(client) as readonly [number, number] | undefined) ?? [0, 0];
    store.put(client, [count + 1, bytes + operation.length]);
    return count + 1;
  },
  query: () => null,
};

const PAYLOAD = new Uint8Array(Number(process.env["NARSES_BENCH_PAYLOAD_BYTES"] ?? 128));

/** The presets pass this module to `narses bench --app`, which takes its operations from here. */
export const operation = (): Uint8Array => PAYLOAD;
