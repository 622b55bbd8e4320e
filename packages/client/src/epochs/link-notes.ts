/** Lets a program keep what it has verified for its later processes. Without notes, each process verifies anew. */
import type { Digest } from "@narses/core";
import type { EpochStart } from "@narses/membership";
import { grow, REMEMBERED_VARIANTS_MAX, useNotebook, type ProvenEpoch } from "./proven-epochs.ts";

/** A process renews its notes once it has verified this many links that they lack. */
const UNNOTED_LINKS_MAX = 32;
/** A large configuration costs more to verify, so a link counts once more for each of this many characters. */
const CONFIG_LENGTH_PER_LINK = 16 << 10;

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

/** Attaches the notes to a chain that consists of its first epoch. */
function readNotes(first: ProvenEpoch, notes: LinkNotes): void {
  const { chain } = first;
  chain.unnoted = 0;
  let previous = first;
  for (const { digests, start, config } of notes.read(chain.first.clusterId)) {
    const next: ProvenEpoch = { chain, previous, config, start, links: [] };
    previous.noted = { digests, next };
    grow(chain, config.length);
    previous = next;
  }
}

function writeNotes(last: ProvenEpoch, notes: LinkNotes): void {
  let before = last;
  while (before.previous !== undefined) before = before.previous;
  const epochs: NotedEpoch[] = [];
  for (;;) {
    const { links, noted } = before;
    const next: ProvenEpoch | undefined = links.at(-1)?.next ?? noted?.next;
    if (next === undefined) break;
    const digests = new Set([
      ...links.filter((link) => link.next === next).map(({ text }) => notes.digestOf(text)),
      ...(noted?.next === next ? noted.digests : []),
    ]);
    epochs.push({ digests: [...digests].slice(0, REMEMBERED_VARIANTS_MAX), start: next.start, config: next.config });
    before = next;
  }
  last.chain.unnoted = 0;
  notes.write(last.chain.first.clusterId, epochs);
}

function recall(before: ProvenEpoch, text: string, notes: LinkNotes): ProvenEpoch | undefined {
  if (before.previous === undefined && before.chain.unnoted === undefined) readNotes(before, notes);
  return before.noted?.digests.includes(notes.digestOf(text)) === true ? before.noted.next : undefined;
}

function noteLater(proven: ProvenEpoch, notes: LinkNotes): void {
  const { chain } = proven;
  if (chain.unnoted === undefined) return;
  const isDue = chain.unnoted >= UNNOTED_LINKS_MAX;
  chain.unnoted += 1 + Math.floor(proven.config.length / CONFIG_LENGTH_PER_LINK);
  // The caller is likely in the middle of a list, and the notes should cover all of it.
  if (!isDue && chain.unnoted >= UNNOTED_LINKS_MAX) queueMicrotask(() => writeNotes(proven, notes));
}

export function useLinkNotes(notes: LinkNotes | undefined): void {
  useNotebook(
    notes && {
      recall: (before, text) => recall(before, text, notes),
      onVerified: (before) => noteLater(before, notes),
    },
  );
}
