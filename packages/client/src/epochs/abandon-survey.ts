/**
 * Takes a decision to abandon an operation to the replicas. A pledge binds its replica, so this code asks for pledges
 * only when the answers promise all of them. Safety does not rest on it, because each replica checks the pledges.
 */
import { quorums } from "@narses/core";
import { missingPledges, type AbandonEpoch, type AbandonRequest } from "./abandon-rule.ts";
import { abandons, parseAbandonment, type ClusterChange, type OperationPlace } from "@narses/membership";

/** What a replica answers to the call `abandon`. */
export interface AbandonAnswer {
  /** The last block that the replica has executed. */
  readonly seq: number;
  readonly stuck: { readonly operation: OperationPlace } | null;
  readonly decisions: readonly ClusterChange[];
  /** Whether it knows that it never finished the block at which it is stuck. */
  readonly isSure: boolean;
  /** The text of the decision to which it has pledged itself at that block. */
  readonly pledgedTo?: string | undefined;
  /** Its signatures for the decision in the request. */
  readonly pledge?: Uint8Array | undefined;
  readonly acceptance?: Uint8Array | undefined;
}

/** The answers by replica id. A replica that gave none is absent. */
export type AbandonSurvey = ReadonlyMap<number, AbandonAnswer>;

/** Makes the call `abandon` on every replica. Without a request, the call changes nothing. */
export type AskReplicas = (requestFor?: (replica: number) => AbandonRequest | undefined) => Promise<AbandonSurvey>;

const idsWhere = (answers: AbandonSurvey, holds: (answer: AbandonAnswer) => boolean): readonly number[] =>
  [...answers].flatMap(([replica, answer]) => (holds(answer) ? [replica] : []));

const isHolder = ({ decisions }: AbandonAnswer, { config }: ClusterChange): boolean =>
  decisions.some((held) => held.config === config);

const isStuckAt = ({ stuck }: AbandonAnswer, at: OperationPlace | undefined): boolean =>
  stuck !== null && at !== undefined && abandons({ ...at, rest: false }, stuck.operation);

const hasExecuted = (answer: AbandonAnswer, decision: ClusterChange): boolean =>
  answer.seq >= (parseAbandonment(decision)?.seq ?? 0) && !isHolder(answer, decision);

export const stuckAt = (answers: AbandonSurvey, at: OperationPlace): readonly number[] =>
  idsWhere(answers, (answer) => isStuckAt(answer, at));

export const holdersOf = (answers: AbandonSurvey, decision: ClusterChange): readonly number[] =>
  idsWhere(answers, (answer) => isHolder(answer, decision));

function doubtOf(answer: AbandonAnswer | undefined, decision: ClusterChange): string | undefined {
  if (answer === undefined) return "does not answer";
  if (hasExecuted(answer, decision)) return "has executed it";
  if (isHolder(answer, decision)) return undefined;
  if (!isStuckAt(answer, parseAbandonment(decision))) return "is not stuck at it yet";
  if (answer.pledgedTo === decision.config) return undefined;
  if (answer.pledgedTo !== undefined) return "has pledged itself to another decision";
  return answer.isSure ? undefined : "may have executed it before a restart or a loss of data";
}

/** Returns the replicas that will not pledge, each with the reason. */
function doubtsAbout(
  answers: AbandonSurvey,
  decision: ClusterChange,
  { cluster }: AbandonEpoch,
): ReadonlyMap<number, string> {
  return new Map(
    cluster.replicas.flatMap(({ id }) => {
      const doubt = doubtOf(answers.get(id), decision);
      return doubt === undefined ? [] : [[id, `replica ${id} ${doubt}`] as const];
    }),
  );
}

/** Such a decision is needed only by replicas that came late. */
const isInForce = (answers: AbandonSurvey, decision: ClusterChange, { cluster }: AbandonEpoch): boolean =>
  holdersOf(answers, decision).length > cluster.f;

const overrideAdvice = (replicas: readonly number[]): string =>
  `To accept the risk of two contradictory receipts, make a new plan with --override ${replicas.join(",")}`;

/** Returns why the operation cannot be abandoned and what to do instead, or undefined if it can. */
export function obstacleTo(
  answers: AbandonSurvey,
  { decision, override }: AbandonRequest,
  epoch: AbandonEpoch,
): string | undefined {
  if (isInForce(answers, decision, epoch)) return undefined;
  const { f, strong } = quorums(epoch.cluster.replicas.length, epoch.cluster.f);
  const past = idsWhere(answers, (answer) => hasExecuted(answer, decision));
  const retry = "Raise operationTimeoutMs on the stuck replicas, and start them with --retry-operation";
  if (past.length > f)
    return `replicas ${past.join(", ")} have executed it, so its client may have the result. ${retry}`;
  const place = parseAbandonment(decision);
  const stuck = idsWhere(answers, (answer) => isStuckAt(answer, place) || isHolder(answer, decision)).length;
  if (stuck < strong) return `only ${stuck} replicas are stuck at it. Start the others, and wait until they are`;
  const doubts = doubtsAbout(answers, decision, epoch);
  if ([...doubts.keys()].every((id) => override?.replicas.includes(id))) return undefined;
  const advice =
    past.length > 0 ? retry : "Wait until every replica is stuck at it, or fix the state machine and retry";
  return `a receipt for it may exist, because ${[...doubts.values()].join(", and ")}. ${advice}. ${overrideAdvice([...doubts.keys()])}`;
}

/** Collects the pledges, and then delivers them. Returns the last answers, or why the decision was not delivered. */
export async function deliverAbandonment(
  ask: AskReplicas,
  request: AbandonRequest,
  epoch: AbandonEpoch,
): Promise<AbandonSurvey | string> {
  const { decision } = request;
  const answers = await ask();
  const obstacle = obstacleTo(answers, request, epoch);
  if (obstacle !== undefined) return obstacle;
  const signed = await ask(() => ({ decision }));
  const collect = (kind: "pledge" | "acceptance"): ClusterChange["signatures"] =>
    epoch.cluster.replicas.flatMap(({ id, publicKey }) => {
      const signature = signed.get(id)?.[kind];
      return signature === undefined ? [] : [{ key: publicKey, signature }];
    });
  const complete = { ...request, pledges: collect("pledge"), acceptances: collect("acceptance") };
  const missing = missingPledges(complete, epoch);
  if (missing.length > 0 && !isInForce(answers, decision, epoch)) {
    const advice = overrideAdvice([...(request.override?.replicas ?? []), ...missing]);
    return `replicas ${missing.join(", ")} gave no valid pledge. Run this command again. ${advice}`;
  }
  return ask(() => complete);
}
