/** A set of page ids, in which a bucket takes one byte. */
import type { PageId, SubpageName } from "../split/names.ts";

export class IdSet {
  #buckets = new Uint8Array(0);
  readonly #subpages = new Set<SubpageName>();

  has(id: PageId): boolean {
    return typeof id === "number" ? this.#buckets[id] === 1 : this.#subpages.has(id);
  }

  set(id: PageId, isMember: boolean): void {
    if (isMember === this.has(id)) return;
    if (typeof id === "number") this.#bucketsWith(id)[id] = Number(isMember);
    else if (isMember) this.#subpages.add(id);
    else this.#subpages.delete(id);
  }

  #bucketsWith(bucket: number): Uint8Array {
    if (bucket < this.#buckets.length) return this.#buckets;
    const longer = new Uint8Array(2 * (bucket + 1));
    longer.set(this.#buckets);
    this.#buckets = longer;
    return longer;
  }
}
