/** The options with which a state store is opened. */
import type { Hasher } from "@narses/core";

export interface StateOptions {
  readonly hasher: Hasher;
  /**
   * The log2 of the number of pages, from 4 to 20. It is part of the root, so all replicas of a cluster must agree on
   * it. The first checkpoint fixes it.
   */
  readonly bucketBits?: number | undefined;
  /** The approximate size, in bytes, of the unchanged pages that are kept in memory. */
  readonly cacheBytes?: number | undefined;
}
