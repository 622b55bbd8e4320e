/** Handles the certificates that the primary relays in linear mode (see collector.ts). They prove themselves. */
import type { PeerMessage, Rejection, ReplicaId } from "@narses/core";
import { rejection } from "@narses/core";
import { checkCommitted, checkPrepared } from "../state/certificate.ts";
import { isLinear } from "./collector.ts";
import { slotAt, touch } from "../state/slots.ts";
import { decidedSeq, lowWatermark, reject, type Replica, storeLimit } from "../state/state.ts";
import { decide } from "../normal-case/vote.ts";

type Relay = Extract<PeerMessage, { type: "prepared" | "committed" }>;

/** Returns whether the certificate cannot advance its slot. */
function isSettled(r: Replica, message: Relay): boolean {
  if (message.type === "committed") {
    const { seq } = message.certificate;
    return seq <= decidedSeq(r) || r.slots.get(seq)?.committed !== undefined;
  }
  const { view, seq } = message.certificate.prePrepare.body;
  if (view !== r.view) return true;
  const slot = r.slots.get(seq);
  return seq <= lowWatermark(r) || [slot?.prepared, slot?.relayed].some((held) => held?.prePrepare.body.view === view);
}

/** A certificate that passes settles its phase, so no sender can make this replica verify the same phase again. */
export function screenRelay(r: Replica, message: Relay): Rejection | undefined {
  if (!isLinear(r)) return rejection("UNSOLICITED", "this cluster is not in linear mode");
  const { seq } = message.type === "prepared" ? message.certificate.prePrepare.body : message.certificate;
  if (seq > storeLimit(r)) return rejection("SEQ_ABOVE_WINDOW", `seq ${seq} is beyond the limit ${storeLimit(r)}`);
  if (isSettled(r, message)) return rejection("DUPLICATE", `the certificate for seq ${seq} is not needed here`);
  const problem =
    message.type === "prepared"
      ? checkPrepared(r.config, message.certificate)
      : checkCommitted(r.config, message.certificate);
  return problem === undefined ? undefined : rejection("CERTIFICATE_INVALID", problem);
}

export function onRelay(r: Replica, from: ReplicaId, message: Relay): void {
  const refusal = screenRelay(r, message);
  if (refusal?.code === "DUPLICATE") return;
  if (refusal !== undefined) return reject(r, from, message.type, refusal.code, refusal.detail);
  if (message.type === "committed") {
    decide(r, slotAt(r, message.certificate.seq), message.certificate);
    return;
  }
  const { seq } = message.certificate.prePrepare.body;
  // The certificate may arrive before the proposal's payload, so the slot keeps it.
  const slot = slotAt(r, seq);
  slot.relayed = message.certificate;
  touch(r, slot);
}
