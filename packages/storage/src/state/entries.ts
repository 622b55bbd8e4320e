/**
 * Iterates over one namespace of a durable state. It reads every page of the namespace, so it suits only rare tasks.
 */
import { hasher } from "@narses/crypto";
import { getUtf8 } from "../bytes.ts";
import { isBranch } from "../split/branch.ts";
import { pagesOf } from "../split/page-order.ts";
import { contentOf, entriesIn, isStub, keyOf, valueIn } from "../split/plain-page.ts";
import type { StateCheckpoint } from "./checkpoint.ts";
import { bucketsOf } from "./state-key.ts";

/**
 * Yields the entries whose keys begin with `namespace`, in no particular order.
 * @throws NarsesError CLOSED if the checkpoint is no longer kept (`hold` prevents that), or DATA_CORRUPT.
 */
export async function* entriesOf(
  checkpoint: StateCheckpoint,
  namespace: "s/" | "r/",
): AsyncGenerator<readonly [key: string, value: Uint8Array]> {
  const { from, to } = bucketsOf(namespace, checkpoint.nodes.bits);
  // The large values of a page follow it in the order of their stubs.
  const keysOfStubs: string[] = [];
  for await (const { bytes } of pagesOf(hasher, checkpoint, from, to)) {
    const owner = keysOfStubs.shift();
    if (owner !== undefined) yield [owner, valueIn(bytes)];
    if (owner !== undefined || isBranch(bytes)) continue;
    for (const entry of entriesIn(bytes)) {
      const key = keyOf(entry);
      const text = getUtf8(key, 0, key.length) ?? "";
      if (isStub(entry)) keysOfStubs.push(text);
      else yield [text, contentOf(entry)];
    }
  }
}
