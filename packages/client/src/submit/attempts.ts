/**
 * Decides what each attempt of an operation says about itself: when it was called, and whether it asks for priority.
 */
import {
  acceptsPriorityRequests,
  attemptLifetimeMs,
  behavioursOf,
  dated,
  NarsesError,
  type ClusterConfig,
  type Operation,
} from "@narses/core";

/**
 * After one deferral an operation usually finds room, and a priority request would have to wait for a block of its own.
 */
const DEFERRALS_BEFORE_PRIORITY = 2;

export const needsPriority = (cluster: ClusterConfig, deferrals: number): boolean =>
  deferrals >= DEFERRALS_BEFORE_PRIORITY && acceptsPriorityRequests(cluster);

/** Gives a keyed operation the time of its call, so that nobody can have it executed after its key has expired. */
export function withDate({ parameters }: ClusterConfig, operation: Operation, calledMs: number): Operation {
  const { idempotency } = operation;
  if (idempotency === undefined || !behavioursOf(parameters).datesAttempts) return operation;
  return { ...operation, idempotency: dated(idempotency, calledMs) };
}

/** Returns the error for a deferred operation that has a key and is too old to be signed again. */
export function expiryOf(
  { parameters }: ClusterConfig,
  { idempotency }: Operation,
  ageMs: number,
): NarsesError | undefined {
  if (idempotency === undefined || !behavioursOf(parameters).datesAttempts || ageMs <= attemptLifetimeMs(parameters))
    return undefined;
  const message =
    `this call began ${Math.round(ageMs / 1_000)} s ago, which is too long for the check of its idempotency key, so it ` +
    "executed nothing; submit it again only if the key was first used less than parameters.idempotencyMs ago";
  return new NarsesError("NOT_EXECUTED", message, { code: "ATTEMPT_EXPIRED", message });
}

/** Adds to a timeout that its operation was deferred. */
export function withDeferrals(timeout: NarsesError, deferrals: number): NarsesError {
  if (deferrals === 0) return timeout;
  const often = deferrals === 1 ? "once" : `${deferrals} times`;
  const message = `the operation was deferred ${often}, because other work had filled the block; ${timeout.message}`;
  return new NarsesError("TIMEOUT", message, { ...timeout.data, deferrals });
}
