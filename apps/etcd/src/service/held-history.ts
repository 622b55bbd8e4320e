/**
 * Keeps compacted revisions readable for the readers that began before the compaction. The gateway holds the mirror's
 * last state before each sweep, and all readers share it. The mirror bounds the memory of its held states.
 */
import { NarsesError, type Mirror, type OrderedReader } from "narses";
import { nextUnfinished } from "../state-machine/marks.ts";
import { metaOf, recordedRevision } from "../state-machine/meta.ts";

/** A reader keeps its revisions through this many sweeps. Each held state makes the mirror's writes cost more. */
const HELD_SWEEPS_MAX = 4;

/** The mirror's present state, or an earlier one. */
export type State = Pick<Mirror, "read" | "hold">;

/** The need of one reader for the keys at a revision, and for all later changes. */
export interface Pin {
  readonly revision: number;
  moveTo(revision: number): void;
  release(): void;
}

interface HeldState {
  readonly hold: ReturnType<Required<Mirror>["hold"]>;
  /** The state has the revisions from `oldest` to `newest`, and all their records up to `finished`. */
  readonly oldest: number;
  readonly finished: number;
  readonly newest: number;
}

interface SweptState extends HeldState {
  /** The oldest revision that the sweep has left. */
  readonly sweptTo: number;
}

/** Returns false if the mirror has given the state up, because of its memory or a snapshot. */
function isReadable({ hold }: HeldState): boolean {
  try {
    hold.read(({ store }) => metaOf(store));
    return true;
  } catch (error) {
    if (error instanceof NarsesError) return false;
    throw error;
  }
}

export class HeldHistory {
  readonly #mirror: State;
  readonly #removals: readonly (() => void)[];
  readonly #pins = new Set<Pin>();
  /** The states before recent sweeps, oldest first. Together with the present state, they leave no revision out. */
  readonly #swept: SweptState[] = [];
  /** While a sweep is planned, this is the state after the last block, because the next block may begin the sweep. */
  #latest: HeldState | undefined;
  #keptRevision = -Infinity;
  #trimming: NodeJS.Immediate | undefined;

  constructor(mirror: State & Pick<Mirror, "onBlock" | "onReset">) {
    this.#mirror = mirror;
    this.#removals = [mirror.onBlock(() => this.follow()), mirror.onReset(() => this.follow())];
  }

  /** The oldest revision that some state still has. */
  get oldest(): number {
    return this.#swept[0]?.oldest ?? this.#keptRevision;
  }

  /** Without a revision, the pin covers all that the present state has. A pin on Infinity covers nothing yet. */
  pin(revision: number = this.#keptRevision): Pin {
    const pin = {
      revision,
      moveTo: (next: number): void => {
        pin.revision = Math.max(next, this.oldest);
        this.#trimSoon();
      },
      release: (): void => {
        this.#pins.delete(pin);
        this.#trimSoon();
      },
    };
    this.#pins.add(pin);
    return pin;
  }

  /**
   * Returns a state that has the revision `through`, and that reaches back to `from` if any does. Its `keptRevision`
   * shows whether it does. The caller needs a pin to read it in several turns.
   */
  stateWith(from: number, through: number = from): State {
    const held = this.#swept.find(({ sweptTo, newest }) => from < sweptTo && through <= newest);
    if (held === undefined) return this.#mirror;
    const read: State["read"] = (reader) => held.hold.read(reader);
    return { read, hold: () => ({ read, release: () => undefined }) };
  }

  /** Takes note of the mirror's present state. Call this once before the first reader. Each block then calls it. */
  follow(): void {
    const previous = this.#latest;
    const keptBefore = this.#keptRevision;
    this.#mirror.read(({ store }) => this.#note(store));
    const sweptTo = this.#keptRevision;
    if (sweptTo > keptBefore && previous !== undefined && sweptTo <= previous.finished) {
      this.#swept.push({ ...previous, sweptTo });
    } else {
      previous?.hold.release();
      // A snapshot or a restore skips revisions, and the earlier states then no longer lead to the present one.
      if (sweptTo !== keptBefore) this.#releaseOldest(Infinity);
    }
    this.#trim();
  }

  close(): void {
    for (const remove of this.#removals) remove();
    this.#latest?.hold.release();
    this.#releaseOldest(Infinity);
  }

  #note(store: OrderedReader): void {
    const meta = metaOf(store);
    this.#keptRevision = meta.keptRevision;
    this.#latest = undefined;
    const hold = meta.sweepTarget === null ? undefined : this.#mirror.hold?.();
    if (hold === undefined) return;
    const newest = recordedRevision(meta);
    const finished = Math.min(newest, nextUnfinished(store, meta, 0) - 1);
    this.#latest = { hold, oldest: meta.keptRevision, finished, newest };
  }

  /** A reader that has lost its revision no longer counts, so a client that never reads holds nothing in the end. */
  #isPinned({ oldest, sweptTo }: SweptState): boolean {
    for (const { revision } of this.#pins) if (oldest <= revision && revision < sweptTo) return true;
    return false;
  }

  #trim(): void {
    if (this.#swept.length > HELD_SWEEPS_MAX) this.#releaseOldest(1);
    const firstNeeded = this.#swept.findIndex((state) => this.#isPinned(state) && isReadable(state));
    this.#releaseOldest(firstNeeded === -1 ? Infinity : firstNeeded);
  }

  /** Many pins move in one round of the event loop, and one pass over them serves all. */
  #trimSoon(): void {
    if (this.#swept.length === 0) return;
    this.#trimming ??= setImmediate(() => {
      this.#trimming = undefined;
      this.#trim();
    });
  }

  #releaseOldest(count: number): void {
    for (const { hold } of this.#swept.splice(0, count)) hold.release();
  }
}
