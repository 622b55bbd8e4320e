/** Describes the ways in which the replicas of a benchmark can differ, so that one run compares them. */
import type { Parameters } from "@narses/core";

export interface Variant {
  /** Another checkout, whose programs run instead of this one's. */
  readonly checkout?: string | undefined;
  /** Another Node program. */
  readonly node?: string | undefined;
  readonly env?: Readonly<Record<string, string>>;
  readonly parameters?: Partial<Parameters>;
}

/** Where a checkout has the replica of its benchmarks, once any of them has run there. */
export const REPLICA_BUNDLE = "bench/dist/bundle/replica-process.mjs";
