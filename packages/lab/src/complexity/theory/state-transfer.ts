/** The cost of a state transfer. */
import { PAGES_PER_FETCH_MAX, STATE_CHUNK_BYTES_MAX } from "@narses/core";
import type { Cost } from "./pbft.ts";
import { BLOCK_HEADER_BYTES, DIGEST, HEADER, sum } from "./sizes.ts";

/**
 * Constants copied from the replica runtime: the requests outstanding per donor, and the pages per request while the
 * size of a page is still unknown.
 */
const FETCH_WINDOW = 2;
const FETCH_PAGES_FIRST = 64;
const FAN_OUT = 16;

export interface StateShape {
  /** log2 of the number of pages. */
  readonly bits: number;
  /** The number of nodes that differ from those of the fetching replica, by level from the pages (0) to the top. */
  readonly differing: readonly number[];
  /** The total size of the pages that differ. */
  readonly pageBytes: number;
}

export interface TransferCase {
  readonly header: Pick<Cost, "messages" | "bytes">;
  readonly nodes: Pick<Cost, "messages" | "bytes">;
  readonly pages: Pick<Cost, "messages" | "bytes">;
  readonly total: Pick<Cost, "messages" | "bytes">;
  /** The message delays from the first request to the installed state. */
  readonly delays: number;
  /** The number of answers that are staged on disk, one at a time. */
  readonly staged: number;
}

/**
 * Returns the cost of a state transfer from n − 1 donors, from the certified checkpoint to the installed state.
 *
 * The replica asks every donor for the header, then sends one request per tree level, and then fetches the pages. It
 * asks for 64 pages per request in the first round, and after that for as many as fit into a chunk. A request and its
 * answer are two messages.
 *
 * The formula holds while at most `NODES_PER_FETCH_MAX` nodes of a level differ, and all pages left after the first
 * round fit into one more round.
 */
export function transferCase(n: number, { bits, differing, pageBytes }: StateShape): TransferCase {
  const donors = n - 1;
  const header = { messages: 2 * donors, bytes: donors * (HEADER + 9 + HEADER + BLOCK_HEADER_BYTES + 1 + DIGEST) };
  const levels = differing.slice(1).map((count, i) => {
    const children = Math.min(FAN_OUT, 2 ** (bits - 4 * i));
    return { messages: 2, bytes: HEADER + 12 + 4 * count + HEADER + 11 + count * (5 + children * DIGEST) };
  });
  const pages = differing[0] ?? 0;
  const first = Math.min(Math.ceil(pages / FETCH_PAGES_FIRST), FETCH_WINDOW * donors);
  const left = Math.max(0, pages - first * FETCH_PAGES_FIRST);
  const chunk = Math.min(PAGES_PER_FETCH_MAX, Math.floor((STATE_CHUNK_BYTES_MAX * pages) / Math.max(1, pageBytes)));
  const staged = first + Math.ceil(left / chunk);
  const ofPages = { messages: 2 * staged, bytes: staged * (HEADER + 15 + HEADER + 10) + pages * (4 + 16) + pageBytes };
  const sumOf = (costs: readonly Pick<Cost, "messages" | "bytes">[]): Pick<Cost, "messages" | "bytes"> => ({
    messages: sum(costs.map((c) => c.messages)),
    bytes: sum(costs.map((c) => c.bytes)),
  });
  return {
    header,
    nodes: sumOf(levels),
    pages: ofPages,
    total: sumOf([header, ...levels, ofPages]),
    delays: 2 * (1 + levels.length + (left > 0 ? 2 : 1)),
    staged,
  };
}
