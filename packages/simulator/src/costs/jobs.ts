/** The application of a run with costs. An operation is either plain bytes, or a job that says what it takes. */
import { defineStateMachine, toHex, type StateMachine } from "@narses/core";

export interface Job {
  /** The units of work, each of which takes a microsecond. */
  readonly units: number;
  readonly resultBytes?: number | undefined;
  /** This text only makes the operation larger. */
  readonly pad?: string;
}

/** A job charges this much at a time, so one that runs out of work has done all that it was allowed to. */
const STEP_UNITS = 100;

/** What a replica has really done since it last took the counts. */
export interface Done {
  operations: number;
  units: number;
}

export const jobsApp = (
  done: Done,
  spend: (us: number) => void,
  parties: ReadonlyMap<string, string | undefined>,
): StateMachine =>
  defineStateMachine({
    partyOf: (publicKey) => parties.get(toHex(publicKey)) ?? "the others",
    apply(operation: Uint8Array | Job, { charge }): Uint8Array | null {
      done.operations++;
      if (operation instanceof Uint8Array) return null;
      for (let left = operation.units; left > 0; left -= STEP_UNITS) {
        charge?.(STEP_UNITS);
        done.units += STEP_UNITS;
        spend(STEP_UNITS);
      }
      return new Uint8Array(operation.resultBytes ?? 0);
    },
  }) as StateMachine;
