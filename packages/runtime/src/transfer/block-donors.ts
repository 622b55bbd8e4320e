/**
 * Decides which donor is asked for which old block, and gathers the bytes. It verifies nothing.
 *
 * New work goes to the quickest donor that has room. Late work is repeated by the rule of `SourcePace`. A donor is a
 * peer, or a leaving replica that collects its requests through the call `hand-over`.
 */
import { seqNum, SourcePace, STATE_CHUNK_BYTES_MAX, type ReplicaId, type StateMessage } from "@narses/core";
import {
  BACKFILL_AHEAD_BLOCKS,
  BACKFILL_BYTES_MAX,
  BACKFILL_JITTER_TICKS,
  BACKFILL_NARROW_TICKS,
  BACKFILL_REST_TICKS,
  BACKFILL_REST_TICKS_MAX,
  BACKFILL_TIMEOUT_TICKS,
  BACKFILL_TIMEOUT_TICKS_MAX,
  BACKFILL_WINDOW,
  DONOR_BLOCK_REQUESTS_MAX,
  DONOR_QUEUE_TICKS,
} from "../limits.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import type { Blocks } from "./holdings.ts";

/** A peer's id, or the description of a leaving replica. */
export type DonorName = ReplicaId | string;

export interface BlockRequest {
  readonly seq: number;
  readonly offset: number;
}

export interface BlockPart extends BlockRequest {
  /** The size of the whole block, or 0 if the donor lacks it. */
  readonly size: number;
  readonly bytes: Uint8Array;
}

export interface BlockDonorsOptions {
  /** The number of donors that may be faulty. */
  readonly f: number;
  readonly send: (to: ReplicaId, message: StateMessage) => boolean;
  readonly counters: Counters;
}

/** What one donor has sent of one block. */
interface Piece {
  readonly from: Donor;
  readonly parts: Uint8Array[];
  bytes: number;
  /** The tick at which its current chunk was requested. */
  sinceTick: number;
}

class Donor {
  readonly name: DonorName;
  readonly pace = new SourcePace();
  readonly owed = new Map<number, Piece>();
  /** A leaving replica counts as connected only for some time after each of its calls. */
  connectedUntilTick = 0;
  /** The tick before which the donor is not asked, because it timed out or sent wrong bytes. */
  untilTick = 0;
  /** The same after it lacked the next block. This rest ends as soon as another donor has supplied that block. */
  lacksUntilTick = 0;
  restTicks = BACKFILL_REST_TICKS;
  timeoutTicks = BACKFILL_TIMEOUT_TICKS;
  /** The most blocks that it may owe. The window grows while answers take little longer than the quickest. */
  window = 1;
  /** A donor with a short queue drops the further requests, so a timeout keeps the window narrow until this tick. */
  narrowUntilTick = 0;
  /** The highest block that it has reported missing, or 0. Donors prune from below, so it may have the later ones. */
  lacks = 0;
  /** The bytes from this donor that wait to be checked, and the size of its last block. */
  bytes = 0;
  lastSize = 0;
  #quickestTicks = Infinity;

  constructor(name: DonorName) {
    this.name = name;
  }

  answeredAfter(ticks: number, tick: number): void {
    this.pace.delivered(ticks);
    this.#quickestTicks = Math.min(this.#quickestTicks, ticks);
    const isPrompt = ticks - this.#quickestTicks <= DONOR_QUEUE_TICKS;
    const isNarrow = typeof this.name === "string" || tick < this.narrowUntilTick;
    const windowMax = isNarrow ? BACKFILL_WINDOW : DONOR_BLOCK_REQUESTS_MAX;
    this.window = isPrompt ? Math.min(windowMax, this.window + 1) : Math.ceil(this.window / 2);
  }

  narrow(tick: number): void {
    this.narrowUntilTick = tick + BACKFILL_NARROW_TICKS;
    // It may have dropped many requests, and each would cost a longer timeout.
    if (Math.max(this.window, this.owed.size) > BACKFILL_WINDOW) for (const seq of this.owed.keys()) this.cancel(seq);
  }

  /** Returns the length of the next rest, which doubles each time. */
  takeRest(): number {
    const ticks = this.restTicks;
    this.restTicks = Math.min(BACKFILL_REST_TICKS_MAX, 2 * ticks);
    this.window = 1;
    return ticks;
  }

  cancel(seq: number): void {
    this.bytes -= this.owed.get(seq)?.bytes ?? 0;
    this.owed.delete(seq);
  }
}

