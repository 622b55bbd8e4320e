/** Detects peers that keep their connection but send nothing. */
import type { EngineStatus, ReplicaId } from "@narses/core";
import { PEER_SILENT_MS } from "../limits.ts";
import { seconds } from "../base/words.ts";

/** The replica that listens to its peers. */
export interface Listener {
  readonly replica: ReplicaId;
  readonly engine: EngineStatus & { readonly name: string };
  readonly uptimeMs: number;
}

interface Peer {
  readonly replica: number;
  readonly connected: boolean;
  readonly silentMs: number | null;
}

/**
 * Returns true if a connected peer has been silent for too long. Even an idle peer sends something every second, or once
 * per round if it is a backup in a large cluster. With Raft and Multi-Paxos, followers do not talk to each other, so
 * only links to and from the leader count.
 */
export const isSilent = (
  { replica: self, engine: { name, primary, statusRoundMs = 0 }, uptimeMs }: Listener,
  { replica, connected, silentMs }: Peer,
): boolean =>
  connected &&
  (silentMs ?? uptimeMs) > PEER_SILENT_MS + (replica === primary ? 0 : statusRoundMs) &&
  (name === "pbft" || primary === self || primary === replica);

/** Describes a silent peer. The text follows a subject such as "replica 3". */
export const silenceText = ({ uptimeMs }: Listener, { silentMs }: Peer): string =>
  `has been silent for ${seconds(silentMs ?? uptimeMs)}, so it may be hung or frozen`;
