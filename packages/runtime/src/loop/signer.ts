/** Signs protocol messages with this replica's key. The bytes that are signed are the bytes that are sent. */
import type { Signer, SigningKey } from "@narses/core";
import type { Codec } from "../base/port.ts";
import type { Counters } from "../telemetry/counters.ts";
import type { Verifier } from "../intake/verify.ts";

export interface SignerOptions {
  readonly codec: Pick<Codec, "unsigned" | "signingInput" | "seal">;
  readonly key: SigningKey;
  /** Caches this replica's own envelopes, which come back inside certificates. */
  readonly verifier: Pick<Verifier, "remember">;
  readonly counters: Counters;
}

export function createSigner({ codec, key, verifier, counters }: SignerOptions): Signer {
  return {
    sign(body) {
      const unsigned = codec.unsigned(body);
      const signed = codec.seal(body, unsigned, key.sign(codec.signingInput(unsigned)));
      counters.signaturesMade++;
      if (body.type !== "outcome") verifier.remember(signed);
      return signed;
    },
  };
}
