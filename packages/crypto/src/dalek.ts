/**
 * The backend of the optional addon, which checks signatures with curve25519-dalek. It only verifies, so another backend
 * signs and checks keys for it.
 */
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { KeyTables, type TabledKey } from "./key-tables.ts";
import type { RawBackend } from "./raw.ts";

interface Addon {
  readonly Key: new (publicKey: Uint8Array) => TabledKey;
}

/** Returns undefined if the addon was not built for this platform, does not load, or is off by NARSES_ADDON=off. */
export function loadAddon(): Addon | undefined {
  if (process.env["NARSES_ADDON"] === "off") return undefined;
  try {
    const file = new URL(`../addon/built/${process.platform}-${process.arch}.node`, import.meta.url);
    return createRequire(import.meta.url)(fileURLToPath(file)) as Addon;
  } catch {
    return undefined;
  }
}

export function loadDalek(others: RawBackend): RawBackend | undefined {
  const addon = loadAddon();
  if (addon === undefined) return undefined;
  const tables = new KeyTables();
  return { ...others, name: "curve25519-dalek", verifier: ({ bytes }) => tables.verifier(new addon.Key(bytes)) };
}
