/** Simulates the time limit of operations, and the files that a host keeps for it. */
import type { StateMachine } from "@narses/core";
import type { ClusterChange } from "@narses/client";
import type { ReplicaParts } from "@narses/runtime";
import type { ReplicaNode } from "../replica/replica-node.ts";

/** The operation that exceeds the time limit on the slow replicas. */
export const SLOW_OPERATION = "slow";

export class TimeLimit {
  /** Decides whether the slow operation exceeds the limit on a node now. */
  isSlow: (node: ReplicaNode) => boolean = () => false;
  /** The slot of the slow operation, once a replica has begun it. */
  seq: number | undefined;
  hasInterrupted = false;
  /** The decisions that any replica has accepted. */
  accepted: readonly ClusterChange[] = [];

  /** Returns the parts for a new instance. Virtual time stands still in `apply`, so an overrun ends when it returns. */
  partsFor(node: ReplicaNode, app: StateMachine): Pick<ReplicaParts, "app" | "supervision"> {
    // A dead process may still run to the end of its turn, but a crash gives the disk new objects.
    const { executing, besideMarker } = node.disk;
    let overruns = 0;
    return {
      app: {
        ...app,
        apply: (operation, context) => {
          if (operation === SLOW_OPERATION) {
            this.seq ??= context.seq;
            if (this.isSlow(node)) overruns++;
          }
          return app.apply(operation, context);
        },
      },
      supervision: {
        limitMs: 30_000,
        within: (run) => {
          const before = overruns;
          const value = run();
          if (overruns === before) return { value };
          this.hasInterrupted = true;
          return undefined;
        },
        earlier: executing.attempt,
        note: (attempt) => void (executing.attempt = attempt),
        finished: { seq: executing.finished ?? 0, isComplete: executing.finished !== undefined },
        noteFinished: (seq) => void (executing.finished = seq),
        pledge: besideMarker.pledge,
        storePledge: (pledge) => void (besideMarker.pledge = pledge),
        decisions: besideMarker.decisions,
        store: (decisions) => {
          besideMarker.decisions = decisions;
          this.accepted = decisions;
        },
      },
    };
  }
}
