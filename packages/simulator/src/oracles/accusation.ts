/**
 * Checks that only faulty replicas are accused. No correct primary may be accused of equivocation or of an invalid
 * proposal. While all replicas and clients are correct, no message may be rejected as misbehaviour.
 */
import { replicaId, verdict, type ReplicaId, type ViewChangeCode } from "@narses/core";
import type { EpochBook } from "../epochs/book.ts";
import { fail, type Oracle } from "./oracle.ts";

export interface AccusationOptions {
  readonly book: EpochBook;
  /** True if no replica is faulty and no client misbehaves. */
  readonly allCorrect: boolean;
  readonly isCorrect: (id: ReplicaId, epoch: number) => boolean;
}

/** These codes accuse the primary of the view before of more than slowness. */
const ACCUSING: ReadonlySet<ViewChangeCode | undefined> = new Set([
  "PRIMARY_EQUIVOCATED",
  "PRIMARY_MISBEHAVED",
  "BATCH_INVALID",
  "NEW_VIEW_INVALID",
]);

export function accusationOracle({ book, allCorrect, isCorrect }: AccusationOptions): Oracle {
  return {
    name: "accusation",
    onEffect: (replica, effect) => {
      if (effect.type === "view-left" && ACCUSING.has(effect.code)) {
        const { number, quorums } = book.ofNode(replica.epoch);
        const accused = replicaId((effect.view - 1) % quorums.n);
        if (isCorrect(accused, number))
          fail(
            "accusation",
            `${replica.name} moves to view ${effect.view} and blames the correct replica r${accused}: ${effect.reason}`,
          );
      }
      if (allCorrect && effect.type === "rejected" && verdict(effect.rejection) === "misbehaviour") {
        fail(
          "accusation",
          `${replica.name} accuses the correct replica r${effect.from} of misbehaviour in its ` +
            `${effect.message}: ${effect.rejection.code} (${effect.rejection.detail})`,
        );
      }
    },
  };
}
