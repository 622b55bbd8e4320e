/**
 * The proof of a key on one connection, in a cluster that restricts reading. A replica refuses the first call with a
 * random challenge. The client signs that challenge, sends the signature as the call `authenticate`, and calls again.
 *
 * The challenge belongs to one connection, so a recorded proof is useless on any other. The signature also covers the
 * network key of the replica, so a Byzantine replica gains nothing by relaying the challenge of another replica.
 */
import { fromHex, NarsesError, type Digest, type SigningKey } from "@narses/core";
import { DOMAIN } from "@narses/wire";

/** The name of the control call with which a client proves its key. */
export const AUTHENTICATE_CALL = "authenticate";
/** The code of a refusal on a connection that has not proved a key. The refusal of a call carries the `challenge`. */
export const PROOF_REQUIRED = "PROOF_REQUIRED";
/** The code of a refusal on a connection whose key the cluster does not admit. */
export const ACCESS_DENIED = "ACCESS_DENIED";
/** The code of a refused read on a connection whose key may still submit and ask. */
export const READ_DENIED = "READ_DENIED";
/** A call that fails with one of these codes would fail at every replica, so a reader stops asking. */
export const ENDS_READING: readonly string[] = ["CLOSED", ACCESS_DENIED, READ_DENIED];

/** A challenge has exactly this many bytes. A client signs no other. */
export const CHALLENGE_BYTES = 32;

export interface AccessChallenge {
  readonly clusterId: Digest;
  /** The network key of the replica at the other end of the connection, as 64 hex digits. */
  readonly networkKey: string;
  readonly challenge: Uint8Array;
}

/** The parameters of the call `authenticate`. */
export interface AccessProof {
  readonly publicKey: Uint8Array;
  readonly signature: Uint8Array;
}

/** Returns the bytes that a client signs to answer a replica's challenge. */
export function accessSigningInput({ clusterId, networkKey, challenge }: AccessChallenge): Uint8Array {
  return Uint8Array.from([...DOMAIN.access, ...fromHex(clusterId), ...fromHex(networkKey), ...challenge]);
}

/** Signs a replica's challenge, and returns the parameters of the call `authenticate`. */
export function proveAccess(key: SigningKey, challenge: AccessChallenge): AccessProof {
  return { publicKey: key.publicKey, signature: key.sign(accessSigningInput(challenge)) };
}

/** Returns the challenge if a replica's refusal asks for a proof. */
export function challengeOf(refusal: unknown): Uint8Array | undefined {
  const { code, challenge } = (refusal ?? {}) as { readonly code?: unknown; readonly challenge?: unknown };
  if (code !== PROOF_REQUIRED || !(challenge instanceof Uint8Array)) return undefined;
  return challenge.length === CHALLENGE_BYTES ? challenge : undefined;
}

export interface Denial {
  /** The newest epoch that the replica claims to know. */
  readonly epoch: number | undefined;
}

/** Returns the denial if a call failed because the replica does not admit the caller's key. */
export function denialOf(error: unknown): Denial | undefined {
  if (!(error instanceof NarsesError) || error.code !== "CALL_FAILED") return undefined;
  const { code, epoch } = (error.data["answer"] ?? {}) as { readonly code?: unknown; readonly epoch?: unknown };
  if (code !== ACCESS_DENIED) return undefined;
  return { epoch: Number.isSafeInteger(epoch) ? (epoch as number) : undefined };
}
