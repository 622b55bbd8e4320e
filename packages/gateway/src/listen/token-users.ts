/**
 * Makes sure that a gateway can tell its writers apart. Idempotency keys belong to a signing key and a user's name. The
 * token itself cannot take the name's place, because a retry would then execute again once that token is replaced.
 */
import { CommandError, EXIT } from "@narses/core";
import type { KeyedTokens } from "./tokens.ts";

/**
 * `signerOf` gives the same value for key files with the same key. The file is undefined for the gateway's own key.
 * @throws CommandError TOKENS_INVALID if several writers sign with one key, and one of them has no name.
 */
export function requireUsers({ writers }: KeyedTokens, signerOf: (keyFile: string | undefined) => unknown): void {
  for (const sharing of Map.groupBy(writers, ({ keyFile }) => signerOf(keyFile)).values()) {
    if (sharing.length === 1 || sharing.every(({ user }) => user !== undefined)) continue;
    const lines = sharing.map(({ line }) => line).join(", ");
    const problem = `the writers in lines ${lines} sign with the same key, so they would share their idempotency keys`;
    const advice = "end each of these lines with a lasting name for its user, such as user=alice";
    throw new CommandError("TOKENS_INVALID", EXIT.setup, `--tokens: ${problem}; ${advice}`, { field: "tokens" });
  }
}
