/** The in-memory state of a replica instance for one epoch. All of it is lost when the instance ends. */
import type { OrderingEngine, ReplicaId, TransportHandlers } from "@narses/core";
import type { RunningCore } from "@narses/runtime";
import type { LogWatch } from "../disks/log-watch.ts";
import type { ProcessBackend } from "../disks/process-stores.ts";
import type { Head } from "../node.ts";
import type { Process } from "../base/process.ts";

export interface InstanceState {
  /** The epoch in which the instance runs. */
  readonly epoch: number;
  readonly process: Process;
  readonly backend: ProcessBackend;
  handlers: TransportHandlers | undefined;
  engine: OrderingEngine | undefined;
  core: RunningCore | undefined;
  /** The vote log, with a view of its live records. */
  log: LogWatch | undefined;
  head: Head | undefined;
  /** The sends of the current turn. They happen together when the turn ends. */
  outgoing: (() => void)[];
  readonly connected: Set<ReplicaId>;
  /** The number of disk operations and sends that remain before an armed crash. */
  stepsUntilCrash: number;
  /** True if a disk operation has failed. */
  diskFailed: boolean;
  /** True if this instance created the link to the next epoch, instead of learning it from a peer. */
  madeLink: boolean;
  /** One function for each open connection of a real client. It notifies the client that the instance is gone. */
  readonly closeCallbacks: Set<() => void>;
}

export const newInstanceState = (epoch: number, process: Process, backend: ProcessBackend): InstanceState => ({
  epoch,
  process,
  backend,
  handlers: undefined,
  engine: undefined,
  core: undefined,
  log: undefined,
  head: undefined,
  outgoing: [],
  connected: new Set(),
  stepsUntilCrash: 0,
  diskFailed: false,
  madeLink: false,
  closeCallbacks: new Set(),
});
