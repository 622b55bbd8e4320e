/** Makes a read with a proof include every write that was acknowledged to anybody before it began. */
import { NarsesError, traitsOf } from "@narses/core";
import type { AppClient } from "../app-client.ts";
import { MARK_CALL } from "../blocks/follow-call.ts";
import { EPOCHS_CALL, linksOf } from "../epochs/poll-epochs.ts";
import { EMPTY_OPERATION } from "./checkpoint.ts";

type Asking = Pick<AppClient, "call" | "change" | "epochs">;

/** Returns the first `needed` usable answers of the replicas, or undefined if there are too few. */
async function firstAnswers<T>(
  client: Asking,
  needed: number,
  ask: (replica: number) => Promise<T | undefined>,
): Promise<readonly T[] | undefined> {
  const answers: T[] = [];
  const enough = Promise.withResolvers<readonly T[]>();
  const asked = client.epochs.current.replicas.map(async (replica) => {
    const answer = await ask(replica);
    if (answer === undefined) return;
    answers.push(answer);
    if (answers.length === needed) enough.resolve([...answers]);
  });
  return Promise.race([enough.promise, Promise.allSettled(asked).then(() => undefined)]);
}

/** Returns the highest mark of a quorum, which orders nothing. A Byzantine replica can raise it, but not lower it. */
async function markedSeq(client: Asking, signal: AbortSignal): Promise<number | undefined> {
  const { cluster, quorums } = client.epochs.current;
  const marks = await firstAnswers(client, traitsOf(cluster).leaderAnswers ? 1 : quorums.strong, async (replica) => {
    const answer = await client.call(replica, MARK_CALL, {}, { signal });
    const { epoch, mark } = (answer ?? {}) as { readonly epoch?: unknown; readonly mark?: unknown };
    return epoch === cluster.epoch && Number.isSafeInteger(mark) ? Number(mark) : undefined;
  });
  if (marks === undefined) return undefined;
  // The marks of an ended epoch say nothing about later writes. A quorum without a link proves that the epoch goes on.
  const withoutLink = await firstAnswers(client, quorums.strong, async (replica) => {
    const links = linksOf(await client.call(replica, EPOCHS_CALL, { after: cluster.epoch }, { signal }));
    return links.length === 0 ? replica : undefined;
  });
  return withoutLink && Math.max(0, ...marks);
}

async function orderedSeq(client: Asking, signal: AbortSignal): Promise<number> {
  try {
    return (await client.change(EMPTY_OPERATION, { signal })).seq;
  } catch (error) {
    if (error instanceof NarsesError && error.code === "APP_REJECTED") return Number(error.data["seq"]);
    throw error;
  }
}

/** Calls `read` with a block that covers every acknowledged write. `read` passes it on as `atLeastSeq`. */
export async function readCurrent<T>(
  client: Asking,
  signal: AbortSignal,
  read: (atLeastSeq: number) => Promise<T>,
): Promise<T> {
  const marked = await markedSeq(client, signal);
  try {
    if (marked !== undefined) return await read(marked);
  } catch (error) {
    // A mark may be a lie, or name a slot that is never decided.
    if (!(error instanceof NarsesError) || error.code !== "UNAVAILABLE") throw error;
  }
  return read(await orderedSeq(client, signal));
}
