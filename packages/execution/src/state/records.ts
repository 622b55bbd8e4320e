/** Reads and writes the framework's own msgpack records in the state. */
import type { StateReader } from "@narses/core";
import { decodePayload, encodePayload } from "@narses/wire";
import type { Overlay } from "./overlay.ts";

export function readRecord(state: StateReader, key: string): unknown {
  const bytes = state.get(key);
  const decoded = bytes && decodePayload(bytes);
  return decoded?.ok === true ? decoded.value : undefined;
}

export const writeRecord = (state: Overlay, key: string, value: unknown): void => state.put(key, encodePayload(value));
