/**
 * Fetches one state: first the header, then the tree nodes from the root down, then the pages, and then their
 * subpages, one level at a time.
 *
 * Several donors are used at once, each with a small window of requests. Every piece is verified before use, so any mix
 * of donors yields the same state, and a wrong piece identifies its donor as faulty. Work that is late is also asked
 * of a donor that is free, by the rule of `SourcePace`.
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
import { FetchPlan, idOf, isTop, type FetchPiece, type PageId, type StateStaging } from "@narses/storage/portable";
import { blockHash } from "@narses/wire";
import { FETCH_PAGES_FIRST, FETCH_UNSTAGED_BYTES_MAX } from "../limits.ts";
import { bytesOf } from "./donor.ts";
import type { FetchRequest, DonorState } from "./donors.ts";
import { itemsOf, narrowed, workOf, type Work } from "./work.ts";

/** An answer that arrives just after a tick seems to have taken this much longer. */
const JITTER_TICKS = 1;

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
    const quickestFirst = sources.toSorted((a, b) => a.pace.usual - b.pace.usual || a.replica - b.replica);
    for (let asked = true; asked && !this.#over;) {
      asked = false;
      let quickest: DonorState | undefined;
      // One request per donor per round spreads the load. A donor that would be late gets only what the others leave.
      for (const source of quickestFirst) {
        if (quickest?.pace.findsLate(source.pace.usual, JITTER_TICKS) === true) break;
        if (!source.mayAsk(now()) || !this.#ask(source)) continue;
        quickest ??= source;
        asked = true;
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
    if (plan === undefined) return source.requests.length === 0 && this.#request(source, undefined);
    if (this.#unstagedBytes > FETCH_UNSTAGED_BYTES_MAX) return false;
    const piece = plan.next(NODES_PER_FETCH_MAX, this.#pagesPerRequest(source));
    if (piece === undefined) return this.#repeatLate(source);
    if (this.#request(source, piece)) return true;
    plan.giveBack(piece);
    return false;
  }

  /** Asks a free donor for work that another one is late with. */
  #repeatLate(free: DonorState): boolean {
    const now = this.#options.now();
    for (const { piece, work } of this.#requests()) {
      if (piece === undefined || work.open.size === 0) continue;
      // The free donor would need several requests for a piece that was sized for a wider link.
      const size = piece.kind === "pages" ? this.#pagesPerRequest(free) : NODES_PER_FETCH_MAX;
      const waited = (now - work.askedTick) / Math.max(1, work.open.size / size);
      if (!free.pace.findsLate(waited, JITTER_TICKS) || free.requests.some((own) => own.work === work)) continue;
      const wanted = new Set([...work.open].slice(0, size));
      const late = narrowed(piece, (item) => wanted.has(item));
      if (late.indexes.length > 0) return this.#request(free, late, work);
    }
    return false;
  }

  #requests(): readonly FetchRequest[] {
    return this.#options.sources.flatMap(({ requests }) => requests);
  }

  /** Asks for a piece from its beginning, or for the header if there is no piece. */
  #request(source: DonorState, piece: FetchPiece | undefined, work: Work = workOf(piece, source.replica)): boolean {
    const now = this.#options.now();
    const part: FetchRequest["part"] =
      piece?.kind === "pages" ? { ...piece, offset: 0 } : (piece ?? { kind: "header" });
    return this.#send(source, { part, piece, work, chunks: [], sinceTick: now, pageSinceTick: now });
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
    request.work.askedTick = request.sinceTick;
    return true;
  }

  #takeBack(source: DonorState): void {
    for (const request of source.requests) this.#close(source, request);
  }

  /** Ends a request. Its missing items return to the plan, unless another request still asks for them. */
  #close(source: DonorState, request: FetchRequest): void {
    source.requests = source.requests.filter((other) => other !== request);
    const { piece, work } = request;
    if (piece === undefined || work.open.size === 0) return;
    const awaited = new Set(this.#requests().flatMap((other) => (other.work === work ? itemsOf(other.piece) : [])));
    const rest = narrowed(piece, (item) => work.open.has(item) && !awaited.has(item));
    for (const item of itemsOf(rest)) work.open.delete(item);
    this.#plan?.giveBack(rest);
  }

  /** Returns whether the message answers an open request. Late and unsolicited answers are dropped. */
  #expects(source: DonorState, message: Exclude<Answer, { type: "state-gone" }>): boolean {
    return source.requests.some(({ part }) => matches(part, message, this.target.seq));
  }

  /** Verifies and uses an answer. Returns what is wrong with it, or undefined if it is valid. */
  #take(source: DonorState, message: Exclude<Answer, { type: "state-gone" }>): string | undefined {
    const request = source.requests.find(({ part }) => matches(part, message, this.target.seq));
    if (request === undefined) return undefined;
    const ticks = this.#options.now() - request.sinceTick;
    source.deliveredAfter(ticks, bytesOf(message));
    source.pace.delivered(Math.max(1, ticks) / shareOf(request, message));
    switch (message.type) {
      case "state-header":
        this.#close(source, request);
        return this.#takeHeader(message);
      case "state-nodes":
        for (const { index, children } of message.nodes) {
          if (!request.work.open.has(index)) continue;
          if (this.#plan?.deliverNode(message.level, index, children) !== true)
            return `the children of node ${index} of level ${message.level} do not hash to it`;
          request.work.open.delete(index);
        }
        this.#close(source, request);
        this.#finishIfDone();
        return undefined;
      case "state-pages":
        return this.#takePages(source, request, message.pages);
    }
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

  #takePages(source: DonorState, request: FetchRequest, pages: readonly StatePage[]): string | undefined {
    const { piece, work, chunks } = request;
    const plan = this.#plan;
    if (piece?.kind !== "pages" || plan === undefined) return "it sent pages in answer to a different request";
    const good = new Map<PageId, Uint8Array>();
    for (const received of pages) {
      const { size, offset, bytes } = received;
      const id = idOf(received);
      if (!work.open.has(id)) continue; // Another donor was faster.
      if (offset + bytes.length < size) return this.#takePart(source, request, received);
      // Copy the page, because the frame is larger than the page and is released when this method returns.
      const page = offset === 0 ? bytes.slice() : concat([...chunks, bytes]);
      if (page.length !== size || !plan.isPage(id, page)) return `page ${id} does not hash to its leaf`;
      good.set(id, page);
    }
    for (const id of good.keys()) work.open.delete(id);
    this.#close(source, request);
    if (good.size > 0) this.#stage(good, plan);
    return undefined;
  }

  /**
   * Takes one part of a large page and asks the same donor for the next part. The hash can be checked only at the end,
   * so every part but the last must be a full chunk. Otherwise a donor could drag the page out indefinitely.
   */
  #takePart(source: DonorState, request: FetchRequest, { bucket, size, offset, bytes }: StatePage): string | undefined {
    const { piece } = request;
    if (piece?.kind !== "pages") return undefined;
    if (bytes.length < STATE_CHUNK_BYTES_MAX)
      return (
        `it sent ${bytes.length} bytes at offset ${offset} of page ${bucket}, which has ${size} bytes: ` +
        "only the last part may be short"
      );
    const one = narrowed(piece, (item) => item === itemsOf(piece)[0]);
    const next: FetchRequest = {
      part: { ...one, offset: offset + bytes.length },
      piece: one,
      work: request.work,
      chunks: [...request.chunks, bytes.slice()],
      sinceTick: this.#options.now(),
      pageSinceTick: request.pageSinceTick,
    };
    this.#send(source, next);
    this.#close(source, request);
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

/** Returns how much of a full answer this is, so that a donor cannot seem quick by sending little. */
function shareOf({ piece }: FetchRequest, message: Exclude<Answer, { type: "state-gone" }>): number {
  if (message.type === "state-header") return 1;
  const { length } = message.type === "state-nodes" ? message.nodes : message.pages;
  return Math.max(length / itemsOf(piece).length, bytesOf(message) / STATE_CHUNK_BYTES_MAX);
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
