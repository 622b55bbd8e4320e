/** Reads the body of `POST /query/live`, and finds out who is asking. */
import { LIVE_STREAM_QUESTIONS_MAX, liveSigningInput, type LiveRequest } from "@narses/client";
import { fromHex } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { HttpError, invalidRequest } from "./http-error.ts";

/** A signed request for live answers is accepted while its time is this close to the gateway's. Others get the status 401. */
const LIVE_SIGNATURE_MS_MAX = 600_000;

interface Body {
  readonly questions: readonly unknown[];
  readonly signed: unknown;
}

export function liveBodyOf(body: unknown): Body {
  const { questions, signed, ...others } = (typeof body === "object" ? { ...body } : {}) as Record<string, unknown>;
  if (!Array.isArray(questions) || questions.length === 0 || questions.length > LIVE_STREAM_QUESTIONS_MAX)
    throw invalidRequest(
      `the body must be {"questions": [...]}, with 1 to ${LIVE_STREAM_QUESTIONS_MAX} questions`,
      "questions",
    );
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw invalidRequest("the body may have only the fields questions and signed", unknown);
  return { questions, signed };
}

export function encodedQuestion(question: unknown): Uint8Array {
  try {
    return new Uint8Array(encodePayload(question));
  } catch (error) {
    throw invalidRequest(`a question cannot be encoded: ${(error as Error).message}`, "questions");
  }
}

function isValid(publicKey: unknown, signature: unknown, input: () => Uint8Array): boolean {
  try {
    return verifyingKey(fromHex(publicKey as string)).verify(input(), fromHex(signature as string));
  } catch {
    return false; // One of the fields is malformed.
  }
}

export function verifiedRequest({ questions, signed }: Body, ownId: string): LiveRequest {
  const { clusterId, time, publicKey, signature } = (signed ?? {}) as Record<string, unknown>;
  if (typeof time !== "number" || !questions.every((text) => typeof text === "string"))
    throw invalidRequest("a signed request needs its time, and encoded questions in base64", "signed");
  if (clusterId !== ownId)
    throw new HttpError(409, "CONFIG_INVALID", `this gateway now serves cluster ${ownId}; connect again`, "signed");
  if (!isValid(publicKey, signature, () => liveSigningInput({ clusterId, time, questions })))
    throw new HttpError(
      401,
      "REQUEST_INVALID",
      "the signature does not belong to this key and these questions",
      "signed",
    );
  if (Math.abs(Date.now() - time) > LIVE_SIGNATURE_MS_MAX) {
    const problem = `the time of the request is over ${LIVE_SIGNATURE_MS_MAX / 60_000} minutes from the gateway's`;
    throw new HttpError(401, "REQUEST_INVALID", `${problem}; correct the clock of this device`, "signed");
  }
  const payloads = questions.map((text) => new Uint8Array(Buffer.from(text, "base64")));
  return { questions: payloads, publicKey: fromHex(publicKey as string), isForwarded: true };
}

/** Returns the key of a proof from `keyProofs`. @throws HttpError if the proof is wrong or too old. */
export function provenKey(proof: string, clusterId: string): Uint8Array {
  const [, publicKey, time, signature] = proof.split(".");
  const signed = { clusterId, time: Number(time), publicKey, signature };
  return verifiedRequest({ questions: [], signed }, clusterId).publicKey;
}

/** Returns the hashes of the answers that the caller already has, by the index of their questions. */
export function heldIn({ signed }: Body): readonly unknown[] {
  const { held } = (signed ?? {}) as Record<string, unknown>;
  return Array.isArray(held) ? held.slice(0, LIVE_STREAM_QUESTIONS_MAX) : [];
}
