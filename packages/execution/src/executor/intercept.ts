/** Lets the executor's owner watch each operation of a slot, and replace the result of an abandoned one. */
import type { ClientId, Digest, SeqNum } from "@narses/core";
import type { OperationPlace } from "@narses/membership";
import { encodeResult } from "@narses/wire";

/** An operation that is about to run. */
export interface RunningOperation extends OperationPlace {
  readonly client: ClientId;
  readonly rid: number;
  /** The id of the timer that runs the operation, if a timer does. */
  readonly timer?: string | undefined;
}

/** Returns the result of `run`, or `ABANDONED` without calling it. */
export type Interceptor = (operation: RunningOperation, run: () => Uint8Array) => Uint8Array;

/** Returns the interceptor for one slot, or undefined if its operations simply run. */
export type Intercept = (seq: SeqNum, batch: Digest) => Interceptor | undefined;

/** The result of an abandoned operation. No state machine can produce it. */
export const ABANDONED: Uint8Array = encodeResult({
  status: "not-executed",
  code: "ABANDONED",
  message: "this operation did not end, so the operators decided that it counts as failed; it changed nothing",
});
