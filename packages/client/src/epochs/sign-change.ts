/** Signs a reconfiguration with either kind of key. */
import type { Digest, SigningKey } from "@narses/core";
import { signChange as signAtOnce, type ClusterChange } from "@narses/membership";
import { withSignature, type AnySigningKey } from "../support/signing.ts";

/** A person may have to confirm an administrator's signature, so the signer gets more time than a client's does. */
const TIMEOUTS = { signMs: 60_000 };

/**
 * Returns a copy of the reconfiguration with the signature of `key` added. It replaces an earlier signature by the same
 * key. The approvers must sign, and so must the key of every joining replica. With an asynchronous
 * key it returns a promise, which rejects with SIGNER_FAILED after a minute at the latest.
 *
 * @example
 * const { clusterId } = client.epochs;
 * const signed = adminKeys.reduce((change, key) => signChange(clusterId, change, key), changeTo(next));
 * await client.change(signed);
 */
export function signChange(clusterId: Digest, change: ClusterChange, key: SigningKey): ClusterChange;
export function signChange(
  clusterId: Digest,
  change: ClusterChange,
  key: AnySigningKey,
): ClusterChange | Promise<ClusterChange>;
// `ReturnType` and `Parameters` read the last overload, which must therefore be the released one.
export function signChange(clusterId: Digest, change: ClusterChange, key: SigningKey): ClusterChange;
export function signChange(
  clusterId: Digest,
  change: ClusterChange,
  key: AnySigningKey,
): ClusterChange | Promise<ClusterChange> {
  return withSignature(key, (ready) => signAtOnce(clusterId, change, ready), { timeouts: TIMEOUTS });
}
