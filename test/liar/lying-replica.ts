/**
 * Makes a real replica lie to its clients, while it votes correctly. For the keys of an ended epoch, a twin answers in
 * its place. The twin is the founder's replica with another history, in which the cluster never grew.
 */
import type { ClientConnection, Reply, TransportHandlers } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createTransport } from "@narses/network";
import { decodePayload, encodePayload, PAYLOAD_LIMITS } from "@narses/wire";
import type { TransportContext } from "@narses/host";
import type { ReplicaTransport } from "@narses/runtime";
import { changed, falsified, type Forger, type Lie } from "./forgeries.ts";

type Fields = Record<string, unknown>;
const LIMITS = { ...PAYLOAD_LIMITS, bytesMax: 1 << 24 };
const before = (seq: unknown) => (seq === 0 ? 1 : Number(seq ?? 1) - 1);

/** Changes a value together with its digest, so that the answer agrees with itself. */
function withDigest(answer: Fields, field: string): Fields {
  const value = answer[field] instanceof Uint8Array ? falsified(answer[field]) : undefined;
  return { ...answer, ...(value && { [field]: value }), digest: hasher.sha256(value ?? new Uint8Array()) };
}

/** The parameters that make another question. A call without an entry gets the answer to `head` or `status`. */
const OTHER_QUESTIONS: Record<string, (params: Fields) => Fields> = {
  block: ({ seq }) => ({ seq: before(seq) }),
  attest: ({ seq }) => ({ seq: before(seq) }),
  follow: ({ after }) => ({ after: before(after) }),
  events: ({ after }) => ({ after: before(after) }),
  epochs: () => ({ after: 0 }),
  prove: () => ({ key: "other" }),
  "prove-range": () => ({ prefix: "other" }),
  read: () => ({ question: encodePayload("other") }),
  snapshot: ({ part }) => (part === "table" ? { from: 60_000 } : {}),
};

/** The changes that need more care than `changed` takes. */
const CHANGES: Record<string, (answer: never, forger: Forger) => unknown> = {
  block: (bytes: Uint8Array, forger) => forger.block(bytes),
  attest: (bytes: Uint8Array, forger) => forger.receipt(bytes, forger.epochs.current),
  follow: (answer: { blocks: Uint8Array[] }, forger) => ({
    ...(changed(answer) as Fields),
    blocks: answer.blocks.map((bytes) => forger.block(bytes)),
  }),
  read: (answer: Fields) => withDigest(answer, "result"),
  events: (answer: { slots: Fields[] }) => ({
    ...answer,
    slots: answer.slots.map((slot) => withDigest(slot, "events")),
  }),
  mark: (answer: Fields) => ({ ...answer, mark: 0 }),
  epochs: (_links, { epochs }) => epochs.linksAfter(0).map((link) => link.with(5, epochs.current.cluster.epoch)),
  snapshot: (answer: Fields | null) => (answer?.["pages"] === undefined ? answer : changed(answer)),
  evidence: (names) => (Array.isArray(names) ? ["replica-1-invented.evidence"] : new Uint8Array(200)),
  trace: (answer: Fields) => ({ ...answer, last: Number.MAX_SAFE_INTEGER }),
};

/** Creates a libp2p transport whose handlers the caller can replace. */
export function intercepted(
  context: TransportContext,
  replace: (handlers: TransportHandlers) => Partial<TransportHandlers>,
): ReplicaTransport {
  const inner = createTransport(context);
  return {
    start: (handlers) => inner.start({ ...handlers, ...replace(handlers) }),
    send: (to, frame, bulk) => inner.send(to, frame, bulk),
    flush: () => inner.flush?.(),
    peers: () => inner.peers(),
    stop: () => inner.stop(),
  };
}

export class LyingReplica {
  /** The current lie, and the calls in which it is told. "reply" stands for the replies to operations. */
  telling: { lie: Lie; calls: readonly string[]; forger: Forger } | undefined;
  /** The calls in which the replica has lied since this set was cleared. */
  readonly told = new Set<string>();
  twin: TransportHandlers | undefined;
  #lastReply: Reply | undefined;

