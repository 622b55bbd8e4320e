/** Detects a PBFT replica that cannot vote, because the cluster has moved above the window of its last checkpoint. */
import type { Listener } from "./silent-peers.ts";

export const isPastWindow = ({ name, executedSeq, highWatermark }: Listener["engine"], behind: number): boolean =>
  name === "pbft" && executedSeq + behind > highWatermark;
