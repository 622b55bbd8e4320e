/** Describes damage on a replica's disk. The host finds and repairs the damage, and the runtime reports it. */
import type { BackfillStatus } from "../transfer/backfill.ts";
import type { IntegrityStatus } from "../base/stores.ts";

interface Holdings {
  readonly backfill: BackfillStatus | null;
  readonly peers: readonly { readonly replica: number }[];
}

/** Returns the obstacle to a repair if every other replica has answered that it lacks the next missing block. */
export function blockNobodyHas({ backfill, peers }: Holdings): string | undefined {
  if (backfill === null || !peers.every(({ replica }) => backfill.lackedBy.some((id) => id === replica)))
    return undefined;
  return (
    `no other replica has block ${backfill.nextSeq}. Ordering and execution do not need it. ` +
    "If you keep an archive, that is now the only source of the block"
  );
}

export function damageFindings({ damage }: IntegrityStatus): readonly string[] {
  if (damage === undefined || damage.repaired) return [];
  return damage.obstacle === undefined
    ? [`its peers, to repair damage on its disk: ${damage.what}`]
    : [`an operator, because it cannot repair damage on its disk: ${damage.what}; ${damage.obstacle}`];
}
