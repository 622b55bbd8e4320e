/** Warns the author of a test without a budget when a new cluster would refuse one of its calls. */
import { switchesOf } from "@narses/core";
import type { Counts } from "../coverage/coverage.ts";

export const USUAL_BUDGET: number = switchesOf("current").workMax ?? Infinity;

/** A coverage counter outside the catalogue. */
export const OVER_USUAL_BUDGET = "work: a call needed more than the budget of a new cluster";

export const BUDGET_WARNING: string =
  `a call needed more than ${USUAL_BUDGET} units of work, so a new cluster would refuse it with WORK_EXCEEDED. ` +
  'Pass `profile: "current"` (or `--profile current`) to test that cluster, or name the release that created yours';

export const exceededUsualBudget = (coverage: Counts): boolean => (coverage[OVER_USUAL_BUDGET] ?? 0) > 0;