  readonly transport = (context: TransportContext): ReplicaTransport =>
    intercepted(context, (handlers) => {
      const lines = new Map<ClientConnection, Line>();
      return {
        onClientFrame: (client, frame) => {
          const line = lines.get(client) ?? this.#lineTo(client);
          lines.set(client, line);
          this.#receive(handlers, line, frame);
        },
        onClientGone: (client) => {
          for (const replica of [handlers, this.twin]) replica?.onClientGone(lines.get(client) ?? client);
          lines.delete(client);
        },
      };
    });

  #lineTo(client: ClientConnection): Line {
    const open = new Map<number, string>();
    return { label: client.label, open, send: (frame) => client.send(this.#rewritten(open, frame)) };
  }

  #receive(handlers: TransportHandlers, line: Line, frame: Uint8Array): void {
    if (this.telling === undefined) return handlers.onClientFrame(line, frame);
    const { lie, calls, forger } = this.telling;
    const { codec } = forger.epochs.current;
    const decoded = codec.decodeClient(frame);
    if (!decoded.ok || decoded.value.type !== "call") return handlers.onClientFrame(line, frame);
    const call = decoded.value;
    if (calls.includes("authenticate") && call.method === "session") {
      const value = encodePayload({ code: "PROOF_REQUIRED", challenge: new Uint8Array(32) });
      return void line.send(codec.encodeToClient({ type: "call-result", id: call.id, ok: false, value }));
    }
    if (!calls.includes(call.method)) return handlers.onClientFrame(line, frame);
    const params = valueOf(call.params) as Fields;
    line.open.set(call.id, call.method);
    if (params["full"] === true && params["after"] === 0) this.told.add("the first blocks");
    if (lie === "changed fields") return handlers.onClientFrame(line, frame);
    if (lie === "the keys of an ended epoch") return this.twin?.onClientFrame(line, frame);
    const other = OTHER_QUESTIONS[call.method]?.(params);
    const method = other === undefined ? (call.method === "head" ? "status" : "head") : call.method;
    const asked = encodePayload(other === undefined ? {} : { ...params, ...other });
    handlers.onClientFrame(line, codec.encodeClient({ ...call, method, params: asked }));
  }

  #rewritten(open: Line["open"], frame: Uint8Array): Uint8Array {
    if (this.telling === undefined) return frame;
    const { lie, calls, forger } = this.telling;
    const { codec } = forger.epochs.current;
    const decoded = codec.decodeToClient(frame);
    const message = decoded.ok ? decoded.value : undefined;
    const [reply] = message?.type === "answers" ? message.answers.replies : [];
    if (reply !== undefined && calls.includes("reply")) return this.#reply(reply, lie, forger);
    const method = message?.type === "call-result" ? open.get(message.id) : undefined;
    if (message?.type !== "call-result" || method === undefined) return frame;
    this.told.add(method);
    if (lie !== "changed fields" || (!message.ok && method !== "evidence")) return frame;
    const truth = valueOf(message.value);
    const answer = CHANGES[method]?.(truth as never, forger) ?? changed(truth);
    return codec.encodeToClient({ ...message, ok: true, value: encodePayload(answer, LIMITS) });
  }

  #reply(truth: Reply, lie: Lie, forger: Forger): Uint8Array {
    this.told.add("reply");
    const { bundleDigest, view } = truth;
    const signers = lie === "the keys of an ended epoch" ? forger.epochs.first : forger.epochs.current;
    const other = lie === "the answer to another question" ? this.#lastReply : undefined;
    this.#lastReply = truth;
    const { header, outcome, results, leafIndex, leafCount, path } =
      other ?? forger.outcome(signers, bundleDigest, truth);
    const replies = [{ bundleDigest, view, header, outcome, results, leafIndex, leafCount, path }];
    const answers = { view, outcome, attestedLeaves: leafCount, replies };
    return signers.codec.encodeToClient({ type: "answers", answers });
  }
}

/** A connection to a client, with the methods of the calls in which the replica will lie. */
interface Line extends ClientConnection {
  readonly open: Map<number, string>;
}

export function valueOf(bytes: Uint8Array): unknown {
  const decoded = decodePayload(bytes, LIMITS);
  return decoded.ok ? decoded.value : undefined;
}
