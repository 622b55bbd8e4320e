/** Numbers subpages densely, so that their places fit into one array with those of the buckets. */
import type { SubpageName } from "../split/names.ts";

/** A map holds only 2^24 entries, so the names are spread over several by the last digit of their bucket. */
const SHARD_DIGIT = 7;

export class Slots {
  readonly #shards = new Map<number, Map<SubpageName, number>>();
  readonly #names: (SubpageName | undefined)[] = [];
  readonly #free: number[] = [];

  get(name: SubpageName): number | undefined {
    return this.#shardOf(name).get(name);
  }

  nameIn(slot: number): SubpageName | undefined {
    return this.#names[slot];
  }

  add(name: SubpageName): number {
    const slot = this.#free.pop() ?? this.#names.length;
    this.#names[slot] = name;
    this.#shardOf(name).set(name, slot);
    return slot;
  }

  remove(name: SubpageName, slot: number): void {
    this.#shardOf(name).delete(name);
    this.#names[slot] = undefined;
    this.#free.push(slot);
  }

  #shardOf(name: SubpageName): Map<SubpageName, number> {
    const digit = name.charCodeAt(SHARD_DIGIT);
    const shard = this.#shards.get(digit) ?? new Map<SubpageName, number>();
    if (shard.size === 0) this.#shards.set(digit, shard);
    return shard;
  }
}
