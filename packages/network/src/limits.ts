/** The transport's limits, and what happens at each. Most are options. The defaults suit both a LAN and loopback. */
import { FRAME_BYTES_MAX, NarsesError } from "@narses/core";

/** The size limits and timeouts of a transport. */
export interface NetworkLimits {
  /**
   * The largest frame to or from a replica. A peer that announces a larger one is disconnected, and `send` returns
   * false for one.
   */
  readonly replicaFrameBytesMax: number;
  /** The largest frame that a client may send. A client that announces a larger one is disconnected. */
  readonly clientFrameBytesMax: number;
  /** The most bytes queued for one replica. A frame that does not fit is dropped and counted. */
  readonly replicaQueueBytesMax: number;
  /**
   * The most bytes queued for one client connection, or in a client for one replica. A frame that does not fit is
   * dropped and counted.
   */
  readonly clientQueueBytesMax: number;
  /**
   * The most bytes queued for all clients together. A frame that does not fit is dropped and counted. Each connection is
   * sure of a 2,048th of it in any case.
   */
  readonly clientQueueBytesTotalMax: number;
  /**
   * The most bytes held for unfinished frames of all clients together. A connection that needs more is dropped. Each is
   * sure of a 2,048th of it in any case.
   */
  readonly clientPartialBytesTotalMax: number;
  /** The most connections from keys that are not in the cluster file. Further ones are refused. */
  readonly clientConnectionsMax: number;
  /** The most connections that one host may open per second. Further ones are refused before any cryptography. */
  readonly connectionsPerSecondMax: number;
  /**
   * The most connections that may be in their noise handshake at once. Further ones are refused. As many again may wait
   * at each WebSocket port before their HTTP upgrade, where the oldest makes room.
   */
  readonly pendingConnectionsMax: number;
  /** TCP, noise and yamux together must be up within this time. */
  readonly dialMs: number;
  /** The time allowed between the opening of a stream and the acceptance of its handshake frame. */
  readonly handshakeMs: number;
  /**
   * A frame must be complete this long after its first byte, plus one second for each FRAME_RATE_MIN bytes of its
   * length.
   */
  readonly frameMs: number;
  /** A connection that has sent nothing for this long sends a ping. */
  readonly pingMs: number;
  /** A peer is disconnected if it is silent for this long, or reads nothing for this long while frames are queued. */
  readonly silenceMs: number;
  /**
   * The first delay before dialling again. It doubles with every four failures, and jitter shortens it by up to half.
   */
  readonly redialMsMin: number;
  /** The longest delay before dialling again. */
  readonly redialMsMax: number;
}

/** The slowest rate, in bytes per second, at which a large frame still meets its deadline (0.5 Mbit/s). */
export const FRAME_RATE_MIN: number = 64 << 10;

/**
 * The most bytes that a replica takes from a new connection until it is encrypted, and from a new stream until its
 * protocol is agreed. A correct peer sends less than 1 KiB. A peer that sends more than the limit is disconnected.
 */
export const NEGOTIATION_BYTES_MAX: number = 4 << 10;

/**
 * The largest WebSocket message that a replica accepts. A peer that announces a larger one is disconnected. A larger
 * frame travels in many messages.
 */
export const WEBSOCKET_MESSAGE_BYTES_MAX: number = 2 << 20;

export const DEFAULT_LIMITS: NetworkLimits = {
  replicaFrameBytesMax: FRAME_BYTES_MAX,
  clientFrameBytesMax: 8 << 20,
  replicaQueueBytesMax: 64 << 20,
  clientQueueBytesMax: 8 << 20,
  clientQueueBytesTotalMax: 256 << 20,
  clientPartialBytesTotalMax: 256 << 20,
  clientConnectionsMax: 1_000,
  connectionsPerSecondMax: 1_000,
  pendingConnectionsMax: 256,
  dialMs: 15_000,
  handshakeMs: 5_000,
  frameMs: 30_000,
  pingMs: 5_000,
  silenceMs: 20_000,
  redialMsMin: 50,
  redialMsMax: 1_000,
};

/**
 * Fills in defaults and checks the relations between limits.
 * @throws NarsesError CONFIG_INVALID naming the limit.
 */
export function resolveLimits(given: Partial<NetworkLimits> = {}): NetworkLimits {
  const limits: NetworkLimits = { ...DEFAULT_LIMITS, ...given };
  const invalid = (field: string, problem: string): NarsesError =>
    new NarsesError("CONFIG_INVALID", `network limits: ${field} ${problem}`, { field: `limits.${field}` });
  for (const [field, value] of Object.entries(limits) as [string, number][]) {
    if (!Number.isSafeInteger(value) || value < 1)
      throw invalid(field, `must be an integer of at least 1, got ${String(value)}`);
  }
  // A queue that cannot hold the largest frame (and its 4-byte length) would never send it.
  if (limits.replicaQueueBytesMax < limits.replicaFrameBytesMax + 4) {
    throw invalid(
      "replicaQueueBytesMax",
      `must hold at least one frame: replicaFrameBytesMax + 4 = ${limits.replicaFrameBytesMax + 4}`,
    );
  }
  if (limits.replicaFrameBytesMax > 0x7fff_ffff) throw invalid("replicaFrameBytesMax", "must be below 2 GiB");
  if (limits.clientFrameBytesMax > 0x7fff_ffff) throw invalid("clientFrameBytesMax", "must be below 2 GiB");
  if (limits.silenceMs < 2 * limits.pingMs)
    throw invalid("silenceMs", `must be at least twice pingMs = ${limits.pingMs}`);
  if (limits.redialMsMax < limits.redialMsMin)
    throw invalid("redialMsMax", `must be at least redialMsMin = ${limits.redialMsMin}`);
  return limits;
}

/** Each connection is sure of a shared pool divided by this. The default number of connections can overdraw it by half. */
const SMALL_HOLDERS = 2_048;

/** A shared pool of bytes. */
export class Budget {
  readonly max: number;
  #used = 0;

  constructor(max: number) {
    this.max = max;
  }

  get used(): number {
    return this.#used;
  }

  /**
   * Reserves `bytes` for a connection that holds `heldBytes`. Returns false and reserves nothing if the pool has too few
   * left. A small holder may overdraw the pool, so that a few strangers who fill it shut nobody out.
   */
  take(bytes: number, heldBytes: number): boolean {
    if (this.#used + bytes > this.max && heldBytes + bytes > this.max / SMALL_HOLDERS) return false;
    this.#used += bytes;
    return true;
  }

  give(bytes: number): void {
    this.#used -= bytes;
  }
}
