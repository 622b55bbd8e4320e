/** A token-bucket rate limit per address. Each request takes its cost from the bucket. */

/** The maximum number of addresses that are tracked. The oldest is evicted first. */
export const ADDRESSES_REMEMBERED_MAX = 10_000;

/** The rate limit of a gateway, for each address. */
export interface Rate {
  /** The number of tokens added per second. */
  readonly perSecond: number;
  /** The capacity of the bucket. */
  readonly burst: number;
}

export interface RateLimit {
  /** Returns 0 if the request may proceed, and otherwise the milliseconds to wait. */
  take(address: string, cost: number): number;
  /** Adds to the cost of a request that has proceeded. Later requests wait until the debt is paid. */
  charge(address: string, cost: number): void;
}

export function createRateLimit({ perSecond, burst }: Rate, nowMs: () => number): RateLimit {
  const buckets = new Map<string, { left: number; atMs: number }>();
  return {
    take(address, cost) {
      const now = nowMs();
      let bucket = buckets.get(address);
      if (bucket === undefined) {
        buckets.set(address, (bucket = { left: burst, atMs: now }));
        const [first] = buckets.keys();
        if (buckets.size > ADDRESSES_REMEMBERED_MAX && first !== undefined) buckets.delete(first);
      }
      bucket.left = Math.min(burst, bucket.left + ((now - bucket.atMs) * perSecond) / 1_000);
      bucket.atMs = now;
      if (bucket.left < cost) return Math.ceil(((cost - bucket.left) * 1_000) / perSecond);
      bucket.left -= cost;
      return 0;
    },
    charge(address, cost) {
      const bucket = buckets.get(address);
      if (bucket !== undefined) bucket.left -= cost;
    },
  };
}
