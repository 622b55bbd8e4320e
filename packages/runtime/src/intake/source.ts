/**
 * Limits what one source of frames (a peer or a client connection) can cost. Each source has a queue and a share of
 * each turn.
 *
 * A source that sends something no correct sender sends is penalised. Until `PENALTY_TICKS` have passed without an
 * offence, it is limited to one frame that needs signature checks per tick. Garbage at line rate therefore costs almost
 * nothing and delays nobody else.
 */
import type { ClientConnection, ReplicaId } from "@narses/core";
import { TAG } from "@narses/wire";
import {
  PENALTY_TICKS,
  STATEMENT_BYTES_PER_SIGNATURE,
  STATEMENT_SIGNATURES_MAX,
  STATEMENTS_WINDOW,
  TURN_BYTES_PER_SOURCE_MAX,
  TURN_FRAMES_PER_SOURCE_MAX,
  TURN_SIGNATURES_PER_SOURCE_MAX,
} from "../limits.ts";

export type Frame =
  | { readonly type: "peer"; readonly from: ReplicaId; readonly frame: Uint8Array }
  | { readonly type: "client"; readonly connection: ClientConnection; readonly frame: Uint8Array };

/** A queue keeps this many cleared places, so that a short one does not make a new array for each frame. */
const READ_ITEMS_MIN = 16;

export class Queue {
  /** An item is cleared when it is read, because it no longer counts. */
  #items: (Frame | undefined)[] = [];
  /** The number of `#items` already read. An index avoids `Array.shift`, which takes linear time. */
  #read = 0;
  #bytes = 0;

  get length(): number {
    return this.#items.length - this.#read;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns false if the queue is full. An empty queue always accepts one frame. */
  push(item: Frame, framesMax: number, bytesMax: number): boolean {
    const full = this.length >= framesMax || this.#bytes + item.frame.length > bytesMax;
    if (full && this.length > 0) return false;
    this.#items.push(item);
    this.#bytes += item.frame.length;
    return true;
  }

  peek(): Frame | undefined {
    return this.#items[this.#read];
  }

  shift(): Frame | undefined {
    const item = this.#items[this.#read];
    if (item === undefined) return undefined;
    this.#items[this.#read] = undefined;
    this.#read++;
    this.#bytes -= item.frame.length;
    if (this.#read >= READ_ITEMS_MIN && this.#read * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#read);
      this.#read = 0;
    }
    return item;
  }

  /** Removes the newest frame. */
  pop(): Frame | undefined {
    if (this.length === 0) return undefined;
    const item = this.#items.pop();
    this.#bytes -= item?.frame.length ?? 0;
    return item;
  }
}

/**
 * The frames, bytes and signature checks that a source may use in one turn. A single frame can overdraw the signature
 * budget. The source then waits some turns until the debt is paid.
 */
export class Share {
  #frames = 0;
  #bytes = 0;
  #signatures = 0;

  begin(): void {
    this.#frames = 0;
    this.#bytes = 0;
    this.#signatures = Math.min(TURN_SIGNATURES_PER_SOURCE_MAX, this.#signatures + TURN_SIGNATURES_PER_SOURCE_MAX);
  }

  /** Allows at least one frame per turn, unless the signature budget is overdrawn. */
  allows(item: Frame): boolean {
    if (this.#signatures <= 0 || this.#frames >= TURN_FRAMES_PER_SOURCE_MAX) return false;
    return this.#frames === 0 || this.#bytes + item.frame.length <= TURN_BYTES_PER_SOURCE_MAX;
  }

  charge(item: Frame, signatures: number): void {
    this.#frames++;
    this.#bytes += item.frame.length;
    this.#signatures -= signatures;
  }
}

/**
 * A statement is a message that the sender signs itself. A Byzantine replica can produce any number of valid statements
 * without equivocating, so statements need a rate limit.
 */
const STATEMENTS: ReadonlySet<number | undefined> = new Set([
  TAG.VOTES,
  TAG.CHECKPOINT,
  TAG.VIEW_CHANGE,
  TAG.NEW_VIEW,
  TAG.COMPACT_VIEW_CHANGE,
  TAG.COMPACT_NEW_VIEW,
  TAG.BACKED_VIEW_CHANGE,
]);

/** The type of a frame is its second byte. */
export const isStatement = ({ frame }: Frame): boolean => STATEMENTS.has(frame[1]);

/**
 * The budget, in signature checks, for the statements of one peer.
 *
 * A slot needs two or three statements from each peer, and a view ends by a timeout. Each executed slot and each tick
 * therefore refill the budget. A correct peer rarely sends more than `STATEMENTS_WINDOW` at once. If it does, the rest
 * is read a little later.
 */
export class Allowance {
  #left = STATEMENTS_WINDOW;

  get spent(): boolean {
    return this.#left <= 0;
  }

  /** Also charges for size, because a long frame takes time to read even if all its signatures are cached. */
  charge({ frame }: Frame, signatures: number): void {
    this.#left -= Math.min(
      STATEMENT_SIGNATURES_MAX,
      signatures + Math.floor(frame.length / STATEMENT_BYTES_PER_SIGNATURE),
    );
  }

  refill(signatures: number): void {
    this.#left = Math.min(STATEMENTS_WINDOW, this.#left + signatures);
  }
}

export class Source {
  readonly queue: Queue = new Queue();
  #penalisedUntil = 0;
  /** Set when a penalised source has cost a signature check in this tick. The next tick clears it. */
  #spent = false;

  /** True if nothing more may be read from this source in this tick. */
  get closed(): boolean {
    return this.#spent;
  }

  /** True if a frame is queued and may be read. */
  get ready(): boolean {
    return this.queue.length > 0 && !this.#spent;
  }

  get penalised(): boolean {
    return this.#penalisedUntil > 0;
  }

  penalise(tick: number): void {
    this.#penalisedUntil = tick + PENALTY_TICKS;
    this.#spent = true;
  }

  charge(signatures: number): void {
    if (this.penalised && signatures > 0) this.#spent = true;
  }

  tick(tick: number): void {
    this.#spent = false;
    if (tick >= this.#penalisedUntil) this.#penalisedUntil = 0;
  }
}
