/**
 * Iterates over one namespace of a durable state. It reads every page of the namespace, so it suits only rare tasks.
 */
import type { StateCheckpoint } from "./checkpoint.ts";
import { decodePage } from "./page.ts";
import { bucketsOf } from "./state-key.ts";

/**
 * Yields the entries whose keys begin with `namespace`, in no particular order.
 * @throws NarsesError CLOSED if the checkpoint is no longer kept (`hold` prevents that), or DATA_CORRUPT.
 */
export async function* entriesOf(
  checkpoint: StateCheckpoint,
  namespace: "s/" | "r/",
): AsyncGenerator<readonly [key: string, value: Uint8Array]> {
  const { nodes } = checkpoint;
  const { from, to } = bucketsOf(namespace, nodes.bits);
  for (let bucket = nodes.nextPage(from); bucket < to; bucket = nodes.nextPage(bucket + 1)) {
    const page = decodePage(bucket, await checkpoint.page(bucket));
    for (const [i, key] of (page?.keys ?? []).entries()) yield [key, page?.values[i] ?? new Uint8Array(0)];
  }
}
