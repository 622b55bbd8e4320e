/**
 * Serves state transfer to other replicas. A donor sends blocks, and the header, tree nodes and pages of its last two
 * durable checkpoints. It keeps an older one for as long as a peer is fetching it, so that a slow peer can finish.
 *
 * Each peer's requests are served one at a time, from a bounded queue and at a bounded rate. Blocks also have a share
 * of the time. A peer that asks for everything at once therefore costs no more than a peer that fetches normally.
 */
import {
  describeError,
  FRAME_BYTES_MAX,
  seqNum,
  STATE_CHUNK_BYTES_MAX,
  type BlockHeader,
  type BlockStore,
  type Logger,
  type ReplicaId,
  type SeqNum,
  type StateMessage,
  type StatePage,
  type StatePart,
} from "@narses/core";
import type { AuthenticatedState, StateCheckpoint } from "@narses/storage";
import { placeOfId, readPage } from "@narses/storage/portable";
import type { Codec } from "../base/port.ts";
import { createStallTolerantShare, type TimeShare } from "../base/time-share.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import { HeldCheckpoint } from "./held-checkpoint.ts";
import {
  DONOR_BLOCK_REQUESTS_MAX,
  DONOR_BURST_BYTES,
  DONOR_BUSY_SHARE,
  DONOR_BYTES_PER_TICK,
  DONOR_DEBT_MS_MAX,
  DONOR_REQUESTS_MAX,
} from "../limits.ts";

export interface DonorOptions {
  readonly state: Pick<AuthenticatedState, "checkpoints" | "anchor">;
  readonly blocks: Pick<BlockStore, "get">;
  readonly codec: Pick<Codec, "encodeBlock">;
  /** Returns true while this replica's own state is in doubt. The donor then serves nothing. */
  readonly quarantined: () => boolean;
  /** Returns false if the message was not accepted for sending. */
  readonly send: (to: ReplicaId, message: StateMessage) => boolean;
  readonly nowMs: () => number;
  readonly stopped: () => boolean;
  readonly counters: Counters;
  readonly logger: Logger;
}

export interface Donor {
  request(from: ReplicaId, request: Request): void;
  tick(): void;
  /** Returns whether work is under way that ticks pace. */
  needsTicks(): boolean;
  /** Resolves when no read is under way. */
  idle(): Promise<void>;
}

type Request = Extract<StateMessage, { type: "fetch-state" | "fetch-block" }>;

interface Receiver {
  readonly waiting: Request[];
  /** The bytes that may be sent now. One chunk may take it below zero. */
  budget: number;
  /** Small blocks cost time and hardly any bytes. */
  readonly time: TimeShare;
  serving: Promise<void> | undefined;
  readonly held: HeldCheckpoint;
}

export function createDonor(options: DonorOptions): Donor {
  const { counters, logger, nowMs, stopped } = options;
  const receivers = new Map<ReplicaId, Receiver>();

  function serve(to: ReplicaId, receiver: Receiver): void {
    if (receiver.serving !== undefined || receiver.budget <= 0 || stopped()) return;
    const request = receiver.waiting[0];
    if (request === undefined || (request.type === "fetch-block" && receiver.time.waitMs > 0)) return;
    receiver.waiting.shift();
    receiver.serving = answer(options, request, receiver)
      .catch((error: unknown): StateMessage => {
        logger.error(
          { replica: to, seq: request.seq, error: describeError(error) },
          "a part of the state could not be read for a peer that fetches it",
        );
        return request.type === "fetch-block" ? noBlock(request.seq) : gone(options, request.seq);
      })
      .then((message) => {
        receiver.budget -= isWildGuess(request, message) ? STATE_CHUNK_BYTES_MAX : bytesOf(message);
        const send = (): boolean => stopped() || options.send(to, message);
        if (request.type === "fetch-block") receiver.time.run(send);
        else send();
        // The peer has expected small blocks. So many large ones would fill the link for a long time.
        if (receiver.budget <= 0) receiver.waiting.splice(DONOR_REQUESTS_MAX);
      })
      .finally(() => {
        receiver.serving = undefined;
        serve(to, receiver);
      });
  }

  return {
    request(from, request) {
      let receiver = receivers.get(from);
      if (receiver === undefined) {
        receiver = {
          waiting: [],
          budget: DONOR_BURST_BYTES,
          time: createStallTolerantShare(DONOR_BUSY_SHARE, DONOR_DEBT_MS_MAX, nowMs),
          serving: undefined,
          held: new HeldCheckpoint(options.state),
        };
        receivers.set(from, receiver);
      }
      const isCheap = request.type === "fetch-block" && receiver.budget > 0;
      if (receiver.waiting.length >= (isCheap ? DONOR_BLOCK_REQUESTS_MAX : DONOR_REQUESTS_MAX))
        return count(counters.rejected, "RATE_LIMITED");
      receiver.waiting.push(request);
      serve(from, receiver);
    },
    needsTicks: () =>
      [...receivers.values()].some(
        ({ budget, serving, waiting }) => budget < DONOR_BURST_BYTES || serving !== undefined || waiting.length > 0,
      ),
    tick() {
      for (const [to, receiver] of receivers) {
        receiver.budget = Math.min(DONOR_BURST_BYTES, receiver.budget + DONOR_BYTES_PER_TICK);
        receiver.held.tick();
        serve(to, receiver);
      }
    },
    async idle() {
      for (const { serving } of receivers.values()) await serving;
    },
  };
}

