/**
 * Remembers what links have proven, so that a process verifies each link once.
 *
 * The memory only answers what a verification would answer: the exact text of a link, after the same epoch of the same
 * cluster, proves the same next epoch. It never offers a link that the caller has not shown. It holds its own copy of
 * everything that a verification reads, and gives out only copies, so no caller can change another one's verdict.
 */
import type { ClusterConfig, Digest, Epoch } from "@narses/core";
import type { EpochStart } from "@narses/membership";
import { createMembership, type Membership } from "../cluster/membership.ts";
import { bytesOfLink, checkLink } from "./check-link.ts";

/** A process remembers this many characters of links and configurations, apart from those of its last cluster. */
const REMEMBERED_LINKS_LENGTH_MAX = 64 << 20;
/** A process forgets the links of a cluster when they and their configurations have more characters than this. */
const REMEMBERED_CHAIN_LENGTH_MAX = 1 << 30;
/** Replicas may put different signatures into their links. A process remembers this many links for each epoch. */
export const REMEMBERED_VARIANTS_MAX = 16;

/** The links of a cluster file, and its epochs from the first one on. Several chains may share these lists. */
interface ProvenFile {
  links: string[];
  readonly epochs: ProvenEpoch[];
  /** The caller's own list, which it may have altered since. */
  given?: readonly string[];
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
  readonly previous?: ProvenEpoch;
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

/** Connects the memory to that of earlier and later processes. */
export interface Notebook {
  /** Returns the epoch that this link has proven to an earlier process. */
  recall(before: ProvenEpoch, text: string): ProvenEpoch | undefined;
  onVerified(before: ProvenEpoch): void;
}

let notebook: Notebook | undefined;

export function useNotebook(given: Notebook | undefined): void {
  notebook = given;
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
export function grow(chain: Chain, length: number): void {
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
  const proven = firstEpochs.get(clusterId) ?? {
    chain: { first: { clusterId, cluster: { epoch: cluster.epoch } }, length: 0 },
    config: JSON.stringify({ ...cluster, genesis: null }),
    start,
    links: [],
  };
  const isKnown = firstEpochs.delete(clusterId);
  firstEpochs.set(clusterId, proven);
  if (!isKnown) grow(proven.chain, proven.config.length);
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
  ...(start.header && { header: { ...start.header } }),
});

/** Returns a membership that no caller has seen. */
function verifierOf(proven: ProvenEpoch, end?: EpochStart): Membership {
  const { chain, previous, start } = proven;
  const before = previous && ((): Membership => verifierOf(previous, start));
  return createMembership(configOf(proven, null), { first: chain.first, start, end, previous: before });
}

function verify(before: ProvenEpoch, bytes: Uint8Array): ProvenEpoch {
  const { start, next } = checkLink(bytes, verifierOf(before));
  const { chain, links, noted } = before;
  const config = JSON.stringify(next.config);
  notebook?.onVerified(before);
  // Links that differ only in their signers lead to one epoch, so the links after them are not verified again.
  for (const link of [...links, noted]) {
    const other = link?.next;
    if (other?.start.root === start.root && other?.start.firstView === start.firstView && other.config === config)
      return other;
  }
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
  const noted = notebook?.recall(before, text);
  if (noted !== undefined) return remember(before, { text, next: noted });
  const bytes = bytesOfLink(text);
  // `atob` also takes blanks and missing padding, which `loadCluster` would refuse in a file.
  const exact = bytes.toBase64();
  return exact === text ? remember(before, { text, next: verify(before, bytes) }) : provenLink(before, exact);
}

/** Returns the last file of this cluster, if it has exactly these links. */
export function rememberedFile({ chain: { lastFile } }: ProvenEpoch, links: readonly string[]): ProvenFile | undefined {
  // Unlike `===`, `Object.is` does not read a string that is compared with itself, which saves a cache miss each.
  if (lastFile?.links.length !== links.length || !lastFile.links.every((link, at) => Object.is(link, links[at])))
    return undefined;
  // Equal links may still be other strings. The caller's next comparison should meet its own.
  if (lastFile.given !== links) lastFile.links = links.slice();
  lastFile.given = links;
  return lastFile;
}
