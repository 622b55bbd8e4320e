/** Whether a replica's state may be used. The execution queue decides that, and every part that reads the state asks. */

/** Why nothing is executed or answered: the state differs from the others', or a transfer is replacing it. */
export interface Halt {
  readonly code: "DIVERGED" | "UNAVAILABLE";
  readonly reason: string;
}

/** Holds the current halt. It is a cell of its own, so that its readers can be created before the execution queue. */
export interface HaltCell {
  current: Halt | undefined;
}

export const STATE_LOST: Halt = {
  code: "UNAVAILABLE",
  reason: "this replica executes nothing: it has lost its state, and waits for a certified checkpoint to fetch",
};
