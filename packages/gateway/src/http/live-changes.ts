/** Checks the changes that a page makes to its live questions, and merges those that the mirror has not taken yet. */
import { LIVE_STREAM_QUESTIONS_MAX, type LiveChange, type LiveRequest } from "@narses/client";
import { bytesEqual } from "@narses/core";
import { invalidRequest } from "./http-error.ts";
import { liveBodyOf, verifiedRequest } from "./live-request.ts";

/** The most bytes of all live questions of one page or stream. A change beyond it ends the stream. */
const LIVE_STREAM_QUESTION_BYTES_MAX: number = 1 << 20;

export class LiveChanges {
  readonly #publicKey: Uint8Array;
  readonly #isSigned: boolean;
  readonly #clusterId: string;
  readonly #encode: (question: unknown) => Uint8Array;
  /** The size of each question that the page has, by its index. */
  readonly #sizes: Map<number, number>;
  #nextIndex: number;
  #added = new Map<number, Uint8Array>();
  #removed: number[] = [];
  #wake = (): void => undefined;

  constructor(
    { publicKey, questions, isForwarded }: LiveRequest,
    clusterId: string,
    encode: (question: unknown) => Uint8Array,
  ) {
    this.#encode = encode;
    this.#isSigned = isForwarded;
    this.#publicKey = publicKey;
    this.#clusterId = clusterId;
    this.#sizes = new Map(questions.map(({ length }, index) => [index, length]));
    this.#nextIndex = questions.length;
  }

  get count(): number {
    return this.#sizes.size;
  }

  get bytes(): number {
    return this.#sizes.values().reduce((sum, size) => sum + size, 0);
  }

  /** @throws HttpError if the change is malformed, is signed by another key, or exceeds a limit. */
  add({ body, removed = [] }: { readonly body?: unknown; readonly removed?: unknown }): void {
    if (!Array.isArray(removed)) throw invalidRequest("removed must be a list of indexes", "removed");
    const questions = body === undefined ? [] : this.#questionsIn(body);
    for (const index of removed as readonly number[]) {
      if (!this.#sizes.delete(index)) throw invalidRequest("removed names a question that the stream lacks", "removed");
      if (!this.#added.delete(index)) this.#removed.push(index);
    }
    for (const question of questions) {
      this.#sizes.set(this.#nextIndex, question.length);
      this.#added.set(this.#nextIndex++, question);
    }
    if (this.count > LIVE_STREAM_QUESTIONS_MAX || this.bytes > LIVE_STREAM_QUESTION_BYTES_MAX) {
      const limits = `${LIVE_STREAM_QUESTIONS_MAX} questions, of ${LIVE_STREAM_QUESTION_BYTES_MAX} bytes together`;
      throw invalidRequest(`a stream may have ${limits}`, "questions");
    }
    this.#wake();
  }

  #questionsIn(given: unknown): readonly Uint8Array[] {
    const body = liveBodyOf(given);
    if (!this.#isSigned && body.signed === undefined) return body.questions.map(this.#encode);
    const { publicKey, questions } = verifiedRequest(body, this.#clusterId);
    if (this.#isSigned && bytesEqual(publicKey, this.#publicKey)) return questions;
    throw invalidRequest("all questions of a stream must be signed with one key, or none of them", "signed");
  }

  async next(): Promise<LiveChange> {
    while (this.#added.size + this.#removed.length === 0) await new Promise<void>((wake) => (this.#wake = wake));
    const change = { added: this.#added, removed: this.#removed };
    [this.#added, this.#removed] = [new Map(), []];
    return change;
  }
}
