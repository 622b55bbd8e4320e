/** Describes damage on a replica's disk. The host finds and repairs the damage, and the runtime reports it. */
import type { BackfillStatus } from "../transfer/backfill.ts";

/** The latest damage that a replica has found on its disk since its process started. */
export interface DamageStatus {
  /** What is damaged: a file, a block or a page. */
  readonly what: string;
  /** When the damage was found, in Unix milliseconds. */
  readonly foundMs: number;
  /** True once the replica has everything again that it had lost. */
  readonly repaired: boolean;
  /** Why the replica cannot repair the damage by itself, and what to do. Absent if it can. */
  readonly obstacle?: string;
}

/** What a replica knows about the health of its files. */
export interface IntegrityStatus {
  /** Absent if no damage was found since the process started. */
  readonly damage?: DamageStatus;
  /** When the replica last finished reading all of its state and blocks, in Unix milliseconds. Absent before that. */
  readonly scrubbedMs?: number;
}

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
