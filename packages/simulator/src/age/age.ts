/**
 * Draws the age of a cluster. An aged run begins in epoch 1, just below a slot and a view at which a counter of 20, 31,
 * 32 or 33 bits would end. Its epochs also overrun their views, so that the next epoch has the same ones.
 */
import { VIEWS_PER_EPOCH } from "@narses/client";
import { view, type View } from "@narses/core";
import type { Random } from "../base/random.ts";

export interface Age {
  /** The slot after which the run begins. */
  readonly slot: number;
  /** The first view of epoch 1, as its link names it. */
  readonly firstView: number;
  /**
   * The views that each epoch has used before the run sees it, by epoch. They stand for months of rotation. An epoch
   * without an entry has used none.
   */
  readonly usedViews: readonly number[];
}

const VIEW_LIMITS = [2 ** 20, 2 ** 31, 2 ** 32, 2 ** 33] as const;
/** Near the last of these, even the first session of a client has a number above 2^53. */
const SLOT_LIMITS = [...VIEW_LIMITS, 2 ** 34] as const;
/** A short run orders about this many slots. */
const SLOTS_BELOW_MAX = 20;

export function drawAge(random: Random, checkpointInterval: number, changes: number): Age {
  const below = random.pick(SLOT_LIMITS) - random.int(1, SLOTS_BELOW_MAX);
  const nearlyAll = (): number => VIEWS_PER_EPOCH + random.int(-4, 8);
  const later = (): number => random.pick([0, 0, nearlyAll(), 2 * VIEWS_PER_EPOCH + random.int(0, 8)]);
  return {
    slot: below - (below % checkpointInterval),
    firstView: random.pick(VIEW_LIMITS) - VIEWS_PER_EPOCH,
    usedViews: [0, nearlyAll(), ...Array.from({ length: changes }, later)],
  };
}

/** Returns the view in which the engines of an epoch begin. It has the same primary as the epoch's first view. */
export function viewReached(age: Age | undefined, epoch: number, firstView: View, n: number): View {
  const used = age?.usedViews[epoch] ?? 0;
  return view(firstView + used - (used % n));
}

export const describeAge = ({ slot, firstView, usedViews }: Age): string =>
  `aged: epoch 1 begins after slot ${slot} in view ${firstView}; ` +
  `the epochs have already used ${usedViews.slice(1).join(", ")} views`;
