/**
 * Tracks each donor during a state transfer: its open requests, and whether it may be asked for more.
 *
 * A slow donor is backed off for longer after each timeout. A donor that sent wrong bytes, or that has dropped the
 * checkpoint, is not asked again for the same target.
 */
import { SourcePace, STATE_CHUNK_BYTES_MAX, type ReplicaId, type StatePart } from "@narses/core";
import type { FetchPiece } from "@narses/storage";
import {
  DONOR_QUEUE_TICKS,
  FETCH_BACKOFF_TICKS_MAX,
  FETCH_BYTES_MIN,
  FETCH_PAGE_TICKS_MAX,
  FETCH_TIMEOUT_TICKS,
  FETCH_WINDOW,
} from "../limits.ts";
import type { Work } from "./work.ts";

export interface FetchRequest {
  readonly part: StatePart;
  /** The piece that returns to the plan if the request fails. It is undefined for the header. */
  readonly piece: FetchPiece | undefined;
  /** All requests for the same piece share this record. */
  readonly work: Work;
  /** The parts received so far of a page that is larger than one chunk. */
  readonly chunks: readonly Uint8Array[];
  readonly sinceTick: number;
  /** The tick at which the first part of this page was requested. */
  readonly pageSinceTick: number;
}

export interface DonorStatus {
  readonly replica: ReplicaId;
  readonly state: "ready" | "waiting" | "disconnected" | "lies" | "gone";
  readonly chunks: number;
  readonly timeouts: number;
}

export class DonorState {
  readonly replica: ReplicaId;
  /** The ticks that this donor needs for all the items of a request. */
  readonly pace: SourcePace = new SourcePace();
  connected = false;
  /** `lies` (sent wrong data) and `gone` (lacks the checkpoint) apply only to the current target. */
  sentWrongData = false;
  gone = false;
  /** True if a request timed out and the donor has not answered since. */
  stalled = false;
  chunks = 0;
  timeouts = 0;
  requests: FetchRequest[] = [];
  /** The bytes of pages to ask for in one request. */
  requestBytes: number = FETCH_BYTES_MIN;
  /** The request timeout. It doubles with each timeout, so that a slow link remains usable. */
  #patienceTicks = FETCH_TIMEOUT_TICKS;
  #untilTick = 0;
  /** The time of the quickest answer, which stands for the distance of the donor. */
  #quickestTicks = Infinity;

  constructor(replica: ReplicaId) {
    this.replica = replica;
  }

  get usable(): boolean {
    return this.connected && !this.sentWrongData && !this.gone;
  }

  mayAsk(tick: number): boolean {
    return this.usable && tick >= this.#untilTick && this.requests.length < FETCH_WINDOW;
  }

  answered(): void {
    this.stalled = false;
    this.chunks++;
  }

  /** Sizes the next requests by the time that an answer of `bytes` took. */
  deliveredAfter(ticks: number, bytes: number): void {
    this.#quickestTicks = Math.min(this.#quickestTicks, ticks);
    const fitting = (bytes * DONOR_QUEUE_TICKS) / Math.max(1, ticks - this.#quickestTicks);
    this.requestBytes = Math.min(STATE_CHUNK_BYTES_MAX, 2 * this.requestBytes, Math.max(FETCH_BYTES_MIN, fitting));
  }

  /** Returns true if a request has timed out. The donor is then not asked for the length of that timeout. */
  overdue(tick: number): boolean {
    const late = this.requests.some(
      ({ sinceTick, pageSinceTick }) =>
        tick - sinceTick >= this.#patienceTicks || tick - pageSinceTick >= FETCH_PAGE_TICKS_MAX,
    );
    if (!late) return false;
    // One piece that is late everywhere must not make all donors seem silent, which would change the target.
    this.stalled ||= this.requests.some(({ work }) => work.owner === this.replica);
    this.timeouts++;
    this.pace.delivered(this.#patienceTicks);
    this.requestBytes = Math.max(FETCH_BYTES_MIN, this.requestBytes / 2);
    this.#backOff(tick);
    return true;
  }

  /**
   * Records that the donor sent something no correct donor sends. A later target may ask it again, but after a growing
   * delay. Otherwise every new target would be held up by the same donor.
   */
  markFaulty(tick: number): void {
    this.sentWrongData = true;
    this.#backOff(tick);
  }

  #backOff(tick: number): void {
    this.#untilTick = tick + this.#patienceTicks;
    this.#patienceTicks = Math.min(FETCH_BACKOFF_TICKS_MAX, 2 * this.#patienceTicks);
  }

  /**
   * Resets the donor when the transfer moves on to a later checkpoint. `stalled` is kept until the donor answers,
   * because a silent donor would hold up the transfer of that checkpoint too.
   */
  renew(): void {
    this.sentWrongData = false;
    this.gone = false;
    this.requests = [];
    this.#quickestTicks = Infinity;
  }

  status(tick: number): DonorStatus {
    const { replica, chunks, timeouts } = this;
    const waits = tick < this.#untilTick ? "waiting" : "ready";
    const out = this.sentWrongData ? "lies" : "gone";
    const state = this.sentWrongData || this.gone ? out : waits;
    return { replica, state: this.connected ? state : "disconnected", chunks, timeouts };
  }
}
