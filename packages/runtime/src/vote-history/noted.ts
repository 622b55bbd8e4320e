/**
 * The two places outside the vote log in which a replica notes its last view: the superblock of its data directory, and
 * the vote marker beside its key.
 *
 * An epoch may use more than `VIEWS_PER_EPOCH` views, so two epochs can have the same view. A noted view therefore
 * comes with its epoch, and is translated into the current epoch before it is compared with anything.
 */
import { view as toView, type NarsesError, type View } from "@narses/core";
import type { DataDirectory } from "@narses/storage";

export interface NotedView {
  /** The last view that was left or entered, or undefined if that is unknown. */
  readonly view: View | undefined;
  /** The epoch of that view. If it is absent, the view is taken to be in the epoch whose range of views has it. */
  readonly epoch?: number | undefined;
}

/** The contents of the vote marker. If the marker itself is an old copy, the true view may be later. */
export interface Mark extends NotedView {
  readonly path: string;
  /** The number of starts on the data directory. Only crash-fault clusters record it. */
  readonly starts?: number | undefined;
  /** Present if the marker is damaged. The next write repairs it. */
  readonly damage?: NarsesError;
}

/** What a write puts into the vote marker. */
export type Marking = Pick<Mark, "epoch" | "starts"> & { readonly view: View };

/** The superblock of a data directory. Every change is durable on return. */
export type VoteRecord = Pick<
  DataDirectory,
  | "initialized"
  | "instance"
  | "votesLost"
  | "view"
  | "epoch"
  | "markInitialized"
  | "markVotesLost"
  | "noteView"
  | "noteEpoch"
  | "beginEpoch"
>;

/** The epoch in which the replica runs. */
export interface CurrentEpoch {
  readonly epoch: number;
  readonly firstView: View;
}

export interface OpenedEpoch extends CurrentEpoch {
  /** The lowest view that a later epoch may have too. */
  readonly sharedFrom: number;
}

/** Returns the noted view as the current epoch sees it. Every view of an earlier epoch lies below the first view. */
export function viewIn({ epoch, firstView }: CurrentEpoch, noted: NotedView | undefined): View | undefined {
  if (noted?.view === undefined) return undefined;
  return (noted.epoch ?? epoch) < epoch ? toView(Math.min(noted.view, firstView - 1)) : noted.view;
}

/** Returns whether the note is from a later epoch, to which the replica has lost its link. */
export const isAhead = ({ epoch }: CurrentEpoch, noted: NotedView | undefined): boolean =>
  (noted?.epoch ?? epoch) > epoch;

/**
 * Returns whether this key has sent nothing in the current epoch. That is so if the superblock and the marker record
 * only views of earlier epochs, whose lost votes no longer matter. The marker alone suffices if a loss has left the
 * superblock without a view.
 */
export function isNewEpoch(current: CurrentEpoch, superblock: NotedView, mark: NotedView | undefined): boolean {
  const views = [viewIn(current, superblock), viewIn(current, mark)].filter((view) => view !== undefined);
  return views.length > 0 && views.every((view) => view < current.firstView);
}
