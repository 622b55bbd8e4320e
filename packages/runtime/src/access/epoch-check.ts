/**
 * Keeps a client from being served if it cannot read the epoch. Its operations would otherwise execute while it sees
 * errors, and a gateway would show data by rules that have ended. A client of an older release than this replica must
 * therefore show that it knows the epoch: its call `epochs` names the last one that it has read. The replica provokes
 * that call. Nobody has to show the first epoch, because the cluster id is its hash.
 *
 * The refusal is not one that clients take as final. A faulty replica could still order the signed bundle, and a
 * client that has been promised otherwise would then execute its operation twice.
 */
import { isAfter, NULL_DIGEST, RELEASE, TICK_MS, type ClientConnection, type ClientMessage } from "@narses/core";
import { AUTHENTICATE_CALL, EPOCHS_CALL, type Epochs } from "@narses/client";
import { decodePayload } from "@narses/wire";
import { CallError } from "../base/call-error.ts";
import type { Replies } from "../replies/replies.ts";

/** The frames of a new connection wait this long for its client to show its epoch. Later ones are refused. */
const WAIT_TICKS = 3_000 / TICK_MS;
/** The frames that wait for their clients to show their epoch take at most this much. Clients repeat further ones. */
const EPOCH_CHECK_BYTES_MAX = 16 << 20;
const FRAME_OVERHEAD_BYTES = 512;
const EPOCHS_PARAMS_BYTES_MAX = 64;

/** A client makes these calls before it can show its epoch. They give away none of the application's data. */
const OPENING_CALLS: ReadonlySet<string> = new Set([AUTHENTICATE_CALL, EPOCHS_CALL, "session"]);

export interface EpochCheckOptions {
  readonly epoch: number;
  readonly epochs: Pick<Epochs, "first"> | undefined;
  readonly refuse: Replies["refuse"];
  /** Lets the replica read a frame once more. */
  readonly readAgain: (connection: ClientConnection, frame: Uint8Array) => void;
}

interface Unproven {
  ticks: number;
  readonly frames: Uint8Array[];
}

const isOpening = (message: ClientMessage): boolean => message.type === "call" && OPENING_CALLS.has(message.method);

/** Returns the epoch that the parameters of the call `epochs` name, or -1. */
function epochShownIn(params: Uint8Array): number {
  if (params.length > EPOCHS_PARAMS_BYTES_MAX) return -1;
  const decoded = decodePayload(params);
  const after = decoded.ok ? (decoded.value as { readonly after?: unknown } | null)?.after : undefined;
  return typeof after === "number" ? after : -1;
}

export class EpochCheck {
  readonly #options: EpochCheckOptions;
  readonly #unproven = new Map<ClientConnection, Unproven>();
  readonly #proven = new WeakSet<ClientConnection>();
  #bytes = 0;

  constructor(options: EpochCheckOptions) {
    this.#options = options;
  }

  /** Notes what a message shows about its client, and returns true if its frame must wait. It is read again later. */
  holds(connection: ClientConnection, message: ClientMessage, frame: Uint8Array): boolean {
    if (this.#mustShowEpoch(connection)) this.#note(connection, message);
    const unproven = isOpening(message) ? undefined : this.#unproven.get(connection);
    const bytes = frame.length + FRAME_OVERHEAD_BYTES;
    if (unproven === undefined || unproven.ticks >= WAIT_TICKS || this.#bytes + bytes > EPOCH_CHECK_BYTES_MAX)
      return false;
    this.#bytes += bytes;
    unproven.frames.push(new Uint8Array(frame));
    return true;
  }

  /** Returns why a message is refused, if it is. The client gets another chance to show its epoch. */
  refusal(connection: ClientConnection, message: ClientMessage): CallError | undefined {
    if (!this.#unproven.has(connection) || isOpening(message)) return undefined;
    this.#provoke(connection);
    const problem = `this client has not read epoch ${this.#options.epoch}, so this replica does not serve it`;
    return new CallError("CLIENT_OUTDATED", `${problem}; upgrade it to Narses ${RELEASE} or later`);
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

  /** The check protects a client from its own age. A false claim of a release gains nothing that its key lacks. */
  #mustShowEpoch(connection: ClientConnection): boolean {
    const { epoch, epochs } = this.#options;
    if (epochs === undefined || epoch === epochs.first.cluster.epoch || this.#proven.has(connection)) return false;
    return connection.release !== undefined && isAfter(RELEASE, connection.release);
  }

  /**
   * Every client begins with the call `session`. A joining or leaving replica makes neither that call nor a bundle. It
   * could not answer a provocation, so it is left alone.
   */
  #note(connection: ClientConnection, message: ClientMessage): void {
    if (message.type === "request" || message.method === "session") {
      if (this.#unproven.has(connection)) return;
      this.#unproven.set(connection, { ticks: 0, frames: [] });
      this.#provoke(connection);
    } else if (message.method === EPOCHS_CALL && epochShownIn(message.params) >= this.#options.epoch) {
      this.#proven.add(connection);
      this.#readAgain(connection);
      this.#unproven.delete(connection);
    }
  }

  /** This refusal names no bundle. It makes a client ask whether a later epoch has lowered the limits. */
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
