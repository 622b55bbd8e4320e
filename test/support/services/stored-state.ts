/** Opens a stored sample of a service's state. A sample lists every key of the state machine's store, as JSON. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { Application, AppStore } from "narses";
import { createTestBench } from "narses/testing";

const withBytes = (_name: string, value?: { base64?: string }) =>
  value?.base64 === undefined ? value : new Uint8Array(Buffer.from(value.base64, "base64"));

/** Timers are not part of a sample. Under version 1 a test applies them itself, and later the first write revives them. */
export function benchWith<Op, Result, Answer>(app: Application<Op, Result, unknown, Answer>, sample: URL) {
  const { time, entries, version = 1 } = JSON.parse(gunzipSync(readFileSync(sample)).toString(), withBytes);
  const genesis = (_data: unknown, store: AppStore) => {
    for (const { key, value } of entries) store.put(key, value);
    if (version > 1) store.put("timer-revival", true);
  };
  return createTestBench({ ...app, genesis }, { time, version, guard: false });
}
