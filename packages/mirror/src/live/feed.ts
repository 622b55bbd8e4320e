/** The live questions of one reader. A block only marks them, and they run when the reader can take new answers. */
import type { LiveChange, LiveRequest, LiveUpdate, Timers } from "@narses/client";
import { hasher } from "@narses/crypto";
import { clientIdOf } from "@narses/wire";
import { OUT_OF_TIME, refusal, type Answerer, ENDED_MS } from "./answerer.ts";
import { blocksOf, ReadSet, EVERY_BLOCK } from "./read-set.ts";
import { hashOf, type Answer, type Runs } from "./runs.ts";
import type { Watches } from "./watches.ts";

/** The most bytes of all live answers of one page or stream. An answer beyond it is refused with RESULT_TOO_LARGE. */
const LIVE_STREAM_BYTES_MAX: number = 2 << 20;
/** A reader's further questions are refused once one update has taken this many time limits of a question. */
const LIMITS_PER_UPDATE = 2;

const NO_ROOM = refusal(
  "RESULT_TOO_LARGE",
  `the live answers of one page may have ${LIVE_STREAM_BYTES_MAX} bytes together; ask for less at once`,
);

export interface FeedParts {
  readonly answerer: Answerer;
  readonly runs: Runs;
  readonly watches: Watches;
  readonly timers: Timers;
  /** Called when `take` may have something new. */
  readonly wake: () => void;
}

interface Question {
  readonly payload: Uint8Array;
  /** The hash of the payload. */
  readonly id: string;
  isTouched: boolean;
  lacksRoom: boolean;
  /** The hash and the size of the answer that the reader has. */
  hash: string;
  size: number;
  /** How long the question rests after it has run out of time. */
  pauseMs: number;
  unwatch?: () => void;
}

export class Feed {
  readonly #request: LiveRequest;
  readonly #parts: FeedParts;
  readonly #questions = new Map<number, Question>();
  readonly #unwatchWrites: () => void;
  #unwatchAccess: (() => void) | undefined;
  /** A page waits for the block of its own write, even if that changes no answer. */
  #owesBlock = true;
  #size = 0;

  constructor(request: LiveRequest, parts: FeedParts) {
    this.#request = request;
    this.#parts = parts;
    this.change({ added: new Map(request.questions.entries()), removed: [] });
    const writes = new ReadSet();
    if (request.isForwarded) writes.keys.add(blocksOf(clientIdOf(hasher, request.publicKey)));
    this.#unwatchWrites = parts.watches.add(writes, () => {
      this.#owesBlock = true;
      parts.wake();
    });
  }

  /** The caller wakes the reader. */
  change({ added, removed }: LiveChange): void {
    for (const index of removed) {
      this.#questions.get(index)?.unwatch?.();
      this.#size -= this.#questions.get(index)?.size ?? 0;
      this.#questions.delete(index);
    }
    if (removed.length > 0) for (const question of this.#questions.values()) question.isTouched ||= question.lacksRoom;
    for (const [index, payload] of added)
      this.#questions.set(index, {
        payload,
        id: hashOf(payload),
        isTouched: true,
        lacksRoom: false,
        hash: "",
        size: 0,
        pauseMs: 0,
      });
  }

  touchAll(): void {
    for (const question of this.#questions.values()) question.isTouched = true;
    this.#owesBlock = true;
    this.#parts.wake();
  }

  /**
   * Returns the answers that have changed, or undefined if the reader needs no update. It runs in one turn, so all
   * answers belong to one block.
   * @throws the errors of `Answerer.admit`.
   */
  take(): LiveUpdate["answers"] | undefined {
    const { answerer, watches, timers, wake } = this.#parts;
    const access = new ReadSet();
    answerer.admit(this.#request, access);
    this.#unwatchAccess?.();
    this.#unwatchAccess = watches.add(access, wake);
    const untilMs = timers.now() + LIMITS_PER_UPDATE * answerer.limitMs;
    const answers = [...this.#questions].flatMap(([index, question]) => {
      const bytes = question.isTouched ? this.#renew(question, timers.now() < untilMs) : undefined;
      return bytes === undefined ? [] : [{ index, bytes }];
    });
    if (answers.length === 0 && !this.#owesBlock) return undefined;
    this.#owesBlock = false;
    return answers;
  }

  close(): void {
    this.#unwatchWrites();
    this.#unwatchAccess?.();
    for (const { unwatch } of this.#questions.values()) unwatch?.();
  }

  /** Returns the answer if it has changed. */
  #renew(question: Question, hasTime: boolean): Uint8Array | undefined {
    const { runs, timers, wake } = this.#parts;
    let pausedUntilMs = 0;
    const onTouch = (): void => {
      if (question.pauseMs > 0 && timers.now() < pausedUntilMs) return;
      question.isTouched = true;
      wake();
    };
    const answer = hasTime ? runs.answer(question, this.#request, onTouch) : this.#withoutTime(onTouch);
    question.unwatch?.();
    question.unwatch = answer.leave;
    question.isTouched = false;
    // A busy machine may be to blame, so the question is tried again. The pause grows, because each try delays others.
    question.pauseMs = answer.bytes === OUT_OF_TIME ? Math.max(ENDED_MS, 2 * question.pauseMs) : 0;
    pausedUntilMs = timers.now() + question.pauseMs;
    question.lacksRoom = this.#size - question.size + answer.bytes.length > LIVE_STREAM_BYTES_MAX;
    const { bytes, hash } = question.lacksRoom ? { bytes: NO_ROOM, hash: hashOf(NO_ROOM) } : answer;
    this.#size += bytes.length - question.size;
    question.size = bytes.length;
    if (hash === question.hash) return undefined;
    question.hash = hash;
    return bytes;
  }

  #withoutTime(onTouch: () => void): Answer {
    const reads = new ReadSet();
    reads.keys.add(EVERY_BLOCK);
    return { bytes: OUT_OF_TIME, hash: hashOf(OUT_OF_TIME), leave: this.#parts.watches.add(reads, onTouch) };
  }
}
