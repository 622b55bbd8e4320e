/**
 * Signs the engine's outgoing messages, encodes each once, and sends the same bytes to every receiver.
 *
 * The outbox runs after the journal, so the records behind each message are already durable. The replica's own signed
 * messages go back to the engine, which counts them only from then on.
 */
import {
  inSendingOrder,
  isStateMessage,
  NarsesError,
  replicaId,
  seal,
  type Bundle,
  type EngineConfig,
  type Logger,
  type OutgoingEffect,
  type ReplicaId,
  type Signer,
  type Unsealed,
  type VoteFrame,
} from "@narses/core";
import type { Codec, Input, ReplicaMessage, ReplicaTransport } from "../base/port.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import { ANSWER_BURST_BYTES, ANSWER_BYTES_PER_TICK } from "../limits.ts";
import { Pacer, payloadOf } from "./pacer.ts";

export interface Outbox {
  /** Sends the messages, merging votes into shared frames. Returns the replica's own messages as engine inputs. */
  sendAll(outgoing: readonly OutgoingEffect[]): readonly Input[];
  /**
   * Sends one message that needs no signature. Returns false if the transport rejects it or if the receiver has used up
   * its budget for answers.
   */
  send(to: ReplicaId, message: ReplicaMessage): boolean;
  /** Transmits the queued messages now instead of after the turn. */
  flush(): void;
  /** Call this when the connection to a peer changes, because whatever was on its way may be lost. */
  forget(peer: ReplicaId): void;
  /** Call this when a view begins, so that its primary is sent the waiting bundles at once. */
  forgetBundles(): void;
  /** Call this with the bundles of each decided slot, which are no longer on their way. */
  ordered(bundles: readonly Bundle[]): void;
  tick(): void;
}

/**
 * The messages that are sent to a single peer because it asked for them or claimed to lack them. They are rate-limited,
 * because they are bulky and a peer can keep asking.
 */
const ANSWERS: ReadonlySet<ReplicaMessage["type"]> = new Set([
  "pre-prepare",
  "votes",
  "checkpoint",
  "view-change",
  "new-view",
  "batch",
  "decision",
  "stable",
  "recalled",
]);

export interface OutboxOptions {
  readonly config: Pick<EngineConfig, "self" | "epoch" | "quorums" | "parameters">;
  readonly signer: Signer;
  readonly codec: Pick<Codec, "encodePeer">;
  readonly transport: Pick<ReplicaTransport, "send" | "flush" | "peers">;
  readonly counters: Counters;
  readonly logger: Logger;
}

export function createOutbox(options: OutboxOptions): Outbox {
  const pacer = new Pacer(options.transport, options.config.parameters);
  const messageSender = new MessageSender(options, pacer);
  return {
    sendAll(outgoing) {
      const inputs: Input[] = [];
      for (const effect of inSendingOrder(outgoing, options.config.quorums.n)) {
        const own = messageSender.sendEffect(effect);
        if (own !== undefined) inputs.push(own);
      }
      return inputs;
    },
    send: (to, message) => messageSender.answer(to, message),
    flush: () => options.transport.flush?.(),
    forget: (peer) => pacer.forget(peer),
    forgetBundles: () => pacer.forgetBundles(),
    ordered: (bundles) => pacer.ordered(bundles),
    tick: () => messageSender.tick(),
  };
}

class MessageSender {
  readonly #options: OutboxOptions;
  readonly #others: readonly ReplicaId[];
  /** Each peer's remaining budget for answers, in bytes. It can be negative. A peer with no entry has a full budget. */
  readonly #answerBytes = new Map<ReplicaId, number>();
  readonly #pacer: Pacer;

  constructor(options: OutboxOptions, pacer: Pacer) {
    this.#pacer = pacer;
    this.#options = options;
    const { self, quorums } = options.config;
    this.#others = Array.from({ length: quorums.n }, (_, id) => replicaId(id)).filter((id) => id !== self);
  }

  sendEffect(effect: Exclude<OutgoingEffect, { type: "vote" }> | VoteFrame): Input | undefined {
    switch (effect.type) {
      case "send":
        if (effect.to === "all") this.send(this.#others, effect.message);
        else this.answer(effect.to, effect.message);
        return undefined;
      case "stored":
        return { type: "own", signed: effect.at };
      default:
        return this.#signAndSend(effect);
    }
  }

  /** Sends to one peer, within that peer's budget for answers. The peer asks again for anything that is dropped. */
  answer(to: ReplicaId, message: ReplicaMessage): boolean {
    const payload = payloadOf(message);
    if (payload !== undefined && this.#pacer.isOnItsWay(to, payload)) return true;
    if (payload !== undefined && !this.#pacer.hasRoom(to, payload)) {
      this.#options.counters.answersDropped++;
      return false;
    }
    if (!ANSWERS.has(message.type)) return this.send([to], message);
    const left = this.#answerBytes.get(to) ?? ANSWER_BURST_BYTES;
    if (left <= 0) {
      this.#options.counters.answersDropped++;
      return false;
    }
    const before = this.#options.counters.bytesSent;
    const taken = this.send([to], message);
    this.#answerBytes.set(to, left - (this.#options.counters.bytesSent - before));
    return taken;
  }

  tick(): void {
    this.#pacer.tick();
    for (const [to, left] of this.#answerBytes) {
      if (left + ANSWER_BYTES_PER_TICK >= ANSWER_BURST_BYTES) this.#answerBytes.delete(to);
      else this.#answerBytes.set(to, left + ANSWER_BYTES_PER_TICK);
    }
  }

  /** Encodes the message once for all receivers. Returns false if any receiver's queue rejected it. */
  send(to: readonly ReplicaId[], message: ReplicaMessage): boolean {
    const { transport, codec, counters, config } = this.#options;
    const receivers = to === this.#others ? to : to.filter((replica) => replica !== config.self);
    if (receivers.length === 0) return true;
    const frame = codec.encodePeer(message);
    const payload = payloadOf(message);
    const isTransfer = isStateMessage(message) && message.type !== "block-report";
    const isBulk = isTransfer || message.type === "decision" || message.type === "batch";
    let taken = true;
    for (const replica of receivers) {
      if (transport.send(replica, frame, isBulk)) {
        if (payload !== undefined) this.#pacer.sent(replica, payload);
        count(counters.sent, message.type);
        counters.bytesSent += frame.length;
      } else {
        counters.sendsDropped++;
        taken = false;
      }
    }
    return taken;
  }

  /**
   * Builds a signed message and sends it. A message that exceeds the largest frame is logged and dropped. Stopping
   * would not help, because a restart would produce the same message.
   */
  #signAndSend(unsealed: Unsealed): Input | undefined {
    try {
      const { signed, message, to } = seal(unsealed, this.#options.config, this.#options.signer);
      if (message !== undefined) this.send(to === "all" ? this.#others : to, message);
      return { type: "own", signed };
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "FRAME_INVALID") throw error;
      this.#options.logger.error({ code: error.code }, error.message);
      return undefined;
    }
  }
}
