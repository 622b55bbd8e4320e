/** Keeps the checkpoint that one peer is fetching readable, for a bounded time. A peer holds at most one. */
import type { SeqNum } from "@narses/core";
import type { AuthenticatedState, StateCheckpoint } from "@narses/storage";
import { DONOR_HOLD_IDLE_TICKS, DONOR_HOLD_TICKS_MAX } from "../limits.ts";

type State = Pick<AuthenticatedState, "checkpoints" | "anchor">;

interface Held {
  readonly checkpoint: StateCheckpoint;
  readonly release: () => Promise<void>;
  /** A different anchor means that the local state was replaced, perhaps because this checkpoint was wrong. */
  readonly anchor: State["anchor"];
  ticks: number;
  idleTicks: number;
}

export class HeldCheckpoint {
  readonly #state: State;
  #held: Held | undefined;

  constructor(state: State) {
    this.#state = state;
  }

  /** Returns the checkpoint of slot `seq` and holds it, or returns undefined if it is gone. */
  use(seq: SeqNum): StateCheckpoint | undefined {
    const { checkpoints, anchor } = this.#state;
    if (this.#held?.checkpoint.seq === seq && this.#held.anchor === anchor) {
      this.#held.idleTicks = 0;
      return this.#held.checkpoint;
    }
    this.#release();
    const checkpoint = checkpoints.find((kept) => kept.seq === seq);
    if (checkpoint !== undefined)
      this.#held = { checkpoint, release: checkpoint.hold(), anchor, ticks: 0, idleTicks: 0 };
    return checkpoint;
  }

  tick(): void {
    const held = this.#held;
    if (held === undefined) return;
    held.ticks++;
    held.idleTicks++;
    if (held.idleTicks > DONOR_HOLD_IDLE_TICKS || held.ticks > DONOR_HOLD_TICKS_MAX) this.#release();
  }

  #release(): void {
    this.#held?.release().catch(() => undefined); // If this fails, the store has closed and released it already.
    this.#held = undefined;
  }
}
