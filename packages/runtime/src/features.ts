import type { Application } from "@narses/core";
import { SWITCHES } from "@narses/core/internal";

/**
 * Features that change how a replica judges an ordered operation. A replica that lacks one would compute another
 * result and diverge. Each replica therefore lists its features in `status`, and the CLI checks them before it orders
 * anything that needs one. Release 0.2 lists none. A released name must never change.
 */
const FEATURES: readonly string[] = [
  "plan-expiry",
  "plan-withdrawal",
  "restricted-reads",
  "plan-steps",
  ...SWITCHES.flatMap(({ feature }) => feature ?? []),
];

/** Adds "may-read" if the state machine can decide who reads. Without that, `reads: "application"` admits no client. */
export function featuresOf(app: Application): readonly string[] {
  return app.mayRead === undefined ? FEATURES : [...FEATURES, "may-read"];
}
