/** Lets code that signs at once work with a key that answers later. */
import { NarsesError, type Parameters, type SigningKey } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { createTimed } from "./pending.ts";
import { systemTimers, type Timers } from "./timers.ts";

/** An Ed25519 key of a client or an administrator that stays in a key service, a token or a browser. */
export interface AsyncSigningKey {
  /** The 32 bytes of the public key. */
  readonly publicKey: Uint8Array;
  /** Resolves with the 64 bytes of the plain Ed25519 signature of the message. */
  sign(message: Uint8Array): PromiseLike<Uint8Array | ArrayBuffer>;
  /** The longest message that the signer accepts. A client keeps its bundles that small. */
  readonly messageBytesMax?: number;
}

export type AnySigningKey = SigningKey | AsyncSigningKey;

/** A client waits this long for an asynchronous signer, unless `timeouts.signMs` is set. It then fails with SIGNER_FAILED. */
const SIGN_MS_DEFAULT = 10_000;

/** Returns the size of the largest bundle. The signed message is shorter than its bundle, which holds the signature. */
export const bundleBytesFor = (key: AnySigningKey, { bundleBytesMax }: Parameters): number =>
  Math.min(bundleBytesMax, (key as AsyncSigningKey).messageBytesMax ?? Infinity);

interface SigningLimits {
  readonly timers?: Timers;
  readonly timeouts?: { readonly signMs?: number };
  readonly signal?: AbortSignal;
}

const failed = (problem: string, cause?: unknown): NarsesError =>
  new NarsesError("SIGNER_FAILED", `nothing was signed, because ${problem}`, { sent: false }, { cause });

/** Replicas slow down a client that sends a wrong signature, so it is checked here. */
function checked(publicKey: Uint8Array, message: Uint8Array, answer: Uint8Array | ArrayBuffer): Uint8Array {
  const signature = new Uint8Array(answer);
  if (verifyingKey(publicKey).verify(message, signature)) return signature;
  throw failed("the signer's answer is not an Ed25519 signature under `publicKey`; check its key and its algorithm");
}

/**
 * Returns what `build` makes with one signature of the key. For an asynchronous key it returns a promise, and `build` runs
 * twice: first to learn the message, and then with the signature. It must sign the same message both times.
 */
export function withSignature<T>(
  key: AnySigningKey,
  build: (key: SigningKey) => T,
  { timers = systemTimers, timeouts, signal }: SigningLimits = {},
): T | Promise<T> {
  const { publicKey } = key;
  let later: { readonly message: Uint8Array; readonly answer: ReturnType<AsyncSigningKey["sign"]> } | undefined;
  const sign = (borrowed: Uint8Array): Uint8Array => {
    const message = new Uint8Array(borrowed);
    const answer = key.sign(message);
    if (!("then" in answer)) return answer;
    later = { message, answer };
    return new Uint8Array(64);
  };
  signal?.throwIfAborted();
  const built = build({ publicKey, sign });
  if (later === undefined) return built;
  const { message, answer } = later;
  const timeoutMs = timeouts?.signMs ?? SIGN_MS_DEFAULT;
  const timeoutError = (): Error => failed(`the signer did not answer within ${timeoutMs} ms; try again`);
  const pending = createTimed<Uint8Array | ArrayBuffer>({ timers, timeoutMs, signal, timeoutError, onGivenUp() {} });
  answer.then(
    (signature) => pending.resolve(signature),
    (error: unknown) => pending.reject(failed(`the signer failed: ${String(error)}`, error)),
  );
  return pending.promise.then((signature) => build({ publicKey, sign: () => checked(publicKey, message, signature) }));
}
