/**
 * Keeps the index of an unchanged prefix still. The state remembers only recent deletions, and must assume that a
 * forgotten one touched every prefix. A gateway that finds the same keys as at its last read knows better.
 */
import { nameOfKey } from "../state-machine/entries.ts";

/** The most prefixes whose last read a gateway remembers. The index of a further one may rise without a change. */
const QUIET_PREFIXES_MAX = 32_768;

/** Every write raises `newest`, and without one every deletion lowers `count`. So the two identify the keys. */
interface Reading {
  readonly count: number;
  /** The highest index of an entry. */
  readonly newest: number;
  readonly index: number;
}

export class QuietPrefixes {
  /** The prefix that was read longest ago comes first. */
  readonly #readings = new Map<string, Reading>();

  /** Returns the index for an answer. `reading.index` must be at least the `floor` of the forgotten deletions. */
  indexOf(prefix: string, reading: Reading, floor: number): number {
    const name = nameOfKey(prefix);
    const last = this.#readings.get(name);
    const isQuiet = reading.index === floor && last?.count === reading.count && last.newest === reading.newest;
    const current = isQuiet ? last : reading;
    this.#readings.delete(name);
    this.#readings.set(name, current);
    if (this.#readings.size > QUIET_PREFIXES_MAX) this.#readings.delete(this.#readings.keys().next().value as string);
    return current.index;
  }

  /** A client with a higher index comes from another gateway, where it may have seen a key that is gone again. */
  noteClientIndex(prefix: string, index: number): void {
    const name = nameOfKey(prefix);
    if (index > (this.#readings.get(name)?.index ?? Infinity)) this.#readings.delete(name);
  }
}
