/** The flags that the snapshot commands share. */
import type { ClientFlags } from "../options.ts";

export interface SnapshotFlags extends ClientFlags {
  readonly keep?: number;
  readonly fromReplica?: number;
  readonly home?: string;
  readonly newCluster?: string;
  readonly reason?: string;
  readonly replicas?: number;
  readonly host?: readonly string[];
  readonly port?: number;
  readonly member?: readonly string[];
}
