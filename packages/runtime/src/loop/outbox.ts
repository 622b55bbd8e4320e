/**
 * Signs the engine's outgoing messages, encodes each once, and sends the same bytes to every receiver.
 *
 * The outbox runs after the journal, so the records behind each message are already durable. The replica's own signed
 * messages go back to the engine, which counts them only from then on.
 */
import {
  NarsesError,
  receiversOfVotes,
  replicaId,
  votesPerFrameMax,
  type Batch,
  type Bundle,
  type EngineConfig,
  type Logger,
  type OwnMessage,
  type PeerMessage,
  type PrePrepare,
  type ReplicaId,
  type Signed,
  type Signer,
  type SignedBody,
  type Transport,
  type Vote,
} from "@narses/core";
import type { Codec, Effect, Input, ReplicaMessage } from "../base/port.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import { ANSWER_BURST_BYTES, ANSWER_BYTES_PER_TICK } from "../limits.ts";

/** The effects that produce an outgoing message. */
export type OutgoingEffect = Extract<
  Effect,
  { type: "pre-prepare" | "vote" | "checkpoint" | "view-change" | "new-view" | "stored" | "send" }
>;

export function isOutgoing(effect: Effect): effect is OutgoingEffect {
  switch (effect.type) {
    case "pre-prepare":
    case "vote":
    case "checkpoint":
    case "view-change":
    case "new-view":
    case "stored":
    case "send":
      return true;
    default:
      return false;
  }
}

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
  readonly transport: Pick<Transport, "send" | "flush">;
  readonly counters: Counters;
  readonly logger: Logger;
}

export function createOutbox(options: OutboxOptions): Outbox {
  const messageSender = new MessageSender(options);
  const frameMax = votesPerFrameMax(options.config.quorums.n);
  return {
    sendAll(outgoing) {
      const own: Input[] = [];
      let votes: Vote[] = [];
      const castVotes = (): void => {
        for (let i = 0; i < votes.length; i += frameMax) own.push(...messageSender.votes(votes.slice(i, i + frameMax)));
        votes = [];
      };
      // Answers and relayed messages can be bulky. They go last, so that no vote waits behind them.
      const sends = outgoing.filter((effect) => effect.type === "send");
      for (const effect of outgoing) {
        if (effect.type === "send") continue;
        if (effect.type === "vote") {
          votes.push(effect.vote);
          continue;
        }
        // No vote of an old view may follow the message that leaves that view.
        if (effect.type === "view-change" || effect.type === "new-view") castVotes();
        own.push(...messageSender.sendEffect(effect));
      }
      castVotes();
      for (const effect of sends) messageSender.sendEffect(effect);
      return own;
    },
    send: (to, message) => messageSender.answer(to, message),
    flush: () => options.transport.flush?.(),
    tick: () => messageSender.tick(),
  };
}

class MessageSender {
  readonly #options: OutboxOptions;
  readonly #others: readonly ReplicaId[];
  /** Each peer's remaining budget for answers, in bytes. It can be negative. A peer with no entry has a full budget. */
  readonly #answerBytes = new Map<ReplicaId, number>();

  constructor(options: OutboxOptions) {
    this.#options = options;
    const { self, quorums } = options.config;
    this.#others = Array.from({ length: quorums.n }, (_, id) => replicaId(id)).filter((id) => id !== self);
  }

