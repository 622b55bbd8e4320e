/** Counts frames by type and by sender. The clusters in memory and the real processes count in the same way. */
import type { AnyProtocol, StateMessage } from "@narses/core";

export interface Volume {
  messages: number;
  bytes: number;
}

/** What one or more replicas sent to other replicas, by message type. */
export type Traffic = Record<string, Volume>;

/** Names a message's type. A vote frame is named after its votes, or `mixed` if it has both kinds. */
export function typeOf(message: AnyProtocol["message"] | StateMessage): string {
  if (message.type !== "votes") return message.type;
  const [phase = "prepare", other] = new Set(message.signed.body.votes.map((vote) => vote.phase));
  return other === undefined ? phase : "mixed";
}

export function addTo(traffic: Traffic, type: string, { messages, bytes }: Volume): void {
  const volume = (traffic[type] ??= { messages: 0, bytes: 0 });
  volume.messages += messages;
  volume.bytes += bytes;
}

export const volumeOf = (traffic: Traffic): Volume =>
  Object.values(traffic).reduce(
    (sum, { messages, bytes }) => ({ messages: sum.messages + messages, bytes: sum.bytes + bytes }),
    { messages: 0, bytes: 0 },
  );

export function merged(all: readonly Traffic[]): Traffic {
  const sum: Traffic = {};
  for (const [type, volume] of all.flatMap((traffic) => Object.entries(traffic))) addTo(sum, type, volume);
  return sum;
}

/** Returns the bytes of the replica that sent the most. */
export const busiestBytesOf = (byReplica: readonly Traffic[]): number =>
  Math.max(...byReplica.map((traffic) => volumeOf(traffic).bytes));
