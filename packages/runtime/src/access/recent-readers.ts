/** Remembers which keys have read from this replica, so that a preflight check can name those that a plan cuts off. */
import { RECENT_READERS_MAX } from "../limits.ts";

export class RecentReaders {
  /** Public keys in hex, with the most recent last. */
  readonly #keys = new Set<string>();

  note(key: string): void {
    this.#keys.delete(key);
    this.#keys.add(key);
    if (this.#keys.size <= RECENT_READERS_MAX) return;
    const [oldest = key] = this.#keys;
    this.#keys.delete(oldest);
  }

  /** The most recent key comes first. */
  get keys(): readonly string[] {
    return [...this.#keys].reverse();
  }
}
