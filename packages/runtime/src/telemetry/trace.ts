/**
 * Records the latest messages between this replica and its peers, for people who want to watch the protocol at work.
 *
 * The trace is off by default, because it decodes every frame a second time. Messages are recorded as they arrive,
 * before verification.
 */
import type { ReplicaId } from "@narses/core";
import { TRACE_KEPT_MAX, TRACE_PER_ANSWER_MAX } from "../limits.ts";
import type { Codec, ReplicaMessage, ReplicaTransport } from "../base/port.ts";

/** Plain data, as the control call `trace` sends it. */
export interface TracedMessage {
  /** The message's number, starting at 1. A gap means that messages were evicted before they were read. */
  readonly n: number;
  /**
   * The time at which the message was handed to the network or received, in fractional Unix milliseconds by this
   * replica's clock.
   */
  readonly atMs: number;
  readonly from: number;
  readonly to: number;
  /** The type of the message. For a vote it is the phase, "prepare" or "commit". */
  readonly type: string;
  readonly view?: number;
  readonly seq?: number;
  /** The digest of the batch or state that the message refers to. */
  readonly digest?: string;
}

type Content = Pick<TracedMessage, "type" | "view" | "seq" | "digest">;

/** STATUS is left out, because it is sent every second and would only be noise. */
const LEFT_OUT: ReadonlySet<string> = new Set(["status"]);

const fieldsOf = ({ view, seq, digest }: Partial<Record<keyof Content, unknown>>): Omit<Content, "type"> => ({
  ...(typeof view === "number" && { view }),
  ...(typeof seq === "number" && { seq }),
  ...(typeof digest === "string" && { digest }),
});

/** Returns the trace entries for a message. A frame of votes yields one entry per vote. */
function contentsOf(message: ReplicaMessage): readonly Content[] {
  if (LEFT_OUT.has(message.type)) return [];
  if (message.type === "votes")
    return message.signed.body.votes.map((vote) => ({ type: vote.phase, ...fieldsOf(vote) }));
  const { signed } = message as { readonly signed?: { readonly body: object } };
  return [{ type: message.type, ...fieldsOf(signed?.body ?? message) }];
}

export interface TraceOptions {
  readonly self: ReplicaId;
  readonly codec: Pick<Codec, "decodePeer">;
  /** Unix milliseconds, with fractions. */
  readonly nowMs: () => number;
}

export class Trace {
  readonly #options: TraceOptions;
  readonly #kept: TracedMessage[] = [];
  #last = 0;
  /** Caches the last decoded frame, because a broadcast sends the same frame to every peer. */
  #decoded: { readonly frame: Uint8Array; readonly contents: readonly Content[] } | undefined;

  constructor(options: TraceOptions) {
    this.#options = options;
  }

  /** Wraps a transport so that its frames between replicas are recorded. */
  tap(transport: ReplicaTransport): ReplicaTransport {
    const { self } = this.#options;
    return {
      ...(transport.addresses !== undefined && { addresses: () => transport.addresses?.() ?? [] }),
      ...(transport.peers !== undefined && { peers: () => transport.peers?.() ?? [] }),
      start: (handlers) =>
        transport.start({
          onPeer: (replica, connected) => handlers.onPeer(replica, connected),
          onClientFrame: (connection, frame) => handlers.onClientFrame(connection, frame),
          onClientGone: (connection) => handlers.onClientGone(connection),
          onPeerFrame: (from, frame) => {
            this.#note(from, self, frame);
            handlers.onPeerFrame(from, frame);
          },
        }),
      send: (to, frame, bulk) => {
        const taken = transport.send(to, frame, bulk);
        if (taken) this.#note(self, to, frame);
        return taken;
      },
      flush: () => transport.flush?.(),
      stop: () => transport.stop(),
    };
  }

  /** Returns the oldest retained messages numbered above `after`, and the number of the latest message. */
  read(after: number): { readonly messages: readonly TracedMessage[]; readonly last: number } {
    const first = this.#kept.findIndex(({ n }) => n > after);
    return { messages: first < 0 ? [] : this.#kept.slice(first, first + TRACE_PER_ANSWER_MAX), last: this.#last };
  }

  #note(from: ReplicaId, to: ReplicaId, frame: Uint8Array): void {
    if (this.#decoded?.frame !== frame) {
      const decoded = this.#options.codec.decodePeer(frame);
      this.#decoded = { frame, contents: decoded.ok ? contentsOf(decoded.value) : [{ type: "malformed" }] };
    }
    const atMs = this.#options.nowMs();
    for (const content of this.#decoded.contents) this.#kept.push({ n: ++this.#last, atMs, from, to, ...content });
    // Trim half at a time. Shifting the array for every message would cost more than the message itself.
    if (this.#kept.length > 2 * TRACE_KEPT_MAX) this.#kept.splice(0, this.#kept.length - TRACE_KEPT_MAX);
  }
}
