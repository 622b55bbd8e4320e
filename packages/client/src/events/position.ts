/** Checks that a position which a user has stored belongs to this cluster's history. */
import { NarsesError, originOf, traitsOf } from "@narses/core";
import type { AppClient } from "../app-client.ts";
import { MARK_CALL } from "../blocks/follow-call.ts";
import { ENDS_READING } from "../connection/access-proof.ts";
import type { Epochs } from "../epochs/epochs.ts";
import { untilAborted } from "../support/abort.ts";
import { Signal } from "../support/signal.ts";
import { systemTimers, type Timers } from "../support/timers.ts";
import { cursorText, type EventCursor } from "./cursor.ts";
import { isSlot } from "./event-votes.ts";

const RETRY_MS = 200;

/** Returns the part of the cluster's id with which a position names the cluster. */
export const tagOf = ({ clusterId }: Epochs): string => clusterId.slice(0, 16);

/** Returns the field `history` of this cluster's events. */
export const historyOf = (epochs: Epochs): string =>
  originOf(epochs.first.cluster)?.hasOwnIds === true ? tagOf(epochs) : "";

function invalid(epochs: Epochs, cursor: EventCursor, reason: "history" | "head"): NarsesError {
  const origin = originOf(epochs.first.cluster);
  const position = cursorText(cursor);
  const problem = reason === "head" ? "lies beyond the last block of this cluster" : "belongs to another cluster";
  const advice =
    origin === undefined
      ? "Check the cluster file. If it is right, discard what you have read, and read from block 1"
      : `This one was restored from block ${origin.seq} of cluster ${origin.cluster.slice(0, 16)}, and counts its ` +
        `blocks anew. Bring your copy to the state after that block, drop the position, and read from block 1`;
  const data = { position, reason, ...(origin !== undefined && { restoredAt: origin.seq }) };
  return new NarsesError("POSITION_INVALID", `the position ${position} ${problem}. ${advice}`, data);
}

/** @throws NarsesError POSITION_INVALID if the position names another history. */
export function checkHistory(epochs: Epochs, cursor: EventCursor): void {
  // A whole event loses an empty history when it is stored as JSON.
  const { history = "event" in cursor ? "" : undefined } = cursor;
  const isStart = cursor.seq === 0 && history === "";
  if (history === undefined || isStart || history === tagOf(epochs) || history === historyOf(epochs)) return;
  throw invalid(epochs, cursor, "history");
}

/**
 * Asks the members of the current epoch whether block `seq` exists, and returns undefined if the epoch ends first. It
 * exists once f + 1 replicas have executed it. Low heads prove nothing, because correct replicas may be behind. A quorum of
 * lower marks does, as in a linearizable read.
 */
async function exists(
  client: Pick<AppClient, "call" | "epochs">,
  seq: number,
  timers: Timers,
  given: AbortSignal | undefined,
): Promise<boolean | undefined> {
  const members = client.epochs.current;
  const { cluster, quorums, replicas } = members;
  const { leaderAnswers } = traitsOf(cluster);
  const ended = new AbortController();
  const { signal } = ended;
  const pause = new Signal(timers);
  const reached = new Set<number>();
  const below = new Set<number>();
  const ask = async (replica: number, method: string, params: object): Promise<Record<string, unknown>> => {
    const answer = await client.call(replica, method, params).catch((error: unknown) => {
      if (!(error instanceof NarsesError) || ENDS_READING.includes(error.code)) throw error;
    });
    return { ...(answer as object) };
  };
  const watch = async (replica: number): Promise<boolean | undefined> => {
    while (!signal.aborted && members === client.epochs.current) {
      const { through } = await ask(replica, "events", { full: false, waitMs: 0 });
      if (isSlot(through) && through >= seq && reached.add(replica).size >= quorums.weak) return true;
      const { epoch, mark } = reached.has(replica) || signal.aborted ? {} : await ask(replica, MARK_CALL, {});
      const isBelow = epoch === cluster.epoch && isSlot(mark) && mark < seq;
      if (isBelow && below.add(replica).size >= (leaderAnswers ? 1 : quorums.strong)) return false;
      if (!signal.aborted) await pause.wait(RETRY_MS);
    }
    return undefined;
  };
  try {
    const verdict = await untilAborted(Promise.race(replicas.map(watch)), given ?? signal);
    return members === client.epochs.current ? verdict : undefined;
  } finally {
    ended.abort();
    pause.notify();
  }
}

/**
 * Waits for as long as too few replicas answer.
 * @throws NarsesError POSITION_INVALID if the position names another history, or a block that does not exist.
 */
export async function checkPosition(
  client: Pick<AppClient, "call" | "epochs">,
  cursor: EventCursor,
  signal?: AbortSignal,
  timers: Timers = systemTimers,
): Promise<void> {
  checkHistory(client.epochs, cursor);
  let verdict = cursor.seq === 0 ? true : undefined;
  while (verdict === undefined) verdict = await exists(client, cursor.seq, timers, signal);
  if (!verdict) throw invalid(client.epochs, cursor, "head");
}
