/** Signals a broken invariant. A replica must stop on it, because continuing could make the replica act incorrectly. */
export class InvariantViolation extends Error {
  override readonly name = "InvariantViolation";
}

/**
 * Checks an invariant, which `message` states.
 * @throws InvariantViolation if the condition is false.
 */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantViolation(message);
}

/** Ends an exhaustive switch, so that an unhandled variant fails to compile. */
export function assertNever(value: never): never {
  throw new InvariantViolation(`unexpected variant ${JSON.stringify(value)}`);
}
