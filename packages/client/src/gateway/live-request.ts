/** Signs a page's live questions. */
import { fromHex, toHex } from "@narses/core";
import { hasher } from "@narses/crypto";
import { DOMAIN, encodePayload } from "@narses/wire";
import type { AskedQuestion } from "../live/live-answers.ts";
import { withSignature, type AnySigningKey } from "../support/signing.ts";

/** What a caller signs. The questions are encoded, and in base64. */
interface Signed {
  readonly clusterId: string;
  readonly time: number;
  readonly questions: readonly string[];
}

export interface Signer {
  readonly clusterId: string;
  readonly key: AnySigningKey;
}

export const liveSigningInput = ({ clusterId, time, questions }: Signed): Uint8Array =>
  Uint8Array.from([...DOMAIN.live, ...fromHex(clusterId), ...hasher.sha256(encodePayload([time, questions]))]);

/** A request names the answers that its page already holds by these hashes, and the gateway does not repeat them. */
export const answerHashOf = (bytes: Uint8Array): string => toHex(hasher.sha256(bytes)).slice(0, 32);

export interface LiveBody {
  readonly questions: readonly string[];
  readonly signed: object;
}

export async function signedQuestions(
  { clusterId, key }: Signer,
  asked: readonly AskedQuestion[],
  signal: AbortSignal,
): Promise<LiveBody> {
  const [time, questions] = [Date.now(), asked.map(({ payload }) => payload.toBase64())];
  const input = liveSigningInput({ clusterId, time, questions });
  const signature = toHex(await withSignature(key, (own) => own.sign(input), { signal }));
  return { questions, signed: { clusterId, time, publicKey: toHex(key.publicKey), signature } };
}

/** The hashes stand in `signed`, but the signature does not cover them. */
export function withHeldAnswers({ questions, signed }: LiveBody, asked: readonly AskedQuestion[]): LiveBody {
  return { questions, signed: { ...signed, held: asked.map(({ bytes }) => bytes && answerHashOf(bytes)) } };
}
