/** Keys that derive from a name. Anybody can compute them, so they are only for tests and development. */
import type { SigningKey } from "@narses/core";
import { sha256 } from "./sha256.ts";
import { signingKeyFromSeed } from "./ed25519.ts";

export const namedTestKey = (name: string): SigningKey =>
  signingKeyFromSeed(sha256(new TextEncoder().encode(`narses test key: ${name}`)));
