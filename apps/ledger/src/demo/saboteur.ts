/**
 * Wraps the transport of an honest replica in order to disconnect it or make it Byzantine. Outgoing messages are
 * altered and signed with the replica's own key, which is all that an attacker gains from one machine. Only the demo's
 * replicas use this wrapper.
 */
import {
  digest,
  type Batch,
  type ClientConnection,
  type PeerMessage,
  type SignedBody,
  type StateMessage,
  type Vote,
} from "@narses/core";
import type { ReplicaTransport } from "@narses/runtime";
import type { ClusterConfig, Digest, ReplicaId, Signed, SigningKey } from "narses";
import { encodeResult, type Codec } from "@narses/wire";
import type { Lie } from "../gateway/api.ts";

/** The maximum number of conflicting batches that are remembered. The oldest are dropped. */
const STORIES_MAX = 64;

export interface SaboteurOptions {
  readonly self: ReplicaId;
  readonly cluster: ClusterConfig;
  readonly codec: Codec;
  readonly key: SigningKey;
}

type Message = PeerMessage | StateMessage;

const corrupted = (bytes: Uint8Array): Uint8Array =>
  bytes.map((byte, i) => (i === bytes.length >> 1 ? byte ^ 1 : byte));
/** Returns the digest of a batch that nobody proposed. */
const invented = (of: Digest): Digest => digest([...of].reverse().join(""));

export class Saboteur {
  lie: Lie | undefined;
  cutOff = false;
  readonly #options: SaboteurOptions;
  /** For each of the replica's own proposals, the conflicting batch that some peers receive instead. */
  readonly #stories = new Map<Digest, Batch>();
  readonly #connections = new WeakMap<ClientConnection, ClientConnection>();

  constructor(options: SaboteurOptions) {
    this.#options = options;
  }

  tap(transport: ReplicaTransport): ReplicaTransport {
    return {
      ...(transport.addresses !== undefined && { addresses: () => transport.addresses?.() ?? [] }),
      ...(transport.peers !== undefined && { peers: () => transport.peers?.() ?? [] }),
      start: (handlers) =>
        transport.start({
          onPeer: (replica, connected) => handlers.onPeer(replica, connected),
          onPeerFrame: (from, frame) => void (this.cutOff || handlers.onPeerFrame(from, frame)),
          onClientFrame: (connection, frame) => handlers.onClientFrame(this.#answering(connection), frame),
          onClientGone: (connection) => handlers.onClientGone(this.#answering(connection)),
        }),
      send: (to, frame, bulk) => {
        if (this.cutOff) return true; // The frame counts as sent but never arrives.
        if (this.lie === undefined) return transport.send(to, frame, bulk);
        return this.#framesFor(to, frame)
          .map((each) => transport.send(to, each, bulk))
          .every((taken) => taken);
      },
      stop: () => transport.stop(),
    };
  }

  /** Returns the frames that replica `to` receives instead of `frame`. */
  #framesFor(to: ReplicaId, frame: Uint8Array): readonly Uint8Array[] {
    const { codec } = this.#options;
    const decoded = codec.decodePeer(frame);
    if (!decoded.ok) return [frame];
    const message = decoded.value;
    if (this.lie === "corrupt-state" && message.type === "state-pages") {
      return [
        codec.encodePeer({
          ...message,
          pages: message.pages.map((page) => ({ ...page, bytes: corrupted(page.bytes) })),
        }),
      ];
    }
    return this.lie === "equivocate" ? this.#storiesFor(to, message).map((each) => codec.encodePeer(each)) : [frame];
  }

  /**
   * Equivocates. The next replica receives both versions, so it can collect evidence. The replica after that receives
   * only the conflicting version.
   */
  #storiesFor(to: ReplicaId, message: Message): readonly Message[] {
    const { self, cluster } = this.#options;
    const distance = (to - self + cluster.replicas.length) % cluster.replicas.length;
    if (distance > 2 || !("signed" in message) || message.signed.body.sender !== self) return [message];
    const other = this.#otherStory(message);
    return other === undefined ? [message] : distance === 1 ? [message, other] : [other];
  }

  #otherStory(message: Message): Message | undefined {
    const { codec, cluster } = this.#options;
    if (message.type === "pre-prepare") {
      const { batch, signed } = message;
      const second =
        this.#stories.get(batch.digest) ?? codec.makeBatch(cluster.epoch, batch.timestampMs + 1, batch.bundles);
      this.#stories.set(batch.digest, second);
      const [first] = this.#stories.keys();
      if (this.#stories.size > STORIES_MAX && first !== undefined) this.#stories.delete(first);
      return { type: "pre-prepare", signed: this.#sign({ ...signed.body, digest: second.digest }), batch: second };
    }
    if (message.type !== "votes") return undefined;
    const changed = (vote: Vote): Vote => ({
      ...vote,
      digest: this.#stories.get(vote.digest)?.digest ?? invented(vote.digest),
    });
    return {
      type: "votes",
      signed: this.#sign({ ...message.signed.body, votes: message.signed.body.votes.map(changed) }),
    };
  }

  #sign<B extends SignedBody>(body: B): Signed<B> {
    const { codec, key } = this.#options;
    const unsigned = codec.unsigned(body);
    return codec.seal(body, unsigned, key.sign(codec.signingInput(unsigned)));
  }

  /** Returns the same wrapper for a connection each time, because the replica compares connections by identity. */
  #answering(connection: ClientConnection): ClientConnection {
    let own = this.#connections.get(connection);
    if (own === undefined) {
      own = {
        label: connection.label,
        send: (frame) => connection.send(this.lie === "forge-reply" ? this.#forged(frame) : frame),
      };
      this.#connections.set(connection, own);
    }
    return own;
  }

  /** Rewrites the replies so that every operation appears to be refused. */
  #forged(frame: Uint8Array): Uint8Array {
    const { codec } = this.#options;
    const decoded = codec.decodeToClient(frame);
    if (!decoded.ok || decoded.value.type !== "answers") return frame;
    const { answers } = decoded.value;
    const lie = encodeResult({ status: "rejected", code: "OVERDRAFT", message: "your account is empty", data: {} });
    const replies = answers.replies.map((reply) => ({ ...reply, results: reply.results.map(() => lie) }));
    return codec.encodeToClient({ type: "answers", answers: { ...answers, replies } });
  }
}
