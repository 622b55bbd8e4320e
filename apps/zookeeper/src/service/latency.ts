/** The time from a request's arrival to its answer, in milliseconds, as the four-letter words report it. */
export class Latency {
  #count = 0;
  #sum = 0;
  #min = Infinity;
  #max = 0;

  add(ms: number): void {
    this.#count++;
    this.#sum += ms;
    this.#min = Math.min(this.#min, ms);
    this.#max = Math.max(this.#max, ms);
  }

  get summary(): { readonly min: number; readonly average: string; readonly max: number } {
    if (this.#count === 0) return { min: 0, average: "0.0", max: 0 };
    return { min: Math.floor(this.#min), average: (this.#sum / this.#count).toFixed(4), max: Math.ceil(this.#max) };
  }
}
