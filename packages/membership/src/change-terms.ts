/**
 * Defines the texts that limit a signed reconfiguration: its expiry, its predecessor, and the withdrawal of a
 * signature. All travel in the `config` field of a `ClusterChange`, which is what `signChange` signs. Nobody can
 * therefore remove or alter them without voiding the signatures. No configuration begins like these texts, because a
 * configuration is a JSON object. The texts are stored in blocks, so their form must never change.
 */
import { toHex } from "@narses/core";
import { sha256 } from "@narses/crypto";

const EXPIRY = /^expires at (0|[1-9]\d{0,14}): /;
const AFTER = /^after ([0-9a-f]{64}): /;
const WITHDRAWAL = /^withdrawal for epoch (0|[1-9]\d{0,9}) of ([0-9a-f]{64})(?:, which expires at (0|[1-9]\d{0,14}))?$/;

/** The contents of a reconfiguration's signed text. */
export interface ChangeTerms {
  /** Canonical JSON of the next configuration. */
  readonly config: string;
  /** The last agreed time, in Unix milliseconds, at which the change may be ordered. Undefined means no limit. */
  readonly expiresAtMs: number | undefined;
  /** The digest of the configuration that must be in force when the change is ordered, if the change names one. */
  readonly after?: string;
}

/** Splits the signed text of a change into its configuration, its expiry and its predecessor. */
export function termsOf({ config: text }: Pick<ClusterChange, "config">): ChangeTerms {
  const expiry = EXPIRY.exec(text);
  const rest = text.slice(expiry?.[0].length ?? 0);
  const after = AFTER.exec(rest)?.[1];
  const terms = { config: rest.replace(AFTER, ""), expiresAtMs: expiry === null ? undefined : Number(expiry[1]) };
  return after === undefined ? terms : { ...terms, after };
}

/**
 * Returns the change, valid only while the configuration with this digest is in force (see `configDigestOf`). The steps
 * of a larger plan are signed in advance, and none may be applied after some other change. Call it before `withExpiry`.
 */
export const withPredecessor = (change: ClusterChange, digest: string): ClusterChange => ({
  ...change,
  config: `after ${digest}: ${change.config}`,
});

/**
 * Returns the change with an expiry. Set the expiry first: signatures made before do not cover it.
 * @throws RangeError if `expiresAtMs` is not a time in Unix milliseconds.
 * @example signChange(clusterId, withExpiry(changeTo(next), Date.now() + 3_600_000), key)
 */
export function withExpiry(change: ClusterChange, expiresAtMs: number): ClusterChange {
  const prefix = `expires at ${expiresAtMs}: `;
  if (!EXPIRY.test(prefix)) throw new RangeError(`expiresAtMs must be whole Unix milliseconds, got ${expiresAtMs}`);
  return { ...change, config: prefix + change.config.replace(EXPIRY, "") };
}

/** Identifies a change. Two changes with the same configuration and different expiries are different changes. */
export interface ChangeId {
  /** SHA-256 of the configuration, in hex. */
  readonly digest: string;
  /** The expiry in Unix milliseconds, if the change has one. */
  readonly expiresAtMs?: number | undefined;
}

/** Returns the digest and the expiry that identify a reconfiguration, whoever has signed it. */
export function changeIdOf(change: ClusterChange): ChangeId {
  const { config, expiresAtMs } = termsOf(change);
  return { digest: toHex(sha256(new TextEncoder().encode(config))), expiresAtMs };
}

/** Identifies the reconfiguration from which an approver withdraws its signature. */
export interface Withdrawal extends ChangeId {
  /** The epoch that the change would begin. */
  readonly epoch: number;
}

/**
 * Returns the operation that takes one signature back from a change. Sign it with that one key, and submit it like a
 * change. `epoch` is the epoch that the change would begin.
 * @example await client.change(signChange(clusterId, withdrawalOf(change, next.epoch), key))
 */
export function withdrawalOf(change: ClusterChange, epoch: number): ClusterChange {
  const { digest, expiresAtMs } = changeIdOf(change);
  const expiry = expiresAtMs === undefined ? "" : `, which expires at ${expiresAtMs}`;
  return { config: `withdrawal for epoch ${epoch} of ${digest}${expiry}`, signatures: [] };
}

/** Parses an operation that `withdrawalOf` made. Returns undefined if the operation is not a withdrawal. */
export function parseWithdrawal({ config }: ClusterChange): Withdrawal | undefined {
  const [, epoch, digest, expiry] = WITHDRAWAL.exec(config) ?? [];
  if (digest === undefined) return undefined;
  return { epoch: Number(epoch), digest, expiresAtMs: expiry === undefined ? undefined : Number(expiry) };
}

/** A reconfiguration with its signatures so far. It is passed from signer to signer, and then submitted. */
export interface ClusterChange {
  /** The signed text: canonical JSON of the next configuration, without genesis and `moved`. See also `withExpiry`. */
  readonly config: string;
  /** The signatures so far, each with the signer's public key in hex. `signChange` adds one. */
  readonly signatures: readonly { readonly key: string; readonly signature: Uint8Array }[];
}
