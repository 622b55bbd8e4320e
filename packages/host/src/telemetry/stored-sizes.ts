/** Reports the space that a replica's stores take on the disk. */
import { NarsesError } from "@narses/core";
import type { IntegrityStatus } from "@narses/runtime";
import type { OpenStores } from "../repair/open-stores.ts";

export function storedSizes({ state, blocks }: Pick<OpenStores, "state" | "blocks">): Pick<IntegrityStatus, "stored"> {
  const sizes = state.sizes?.();
  if (sizes === undefined) return {};
  const { bytes: stateBytes, ...parts } = sizes;
  return { stored: { stateBytes, ...parts, blockBytes: blocks.storedBytes?.() ?? 0, ...splitShareOf(state) } };
}

function splitShareOf(state: OpenStores["state"]): { readonly splitShare?: number } {
  try {
    const splitShare = state.splitShare?.();
    return splitShare === undefined ? {} : { splitShare };
  } catch (error) {
    // The status must also work while the state is replaced or damaged.
    if (error instanceof NarsesError) return {};
    throw error;
  }
}
