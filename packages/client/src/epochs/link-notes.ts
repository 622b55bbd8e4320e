/** Lets a program keep what it has verified for its later processes. Without notes, each process verifies anew. */
import type { Digest } from "@narses/core";
import type { EpochStart } from "@narses/membership/internal";

/** An epoch that verified links have proven. A cluster's notes list them in order, from its second epoch on. */
export interface NotedEpoch {
  /** The digests of the links that lead here from the epoch before. */
  readonly digests: readonly string[];
  readonly start: EpochStart;
  /** The configuration as JSON. */
  readonly config: string;
}

/** Notes are trusted like the program's own memory, so nobody else may be able to write them. No method throws. */
export interface LinkNotes {
  /** Returns a collision-resistant hash of a link in base64. */
  digestOf(link: string): string;
  /** Returns what `write` got for this cluster, or nothing. */
  read(clusterId: Digest): readonly NotedEpoch[];
  write(clusterId: Digest, epochs: readonly NotedEpoch[]): void;
}

let installed: LinkNotes | undefined;

export function useLinkNotes(notes: LinkNotes | undefined): void {
  installed = notes;
}

export const linkNotes = (): LinkNotes | undefined => installed;
