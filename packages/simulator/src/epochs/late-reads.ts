/**
 * Checks that a correct replica answers no fast read once it has executed the last slot of its epoch. A client returns
 * a stale value only if a whole quorum answers that late, and hardly any run gets that far. So each answer is checked.
 */
import { decodePayload, type Codec } from "@narses/wire";
import { Violation } from "../base/violation.ts";
import type { EpochBook } from "./book.ts";

/** Returns the violation if a frame that the replica `name` sends to a client is such an answer. */
export function lateReadIn(frame: Uint8Array, name: string, codec: Codec, book: EpochBook): Violation | undefined {
  const message = codec.decodeToClient(frame);
  if (!message.ok || message.value.type !== "call-result" || !message.value.ok) return undefined;
  const answer = decodePayload(message.value.value);
  if (!answer.ok) return undefined;
  const { epoch, seq, since } = Object(answer.value) as { readonly [Field in "epoch" | "seq" | "since"]?: number };
  if (epoch === undefined || seq === undefined || since === undefined) return undefined;
  if (seq < (book.endOf(epoch) ?? Infinity)) return undefined;
  return new Violation("safety", "epochs", `${name} answers a fast read after slot ${seq}, which ends epoch ${epoch}`);
}
