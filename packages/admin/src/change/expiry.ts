/** How long a plan stays valid. */
import { termsOf } from "@narses/client";
import { AdminError } from "@narses/core";
import { nameOf, type PlanStep } from "./plan-file.ts";

export function expiryText({ change }: PlanStep): string {
  const { expiresAtMs } = termsOf(change);
  return expiresAtMs === undefined ? "never" : new Date(expiresAtMs).toISOString();
}

/**
 * Refuses an expired plan early, which saves a useless signature or preflight check. The replicas decide by their own
 * agreed time.
 * @throws AdminError CHANGE_EXPIRED
 */
export function refuseExpired(step: PlanStep): void {
  const { expiresAtMs } = termsOf(step.change);
  if (expiresAtMs === undefined || Date.now() <= expiresAtMs) return;
  const message = `${nameOf(step)} expired at ${expiryText(step)}, according to this machine's clock; create a new plan`;
  throw new AdminError("CHANGE_EXPIRED", "expired", message, { file: step.file, expiresAtMs });
}
