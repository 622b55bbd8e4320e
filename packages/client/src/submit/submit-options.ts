/** The options of one submission. */

export interface SubmitOptions {
  /** Aborting rejects the call at once with `signal.reason`. An operation that was already sent may still execute. */
  readonly signal?: AbortSignal;
  /**
   * The timeout in milliseconds, or `Infinity` for none. The default is `timeouts.operationMs`. An operation that was
   * already sent may still execute after the timeout.
   */
  readonly timeoutMs?: number;
  /**
   * A name for this operation, of 1 to 255 characters. The cluster executes it once for all processes that share the
   * signing key, and remembers the name for `parameters.idempotencyMs`. A repeat gets the first result or refusal.
   * Another operation under this name fails with IDEMPOTENCY_CONFLICT. Only `submit` and `submitMany` use it, and
   * they refuse it unless `connect` got a `key`.
   */
  readonly idempotencyKey?: string | undefined;
}
