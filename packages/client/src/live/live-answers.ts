/** Keeps a supply of answers running for a changing set of live questions, and tells their listeners what has changed. */
import { bytesEqual, conforming, NarsesError, toHex, type StandardSchema } from "@narses/core";
import { decodeResult } from "@narses/wire";
import { encodeOperation } from "../submit/bundle-size.ts";
import { withoutUndefined } from "./without-undefined.ts";
import { Signal } from "../support/signal.ts";
import type { Timers } from "../support/timers.ts";
import { LIVE_STREAM_QUESTIONS_MAX, type LiveAnswer, type LiveUpdate } from "./live-api.ts";

const RETRY_MS = 500;
/** A write waits this long for the live answers to show it. They are then marked as stale until they do. */
const OWN_WRITE_MS = 2_000;
const PASSING_CODES: readonly string[] = ["NOT_CONNECTED", "TIMEOUT", "UNAVAILABLE", "OVERLOADED"];

type Outcome = Pick<LiveAnswer, "result" | "error">;

interface Listener {
  readonly call: (answer: LiveAnswer) => unknown;
  shown?: { readonly outcome: Outcome; readonly isStale: boolean; readonly version: number | undefined };
  isBusy: boolean;
}

export interface AskedQuestion {
  readonly payload: Uint8Array;
  /** The encoded answer that the listeners have. */
  bytes?: Uint8Array | undefined;
}

interface Question extends AskedQuestion {
  readonly listeners: Set<Listener>;
  outcome?: Outcome;
}

/** What a supply of answers sees of the questions. */
export interface Asking {
  questions(): readonly AskedQuestion[];
  /** Is notified when a question begins or ends, and when a write waits for its answers. */
  readonly changed: Signal;
  /** `asked` has the questions at the indexes by which the update names them. */
  take(asked: ReadonlyMap<number, AskedQuestion>, update: LiveUpdate): void;
  /** Marks the answers as stale, or as current again, while the supply goes on. */
  doubt(isDoubted: boolean): void;
}

/** Supplies answers until it fails or is aborted, and then rejects. */
export type Supply = (asking: Asking, signal: AbortSignal) => Promise<never>;

/** Decodes the result of a question that a mirror has answered after the block `seq`. */
export function outcomeOf(bytes: Uint8Array, seq: number): Outcome {
  // The caller may change the value, whose byte strings are views.
  const decoded = decodeResult(new Uint8Array(bytes));
  if (!decoded.ok) {
    const error = new NarsesError("FRAME_INVALID", `the answer is malformed: ${decoded.rejection.detail}`);
    return { result: undefined, error };
  }
  if (decoded.value.status === "ok") return { result: decoded.value.value, error: undefined };
  const { status: _, ...refusal } = decoded.value;
  const text = `the state machine refused the question after block ${seq}: ${refusal.code}: ${refusal.message}`;
  return { result: undefined, error: new NarsesError("APP_REJECTED", text, { ...refusal, seq }) };
}

/** Tells the listener why its question cannot be asked. An exception would make a framework such as React drop the page. */
function refuse(call: Listener["call"], error: Error): () => void {
  let isEnded = false;
  void Promise.resolve().then(() => isEnded || call({ result: undefined, error, seq: 0, isStale: false }));
  return () => void (isEnded = true);
}

export class LiveAnswers {
  readonly #supply: Supply;
  readonly #timers: Timers;
  readonly #bytesMax: number;
  readonly #published: Signal;
  readonly #changed: Signal;
  readonly #questions = new Map<string, Question>();
  /** Ends the supply. It is undefined while none runs. */
  #running: AbortController | undefined;
  #seq = 0;
  #version: number | undefined;
  /** The block of the last write that the caller knows to have happened. */
  #writtenSeq = 0;
  #isLost = false;

  /** `bytesMax` bounds the encoded questions together. One question beyond it would make the supply fail for all. */
  constructor(supply: Supply, timers: Timers, bytesMax: number = Infinity) {
    this.#bytesMax = bytesMax;
    this.#supply = supply;
    this.#timers = timers;
    this.#published = new Signal(timers);
    this.#changed = new Signal(timers);
  }

