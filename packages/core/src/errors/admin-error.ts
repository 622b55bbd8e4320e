/** The error of a failed administrative check. */
import { NarsesError, type ErrorCode } from "./errors.ts";

export type AdminReason =
  | "option" // An option does not fit the cluster. `data.field` names it.
  | "invalid" // The plan or file breaks a rule.
  | "refused" // The replicas have refused the plan, or would refuse it.
  | "applied" // The plan has already been applied.
  | "expired"
  | "signer" // The plan does not need this key.
  | "quorum" // Too few of the replicas that stay are voting.
  | "lock-out" // No further reconfiguration could be ordered afterwards.
  | "version" // The program of a replica is too old.
  | "preflight"
  | "pruned"
  | "unreachable"; // The same call may succeed when more replicas answer.

/** A `NarsesError` whose `reason` names the check that failed. Several checks share one `code`. */
export class AdminError extends NarsesError {
  readonly reason: AdminReason;

  constructor(code: ErrorCode, reason: AdminReason, message: string, data?: NarsesError["data"]) {
    super(code, message, data);
    this.reason = reason;
  }
}

export const invalidOption = (field: string, problem: string): AdminError =>
  new AdminError("CONFIG_INVALID", "option", problem, { field });
