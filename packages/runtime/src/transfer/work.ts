/** Tracks a piece of the plan that several donors may be asked for, so that each of its items counts once. */
import type { ReplicaId } from "@narses/core";
import type { FetchPiece, PageId } from "@narses/storage/portable";

export interface Work {
  /** The donor that was asked first. */
  readonly owner: ReplicaId;
  /** The nodes or pages that have neither arrived nor returned to the plan. */
  readonly open: Set<PageId>;
  /** The tick at which a donor was last asked for some of them. */
  askedTick: number;
}

export function itemsOf(piece: FetchPiece | undefined): readonly PageId[] {
  if (piece === undefined) return [];
  return piece.kind === "pages" ? (piece.subpages ?? piece.indexes) : piece.indexes;
}

export const workOf = (piece: FetchPiece | undefined, owner: ReplicaId): Work => ({
  owner,
  open: new Set(itemsOf(piece)),
  askedTick: 0,
});

/** Returns the piece with only the items that `keeps` accepts. */
export function narrowed<Piece extends FetchPiece>(piece: Piece, keeps: (item: PageId) => boolean): Piece {
  const kept = itemsOf(piece).map(keeps);
  const subpages = piece.kind === "pages" ? piece.subpages?.filter((_, i) => kept[i]) : undefined;
  return { ...piece, indexes: piece.indexes.filter((_, i) => kept[i]), ...(subpages !== undefined && { subpages }) };
}
