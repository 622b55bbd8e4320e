/** Seeded random numbers. */
import { createHash } from "node:crypto";

/** Returns a whole number from 0 to `limit - 1`. */
export type Random = (limit: number) => number;

export function randomOf(seed: string): Random {
  let draws = 0;
  return (limit) => createHash("sha256").update(`${seed} ${draws++}`).digest().readUInt32LE() % limit;
}

export function pick<T>(random: Random, items: readonly T[]): T {
  const item = items[random(items.length)];
  if (item === undefined) throw new RangeError("there is nothing to pick from");
  return item;
}
