/** Finds the pending timers whose operations the schema of a new version would refuse when they fire. */
import { conforming, type StandardSchema, type StateReader } from "@narses/core";
import { decodePayload } from "@narses/wire";
import { allTimers } from "./timers.ts";

/** A dry run checks only this many of the earliest timers, because the cluster pauses meanwhile. */
const TIMERS_CHECKED_MAX = 100_000;

export interface RefusedTimers {
  readonly count: number;
  /** The id of the earliest one, and why the schema refuses it. */
  readonly first: string;
}

/** Returns undefined if the schema accepts every timer. */
export function refusedTimers(state: StateReader, schema: StandardSchema | undefined): RefusedTimers | undefined {
  let checked = 0;
  let count = 0;
  let first: string | undefined;
  for (const { id, payload } of allTimers(state)) {
    if (++checked > TIMERS_CHECKED_MAX) break;
    const operation = decodePayload(payload);
    try {
      if (operation.ok) conforming("operation", schema, operation.value);
    } catch (error) {
      count++;
      first ??= `${JSON.stringify(id)} (${error instanceof Error ? error.message : String(error)})`;
    }
  }
  return first === undefined ? undefined : { count, first };
}