  add(asked: unknown, call: Listener["call"], schema?: StandardSchema): () => void {
    if (typeof call !== "function") throw new TypeError("live needs a listener: live(question, (answer) => …)");
    let payload: Uint8Array;
    try {
      const plain = withoutUndefined(asked);
      conforming("question", schema, plain);
      payload = new Uint8Array(encodeOperation("query", plain).payload);
    } catch (error) {
      return refuse(call, error as Error);
    }
    const name = toHex(payload);
    const known = this.#questions.get(name);
    if (known === undefined && this.#questions.size >= LIVE_STREAM_QUESTIONS_MAX) {
      const problem = `this client has ${LIVE_STREAM_QUESTIONS_MAX} live questions`;
      throw new NarsesError("OVERLOADED", `${problem}; end one, or let one question return a list`);
    }
    const bytes = [...this.#questions.values()].reduce((sum, each) => sum + each.payload.length, payload.length);
    if (known === undefined && bytes > this.#bytesMax) {
      const problem = `with this question, the live questions would have ${bytes} bytes, but at most ${this.#bytesMax} fit`;
      return refuse(call, new NarsesError("REQUEST_TOO_LARGE", `${problem}; make it smaller, or end another one`));
    }
    const question: Question = known ?? { payload, listeners: new Set() };
    const listener: Listener = { call, isBusy: false };
    question.listeners.add(listener);
    this.#questions.set(name, question);
    void this.#onChange();
    return () => {
      if (!question.listeners.delete(listener) || question.listeners.size > 0) return;
      this.#questions.delete(name);
      void this.#onChange();
    };
  }

  /** Resolves once the answers show the block, or are marked as stale. */
  async reach(seq: number): Promise<void> {
    const untilMs = this.#timers.now() + OWN_WRITE_MS;
    if (this.#seq < seq) this.#changed.notify();
    while (this.#questions.size > 0 && !this.#isLost && this.#seq < seq && this.#timers.now() < untilMs)
      await this.#published.wait(untilMs - this.#timers.now());
    this.#writtenSeq = Math.max(this.#writtenSeq, seq);
    this.#publish();
  }

  async #onChange(): Promise<void> {
    await Promise.resolve(); // Questions that begin and end together make one change.
    if (this.#questions.size === 0) {
      this.#running?.abort();
      this.#running = undefined;
    } else if (this.#running === undefined) void this.#run((this.#running = new AbortController()).signal);
    this.#changed.notify();
    this.#publish();
  }

  async #run(signal: AbortSignal): Promise<void> {
    const asking: Asking = {
      questions: () => [...this.#questions.values()],
      changed: this.#changed,
      take: (asked, update) => (signal.aborted ? undefined : this.#take(asked as Map<number, Question>, update)),
      doubt: (isDoubted) => {
        if (signal.aborted || this.#isLost === isDoubted) return;
        this.#isLost = isDoubted;
        this.#publish();
      },
    };
    while (!signal.aborted) {
      const error = await this.#supply(asking, signal).catch((reason: Error) => reason);
      if (signal.aborted) return;
      const mayPass = error instanceof NarsesError && PASSING_CODES.includes(error.code);
      // The next change of the questions tries again, even if a listener makes it.
      if (!mayPass) this.#running = undefined;
      this.#lose(error, mayPass);
      if (!mayPass) return;
      await new Signal(this.#timers).wait(RETRY_MS);
    }
  }

  #take(asked: ReadonlyMap<number, Question>, { seq, version, answers }: LiveUpdate): void {
    if (seq < this.#seq)
      throw new NarsesError("UNAVAILABLE", `the answers went back from block ${this.#seq} to ${seq}`);
    for (const { index, bytes } of answers) {
      const question = asked.get(index);
      if (question === undefined || (question.bytes !== undefined && bytesEqual(question.bytes, bytes))) continue;
      question.bytes = bytes;
      question.outcome = outcomeOf(bytes, seq);
    }
    this.#seq = seq;
    this.#version = version;
    this.#isLost = false;
    this.#publish();
  }

  /** A failure that may pass leaves the last answers in place. */
  #lose(error: Error, mayPass: boolean): void {
    this.#isLost = true;
    for (const question of this.#questions.values()) {
      if (mayPass && question.bytes !== undefined) continue;
      question.bytes = undefined;
      if (question.outcome?.error?.message !== error.message) question.outcome = { result: undefined, error };
    }
    this.#publish();
  }

  /** Calls all listeners in one turn, so that a page draws the answers of one block together. */
  #publish(): void {
    const isStale = this.#isLost || this.#seq < this.#writtenSeq;
    const version = this.#version;
    for (const { outcome, listeners } of this.#questions.values()) {
      if (outcome === undefined) continue;
      for (const listener of listeners) {
        const { shown, isBusy } = listener;
        if (isBusy || (shown?.outcome === outcome && shown.isStale === isStale && shown.version === version)) continue;
        listener.shown = { outcome, isStale, version };
        // The failure of a listener becomes an unhandled rejection, and the other listeners are still called.
        void this.#tell(listener, { ...outcome, seq: this.#seq, isStale, version });
      }
    }
    this.#published.notify();
  }

  async #tell(listener: Listener, answer: LiveAnswer): Promise<void> {
    const pending = listener.call(answer);
    if (!(pending instanceof Promise)) return;
    listener.isBusy = true;
    try {
      await pending;
    } finally {
      listener.isBusy = false;
      this.#publish();
    }
  }
}
