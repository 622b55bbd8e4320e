/** Asks the replicas where they are stuck, and decides whether an operation may safely be abandoned. */
import type { ClusterChange } from "@narses/client";
import { ABANDON_CALL, abandons, placeText, type Abandonment, type OperationPlace } from "@narses/client/internal";
import type { Quorums } from "@narses/core";
import * as z from "zod";
import { untilConnected } from "../cluster/choice.ts";
import type { Connection } from "../connection.ts";
import { CommandError, EXIT } from "../failure.ts";

const count = z.int().min(0);
const place = z.object({
  seq: count,
  batch: z.string().regex(/^[0-9a-f]{64}$/),
  bundle: count.nullable(),
  index: count,
});
const signature = z.object({ key: z.string(), signature: z.instanceof(Uint8Array) });
const answer = z.object({
  seq: count,
  stuck: z.object({ operation: place }).nullable(),
  decisions: z.array(z.object({ config: z.string(), signatures: z.array(signature) })),
});

export interface Answer {
  readonly replica: number;
  /** The last block that the replica has executed. */
  readonly seq: number;
  readonly stuck: OperationPlace | undefined;
  readonly decisions: readonly ClusterChange[];
}

/** Returns the answers of the replicas that give one. With `decision`, it also delivers that decision. */
export async function survey({ client, epochs }: Connection, decision?: ClusterChange): Promise<readonly Answer[]> {
  await untilConnected(client, epochs.current.quorums.n);
  const asked = client.status().connected.map(async (replica): Promise<Answer> => {
    const { seq, stuck, decisions } = answer.parse(await client.call(replica, ABANDON_CALL, decision && { decision }));
    return { replica, seq, stuck: stuck?.operation, decisions };
  });
  return (await Promise.allSettled(asked)).flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
}

/** Other commands use the same error codes, so these errors name their own runbook. */
export const RUNBOOK = { runbook: "runbooks/endless-operation.md" } as const;

const idsOf = (answers: readonly Answer[]): readonly number[] => answers.map(({ replica }) => replica);

export const stuckAt = (answers: readonly Answer[], at: OperationPlace): readonly number[] =>
  idsOf(answers.filter(({ stuck }) => stuck !== undefined && abandons({ ...at, rest: false }, stuck)));

export const holdersOf = (answers: readonly Answer[], { config }: ClusterChange): readonly number[] =>
  idsOf(answers.filter(({ decisions }) => decisions.some((held) => held.config === config)));

/** Returns the operation at which most replicas are stuck. @throws CommandError NOT_READY if none is. */
export function mostStuckAt(answers: readonly Answer[]): OperationPlace {
  const places = answers.flatMap(({ stuck }) => stuck ?? []);
  const [most] = places.sort((a, b) => stuckAt(answers, b).length - stuckAt(answers, a).length);
  if (most !== undefined) return most;
  throw new CommandError(
    "NOT_READY",
    EXIT.refused,
    `none of the ${answers.length} replicas that answer is stuck at an operation. A replica needs twice its ` +
      "operationTimeoutMs, one minute by default, to find an operation that does not end; run `why` to see what it waits for",
    RUNBOOK,
  );
}

/**
 * A client may hold a result that f + 1 replicas gave it, and abandoning the operation would contradict that result.
 * @throws CommandError CHANGE_UNSAFE unless a quorum is stuck at the operation and at most f replicas have executed it.
 */
export function requireSafe(
  answers: readonly Answer[],
  { abandonment, change }: { readonly abandonment: Abandonment; readonly change: ClusterChange },
  { f, weak, strong }: Quorums,
): void {
  const holders = holdersOf(answers, change);
  if (holders.length >= weak) return; // The decision is in force, and only replicas that came late still need it.
  const unsafe = (problem: string): CommandError =>
    new CommandError(
      "CHANGE_UNSAFE",
      EXIT.refused,
      `${placeText(abandonment)} cannot be abandoned: ${problem}`,
      RUNBOOK,
    );
  const past = idsOf(answers.filter(({ replica, seq }) => seq >= abandonment.seq && !holders.includes(replica)));
  if (past.length > f) {
    throw unsafe(
      `replicas ${past.join(", ")} have executed it, so its client may have the result. ` +
        "Raise operationTimeoutMs on the others, and start them with --retry-operation",
    );
  }
  const stuck = stuckAt(answers, abandonment).length + holders.length;
  if (stuck < strong) {
    throw unsafe(
      `${stuck} replicas are stuck at it, but ${strong} are needed. Start the others, and wait until they are`,
    );
  }
}

/** @throws CommandError NOT_READY if another operation keeps too many replicas stuck for the cluster to go on. */
export function requireUnstuck(answers: readonly Answer[], abandonment: Abandonment, { n, strong }: Quorums): void {
  const elsewhere = answers.filter(({ stuck }) => stuck !== undefined && !abandons(abandonment, stuck));
  if (elsewhere.length <= n - strong) return;
  const message =
    `the decision about ${placeText(abandonment)} is in force, but replicas ${idsOf(elsewhere).join(", ")} are now ` +
    `stuck at ${placeText(mostStuckAt(elsewhere))}; run \`cluster abandon plan\` with a new file`;
  throw new CommandError("NOT_READY", EXIT.refused, message, RUNBOOK);
}
