/**
 * Remembers what links have proven, so that a process verifies each link once.
 *
 * The memory only answers what a verification would answer: the exact text of a link, after the same epoch of the same
 * cluster, proves the same next epoch. It never offers a link that the caller has not shown. It holds its own copy of
 * everything that a verification reads, and gives out only copies, so no caller can change another one's verdict.
 */
import type { ClusterConfig, Digest, Epoch } from "@narses/core";
import type { EpochStart } from "@narses/membership/internal";
import { createMembership, type Membership } from "../cluster/membership.ts";
import { toBase64 } from "../support/base64.ts";
import { bytesOfLink, checkLink } from "./check-link.ts";
import { linkNotes, type LinkNotes, type NotedEpoch } from "./link-notes.ts";

/** A process remembers this many characters of links and configurations, apart from those of its last cluster. */
const REMEMBERED_LINKS_LENGTH_MAX = 64 << 20;
/** A process forgets the links of a cluster when they and their configurations have more characters than this. */
const REMEMBERED_CHAIN_LENGTH_MAX = 1 << 30;
/** Replicas may put different signatures into their links. A process remembers this many links for each epoch. */
const REMEMBERED_VARIANTS_MAX = 16;
/** A process renews its notes once it has verified this many links that they lack. */
const UNNOTED_LINKS_MAX = 32;

/** The links of a cluster file, and its epochs from the first one on. */
interface ProvenFile {
  readonly links: string[];
  readonly epochs: readonly ProvenEpoch[];
}

interface Chain {
  readonly first: { readonly clusterId: Digest; readonly cluster: { readonly epoch: Epoch } };
  /** The characters that all remembered epochs and links of the cluster take. */
  length: number;
  /** The number of verified links that the notes lack. It is undefined until the notes have been read. */
  unnoted?: number;
  /** A program usually passes the same file with every receipt. */
  lastFile?: ProvenFile;
}

/** An epoch that the cluster id or a verified link has fixed. */
export interface ProvenEpoch {
  readonly chain: Chain;
  readonly previous: ProvenEpoch | undefined;
  /** The configuration as JSON, which nobody can modify. It lacks the genesis. */
  readonly config: string;
  readonly start: EpochStart;
  /** The verified links that end this epoch. */
  readonly links: ProvenLink[];
  /** The links that an earlier process has verified. */
  noted?: { readonly digests: readonly string[]; readonly next: ProvenEpoch };
}

export interface ProvenLink {
  /** The link in base64. */
  readonly text: string;
  readonly next: ProvenEpoch;
}

/** The first epoch of each remembered cluster. The one that was used last comes last. */
const firstEpochs = new Map<Digest, ProvenEpoch>();
let totalLength = 0;

const isRemembered = (chain: Chain): boolean => firstEpochs.get(chain.first.clusterId)?.chain === chain;

function forget(chain: Chain): void {
  firstEpochs.delete(chain.first.clusterId);
  totalLength -= chain.length;
}

/** An `Epochs` keeps its own epochs when their chain is forgotten. */
function grow(chain: Chain, length: number): void {
  chain.length += length;
  if (!isRemembered(chain)) return;
  totalLength += length;
  if (chain.length > REMEMBERED_CHAIN_LENGTH_MAX) return forget(chain);
  for (const { chain: oldest } of firstEpochs.values()) {
    if (totalLength - chain.length <= REMEMBERED_LINKS_LENGTH_MAX) return;
    if (oldest !== chain) forget(oldest);
  }
}

/** Returns the epoch with which every chain of this cluster begins. `first` must not have been modified. */
export function provenFirst({ clusterId, cluster, start }: Membership): ProvenEpoch {
  const known = firstEpochs.get(clusterId);
  if (known !== undefined) {
    firstEpochs.delete(clusterId);
    firstEpochs.set(clusterId, known);
    return known;
  }
  const chain: Chain = { first: { clusterId, cluster: { epoch: cluster.epoch } }, length: 0 };
  const config = JSON.stringify({ ...cluster, genesis: null });
  const proven: ProvenEpoch = { chain, previous: undefined, config, start: { ...start }, links: [] };
  firstEpochs.set(clusterId, proven);
  grow(chain, config.length);
  return proven;
}

