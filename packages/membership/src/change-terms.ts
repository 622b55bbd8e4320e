/**
 * Defines the texts that limit a signed reconfiguration: its expiry, its predecessor, and the withdrawal of a
 * signature. All travel in the `config` field of a `ClusterChange`, which is what `signChange` signs. Nobody can
 * therefore remove or alter them without voiding the signatures. No configuration begins like these texts, because a
 * configuration is a JSON object. The texts are stored in blocks, so their form must never change.
 */
import { toHex } from "@narses/core";
import { sha256 } from "@narses/crypto";

const EXPIRY = /^expires at (0|[1-9]\d{0,14}): /;
const FAILS_TIMERS = "with failing timers: ";
const PREDECESSOR = /^(after|following) ([0-9a-f]{64}): /;
const WITHDRAWAL = /^withdrawal for epoch (0|[1-9]\d{0,9}) of ([0-9a-f]{64})(?:, which expires at (0|[1-9]\d{0,14}))?$/;

/** The contents of a reconfiguration's signed text. */
export interface ChangeTerms {
  /** Canonical JSON of the next configuration. */
  readonly config: string;
  /** The last agreed time, in Unix milliseconds, at which the change may be ordered. Undefined means no limit. */
  readonly expiresAtMs: number | undefined;
  /** The digest of the configuration that must be in force when the change is ordered, if the change names one. */
  readonly after?: string | undefined;
  /** The digest of the step that must have begun the current epoch, if the change is a later step of its plan. */
  readonly following?: string | undefined;
  /** True if the signers accept that the new rules refuse pending timers. Only the tools read it. */
  readonly failsTimers?: boolean | undefined;
}

/** Splits the signed text of a change into its configuration, its expiry and its predecessor. */
export function termsOf({ config: text }: Pick<ClusterChange, "config">): ChangeTerms {
  const expiry = EXPIRY.exec(text);
  const unlimited = text.slice(expiry?.[0].length ?? 0);
  const failsTimers = unlimited.startsWith(FAILS_TIMERS);
  const rest = unlimited.slice(failsTimers ? FAILS_TIMERS.length : 0);
  const [mark = "", word, digest] = PREDECESSOR.exec(rest) ?? [];
  return {
    config: rest.slice(mark.length),
    expiresAtMs: expiry === null ? undefined : Number(expiry[1]),
    ...(word !== undefined && { [word]: digest }),
    ...(failsTimers && { failsTimers }),
  };
}

/** Returns the signed text with these terms. It is the inverse of `termsOf`. */
export function textOf({ config, expiresAtMs, failsTimers, after, following }: ChangeTerms): string {
  const mark = following === undefined ? after && `after ${after}: ` : `following ${following}: `;
  const change = { config: `${failsTimers === true ? FAILS_TIMERS : ""}${mark ?? ""}${config}`, signatures: [] };
  return (expiresAtMs === undefined ? change : withExpiry(change, expiresAtMs)).config;
}

/** Returns the digest by which a step names the whole signed text of the one before it. */
export const stepDigestOf = (text: string): string => toHex(sha256(new TextEncoder().encode(text)));

/** Returns the change, valid only while the configuration with this digest is in force (see `configDigestOf`). */
export const withPredecessor = (change: ClusterChange, after: string): ClusterChange => ({
  ...change,
  config: textOf({ ...termsOf(change), after }),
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
  /** The step from which the change inherits withdrawals, as in `ChangeTerms`. */
  readonly following?: string | undefined;
}

/** Returns the digest and the expiry that identify a reconfiguration, whoever has signed it. */
export function changeIdOf(change: ClusterChange): ChangeId {
  const { config, expiresAtMs, following } = termsOf(change);
  return { digest: stepDigestOf(config), expiresAtMs, ...(following !== undefined && { following }) };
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