const peersAmong = (donors: readonly Donor[]): readonly ReplicaId[] =>
  donors.flatMap(({ name }) => (typeof name === "string" ? [] : [name])).sort((a, b) => a - b);

export class BlockDonors {
  readonly #options: BlockDonorsOptions;
  readonly #donors: Donor[] = [];
  /** The complete blocks that are not checked yet. */
  readonly #arrived = new Map<number, Piece>();
  /** The donors that have failed since the last valid block. */
  readonly #failed = new Set<Donor>();
  /** The blocks to fetch, from the last one down. */
  #wanted: Blocks = { first: 1, last: 0 };
  #tick = 0;

  constructor(options: BlockDonorsOptions) {
    this.#options = options;
  }

  /** The peers that can be asked now. */
  get ready(): readonly ReplicaId[] {
    return peersAmong(this.#donors.filter(this.#mayAsk));
  }

  /** True while nothing can happen until a rest ends or a donor connects. */
  get areResting(): boolean {
    return !this.#arrived.has(this.#wanted.last) && !this.#donors.some(this.#mayAsk);
  }

  get haveAllFailed(): boolean {
    return this.#failed.size > 0 && this.#donors.filter(this.#isConnected).every((donor) => this.#failed.has(donor));
  }

  lacking(seq: number): readonly ReplicaId[] {
    return peersAmong(this.#donors.filter(({ lacks }) => seq <= lacks));
  }

  bytesOf(seq: number): number {
    return Math.max(this.#arrived.get(seq)?.bytes ?? 0, ...this.#donors.map(({ owed }) => owed.get(seq)?.bytes ?? 0));
  }

  peer(replica: ReplicaId, connected: boolean): void {
    const donor = this.#donor(replica);
    donor.connectedUntilTick = connected ? Infinity : 0;
    donor.lacksUntilTick = 0;
  }

  /** Takes the parts of a leaving replica, and returns all that it owes afterwards. */
  exchange(name: string, parts: readonly BlockPart[]): readonly BlockRequest[] {
    const donor = this.#donor(name);
    donor.connectedUntilTick = this.#tick + BACKFILL_TIMEOUT_TICKS_MAX;
    for (const part of parts) this.part(name, part);
    this.ask();
    return [...donor.owed].map(([seq, { bytes }]) => ({ seq, offset: bytes }));
  }

  /** Turns to other blocks, or to none. A donor stays busy with its open requests until it answers them. */
  want(blocks: Blocks = { first: 1, last: 0 }): void {
    this.#wanted = blocks;
    this.#failed.clear();
    for (const seq of this.#arrived.keys()) this.take(seq);
  }

  tick(): void {
    this.#tick++;
    for (const donor of this.#donors) {
      for (const [seq, { sinceTick }] of donor.owed) {
        if (this.#isConnected(donor) && this.#tick - sinceTick < donor.timeoutTicks) continue;
        donor.cancel(seq);
        if (this.#isConnected(donor)) donor.narrow(this.#tick);
        this.#rest(donor);
      }
    }
  }

  ask(): void {
    const { first, last } = this.#wanted;
    const donors = this.#donors.filter(this.#mayAsk).sort((a, b) => a.pace.usual - b.pace.usual || 0);
    if (donors.length === 0) return;
    const share = this.#share;
    const open = new Map<number, readonly Piece[]>();
    for (const { owed } of this.#donors)
      for (const [seq, piece] of owed) if (this.#isNeeded(seq)) open.set(seq, [...(open.get(seq) ?? []), piece]);
    const hasRoom = ({ owed, window, lacks, bytes, lastSize }: Donor, seq: number): boolean =>
      owed.size < window && (seq === last || (lacks < seq && bytes + owed.size * lastSize < share));

    for (let seq = last; seq >= first && seq > last - BACKFILL_AHEAD_BLOCKS; seq--) {
      if (this.#arrived.has(seq) || open.has(seq)) continue;
      if (!donors.some((donor) => hasRoom(donor, seq) && this.#request(donor, seq))) break;
    }

    const free = donors.filter(({ owed }) => owed.size === 0);
    for (const [seq, pieces] of [...open].sort(([a], [b]) => b - a)) {
      if (pieces.length > Math.max(1, this.#options.f)) continue;
      const waited = this.#tick - Math.max(...pieces.map(({ sinceTick }) => sinceTick));
      const donor = free.find((one) => hasRoom(one, seq) && one.pace.findsLate(waited, BACKFILL_JITTER_TICKS));
      if (donor !== undefined) this.#request(donor, seq);
    }
  }

  part(from: DonorName, { seq, size, offset, bytes }: BlockPart): void {
    const { rejected } = this.#options.counters;
    const donor = this.#donor(from);
    const piece = donor.owed.get(seq);
    if (piece?.bytes !== offset) return count(rejected, "UNSOLICITED");
    if (size === 0) return this.#noteLack(seq, piece);
    const end = offset + bytes.length;
    // Only a whole chunk restarts the timeout, so that no donor can drag a block out with short parts.
    const endsChunk = Math.floor(end / STATE_CHUNK_BYTES_MAX) > Math.floor(offset / STATE_CHUNK_BYTES_MAX);
    if (end > size || (end < size && !endsChunk && typeof from !== "string")) {
      this.sentWrongBytes(from);
      return count(rejected, "STATE_INVALID");
    }
    if (endsChunk || end === size) {
      donor.answeredAfter(this.#tick - piece.sinceTick, this.#tick);
      piece.sinceTick = this.#tick;
    }
    if (seq <= donor.lacks) donor.lacks = 0;
    if (!this.#isNeeded(seq)) return donor.cancel(seq);
    piece.parts.push(new Uint8Array(bytes));
    piece.bytes = end;
    donor.bytes += bytes.length;
    donor.lastSize = size;
    if (end === size) {
      donor.owed.delete(seq);
      this.#arrived.set(seq, piece);
      return;
    }
    const isOverShare = donor.bytes - piece.bytes > this.#share && seq !== this.#wanted.last;
    if (isOverShare || !this.#send(donor, { seq, offset: end })) donor.cancel(seq);
  }

  /** Removes a complete block for its check. The caller then reports `verified` or `sentWrongBytes`. */
  take(seq: number): { readonly from: DonorName; readonly parts: readonly Uint8Array[] } | undefined {
    const piece = this.#arrived.get(seq);
    if (piece === undefined) return undefined;
    this.#arrived.delete(seq);
    piece.from.bytes -= piece.bytes;
    return { from: piece.from.name, parts: piece.parts };
  }

  verified(from: DonorName, seq: number): void {
    this.#wanted = { first: this.#wanted.first, last: seq - 1 };
    this.#donor(from).restTicks = BACKFILL_REST_TICKS;
    for (const donor of this.#donors) donor.lacksUntilTick = 0;
    this.#failed.clear();
  }

  sentWrongBytes(from: DonorName): void {
    const donor = this.#donor(from);
    for (const [seq, piece] of this.#arrived) if (piece.from === donor) this.take(seq);
    for (const seq of donor.owed.keys()) donor.cancel(seq);
    this.#rest(donor);
  }

  /** Each donor has its own share of the buffer, so that one cannot fill it with garbage. */
  get #share(): number {
    return BACKFILL_BYTES_MAX / this.#donors.length;
  }

  readonly #isConnected = (donor: Donor): boolean => donor.connectedUntilTick > this.#tick;

  readonly #mayAsk = (donor: Donor): boolean =>
    this.#isConnected(donor) && Math.max(donor.untilTick, donor.lacksUntilTick) <= this.#tick;

  #isNeeded(seq: number): boolean {
    return seq >= this.#wanted.first && seq <= this.#wanted.last && !this.#arrived.has(seq);
  }

  #donor(name: DonorName): Donor {
    const known = this.#donors.find((donor) => donor.name === name);
    if (known !== undefined) return known;
    const donor = new Donor(name);
    this.#donors.push(donor);
    return donor;
  }

  #send({ name }: Donor, { seq, offset }: BlockRequest): boolean {
    return typeof name === "string" || this.#options.send(name, { type: "fetch-block", seq: seqNum(seq), offset });
  }

  #request(donor: Donor, seq: number): boolean {
    if (!this.#send(donor, { seq, offset: 0 })) return false;
    donor.owed.set(seq, { from: donor, parts: [], bytes: 0, sinceTick: this.#tick });
    return true;
  }

  #noteLack(seq: number, { from: donor, sinceTick }: Piece): void {
    donor.cancel(seq);
    donor.pace.delivered(this.#tick - sinceTick);
    donor.lacks = Math.max(seq, donor.lacks);
    if (seq !== this.#wanted.last) return;
    donor.lacksUntilTick = this.#tick + donor.takeRest();
    this.#failed.add(donor);
  }

  /** Several failures within one rest count as one. */
  #rest(donor: Donor): void {
    this.#failed.add(donor);
    if (donor.untilTick > this.#tick) return;
    donor.untilTick = this.#tick + donor.takeRest();
    donor.timeoutTicks = Math.min(BACKFILL_TIMEOUT_TICKS_MAX, 2 * donor.timeoutTicks);
  }
}