/** Returns a copy of the epoch's configuration. */
export const configOf = ({ config }: ProvenEpoch, genesis: unknown): ClusterConfig => ({
  ...(JSON.parse(config) as ClusterConfig),
  genesis,
});

/** Returns a copy of the epoch's start. */
export const startOf = ({ start }: ProvenEpoch): EpochStart => ({
  ...start,
  ...(start.header !== undefined && { header: { ...start.header } }),
});

/** Returns a membership that no caller has seen. */
function verifierOf(proven: ProvenEpoch, end?: EpochStart): Membership {
  const { chain, previous, start } = proven;
  const before = previous && ((): Membership => verifierOf(previous, start));
  return createMembership(configOf(proven, null), { first: chain.first, start, end, previous: before });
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

function fromNotes(before: ProvenEpoch, text: string): ProvenEpoch | undefined {
  const notes = linkNotes();
  if (notes === undefined) return undefined;
  if (before.previous === undefined && before.chain.unnoted === undefined) readNotes(before, notes);
  return before.noted?.digests.includes(notes.digestOf(text)) === true ? before.noted.next : undefined;
}

function noteLater(proven: ProvenEpoch): void {
  const notes = linkNotes();
  const { chain } = proven;
  if (notes === undefined || chain.unnoted === undefined) return;
  chain.unnoted++;
  // The caller is likely in the middle of a list, and the notes should cover all of it.
  if (chain.unnoted === UNNOTED_LINKS_MAX) queueMicrotask(() => writeNotes(proven, notes));
}

function verify(before: ProvenEpoch, link: Uint8Array): ProvenEpoch {
  const { start, next } = checkLink(link, verifierOf(before));
  const { chain, links, noted } = before;
  const config = JSON.stringify(next.config);
  noteLater(before);
  // Links that differ only in their signers lead to one epoch, so the links after them are not verified again.
  const same = [...links, ...(noted === undefined ? [] : [noted])].find(
    ({ next: other }) =>
      other.start.root === start.root && other.start.firstView === start.firstView && other.config === config,
  );
  if (same !== undefined) return same.next;
  grow(chain, config.length);
  return { chain, previous: before, config, start, links: [] };
}

function remember({ chain, links }: ProvenEpoch, link: ProvenLink): ProvenLink {
  if (links.length >= REMEMBERED_VARIANTS_MAX) return link;
  links.push(link);
  grow(chain, link.text.length);
  return link;
}

/**
 * Returns the verified link, in base64, that ends the epoch `before`.
 * @throws the errors of `checkLink`.
 */
export function provenLink(before: ProvenEpoch, text: string): ProvenLink {
  const known = before.links.find((link) => link.text === text);
  if (known !== undefined) return known;
  const noted = fromNotes(before, text);
  if (noted !== undefined) return remember(before, { text, next: noted });
  const bytes = bytesOfLink(text);
  // `atob` also takes blanks and missing padding, which `loadCluster` would refuse in a file.
  const exact = toBase64(bytes);
  return exact === text ? remember(before, { text, next: verify(before, bytes) }) : provenLink(before, exact);
}

/** Returns the file that `rememberFile` got last for this cluster, if it has exactly these links. */
export function rememberedFile({ chain: { lastFile } }: ProvenEpoch, links: readonly string[]): ProvenFile | undefined {
  if (lastFile?.links.length !== links.length) return undefined;
  const known = lastFile.links;
  for (let index = 0; index < known.length; index++) {
    const link = links[index];
    if (link === undefined || link !== known[index]) return undefined;
    // The caller's next comparison then meets the very same string, and need not read it.
    known[index] = link;
  }
  return lastFile;
}

export function rememberFile({ chain }: ProvenEpoch, { links, epochs }: ProvenFile): void {
  chain.lastFile = { links: links.slice(), epochs: epochs.slice() };
}
