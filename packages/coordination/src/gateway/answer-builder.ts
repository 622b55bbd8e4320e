/** Builds large answers in short turns, and within one memory limit that all answers of the process share. */
import { getHeapStatistics } from "node:v8";
import { NarsesError, type OrderedReader, type QueryContext } from "@narses/core";
import type { Mirror } from "@narses/mirror";

/** A turn ends after this time, or once it has added this many bytes. */
const TURN_MS = 10;
const TURN_BYTES: number = 1 << 20;
/** An answer of at most this size is never refused, so that large ones cannot crowd it out. */
const SMALL_ANSWER_BYTES: number = 64 << 10;
/** The most answers that wait for their next turn. A further long read is refused. */
const LONG_READS_MAX = 4_096;

/** Work that can pause at each `yield`. It yields the bytes of memory that it has taken since the last one. */
export type Steps<T> = Generator<number, T, undefined>;

const waiting: (() => void)[] = [];
let bytesOfAll = 0;

/** Only one answer goes on in each round of the event loop, so many of them delay others no more than one does. */
function giveTurn(): void {
  waiting.shift()?.();
  if (waiting.length > 0) setImmediate(giveTurn);
}

function nextTurn(): Promise<void> {
  if (waiting.length >= LONG_READS_MAX)
    throw new NarsesError("OVERLOADED", `${LONG_READS_MAX} long reads are under way in the gateway; try again later`);
  if (waiting.length === 0) setImmediate(giveTurn);
  return new Promise((resolve) => void waiting.push(resolve));
}

/** The work and memory of one answer. Its methods return a promise only if the work takes more than one turn. */
export class AnswerBuilder {
  #bytes = 0;
  #limit: number | undefined;
  #isReleased = false;

  /** Sorts stably, in steps. */
  static *sorted<T>(items: readonly T[], order: (a: T, b: T) => number): Steps<T[]> {
    if (items.length <= 64) return items.toSorted(order);
    const left = yield* AnswerBuilder.sorted(items.slice(0, items.length >> 1), order);
    const right = yield* AnswerBuilder.sorted(items.slice(left.length), order);
    const merged: T[] = [];
    let [l, r] = [0, 0];
    while (l < left.length && r < right.length) {
      if (merged.length % 64 === 0) yield 0;
      merged.push((order(left[l] as T, right[r] as T) <= 0 ? left[l++] : right[r++]) as T);
    }
    return merged.concat(left.slice(l), right.slice(r));
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** @throws NarsesError OVERLOADED if the memory for answers is used up, and CLOSED after `release`. */
  run<T>(steps: Steps<T>): T | Promise<T> {
    const first = this.#turn(steps);
    return first.done ? first.value : this.#finish(() => this.#turn(steps));
  }

  /** Like `run`. The steps see the mirror's present state throughout, while the mirror goes on. */
  read<T>(mirror: Pick<Mirror, "read" | "hold">, begin: (store: OrderedReader) => Steps<T>): T | Promise<T> {
    let current: OrderedReader;
    let steps: Steps<T> | undefined;
    // A store is valid for one turn, so the steps get one that forwards.
    const lasting: OrderedReader = {
      get: (key) => current.get(key),
      keys: (range) => current.keys(range),
      range: (range) => current.range(range),
    };
    const turn = ({ store }: QueryContext): IteratorResult<number, T> => {
      current = store;
      steps ??= begin(lasting);
      return this.#turn(steps);
    };
    let step = mirror.read(turn);
    const held = step.done ? undefined : mirror.hold?.();
    if (held !== undefined) return this.#finish(() => held.read(turn)).finally(() => held.release());
    while (!step.done) step = mirror.read(turn);
    return step.value;
  }

  /** Call this once the answer is sent or the client has gone. It frees the memory, and ends unfinished work. */
  release(): void {
    this.#isReleased = true;
    this.#free();
  }

  #free(): void {
    bytesOfAll -= this.#bytes;
    this.#bytes = 0;
  }

  async #finish<T>(turn: () => IteratorResult<number, T>): Promise<T> {
    for (;;) {
      await nextTurn();
      const step = turn();
      if (step.done) return step.value;
    }
  }

  #turn<T>(steps: Steps<T>): IteratorResult<number, T> {
    if (this.#isReleased) throw new NarsesError("CLOSED", "the client no longer waits for this answer");
    const [endMs, endBytes] = [performance.now() + TURN_MS, this.#bytes + TURN_BYTES];
    for (;;) {
      const step = steps.next();
      if (step.done) return step;
      this.#take(step.value);
      if (this.#bytes > endBytes || performance.now() > endMs) return step;
    }
  }

  #take(bytes: number): void {
    this.#bytes += bytes;
    bytesOfAll += bytes;
    if (bytes <= 0 || this.#bytes <= SMALL_ANSWER_BYTES) return;
    this.#limit ??= Math.floor(getHeapStatistics().heap_size_limit / 4);
    if (bytesOfAll <= this.#limit) return;
    this.#free();
    throw new NarsesError(
      "OVERLOADED",
      `the gateway's unsent answers would exceed their limit of ${this.#limit} bytes, a quarter of its heap; ` +
        "ask for fewer keys at once, or try again later",
      { answerBytesMax: this.#limit },
    );
  }
}
