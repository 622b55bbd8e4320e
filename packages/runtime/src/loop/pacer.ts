/**
 * Paces the payloads that are sent to a single peer. A live connection loses nothing, so a payload that the peer lacks
 * is usually on its way. Safety never depends on a repetition, every wait here is bounded, and a stuck peer asks again.
 */
import type { Bundle, Parameters, ReplicaId } from "@narses/core";
import type { ReplicaMessage, ReplicaTransport } from "../base/port.ts";
import {
  ANSWER_BACKLOG_BYTES,
  DECISIONS_REST_TICKS_MAX,
  REPEAT_BYTES_MIN,
  REPEAT_BYTES_PER_TICK,
  REPEAT_WAIT_INTERVALS,
  REPEAT_WAIT_TICKS_MAX,
  REPEATS_REMEMBERED_MAX,
} from "../limits.ts";

export interface Payload {
  readonly type: ReplicaMessage["type"];
  readonly name: string;
  readonly bytes: number;
}

/** Returns the payload of a message, if it is large enough to be paced. */
export function payloadOf(message: ReplicaMessage): Payload | undefined {
  const paced = (name: string, { length }: Uint8Array): Payload | undefined =>
    length < REPEAT_BYTES_MIN ? undefined : { type: message.type, name: `${message.type} ${name}`, bytes: length };
  switch (message.type) {
    case "forward":
      return paced(message.bundle.digest, message.bundle.bytes);
    case "pre-prepare":
      return paced(`${message.signed.body.view} ${message.signed.body.seq}`, message.batch.bytes);
    case "batch":
      return paced(message.batch.digest, message.batch.bytes);
    case "decision":
      return message.batch && paced(String(message.certificate.seq), message.batch.bytes);
    case "view-change":
    case "new-view": {
      const { body, bytes } = message.signed;
      return paced(`${body.view} ${body.sender} ${"certificates" in message}`, bytes);
    }
    default:
      return undefined;
  }
}

interface Link {
  /** The payloads that were sent lately, by name, oldest first. */
  readonly sent: Map<string, { readonly type: Payload["type"]; readonly tick: number; readonly waitTicks: number }>;
  /** Whether the queue was long at the last tick. A fast link empties it between two ticks. */
  isBacklogged: boolean;
  /** Whether decisions were queued since the queue was last short. */
  carriesDecisions: boolean;
  /** Decisions pause for as long as they have filled the link, so a peer that claims to lag gets about half of it. */
  restTicks: number;
}

export class Pacer {
  readonly #transport: Pick<ReplicaTransport, "peers">;
  readonly #waitTicksMin: number;
  readonly #links = new Map<ReplicaId, Link>();
  /** Whether a payload may be queued or a link may rest. Otherwise a tick does not ask the transport. */
  #isActive = false;
  #tick = 0;

  constructor(transport: Pick<ReplicaTransport, "peers">, { statusIntervalTicks }: Parameters) {
    this.#transport = transport;
    this.#waitTicksMin = REPEAT_WAIT_INTERVALS * statusIntervalTicks;
  }

  tick(): void {
    this.#tick++;
    if (!this.#isActive) return;
    this.#isActive = false;
    for (const { replica, queuedBytes } of this.#transport.peers?.() ?? []) {
      const link = this.#linkTo(replica);
      link.isBacklogged = queuedBytes > ANSWER_BACKLOG_BYTES;
      link.carriesDecisions &&= link.isBacklogged;
      if (link.carriesDecisions) link.restTicks = Math.min(DECISIONS_REST_TICKS_MAX, link.restTicks + 1);
      else link.restTicks = Math.max(0, link.restTicks - 1);
      this.#isActive ||= link.isBacklogged || link.restTicks > 0;
    }
  }

  isOnItsWay(to: ReplicaId, { name }: Payload): boolean {
    const last = this.#linkTo(to).sent.get(name);
    return last !== undefined && this.#tick - last.tick < last.waitTicks;
  }

  /** The first copy of a bundle or of a view change always has room, because a timer may already run for it. */
  hasRoom(to: ReplicaId, { type, name }: Payload): boolean {
    const { isBacklogged, restTicks, sent } = this.#linkTo(to);
    if (type === "decision") return !isBacklogged && restTicks === 0;
    return !isBacklogged || (type !== "batch" && type !== "pre-prepare" && !sent.has(name));
  }

  sent(to: ReplicaId, { type, name, bytes }: Payload): void {
    const link = this.#linkTo(to);
    const firstTicks = this.#waitTicksMin + bytes / REPEAT_BYTES_PER_TICK;
    const doubledTicks = 2 * (link.sent.get(name)?.waitTicks ?? 0);
    const waitTicks = Math.min(REPEAT_WAIT_TICKS_MAX, Math.max(firstTicks, doubledTicks));
    link.sent.delete(name);
    link.sent.set(name, { type, tick: this.#tick, waitTicks });
    const [oldest] = link.sent.keys();
    if (link.sent.size > REPEATS_REMEMBERED_MAX && oldest !== undefined) link.sent.delete(oldest);
    link.carriesDecisions ||= type === "decision";
    this.#isActive = true;
  }

  forget(peer: ReplicaId): void {
    this.#links.delete(peer);
  }

  forgetBundles(): void {
    for (const { sent } of this.#links.values()) {
      for (const [name, { type }] of sent) if (type === "forward") sent.delete(name);
    }
  }

  /** A bundle that was ordered without effect can be submitted again, and the primary then lacks it. */
  ordered(bundles: readonly Bundle[]): void {
    for (const bundle of bundles) {
      const payload = payloadOf({ type: "forward", bundle });
      if (payload !== undefined) for (const { sent } of this.#links.values()) sent.delete(payload.name);
    }
  }

  #linkTo(peer: ReplicaId): Link {
    let link = this.#links.get(peer);
    if (link === undefined) {
      link = { sent: new Map(), isBacklogged: false, carriesDecisions: false, restTicks: 0 };
      this.#links.set(peer, link);
    }
    return link;
  }
}
