/** Tells the user how to settle a payment whose outcome is unknown. */
import { NarsesError } from "narses";

/** Explains that the outcome of a timed-out payment is unknown, and that a retry with the same key is safe. */
export function explainTimeout(error: unknown, idempotencyKey: string): unknown {
  if (!(error instanceof NarsesError) || (error.code !== "TIMEOUT" && error.code !== "NOT_CONNECTED")) return error;
  const text =
    `${error.message}; the payment may or may not have been applied. ` +
    `To find out, run the same command with --idempotency-key ${idempotencyKey}, which cannot pay twice`;
  return new NarsesError(error.code, text, { ...error.data, idempotencyKey }, { cause: error });
}
