/** Answers live questions and checks keys in the child process of `narses dev`, which alone loads the application. */
import type { LiveChange, LiveUpdate } from "@narses/client";
import type { KeptMirror } from "../gateway-mirror.ts";
import type { LiveCall } from "./messages.ts";
import { reportToParent } from "./report-to-parent.ts";

interface Stream {
  readonly stopping: AbortController;
  onSent?: () => void;
  /** The parent sends one change at a time. `onTaken` lets it send the next. */
  offered?: { readonly change: LiveChange; readonly onTaken: () => void } | undefined;
  onOffer?: () => void;
}

async function nextChangeOf(stream: Stream): Promise<LiveChange> {
  while (stream.offered === undefined) await new Promise<void>((resolve) => (stream.onOffer = resolve));
  const { change, onTaken } = stream.offered;
  stream.offered = undefined;
  onTaken();
  return change;
}

function offer(stream: Stream | undefined, change: LiveChange): Promise<void> {
  return new Promise((onTaken) => {
    if (stream === undefined) return onTaken();
    stream.offered = { change, onTaken };
    stream.onOffer?.();
  });
}

export class LiveHost {
  readonly #open: () => KeptMirror;
  readonly #streams = new Map<number, Stream>();
  /** The mirror opens with its first use. */
  #mirror: KeptMirror | undefined;

  constructor(open: () => KeptMirror) {
    this.#open = open;
  }

  async answer(call: LiveCall): Promise<unknown> {
    if (call.type === "inspect") return (await this.#opened()).inspect?.(call.request);
    if (call.type === "admit") return (await this.#opened()).admit(...call.args);
    if (call.type === "live-change") return offer(this.#streams.get(call.stream), call.change);
    if (call.type !== "live") {
      const stream = this.#streams.get(call.stream);
      return call.type === "live-sent" ? stream?.onSent?.() : stream?.stopping.abort();
    }
    const stream: Stream = { stopping: new AbortController() };
    const send = (update: LiveUpdate): Promise<void> =>
      new Promise((resolve) => {
        stream.onSent = resolve;
        void reportToParent({ type: "live", stream: call.stream, update });
      });
    this.#streams.set(call.stream, stream);
    const mirror = await this.#opened();
    return mirror
      .stream(call.request, send, stream.stopping.signal, () => nextChangeOf(stream))
      .finally(() => {
        this.#streams.delete(call.stream);
        stream.offered?.onTaken();
      });
  }

  async close(): Promise<void> {
    await this.#mirror?.close();
  }

  async #opened(): Promise<KeptMirror> {
    this.#mirror ??= this.#open();
    await this.#mirror.tried;
    return this.#mirror;
  }
}
