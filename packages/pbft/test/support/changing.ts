/** Steps that the tests of the view change share. */
import { type Effect, type PeerMessage, type PreparedCertificate, rejection } from "@narses/core";
import { batchOf, type Bench, preparedOf } from "./helpers.ts";

/** Returns a valid certificate of a cluster of four for the batch of this name. */
export const certified = (v: number, seq: number, name = "a"): PreparedCertificate =>
  preparedOf(v, seq, batchOf(name).digest, [0, 1, 2, 3].filter((id) => id !== v % 4).slice(0, 2));

/** Lets the primary send a forged frame, so that the replica leaves its view at once. */
export const leave = (b: Bench): readonly Effect[] =>
  b.step({ type: "misbehaviour", replica: b.status().primary, rejection: rejection("SIGNATURE_INVALID", "forged") });

export const sent = (effects: readonly Effect[]): readonly PeerMessage[] =>
  effects.flatMap((e) => (e.type === "send" ? [e.message] : []));
