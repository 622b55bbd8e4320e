/**
 * Finds out whether the last known epoch has ended.
 *
 * One replica can prove that it has, because a link carries the signatures of a quorum. No single replica can prove
 * that it has not: the replica may be behind, or Byzantine. Only a quorum can. A correct replica stops answering
 * "there is no link" before it signs the end of its epoch, and any two quorums share a correct replica.
 */
import { unawaited, type ClientTransport, type ReplicaId } from "@narses/core";
import { systemTimers, type Timers } from "../support/timers.ts";
import type { Epochs } from "./epochs.ts";
import { pollEpochs } from "./poll-epochs.ts";

/** The options for asking replicas about later epochs. */
export interface AskingOptions {
  /** The system's timers by default. */
  readonly timers?: Pick<Timers, "set" | "clear">;
  /** Called once for each replica that knows no later epoch. */
  readonly onNone?: (replica: ReplicaId) => void;
  /** Keeps asking even when a quorum confirms the epoch. A joining replica waits for its epoch in this way. */
  readonly untilLater?: boolean;
}

/**
 * Asks the members of the last known epoch for later epochs, and adds those that verify to `epochs`.
 * The transport must be new, and is stopped before this returns.
 *
 * @returns true if a later epoch is known now. False means that a quorum confirmed the last known epoch, or that the
 * signal was aborted first.
 * @example
 * const epochs = new Epochs(cluster);
 * const dial = () => createClientTransport({ cluster: epochs.file, clusterId: epochs.clusterId });
 * while (await followByAsking(epochs, dial(), signal)) console.log(`epoch ${epochs.current.cluster.epoch}`);
 */
export async function followByAsking(
  epochs: Epochs,
  transport: ClientTransport,
  signal: AbortSignal,
  { timers = systemTimers, onNone, untilLater = false }: AskingOptions = {},
): Promise<boolean> {
  const { cluster, codec, quorums } = epochs.current;
  const after = cluster.epoch;
  const confirming = new Set<ReplicaId>();
  const knowsLater = (): boolean => epochs.current.cluster.epoch > after;

  function onAnswer(from: ReplicaId, links: readonly Uint8Array[]): boolean {
    try {
      epochs.follow(links, after);
    } catch {
      // The link is forged, or a newer program wrote it. The links before it were verified and still count.
    }
    if (knowsLater()) return true;
    if (links.length > 0 || confirming.has(from)) return false;
    confirming.add(from);
    unawaited(onNone?.(from));
    return !untilLater && confirming.size >= quorums.strong;
  }

  await pollEpochs({ transport, codec, after, timers, signal, onAnswer });
  return knowsLater();
}
