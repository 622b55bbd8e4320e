/**
 * Fetches one state: first the header, then the tree nodes from the root down, then the pages, and then their
 * subpages, one level at a time.
 *
 * Several donors are used at once, each with a small window of requests. Every piece is verified before use, so any mix
 * of donors yields the same state, and a wrong piece identifies its donor as faulty.
 */
import {
  NODES_PER_FETCH_MAX,
  PAGES_PER_FETCH_MAX,
  rejection,
  STATE_CHUNK_BYTES_MAX,
  type BlockHeader,
  type Hasher,
  type Rejection,
  type ReplicaId,
  type StableCheckpoint,
  type StateMessage,
  type StatePage,
} from "@narses/core";
import { FetchPlan, isTop, type FetchPiece, type StateStaging } from "@narses/storage/portable";
import { idOf, type PageId } from "@narses/storage/portable/internal";
import { blockHash } from "@narses/wire";
import { FETCH_PAGES_FIRST, FETCH_UNSTAGED_BYTES_MAX } from "../limits.ts";
import { bytesOf } from "./donor.ts";
import type { FetchRequest, DonorState } from "./donors.ts";

export interface FetchOptions {
  readonly target: StableCheckpoint;
  readonly staging: StateStaging;
  readonly hasher: Hasher;
  readonly sources: readonly DonorState[];
  readonly now: () => number;
  readonly send: (to: ReplicaId, message: StateMessage) => boolean;
  /** Called when a donor sent something that no correct donor sends. */
  readonly onWrongData: (from: ReplicaId, problem: Rejection) => void;
  /** Called for each verified page. The page is staged once the result resolves. */
  readonly onPage: (id: PageId, page: Uint8Array) => Promise<void>;
  /** Called when every page is staged. */
  readonly onDone: (header: BlockHeader, plan: FetchPlan) => void;
  readonly onFailed: (error: unknown) => void;
}

type Answer = Extract<StateMessage, { type: "state-header" | "state-nodes" | "state-pages" | "state-gone" }>;

export class Fetch {
  readonly target: StableCheckpoint;
  readonly #options: FetchOptions;
  #header: BlockHeader | undefined;
  #plan: FetchPlan | undefined;
  /** The size of the pages that have arrived and are not staged yet. */
  #unstagedBytes = 0;
  #over = false;
  /** True while the staging area looks for missing subpages. */
  #isSearching = false;
  /** The chain of staging writes, which run one batch at a time and in order. */
  #writing: Promise<void> = Promise.resolve();
  #pages = 0;
  /** The total size of the pages received. */
  bytes = 0;

  constructor(options: FetchOptions) {
    this.#options = options;
    this.target = options.target;
  }

  get header(): BlockHeader | undefined {
    return this.#header;
  }

  get plan(): FetchPlan | undefined {
    return this.#plan;
  }

