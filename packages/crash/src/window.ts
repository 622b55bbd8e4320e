/**
 * Fits what a leader sends to the link of each follower. Heartbeats queue behind entries, and a follower hears nothing
 * while one message arrives. So only as much may be on its way as the follower acknowledges in half a request timeout.
 */
import { APPEND_BYTES_MAX, type SeqNum } from "@narses/core";
import { IN_FLIGHT_BYTES_MAX, IN_FLIGHT_BYTES_MIN } from "./limits.ts";
import type { CrashReplica } from "./state.ts";

/** A message fills at most this part of the window, so that the follower hears its leader often. */
const MESSAGES_PER_WINDOW = 4;

interface Sent {
  /** The last slot of the message. */
  readonly seq: SeqNum;
  readonly bytes: number;
  /** The bytes that were in flight when the message left, including its own. */
  readonly backlogBytes: number;
  readonly tick: number;
  readonly isRepeated: boolean;
}

export interface SendWindow {
  /** The messages with entries that the follower has not acknowledged, in ascending order. */
  inFlight: Sent[];
  windowBytes: number;
  /** The highest slot that was sent to the follower. */
  sentSeq: number;
}

export const newWindow = (): SendWindow => ({ inFlight: [], windowBytes: IN_FLIGHT_BYTES_MIN, sentSeq: 0 });

const bytesInFlight = ({ inFlight }: SendWindow): number => inFlight.reduce((sum, { bytes }) => sum + bytes, 0);

/** With a `batchDelayTicks` of 0, the leader holds nothing back. */
const isPaced = (r: CrashReplica): boolean => r.config.parameters.batchDelayTicks > 0;

const limitOf = (r: CrashReplica, peer: SendWindow): number => (isPaced(r) ? peer.windowBytes : IN_FLIGHT_BYTES_MAX);

export const hasRoom = (r: CrashReplica, peer: SendWindow, messagesMax: number): boolean =>
  peer.inFlight.length < messagesMax && bytesInFlight(peer) < limitOf(r, peer);

export const messageBytes = (r: CrashReplica, peer: SendWindow): number =>
  Math.min(APPEND_BYTES_MAX, limitOf(r, peer) / MESSAGES_PER_WINDOW);

export function noteSent({ tick }: CrashReplica, peer: SendWindow, seq: SeqNum, bytes: number): void {
  peer.inFlight.push({ seq, bytes, backlogBytes: bytesInFlight(peer) + bytes, tick, isRepeated: seq <= peer.sentSeq });
  peer.sentSeq = Math.max(peer.sentSeq, seq);
}

/** Drops the messages whose last slot the follower holds, and adjusts the window to the time that the first took. */
export function noteAcknowledged(r: CrashReplica, peer: SendWindow, isHeld: (seq: SeqNum) => boolean): void {
  const sent = peer.inFlight.find(({ seq }) => isHeld(seq));
  if (sent === undefined) return;
  peer.inFlight = peer.inFlight.filter(({ seq }) => !isHeld(seq));
  // The answer may be to an earlier copy, which would make the link look fast (Karn's rule).
  if (sent.isRepeated) return;
  const allowedTicks = r.config.parameters.requestTimeoutTicks / 2;
  const tookTicks = Math.max(1, r.tick - sent.tick);
  const fitting = (sent.backlogBytes * allowedTicks) / tookTicks;
  // A prompt answer to a small message does not show that the link is narrow.
  const floor = tookTicks <= allowedTicks ? peer.windowBytes : IN_FLIGHT_BYTES_MIN;
  peer.windowBytes = Math.min(IN_FLIGHT_BYTES_MAX, Math.max(floor, fitting));
}

/** Returns the size of a batch that suits the fastest `quorum`, of which the leader is one member. */
export function batchBytes(
  r: CrashReplica,
  peers: Iterable<SendWindow & { readonly connected: boolean }>,
  quorum: number,
): number {
  const windows = [...peers].map(({ connected, windowBytes }) => (connected ? windowBytes : IN_FLIGHT_BYTES_MIN));
  const window = windows.sort((a, b) => b - a)[quorum - 2] ?? IN_FLIGHT_BYTES_MAX;
  return isPaced(r) && window < IN_FLIGHT_BYTES_MAX ? window / MESSAGES_PER_WINDOW : Infinity;
}
