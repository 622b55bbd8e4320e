/** The interface of an oracle. An oracle sees only correct replicas, keeps its own state and throws a `Violation`. */
import type {
  Bundle,
  Effect,
  EngineStatus,
  Input,
  Receipt,
  ReplicaId,
  Signed,
  SignedBody,
  StableCheckpoint,
} from "@narses/core";
import type { Answer, SimBlock, State } from "../engine/app.ts";
import type { WatchedDisk, WatchedEngine, WatchedLog } from "../node.ts";
import { Violation } from "../base/violation.ts";

export interface Watched {
  readonly id: ReplicaId;
  readonly name: string;
  /** The epoch in which the replica runs. A view alone does not tell it, because two epochs can have the same view. */
  readonly epoch?: number | undefined;
  readonly engine?: WatchedEngine | undefined;
}

export interface Oracle {
  readonly name: string;
  onInput?(replica: Watched, input: Input): void;
  /** Called for each effect of a replica, in the order of the effect list, before the effect is carried out. */
  onEffect?(replica: Watched, effect: Effect): void;
  onSigned?(replica: Watched, signed: Signed<SignedBody>): void;
  onExecuted?(replica: Watched, block: SimBlock, state?: State): void;
  /** Called when a replica starts, with the data that it recovered from its disk. */
  onStart?(replica: Watched, disk: WatchedDisk): void;
  /** Called when a replica has installed the state of a stable checkpoint. It continues executing from there. */
  onTransferred?(replica: Watched, stable: StableCheckpoint): void;
  /** Called after every turn. */
  onTurnEnd?(replica: Watched): void;
  /** Called only after some turns, because the status is expensive to compute. */
  onTurn?(replica: Watched, status: EngineStatus, disk: WatchedLog): void;
  onSubmitted?(bundle: Bundle): void;
  onAccepted?(bundle: Bundle, answer: Answer): void;
  /** Called for each receipt that has passed the verification of a production client. */
  onReceipt?(receipt: Receipt): void;
  /** Called for each trace line that starts with "#", such as a fault, a repair, a start or a stop. */
  onNote?(text: string, who: string | undefined): void;
  /** Called once at the end of the run, unless the run has already failed. */
  atEnd?(): void;
}

export const fail = (oracle: string, message: string): never => {
  throw new Violation("safety", oracle, message);
};

/** A primary's term lasts this many request timeouts in a cluster of up to ten replicas. The value mirrors `pbft`. */
export const TERM_TIMEOUTS = 10;
