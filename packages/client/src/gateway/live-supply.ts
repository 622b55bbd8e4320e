/** Reads the answers to a page's live questions from its gateways. */
import { NarsesError } from "@narses/core";
import type { AskedQuestion, Asking, Supply } from "../live/live-answers.ts";
import type { LiveUpdate } from "../live/live-api.ts";
import { onAbort } from "../support/abort.ts";
import { deadline } from "../support/deadline.ts";
import { systemTimers, TIMER_MS_MAX } from "../support/timers.ts";
import { SILENCE_MS } from "./attempt.ts";
import type { Gateways } from "./gateways.ts";
import { signedQuestions, withHeldAnswers, type LiveBody, type Signer } from "./live-request.ts";
import type { Stream, Streams } from "./streams.ts";
import { untilNextPoll } from "./tab.ts";

const PATH = "/query/live";
/** A signature is used again for this long, so that a poll or a cut stream does not bother a slow signer. */
const SIGNATURE_REUSE_MS = 60_000;

interface Caller extends Signer {
  readonly gateways: Gateways;
  readonly streams: Streams;
  readonly closing: AbortSignal;
}

function updateIn(data: string): LiveUpdate {
  const { seq, version, answers } = JSON.parse(data) as {
    seq: number;
    version?: number;
    answers: { index: number; encoded: string }[];
  };
  if (!Number.isSafeInteger(seq)) throw new NarsesError("FRAME_INVALID", "the gateway sent answers without a block");
  return {
    seq,
    version,
    answers: answers.map(({ index, encoded }) => ({ index, bytes: Uint8Array.fromBase64(encoded) })),
  };
}

function explained(error: unknown): unknown {
  if (!(error instanceof NarsesError) || error.code !== "CALL_FAILED") return error;
  if (error.data["code"] === "ACCESS_DENIED") return new NarsesError("ACCESS_DENIED", error.message, error.data);
  if (error.data["status"] !== 404) return error;
  return new NarsesError(error.code, "this gateway answers no live questions; start it with --mirror", error.data);
}

const areSame = (a: readonly AskedQuestion[], b: readonly AskedQuestion[]): boolean =>
  a.length === b.length && a.every((question, at) => question === b[at]);

/** One run of the supply, which opens one stream after another until one of them fails. */
class Reading {
  readonly #caller: Caller;
  readonly #asking: Asking;
  readonly #signal: AbortSignal;
  #signed: { readonly questions: readonly AskedQuestion[]; readonly body: LiveBody; readonly atMs: number } | undefined;
  #doubting: unknown;

  constructor(caller: Caller, asking: Asking, signal: AbortSignal) {
    this.#caller = caller;
    this.#asking = asking;
    this.#signal = signal;
  }

  async run(): Promise<never> {
    const { gateways } = this.#caller;
    let { url } = gateways;
    try {
      for (; ; url = gateways.url) await this.#readStream();
    } catch (error) {
      // Another gateway may have a mirror, or a newer one.
      if (!this.#signal.aborted) gateways.leave(url);
      throw error;
    } finally {
      systemTimers.clear(this.#doubting);
    }
  }

  /** Only a whole event restarts this timer. Neither a new stream nor the pieces of a long answer do. */
  #confirm(): void {
    systemTimers.clear(this.#doubting);
    this.#doubting = systemTimers.set(SILENCE_MS, () => this.#asking.doubt(true));
    this.#asking.doubt(false);
  }

  async #bodyOf(questions: readonly AskedQuestion[]): Promise<LiveBody> {
    const [last, atMs] = [this.#signed, systemTimers.now()];
    if (last !== undefined && areSame(last.questions, questions) && atMs - last.atMs < SIGNATURE_REUSE_MS)
      return last.body;
    this.#signed = { questions, body: await signedQuestions(this.#caller, questions, this.#signal), atMs };
    return this.#signed.body;
  }

  async #readStream(): Promise<void> {
    const { streams } = this.#caller;
    this.#signal.throwIfAborted();
    const questions = this.#asking.questions();
    const body = withHeldAnswers(await this.#bodyOf(questions), questions);
    const held = await streams.open(PATH, body, this.#signal);
    const stream = held ?? (await streams.openBriefly(PATH, body, this.#signal));
    const asked = new Map(questions.entries());
    let isAnswered = false;
    for await (const fields of stream.events) {
      // The next request gets the reason of a failure, if it still holds.
      if (fields.has("event")) throw new NarsesError("NOT_CONNECTED", "the gateway has stopped sending answers");
      const data = fields.get("data");
      if (data !== undefined) this.#asking.take(asked, updateIn(data));
      else if (!isAnswered) continue;
      this.#confirm();
      if (held === undefined) break;
      // Changes wait for the first answers. Questions that change all the time would otherwise never get any.
      if (!isAnswered) this.#sendChanges(stream, asked).catch(stream.close);
      isAnswered = true;
    }
    if (held === undefined && areSame(questions, this.#asking.questions()))
      await untilNextPoll(this.#signal, this.#asking.changed);
  }

  /** Keeps `asked` equal to the page's questions. Without a WebSocket, a change needs a new stream. */
  async #sendChanges(stream: Stream, asked: Map<number, AskedQuestion>): Promise<void> {
    const { changed } = this.#asking;
    onAbort(stream.signal, () => changed.notify());
    let nextIndex = asked.size;
    while (!stream.signal.aborted) {
      const [wanted, known] = [new Set(this.#asking.questions()), new Set(asked.values())];
      const added = [...wanted].filter((question) => !known.has(question));
      const removed = [...asked].filter(([, question]) => !wanted.has(question)).map(([index]) => index);
      if (added.length + removed.length === 0) {
        await changed.wait(TIMER_MS_MAX);
        continue;
      }
      if (stream.change === undefined) return stream.close();
      const body = added.length === 0 ? undefined : await signedQuestions(this.#caller, added, stream.signal);
      for (const index of removed) asked.delete(index);
      for (const question of added) asked.set(nextIndex++, question);
      stream.change({ body, removed });
    }
  }
}

export const liveSupplyOf =
  (caller: Caller): Supply =>
  async (asking, stopping) => {
    const { signal, end } = deadline(Infinity, [caller.closing, stopping]);
    try {
      return await new Reading(caller, asking, signal).run();
    } catch (error) {
      throw explained(error);
    } finally {
      end();
    }
  };
