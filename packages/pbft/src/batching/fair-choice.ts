/** Chooses the bundles of the primary's next batch. Each client's bundles stay in order. */
import type { Bundle, ClientId } from "@narses/core";
import { inlineBytes } from "./link.ts";
import type { Amount } from "../state/types.ts";
import type { Replica } from "../state/state.ts";
import { amountOf, batchGoal, isBelow } from "./batch-size.ts";

/** The share of a batch that the lightest clients get ahead of the others. */
const LIGHT_SHARE = 1 / 8;

/** Returns whether the whole queue fits into one batch. */
export const fitsOne = ({ queue, config: { parameters: p } }: Replica): boolean =>
  queue.operations <= p.batchOperationsMax && queue.bytes <= p.batchBytesMax;

const withoutPriorityRequests = (bundles: readonly Bundle[]): readonly Bundle[] =>
  bundles.filter(({ claimsTurn }) => claimsTurn !== true);

/**
 * When not all bundles fit, the oldest comes first, so that nobody starves. The lightest clients follow. Then the
 * clients take turns in the order of their oldest bundles, so a busy client cannot crowd out the others. The oldest
 * priority request joins them, and takes nobody's place in that order.
 */
export function pick(r: Replica): readonly Bundle[] {
  const all = [...r.queue.bundles.values()].map(({ bundle }) => bundle);
  const priorityRequest = all.find(({ claimsTurn }) => claimsTurn);
  const queue = priorityRequest === undefined ? all : withoutPriorityRequests(all);
  const eligible =
    priorityRequest === undefined
      ? all
      : all.filter((bundle) => bundle.claimsTurn !== true || bundle === priorityRequest);
  const goal = batchGoal(r);
  if (fitsOne(r) && isBelow(amountOf(r, eligible), goal)) return eligible;
  const { batchBytesMax, batchOperationsMax } = r.config.parameters;
  const rounds = inRounds(queue);
  const oldest = eligible.filter((bundle) => bundle === priorityRequest || bundle === queue[0]);
  const leading = [...oldest, ...lightest(r, rounds[0]?.slice(1) ?? [], goal)];
  const picked: Bundle[] = [];
  const amount = { operations: 0, bytes: 0 };
  let bytes = 0;
  for (const bundle of new Set([...leading, ...rounds.flat()])) {
    if (picked.length >= leading.length && !isBelow(amount, goal)) break;
    bytes += bundle.bytes.length;
    amount.bytes += inlineBytes(r, bundle);
    amount.operations += bundle.operationCount;
    if (bytes > batchBytesMax || amount.operations > batchOperationsMax) break;
    picked.push(bundle);
  }
  return picked;
}

/** Returns the smallest of the bundles, as many as fill `LIGHT_SHARE` of a batch. */
function lightest(r: Replica, bundles: readonly Bundle[], goal: Amount): readonly Bundle[] {
  const { batchBytesMax, batchOperationsMax } = r.config.parameters;
  const shareOf = (bundle: Bundle): number =>
    Math.max(
      bundle.operationCount / Math.min(goal.operations, batchOperationsMax),
      bundle.bytes.length / batchBytesMax,
      inlineBytes(r, bundle) / goal.bytes,
    );
  const chosen: Bundle[] = [];
  let used = 0;
  for (const bundle of [...bundles].sort((a, b) => shareOf(a) - shareOf(b))) {
    used += shareOf(bundle);
    if (used > LIGHT_SHARE) break;
    chosen.push(bundle);
  }
  return chosen;
}

/** Returns each client's first bundle, then each client's second, and so on. */
function inRounds(queue: readonly Bundle[]): readonly (readonly Bundle[])[] {
  const clients = new Map<ClientId, Bundle[]>();
  for (const bundle of queue) {
    const own = clients.get(bundle.client);
    if (own === undefined) clients.set(bundle.client, [bundle]);
    else own.push(bundle);
  }
  const rounds: Bundle[][] = [];
  for (const own of clients.values()) {
    for (const [round, bundle] of own.entries()) (rounds[round] ??= []).push(bundle);
  }
  return rounds;
}
