/**
 * Bounds the bytes of a slot's results. Each bundle has an equal share, and may also use what earlier bundles have left.
 * It can therefore never take from a later bundle.
 */
import { BUNDLE_RESULT_BYTES_MAX, RESULT_BYTES_MAX, SLOT_RESULT_BYTES_MAX } from "../limits.ts";

export class ResultRoom {
  readonly #share: number;
  readonly #priorityIndex: number | undefined;
  #used = 0;
  #left = 0;
  /** The bytes that the current bundle may still use without taking them from the slot. */
  #extra = 0;

  /** The bundle at `priorityIndex` has room for one result of the largest size, besides its share. */
  constructor(bundles: number, priorityIndex: number | undefined) {
    this.#share = Math.floor(SLOT_RESULT_BYTES_MAX / Math.max(1, bundles));
    this.#priorityIndex = priorityIndex;
  }

  /** Begins the bundle at this index. */
  begin(index: number): void {
    this.#left = Math.min(BUNDLE_RESULT_BYTES_MAX, this.#share * (index + 1) - this.#used);
    this.#extra = index === this.#priorityIndex ? RESULT_BYTES_MAX : 0;
    this.#left = this.#extra > 0 ? Math.max(this.#left, this.#extra) : this.#left;
  }

  /** The largest result for which the current bundle has room. */
  get bytesMax(): number {
    return Math.min(RESULT_BYTES_MAX, this.#left);
  }

  use(bytes: number): void {
    const free = Math.min(bytes, this.#extra);
    this.#extra -= free;
    this.#used += bytes - free;
    this.#left -= bytes;
  }
}
