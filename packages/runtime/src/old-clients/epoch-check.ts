/**
 * Keeps the bundles of a client from being ordered if it could not read their results. A client that may be older than
 * the epoch's parameters must show that it knows the epoch: its call `epochs` names the last one that it has read.
 * The replica provokes that call, and only in a cluster whose later epochs need a newer release than its first one.
 *
 * The refusal is not one that clients take as final. A faulty replica could still order the signed bundle, and a
 * client that has been promised otherwise would then execute its operation twice.
 */
import {
  isAfter,
  NULL_DIGEST,
  releaseNeededBy,
  RELEASES,
  TICK_MS,
  type ClientConnection,
  type ClientMessage,
  type Release,
} from "@narses/core";
import { EPOCHS_CALL, type Epochs } from "@narses/client";
import { decodePayload } from "@narses/wire";
import type { Replies } from "../replies/replies.ts";

/** The bundles of a new connection wait this long for its client to show its epoch. Later ones are refused. */
const WAIT_TICKS = 3_000 / TICK_MS;
/** The bundles that wait for their clients to show their epoch take at most this much. Clients repeat further ones. */
const EPOCH_CHECK_BYTES_MAX = 16 << 20;
const FRAME_OVERHEAD_BYTES = 512;
const EPOCHS_PARAMS_BYTES_MAX = 64;

export interface EpochCheckOptions {
  readonly epoch: number;
  readonly epochs: Pick<Epochs, "first" | "of"> | undefined;
  readonly refuse: Replies["refuse"];
  /** Lets the replica read a frame once more. */
  readonly readAgain: (connection: ClientConnection, frame: Uint8Array) => void;
}

interface Unproven {
  ticks: number;
  readonly frames: Uint8Array[];
}

/** Returns undefined if every client that has read the first epoch can read this one too. */
function neededRelease({ epoch, epochs }: EpochCheckOptions): Release | undefined {
  if (epochs === undefined) return undefined;
  const first = epochs.first.cluster;
  const later = Array.from({ length: epoch - first.epoch }, (_, back) => epochs.of(epoch - back)?.cluster ?? first);
  const needed = releaseNeededBy(first, ...later);
  return isAfter(needed, releaseNeededBy(first)) ? needed : undefined;
}

export class EpochCheck {
  readonly #options: EpochCheckOptions;
  readonly #needed: Release | undefined;
  readonly #unproven = new Map<ClientConnection, Unproven>();
  readonly #proven = new WeakSet<ClientConnection>();
  #bytes = 0;

  constructor(options: EpochCheckOptions) {
    this.#options = options;
    this.#needed = neededRelease(options);
  }

  /** Every released client begins with the call `session`. A program that writes its own frames is left alone. */
  onCall(connection: ClientConnection, { method, params }: Extract<ClientMessage, { type: "call" }>): void {
    if (!this.#mayBeTooOld(connection) || this.#proven.has(connection)) return;
    if (method === "session" && !this.#unproven.has(connection)) {
      this.#unproven.set(connection, { ticks: 0, frames: [] });
      this.#provoke(connection);
    }
    if (method !== EPOCHS_CALL || params.length > EPOCHS_PARAMS_BYTES_MAX) return;
    const decoded = decodePayload(params);
    const after = decoded.ok ? (decoded.value as { readonly after?: unknown } | null)?.after : undefined;
    // Release 0.2 is the first that makes this call at all.
    if (this.#needed !== "0.2" && !(typeof after === "number" && after >= this.#options.epoch)) return;
    this.#proven.add(connection);
    this.#readAgain(connection);
    this.#unproven.delete(connection);
  }

  /** A client of release 0.2 calls `epochs` only if the answer to `session` names an epoch that it does not know. */
  epochToReport(connection: ClientConnection, epoch: number): number {
    return this.#needed === "0.2" && this.#unproven.has(connection) ? epoch + 1 : epoch;
  }

  /** Returns true if the frame of a bundle must wait. It is read again later. */
  holds(connection: ClientConnection, frame: Uint8Array): boolean {
    const unproven = this.#unproven.get(connection);
    const bytes = frame.length + FRAME_OVERHEAD_BYTES;
    if (unproven === undefined || unproven.ticks >= WAIT_TICKS || this.#bytes + bytes > EPOCH_CHECK_BYTES_MAX)
      return false;
    this.#bytes += bytes;
    unproven.frames.push(new Uint8Array(frame));
    return true;
  }

  /** Returns why a bundle of this connection is refused, if it is. The client gets another chance to show its epoch. */
  refusal(connection: ClientConnection): { readonly code: string; readonly message: string } | undefined {
    if (!this.#unproven.has(connection)) return undefined;
    this.#provoke(connection);
    const problem = `this client has not read epoch ${this.#options.epoch}, so this replica does not order its bundles`;
    return { code: "CLIENT_OUTDATED", message: `${problem}; upgrade it to Narses ${this.#needed} or later` };
  }

  isBehind(connection: ClientConnection): boolean {
    return (this.#unproven.get(connection)?.ticks ?? 0) >= WAIT_TICKS;
  }

  needsTicks(): boolean {
    for (const { ticks } of this.#unproven.values()) if (ticks < WAIT_TICKS) return true;
    return false;
  }

  /** A client ignores the provocation while it is reading links, so that is repeated at doubling intervals. */
  tick(): void {
    for (const [connection, unproven] of this.#unproven) {
      unproven.ticks++;
      if (Number.isInteger(Math.log2(unproven.ticks))) this.#provoke(connection);
      if (unproven.ticks === WAIT_TICKS) this.#readAgain(connection);
    }
  }

  forget(connection: ClientConnection): void {
    this.#takeFrames(connection);
    this.#unproven.delete(connection);
  }

  /** A false claim gains nothing, because the check protects only the client itself. */
  #mayBeTooOld({ release }: ClientConnection): boolean {
    if (this.#needed === undefined || release === undefined) return false;
    return release === null || RELEASES.slice(0, RELEASES.indexOf(this.#needed)).includes(release as Release);
  }

  /** Since release 0.3, this refusal makes a client ask whether a later epoch has lowered the limits. It names no bundle. */
  #provoke(connection: ClientConnection): void {
    this.#options.refuse(connection, NULL_DIGEST, "REQUEST_TOO_LARGE", "the limits may have changed");
  }

  #readAgain(connection: ClientConnection): void {
    for (const frame of this.#takeFrames(connection)) this.#options.readAgain(connection, frame);
  }

  #takeFrames(connection: ClientConnection): readonly Uint8Array[] {
    const frames = this.#unproven.get(connection)?.frames.splice(0) ?? [];
    for (const { length } of frames) this.#bytes -= length + FRAME_OVERHEAD_BYTES;
    return frames;
  }
}
