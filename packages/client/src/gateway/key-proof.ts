/**
 * Proves a page's key to a gateway, for events and receipts in a cluster that restricts reading. The proof travels in place
 * of a token. It signs a live request without questions, which no other route accepts.
 */
import { toHex } from "@narses/core";
import { withSignature } from "../support/signing.ts";
import { liveSigningInput, type Signer } from "./live-request.ts";

/** A gateway accepts a proof for ten minutes. Half of that is left for a wrong clock. */
const PROOF_REUSED_MS = 300_000;

/** A proof has the form `key.PUBLIC_KEY.TIME.SIGNATURE`. */
export const isKeyProof = (token: string): boolean => /^key\.[0-9a-f]{64}\.\d{1,15}\.[0-9a-f]{128}$/.test(token);

export function keyProofs({ clusterId, key }: Signer): (signal: AbortSignal) => Promise<string> {
  let last = { time: -Infinity, proof: "" };
  return async (signal) => {
    const time = Date.now();
    if (Math.abs(time - last.time) < PROOF_REUSED_MS) return last.proof;
    const input = liveSigningInput({ clusterId, time, questions: [] });
    const signature = await withSignature(key, (own) => own.sign(input), { signal });
    last = { time, proof: `key.${toHex(key.publicKey)}.${time}.${toHex(signature)}` };
    return last.proof;
  };
}
