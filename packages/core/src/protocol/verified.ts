/**
 * `Verified<T>` marks a value that passed every check that needs a key or a hash. Its signatures are valid, including
 * nested ones, its sender matches the connection, and its digests match their content. Engines accept only such values.
 *
 * Only a verifier may create the brand: `runtime/src/intake/verify.ts` in production, and the simulator and scenarios
 * in tests. `test/tidy.test.ts` checks the callers.
 */
declare const verified: unique symbol;
export type Verified<T> = T & { readonly [verified]: true };

export const mintVerified = <T>(value: T): Verified<T> => value as Verified<T>;