/** Looking for a subpage that does not exist can take the read of a large page. */
const isWildGuess = (request: Request, answer: StateMessage): boolean =>
  answer.type === "state-gone" && request.type === "fetch-state" && "subpages" in request.part;

const gone = ({ state }: DonorOptions, seq: SeqNum): StateMessage => ({
  type: "state-gone",
  seq,
  oldest: state.checkpoints[0]?.seq ?? seqNum(0),
});

const noBlock = (seq: SeqNum): StateMessage => ({
  type: "block-part",
  seq,
  size: 0,
  offset: 0,
  bytes: new Uint8Array(0),
});

async function answer(options: DonorOptions, request: Request, { held, time }: Receiver): Promise<StateMessage> {
  if (request.type === "fetch-block") return blockOf(options, request, time);
  const { seq, part } = request;
  const checkpoint = held.use(seq);
  if (checkpoint === undefined || options.quarantined()) return gone(options, seq);
  switch (part.kind) {
    case "header": {
      const header = await headerAt(options, seq);
      const { nodes } = checkpoint;
      if (header === undefined || header.stateRoot !== checkpoint.root) return gone(options, seq);
      return {
        type: "state-header",
        header,
        bits: nodes.bits,
        top: nodes.node(Math.ceil(nodes.bits / FAN_OUT_BITS), 0).slice(),
      };
    }
    case "nodes":
      return nodesOf(options, checkpoint, part);
    case "pages":
      return pagesOf(options, checkpoint, part);
  }
}

async function blockOf(
  { blocks, codec, quarantined }: DonorOptions,
  { seq, offset }: Extract<Request, { type: "fetch-block" }>,
  time: TimeShare,
): Promise<StateMessage> {
  const block = quarantined() ? undefined : await blocks.get(seq);
  if (block?.certificate === undefined) return noBlock(seq);
  // The read is not charged, because a busy replica spends that wait on ordering.
  const bytes = time.run(() => codec.encodeBlock(block));
  if (bytes.length > FRAME_BYTES_MAX || offset >= bytes.length) return noBlock(seq);
  return {
    type: "block-part",
    seq,
    size: bytes.length,
    offset,
    bytes: bytes.subarray(offset, offset + STATE_CHUNK_BYTES_MAX),
  };
}

const FAN_OUT_BITS = 4;

async function headerAt({ state, blocks }: DonorOptions, seq: SeqNum): Promise<BlockHeader | undefined> {
  const anchor = state.anchor?.header;
  return anchor?.seq === seq ? anchor : (await blocks.get(seq))?.header;
}

/** Answers a request for tree nodes. A level or index outside the tree is answered like a missing checkpoint. */
function nodesOf(
  options: DonorOptions,
  { seq, nodes }: StateCheckpoint,
  { level, indexes }: StatePart & { kind: "nodes" },
): StateMessage {
  const found: { index: number; children: Uint8Array }[] = [];
  try {
    for (const index of indexes) found.push({ index, children: nodes.children(level, index).slice() });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return gone(options, seq);
  }
  return { type: "state-nodes", seq, level, nodes: found };
}

async function pagesOf(
  options: DonorOptions,
  checkpoint: StateCheckpoint,
  { indexes, subpages, offset }: StatePart & { kind: "pages" },
): Promise<StateMessage> {
  const { seq, nodes } = checkpoint;
  const pages: StatePage[] = [];
  let room = STATE_CHUNK_BYTES_MAX;
  for (const id of subpages ?? indexes) {
    const place = placeOfId(id);
    if (place.bucket >= 2 ** nodes.bits) return gone(options, seq);
    let page: Uint8Array;
    try {
      page = await readPage(checkpoint, id);
    } catch (error) {
      // The checkpoint was released during the read.
      if ((error as { code?: unknown }).code === "CLOSED") return gone(options, seq);
      throw error;
    }
    if (subpages !== undefined && page.length === 0) return gone(options, seq);
    if (page.length - offset > room) {
      if (pages.length === 0)
        pages.push({ ...place, size: page.length, offset, bytes: page.subarray(offset, offset + room) });
      break;
    }
    if (offset > page.length || (offset === page.length && offset > 0)) return gone(options, seq);
    pages.push({ ...place, size: page.length, offset, bytes: page.subarray(offset) });
    room -= page.length - offset;
  }
  return { type: "state-pages", seq, pages };
}

/** Estimates the size of an answer, including an allowance for framing. */
export function bytesOf(message: StateMessage): number {
  if (message.type === "state-pages") return message.pages.reduce((sum, { bytes }) => sum + bytes.length + 16, 64);
  if (message.type === "block-part") return message.bytes.length + 64;
  if (message.type === "state-nodes") return message.nodes.reduce((sum, { children }) => sum + children.length + 8, 64);
  return 256;
}