  /** Ignores all further answers. Resolves when the pending writes have finished. */
  async abandon(): Promise<void> {
    this.#over = true;
    for (const source of this.#options.sources) source.requests = [];
    await this.#writing;
  }

  /** Sends requests for missing pieces to every donor that may be asked. */
  pump(): void {
    const { sources, now } = this.#options;
    for (let asked = true; asked && !this.#over; ) {
      asked = false;
      // One request per donor per round spreads the load. The donors with the fewest timeouts come first.
      for (const source of [...sources].sort((a, b) => a.timeouts - b.timeouts || a.replica - b.replica)) {
        if (source.mayAsk(now()) && this.#ask(source)) asked = true;
      }
    }
  }

  tick(): void {
    for (const source of this.#options.sources)
      if (!source.usable || source.overdue(this.#options.now())) this.#takeBack(source);
    this.pump();
  }

  message(source: DonorState, message: Answer): void {
    if (this.#over) return;
    if (message.type === "state-gone") {
      if (message.seq !== this.target.seq) return;
      source.gone = true;
      this.#takeBack(source);
    } else if (this.#expects(source, message)) {
      const problem = this.#take(source, message);
      if (problem === undefined) source.answered();
      else {
        source.markFaulty(this.#options.now());
        this.#takeBack(source);
        this.#options.onWrongData(
          source.replica,
          rejection("STATE_INVALID", `for the state of slot ${this.target.seq}: ${problem}`),
        );
      }
    }
    this.pump();
  }

  #ask(source: DonorState): boolean {
    const plan = this.#plan;
    const now = this.#options.now();
    if (plan === undefined) {
      return (
        source.requests.length === 0 &&
        this.#send(source, {
          part: { kind: "header" },
          piece: undefined,
          chunks: [],
          sinceTick: now,
          pageSinceTick: now,
        })
      );
    }
    if (this.#unstagedBytes > FETCH_UNSTAGED_BYTES_MAX) return false;
    const piece = plan.next(NODES_PER_FETCH_MAX, this.#pagesPerRequest(source));
    if (piece === undefined) return false;
    const part = piece.kind === "nodes" ? piece : { ...piece, offset: 0 };
    if (this.#send(source, { part, piece, chunks: [], sinceTick: now, pageSinceTick: now })) return true;
    plan.giveBack(piece);
    return false;
  }

  /** Estimates how many pages fit in a request to this donor, from the average size of the pages received. */
  #pagesPerRequest({ requestBytes }: DonorState): number {
    if (this.#pages === 0) return FETCH_PAGES_FIRST;
    return Math.min(
      PAGES_PER_FETCH_MAX,
      Math.max(1, Math.floor((requestBytes * this.#pages) / Math.max(1, this.bytes))),
    );
  }

  #send(source: DonorState, request: FetchRequest): boolean {
    if (!this.#options.send(source.replica, { type: "fetch-state", seq: this.target.seq, part: request.part }))
      return false;
    source.requests.push(request);
    return true;
  }

  #takeBack(source: DonorState): void {
    const { requests } = source;
    source.requests = [];
    for (const { piece } of requests) if (piece !== undefined) this.#plan?.giveBack(piece);
  }

  /** Returns whether the message answers an open request. Late and unsolicited answers are dropped. */
  #expects(source: DonorState, message: Exclude<Answer, { type: "state-gone" }>): boolean {
    return source.requests.some(({ part }) => matches(part, message, this.target.seq));
  }

  /** Verifies and uses an answer. Returns what is wrong with it, or undefined if it is valid. */
  #take(source: DonorState, message: Exclude<Answer, { type: "state-gone" }>): string | undefined {
    const at = source.requests.findIndex(({ part }) => matches(part, message, this.target.seq));
    const request = source.requests[at];
    if (request === undefined) return undefined;
    source.deliveredAfter(this.#options.now() - request.sinceTick, bytesOf(message));
    switch (message.type) {
      case "state-header":
        source.requests.splice(at, 1);
        return this.#takeHeader(message);
      case "state-nodes": {
        const { piece } = request;
        if (piece?.kind !== "nodes") return "it sent tree nodes in answer to a different request";
        for (const [i, { index, children }] of message.nodes.entries()) {
          if (this.#plan?.deliverNode(message.level, index, children) !== true) {
            this.#replace(source, at, { ...request, piece: { ...piece, indexes: piece.indexes.slice(i) } });
            return `the children of node ${index} of level ${message.level} do not hash to it`;
          }
        }
        source.requests.splice(at, 1);
        this.#giveBackRest(piece, message.nodes.length);
        this.#finishIfDone();
        return undefined;
      }
      case "state-pages":
        return this.#takePages(source, at, request, message.pages);
    }
  }

  #replace(source: DonorState, at: number, request: FetchRequest): void {
    source.requests[at] = request;
  }

  #giveBackRest(piece: FetchPiece, delivered: number): void {
    if (delivered < piece.indexes.length) this.#plan?.giveBack(sliceOf(piece, delivered));
  }

  #takeHeader({ header, bits, top }: Extract<Answer, { type: "state-header" }>): string | undefined {
    const { hasher, staging, target } = this.#options;
    if (header.seq !== target.seq || blockHash(hasher, header) !== target.root)
      return `the header is not that of block ${target.root}`;
    if (!isTop(hasher, header.stateRoot, bits, top))
      return `the top of the tree is not that of state ${header.stateRoot}`;
    if (this.#plan !== undefined) return undefined; // Another donor was faster.
    this.#header = header;
    try {
      this.#plan = new FetchPlan({
        hasher,
        root: header.stateRoot,
        bits,
        top: top.slice(),
        live: staging.live,
        staged: staging.staged,
      });
    } catch (error) {
      this.#options.onFailed(error);
      return undefined;
    }
    this.#finishIfDone();
    return undefined;
  }

  #takePages(source: DonorState, at: number, request: FetchRequest, pages: readonly StatePage[]): string | undefined {
    const { piece, chunks } = request;
    const plan = this.#plan;
    if (piece?.kind !== "pages" || plan === undefined) return "it sent pages in answer to a different request";
    const good = new Map<PageId, Uint8Array>();
    for (const received of pages) {
      const { size, offset, bytes } = received;
      if (offset + bytes.length < size) return this.#takePart(source, at, request, received);
      const id = idOf(received);
      // Copy the page, because the frame is larger than the page and is released when this method returns.
      const page = offset === 0 ? bytes.slice() : concat([...chunks, bytes]);
      if (page.length !== size || !plan.isPage(id, page)) return `page ${id} does not hash to its leaf`;
      good.set(id, page);
    }
    source.requests.splice(at, 1);
    this.#giveBackRest(piece, good.size);
    this.#stage(good, plan);
    return undefined;
  }

  /**
   * Takes one part of a large page and asks the same donor for the next part. The hash can be checked only at the end,
   * so every part but the last must be a full chunk. Otherwise a donor could drag the page out indefinitely.
   */
  #takePart(
    source: DonorState,
    at: number,
    request: FetchRequest,
    { bucket, size, offset, bytes }: StatePage,
  ): string | undefined {
    const { piece } = request;
    if (piece?.kind !== "pages") return undefined;
    if (bytes.length < STATE_CHUNK_BYTES_MAX)
      return (
        `it sent ${bytes.length} bytes at offset ${offset} of page ${bucket}, which has ${size} bytes: ` +
        "only the last part may be short"
      );
    source.requests.splice(at, 1);
    this.#giveBackRest(piece, 1);
    const one = sliceOf(piece, 0, 1);
    const next: FetchRequest = {
      part: { ...one, offset: offset + bytes.length },
      piece: one,
      chunks: [...request.chunks, bytes.slice()],
      sinceTick: this.#options.now(),
      pageSinceTick: request.pageSinceTick,
    };
    if (!this.#send(source, next)) this.#plan?.giveBack(one);
    return undefined;
  }

  #stage(pages: ReadonlyMap<PageId, Uint8Array>, plan: FetchPlan): void {
    let bytes = 0;
    for (const page of pages.values()) bytes += page.length;
    this.bytes += bytes;
    this.#pages += pages.size;
    this.#unstagedBytes += bytes;
    const { staging, onPage, onFailed } = this.#options;
    this.#writing = this.#writing
      .then(async () => {
        for (const [id, page] of pages) await onPage(id, page);
        await staging.put(pages);
        this.#unstagedBytes -= bytes;
        for (let i = 0; i < pages.size; i++) plan.deliverPage();
        this.#finishIfDone();
        this.pump();
      })
      .catch(onFailed);
  }

  #finishIfDone(): void {
    const plan = this.#plan;
    const header = this.#header;
    if (this.#over || this.#isSearching || plan?.done !== true || header === undefined) return;
    this.#isSearching = true;
    const { staging, onDone, onFailed } = this.#options;
    this.#writing = this.#writing
      .then(async () => {
        const missing = (await staging.missingSubpages?.(plan.tree)) ?? [];
        this.#isSearching = false;
        if (this.#over) return;
        if (missing.length > 0) {
          plan.wantSubpages(missing);
          return this.pump();
        }
        this.#over = true;
        onDone(header, plan);
      })
      .catch(onFailed);
  }
}

function sliceOf<Piece extends FetchPiece>(piece: Piece, from: number, to?: number): Piece {
  const subpages = piece.kind === "pages" ? piece.subpages?.slice(from, to) : undefined;
  return { ...piece, indexes: piece.indexes.slice(from, to), ...(subpages !== undefined && { subpages }) };
}

/**
 * Returns whether the message answers this request, which means that it has the same target and holds a prefix of the
 * requested items. A slow donor may answer an earlier request. Such an answer is late but not faulty.
 */
function matches(part: FetchRequest["part"], message: Exclude<Answer, { type: "state-gone" }>, seq: number): boolean {
  switch (message.type) {
    case "state-header":
      return part.kind === "header" && message.header.seq === seq;
    case "state-nodes":
      return (
        part.kind === "nodes" &&
        message.seq === seq &&
        part.level === message.level &&
        isPrefix(
          message.nodes.map(({ index }) => index),
          part.indexes,
        )
      );
    case "state-pages":
      return (
        part.kind === "pages" &&
        message.seq === seq &&
        part.offset === message.pages[0]?.offset &&
        isPrefix(message.pages.map(idOf), part.subpages ?? part.indexes)
      );
  }
}

const isPrefix = (answered: readonly PageId[], asked: readonly PageId[]): boolean =>
  answered.every((index, i) => index === asked[i]);

function concat(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}
