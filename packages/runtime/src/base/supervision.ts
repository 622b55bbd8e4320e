/** What a host supplies so that an operation that never ends, or that kills the process, cannot hang a replica. */
import type { ClusterChange } from "@narses/client";
import type { RunningOperation } from "@narses/execution";

/** What the replica was executing. */
export interface Attempt {
  readonly seq: number;
  /** Set only from the start to the end of an operation that is watched on its own. */
  readonly operation?: RunningOperation | undefined;
  /** How often that operation has begun without ending. */
  readonly begun?: number | undefined;
  /** True if that operation was ended by the time limit. */
  readonly timedOut?: boolean | undefined;
}

/** A replica's promise to run an operation never again. */
export interface Pledge {
  readonly operation: RunningOperation;
  /** The text of the decision that it waits for. */
  readonly decision: string;
}

export interface Supervision {
  /** The time that one slot, one watched operation or one group of queries may take. Zero means no limit. */
  readonly limitMs: number;
  /** Calls `run`, and ends it at any point once `limitMs` have passed. Returns undefined in that case. */
  within<T>(run: () => T, limitMs?: number): { readonly value: T } | undefined;
  /** The last attempt that the previous replica instance noted. */
  readonly earlier: Attempt | undefined;
  /** Notes an attempt where it survives the death of the process. */
  note(attempt: Attempt): void;
  /** The last slot given to `noteFinished` before this start. Unless `isComplete`, later notes may have been lost. */
  readonly finished?: { readonly seq: number; readonly isComplete: boolean };
  /** Notes the highest slot that the replica may have finished, where it survives the death of the process. */
  noteFinished?(seq: number): void;
  readonly pledge?: Pledge | undefined;
  /** Replaces the stored pledge. It is durable on return. Without this method, the replica never pledges. */
  storePledge?(pledge: Pledge): void;
  /** The signed decisions to abandon operations that this replica has accepted. */
  readonly decisions: readonly ClusterChange[];
  /** Replaces the stored decisions. They are durable on return. */
  store(decisions: readonly ClusterChange[]): void;
}

/**
 * Ends a replica instance whose state machine was interrupted. The state in memory may be half updated, so the replica
 * opens its stores again, as after a crash.
 */
export class Interrupted extends Error {
  override readonly name = "Interrupted";
}
