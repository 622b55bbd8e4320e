/** Models donors and their links in counted time, for the tests of the rule that chooses donors. */
export interface DonorModel {
  readonly roundTripMs: number;
  /** True if the donor sends only the first item of what it is asked for. */
  readonly trickles?: boolean;
  /** The number of its first answers in which it behaves like a quick donor. */
  readonly quickAnswers?: number;
}

export const QUICK: DonorModel = { roundTripMs: 10 };

export const THIRD_DONORS: readonly (readonly [string, DonorModel])[] = [
  ["is distant", { roundTripMs: 230 }],
  ["is a little slow", { roundTripMs: 60 }],
  ["is silent", { roundTripMs: Infinity }],
  ["falls silent", { roundTripMs: Infinity, quickAnswers: 1 }],
  ["trickles slowly", { roundTripMs: 950, trickles: true, quickAnswers: 1 }],
  ["trickles quickly", { roundTripMs: 5, trickles: true }],
  ["begins to trickle", { roundTripMs: 90, trickles: true, quickAnswers: 8 }],
];

export class DonorLinks {
  /** The bytes that all donors have sent. */
  bytes = 0;
  readonly donors: readonly DonorModel[];
  readonly #sharedMbit: number | undefined;
  readonly #answers: number[] = [];
  readonly #freeMs: number[] = [];

  /** Each donor has a link of 400 Mbit/s, unless all share one of `sharedMbit`. */
  constructor(donors: readonly DonorModel[], sharedMbit?: number) {
    this.donors = donors;
    this.#sharedMbit = sharedMbit;
  }

  /** Returns the items that the donor puts in its next answer. */
  itemsOf<Item>(donor: number, items: readonly Item[]): readonly Item[] {
    return this.#modelOf(donor).trickles === true ? items.slice(0, 1) : items;
  }

  /** Sends an answer, and returns the milliseconds until it arrives. */
  send(donor: number, bytes: number, nowMs: number): number {
    const { roundTripMs } = this.#modelOf(donor);
    const link = this.#sharedMbit === undefined ? donor : 0;
    const sentMs = Math.max(nowMs, this.#freeMs[link] ?? 0) + bytes / (125 * (this.#sharedMbit ?? 400));
    this.#freeMs[link] = sentMs;
    this.#answers[donor] = (this.#answers[donor] ?? 0) + 1;
    this.bytes += bytes;
    return Math.ceil(sentMs - nowMs + roundTripMs);
  }

  #modelOf(donor: number): DonorModel {
    const model = this.donors[donor] ?? QUICK;
    return (this.#answers[donor] ?? 0) < (model.quickAnswers ?? 0) ? QUICK : model;
  }
}

/** Runs one fetch, and returns its milliseconds. */
type TimedFetch = (links: DonorLinks) => Promise<number>;

/** Returns the share of their rate that two quick donors keep when a third joins in its worst position. */
export async function rateKept(fetch: TimedFetch, third: DonorModel): Promise<number> {
  const quick = [QUICK, QUICK];
  let worstMs = 0;
  for (const at of [0, 1, 2]) worstMs = Math.max(worstMs, await fetch(new DonorLinks(quick.toSpliced(at, 0, third))));
  return (await fetch(new DonorLinks(quick))) / worstMs;
}

/** Returns the share of bytes that three donors behind one narrow link send beyond what one donor sends. */
export async function bytesRepeated(fetch: TimedFetch, mbit: number): Promise<number> {
  const one = new DonorLinks([QUICK]);
  const three = new DonorLinks([QUICK, QUICK, { roundTripMs: 90 }], mbit);
  await fetch(one);
  await fetch(three);
  return three.bytes / one.bytes - 1;
}
