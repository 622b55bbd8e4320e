/** Bounds the size of what replicas send to each other. */
import type { Quorums } from "./quorum.ts";

/** The maximum number of votes in one frame, which bounds the size of a certificate. See {@link votesPerFrameMax}. */
export const VOTES_PER_FRAME_MAX = 32;
/**
 * Returns the maximum number of votes per frame for n replicas. It is lower above 128 replicas, because f Byzantine
 * replicas can pad every certificate with full frames, and a NEW-VIEW holds quorum × `logWindow` certificates.
 */
export const votesPerFrameMax = (n: number): number => (n <= 128 ? VOTES_PER_FRAME_MAX : VOTES_PER_FRAME_MAX / 4);
/** The maximum number of slots that one STATUS message describes. */
export const STATUS_SLOTS_MAX = 512;
/** The maximum number of vote frames, and also of pre-prepares, in one RECALLED message. */
export const RECALL_FRAMES_MAX = 64;
/** The maximum number of bundles that one `fetch-bundles` message requests. */
export const BUNDLES_PER_FETCH_MAX = 256;
/** The maximum bytes of entries in one Raft APPEND message. A larger entry travels alone. */
export const APPEND_BYTES_MAX: number = 1 << 20;
/**
 * The most bytes of votes in one part of a promise, which must arrive within an election timeout. The candidate asks
 * for the rest.
 */
export const PROMISE_BYTES_MAX: number = 256 << 10;
/** The maximum number of state tree nodes whose children one message requests. */
export const NODES_PER_FETCH_MAX = 256;
/** The maximum number of state pages that one message requests. */
export const PAGES_PER_FETCH_MAX = 512;
/** The maximum bytes of nodes or pages in one answer. */
export const STATE_CHUNK_BYTES_MAX: number = 1 << 20;
/** The maximum size of a state page in bytes. A page larger than a chunk travels in parts. */
export const STATE_PAGE_BYTES_MAX: number = 16 << 20;
/** The maximum log2 of the number of pages in a state. */
export const STATE_BITS_MAX = 20;
/** The largest value of the parameter `pageSplitBytes`. */
export const PAGE_SPLIT_BYTES_MAX = 8_192;
/** The most subpages on the way to one value: a branch for each four further bits of the key's hash, and the value. */
export const SUBPAGE_LEVELS_MAX = 57;
/** Matches the name of a subpage of the state: its bucket, and then the hash of a key or one cell for each branch. */
export const SUBPAGE_NAME: RegExp = /^000[0-9a-f]{5}(00[0-9a-f]{64}|(0[2-9a-f]|1[0-9a-f]){1,56})$/;
/** The maximum size of a frame. A replica drops a connection that announces a larger one. */
export const FRAME_BYTES_MAX: number = 32 << 20;

/** Generous upper bounds on the encoded size of one vote, and of the rest of a signed message. */
const VOTE_BYTES = 49;
const ENVELOPE_BYTES = 128;
const CLAIM_BYTES = 16;
/** The bytes of a NEW-VIEW that are left for its slots. */
const NEW_VIEW_BYTES = FRAME_BYTES_MAX - (1 << 16);

/**
 * Returns the largest log window for which a NEW-VIEW still fits one frame. With a larger window, a view change could
 * be impossible to send, and the cluster would stop forever.
 *
 * Without `compactViewChange`, a NEW-VIEW holds a quorum of VIEW-CHANGE messages, each with up to `logWindow` prepared
 * certificates.
 */
export function logWindowMax(q: Quorums): number {
  return Math.floor(NEW_VIEW_BYTES / (q.strong * certificateBytes(q)));
}

/** Returns the same limit for `compactViewChange`, where a slot takes one certificate and a claim in each report. */
export function compactLogWindowMax(q: Quorums): number {
  const perSlot = certificateBytes(q) + q.strong * CLAIM_BYTES;
  return Math.max(logWindowMax(q), Math.floor(NEW_VIEW_BYTES / perSlot));
}

/** A certificate has a pre-prepare and quorum − 1 vote frames. Byzantine replicas may pad f of those frames. */
function certificateBytes({ n, strong, f }: Quorums): number {
  const padded = f * (ENVELOPE_BYTES + votesPerFrameMax(n) * VOTE_BYTES);
  // A correct replica may put its PREPARE and COMMIT in the same frame, so each of its frames is counted as two votes.
  const plain = Math.max(0, strong - 1 - f) * (ENVELOPE_BYTES + 2 * VOTE_BYTES);
  return 2 * ENVELOPE_BYTES + padded + plain;
}

/** The most block hashes in one BLOCK_REPORT. An older fork takes several reports to find. */
export const FORK_HASHES_MAX = 256;
/** The most results of one block that two replicas compare. A later difference is reported without its operation. */
export const FORK_RESULTS_MAX = 4_096;