  votes(votes: readonly Vote[]): readonly Input[] {
    const { quorums, parameters } = this.#options.config;
    return this.#signAndSend(
      () => {
        const signed = this.#sign({ type: "votes", ...this.#author(), votes });
        return { own: signed, message: { type: "votes", signed } };
      },
      receiversOfVotes(votes, quorums.n, parameters),
    );
  }

  sendEffect(effect: Exclude<OutgoingEffect, { type: "vote" }>): readonly Input[] {
    switch (effect.type) {
      case "send":
        if (effect.to === "all") this.send(this.#others, effect.message);
        else this.answer(effect.to, effect.message);
        return [];
      case "stored":
        return [{ type: "own", signed: effect.at }];
      case "pre-prepare": {
        const { view, seq, digest, batch } = effect;
        return this.#signAndSend(() => {
          const signed = this.#sign({ type: "pre-prepare", ...this.#author(), view, seq, digest });
          return { own: signed, message: batch === undefined ? undefined : this.#proposal(signed, batch) };
        });
      }
      case "checkpoint":
        return this.#signAndSend(() => {
          const signed = this.#sign({ type: "checkpoint", ...this.#author(), seq: effect.seq, root: effect.root });
          return { own: signed, message: { type: "checkpoint", signed } };
        });
      case "view-change":
        return this.#signAndSend(() => {
          const signed = this.#sign({
            type: "view-change",
            ...this.#author(),
            view: effect.view,
            stable: effect.stable,
            prepared: effect.prepared,
          });
          return { own: signed, message: { type: "view-change", signed } };
        });
      case "new-view":
        return this.#signAndSend(() => {
          const { view, viewChanges } = effect;
          const prePrepares = effect.proposals.map(({ seq, digest }) =>
            this.#sign({ type: "pre-prepare", ...this.#author(), view, seq, digest }),
          );
          const signed = this.#sign({ type: "new-view", ...this.#author(), view, viewChanges, prePrepares });
          return { own: signed, message: { type: "new-view", signed } };
        });
    }
  }

  /**
   * Builds a new proposal. Large bundles are named by digest, because their clients send them to every replica. A
   * retransmitted proposal is always sent in full.
   */
  #proposal(signed: Signed<PrePrepare>, batch: Batch): PeerMessage {
    const { largeBundleBytes } = this.#options.config.parameters;
    const { timestampMs, bundles } = batch;
    const isLarge = ({ bytes }: Bundle): boolean => bytes.length > largeBundleBytes;
    if (!bundles.some(isLarge)) return { type: "pre-prepare", signed, batch };
    return {
      type: "compact-pre-prepare",
      signed,
      timestampMs,
      bundles: bundles.map((bundle) => (isLarge(bundle) ? bundle.digest : bundle)),
    };
  }

  /** Sends to one peer, within that peer's budget for answers. The peer asks again for anything that is dropped. */
  answer(to: ReplicaId, message: ReplicaMessage): boolean {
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
    for (const [to, left] of this.#answerBytes) {
      if (left + ANSWER_BYTES_PER_TICK >= ANSWER_BURST_BYTES) this.#answerBytes.delete(to);
      else this.#answerBytes.set(to, left + ANSWER_BYTES_PER_TICK);
    }
  }

  /** Encodes the message once for all receivers. Returns false if any receiver's queue rejected it. */
  send(to: readonly ReplicaId[], message: ReplicaMessage): boolean {
    const { transport, codec, counters, config } = this.#options;
    const receivers = to.filter((replica) => replica !== config.self);
    if (receivers.length === 0) return true;
    const frame = codec.encodePeer(message);
    let taken = true;
    for (const replica of receivers) {
      if (transport.send(replica, frame)) {
        count(counters.sent, message.type);
        counters.bytesSent += frame.length;
      } else {
        counters.sendsDropped++;
        taken = false;
      }
    }
    return taken;
  }

  #author(): { readonly epoch: EngineConfig["epoch"]; readonly sender: ReplicaId } {
    const { epoch, self } = this.#options.config;
    return { epoch, sender: self };
  }

  #sign<B extends SignedBody>(body: B): Signed<B> {
    return this.#options.signer.sign(body);
  }

  /**
   * Builds a signed message and sends it. A message that exceeds the largest frame is logged and dropped. Stopping
   * would not help, because a restart would produce the same message.
   */
  #signAndSend(
    make: () => { readonly own: OwnMessage; readonly message: PeerMessage | undefined },
    to: readonly ReplicaId[] | "all" = "all",
  ): readonly Input[] {
    try {
      const { own, message } = make();
      if (message !== undefined) this.send(to === "all" ? this.#others : to, message);
      return [{ type: "own", signed: own }];
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "FRAME_INVALID") throw error;
      this.#options.logger.error({ code: error.code }, error.message);
      return [];
    }
  }
}
