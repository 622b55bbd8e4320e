/** The one error of a tool that needs more than the rules of an old cluster give. */
import { NarsesError } from "./errors.ts";

/**
 * Returns the error RULES_OLD, which names the plan that upgrades the cluster. `what` is the subject of its message.
 * @example throw rulesOld("an idempotency key", { field: "parameters.idempotencyMs" });
 */
export function rulesOld(what: string, data: NarsesError["data"] = {}): NarsesError {
  const problem = `${what} needs newer rules than this cluster has, so nothing was done`;
  const advice = "write the plan with `cluster plan upgrade.json --upgrade`, and have it approved";
  return new NarsesError("RULES_OLD", `${problem}; ${advice}`, data);
}
