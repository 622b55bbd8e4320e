/** Judges a plan whose new rules would make pending timers fail. A cluster cannot return to its older rules. */
import { termsOf } from "@narses/client";
import { AdminError } from "@narses/core";
import type { RefusedTimers } from "@narses/host";
import { plural } from "../text.ts";
import type { PlanStep } from "./plan-file.ts";

export const timersText = ({ count, first }: RefusedTimers): string =>
  `the new schema refuses ${plural(count, "pending timer")}, first ${first}. Such a timer fails when it fires`;

/** @throws AdminError NOT_READY unless the plan says that this is meant. */
export function refuseFailingTimers({ change }: Pick<PlanStep, "change">, refused: RefusedTimers): void {
  if (termsOf(change).failsTimers === true) return;
  const problem = timersText(refused);
  const advice =
    "Nothing was changed. Let the new version accept such operations, and make a new plan. " +
    "If these timers are meant to fail, make the plan with --fail-timers";
  throw new AdminError("NOT_READY", "invalid", `${problem}.\n${advice}`, {
    objections: [problem],
    runbook: "operate/upgrades.md",
  });
}
