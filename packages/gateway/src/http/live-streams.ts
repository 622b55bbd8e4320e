/** Serves the streams of live answers, for `POST /query/live` and for the WebSocket. */
import { setImmediate as nextTurn } from "node:timers/promises";
import {
  ALIVE_MS,
  answerHashOf,
  LIVE_QUESTIONS_MAX,
  outcomeOf,
  type LiveChange,
  type LiveRequest,
  type LiveUpdate,
} from "@narses/client";
import { failureOf, refusalOf, toHex } from "@narses/core";
import { toJson } from "./exact-json.ts";
import { FairShare, type Caller } from "./fair-share.ts";
import { ORDERED_COST, tokenOf, type Asked, type Guard } from "./guard.ts";
import { answerTo, HttpError } from "./http-error.ts";
import { hasFewValues, parseBody } from "./json.ts";
import { LiveChanges } from "./live-changes.ts";
import { encodedQuestion, heldIn, liveBodyOf, verifiedRequest } from "./live-request.ts";
import type { GatewayMirror, GatewayOptions } from "./options.ts";
import { ALIVE, type Outlet } from "./outlet.ts";
import type { MayShow, KeyGate } from "./key-gate.ts";
import { awaitQuorum } from "./quorum.ts";
import { bytesReaderOf } from "./request-bytes.ts";
import type { UnreadWrites } from "./unread-writes.ts";

/** The most streams of live answers of a gateway. A further one gets the status 503, unless another caller has more. */
export const GATEWAY_LIVE_STREAMS_MAX = 6_000;
/** This many bytes of a stream's questions count as one more question, which bounds the memory of all of them. */
const BYTES_PER_QUESTION = 2 << 10;

interface Parts extends GatewayOptions {
  readonly guard: Guard;
  readonly gate: KeyGate;
  readonly mirror: GatewayMirror;
  readonly unread: UnreadWrites;
}

interface Allowed {
  readonly request: LiveRequest;
  /** The mirror checks the key before each answer. An unsigned request must also go on naming that key. */
  readonly mayShow?: MayShow | undefined;
}

/** Gives the changes of a stream's questions to `listener`, which throws if one is wrong. */
export type ChangeSource = (
  listener: (change: { readonly body?: Uint8Array; readonly removed?: unknown }) => void,
) => void;

/** Readers of one question get the same bytes, and so share their text. */
const texts = { encoded: new WeakMap<Uint8Array, string>(), decoded: new WeakMap<Uint8Array, string>() };

/** Returns the fields of an answer beside its index. A client that signs gets it encoded, so that bytes are still bytes. */
function fieldsOf(bytes: Uint8Array, seq: number, { isForwarded }: LiveRequest): string {
  if (isForwarded) return texts.encoded.getOrInsertComputed(bytes, () => `"encoded":"${bytes.toBase64()}"`);
  const known = texts.decoded.get(bytes);
  if (known !== undefined) return known;
  const { result, error } = outcomeOf(bytes, seq);
  // A refusal names its block.
  if (error !== undefined) return `"error":${toJson(refusalOf(error) ?? null)}`;
  return texts.decoded.getOrInsert(bytes, `"result":${toJson(result)}`);
}

function eventOf({ seq, version, answers }: LiveUpdate, request: LiveRequest): string {
  const documents = answers.map(({ index, bytes }) => `{"index":${index},${fieldsOf(bytes, seq, request)}}`);
  return `data: ${toJson({ seq, version }).slice(0, -1)},"answers":[${documents.join(",")}]}\n\n`;
}

const withoutHeld = (update: LiveUpdate, held: readonly unknown[]): LiveUpdate => ({
  ...update,
  answers: update.answers.filter(({ index, bytes }) => !held[index] || held[index] !== answerHashOf(bytes)),
});

export class LiveStreams {
  readonly #parts: Parts;
  readonly #streams = new FairShare(GATEWAY_LIVE_STREAMS_MAX);
  readonly #questions = new FairShare(LIVE_QUESTIONS_MAX);

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Throws only before its first write. */
  async serve(asked: Asked, read: () => Promise<Uint8Array>, outlet: Outlet, source?: ChangeSource): Promise<void> {
    const { guard, gate, connection } = this.#parts;
    await gate.allowSigned(asked, "reader", ORDERED_COST);
    const bytes = await read();
    // Such a body cannot be a signed one, so the token alone decides whether it is worth parsing.
    if (!hasFewValues(bytes)) await gate.allowToken(asked, "reader", 0);
    const body = liveBodyOf(parseBody(bytes));
    const schemas = body.signed === undefined ? await this.#parts.signer?.app?.() : undefined;
    const encode = (question: unknown): Uint8Array => encodedQuestion(bytesReaderOf(schemas?.question)(question));
    const { request, mayShow } = await this.#requestOf(asked, body, encode);
    const current = await connection();
    await awaitQuorum(current);
    const caller = [...guard.callerOf(asked), toHex(request.publicKey)];
    const releaseStream = this.#streams.take(caller, 1, outlet.drop);
    if (releaseStream === undefined) {
      const message = `the gateway has reached its limit of ${GATEWAY_LIVE_STREAMS_MAX} live streams; try again later`;
      throw new HttpError(503, "TOO_MANY_LISTENERS", message);
    }
    let releaseQuestions: (() => void) | undefined;
    try {
      const changes = new LiveChanges(request, current.epochs.clusterId, encode);
      releaseQuestions = this.#takeQuestions(caller, changes, outlet);
      source?.(({ body: added, removed }) => {
        guard.admit(asked, added === undefined ? 1 : ORDERED_COST);
        changes.add({ body: added && parseBody(added), removed });
        releaseQuestions?.();
        releaseQuestions = this.#takeQuestions(caller, changes, outlet);
      });
      await this.#send({ request, mayShow, caller }, heldIn(body), outlet, source && (() => changes.next()));
    } finally {
      releaseStream();
      releaseQuestions?.();
    }
  }

  #takeQuestions(caller: Caller, { count, bytes }: LiveChanges, { drop }: Outlet): () => void {
    const release = this.#questions.take(caller, count + Math.floor(bytes / BYTES_PER_QUESTION), drop);
    if (release !== undefined) return release;
    throw new HttpError(
      503,
      "OVERLOADED",
      `a gateway has room for ${LIVE_QUESTIONS_MAX} live questions; try again later`,
    );
  }

  /** A request needs the role that the same question needs when it is ordered, at `/forward` or at `/query`. */
  async #requestOf(
    asked: Asked,
    body: ReturnType<typeof liveBodyOf>,
    encode: typeof encodedQuestion,
  ): Promise<Allowed> {
    const { gate, mirror, connection } = this.#parts;
    if (body.signed !== undefined) {
      await gate.allowSigned(asked, "writer", 0);
      const request = verifiedRequest(body, (await connection()).epochs.clusterId);
      await gate.allowSigner(asked, () => request.publicKey);
      return { request, mayShow: gate.mayAnswer(asked, request.publicKey) };
    }
    const mayShow = await gate.allowToken(asked, "reader", 0);
    const publicKey = await mirror.callerOf(tokenOf(asked.req.raw));
    if (publicKey !== undefined)
      return { request: { questions: body.questions.map(encode), publicKey, isForwarded: false }, mayShow };
    throw new HttpError(
      403,
      "ACCESS_DENIED",
      "this gateway has --forward-only, so sign the questions with connectGateway",
    );
  }

  async #send(
    { request, mayShow, caller }: Allowed & { readonly caller: Caller },
    held: readonly unknown[],
    outlet: Outlet,
    nextChange: (() => Promise<LiveChange>) | undefined,
  ): Promise<void> {
    const { mirror, note, unread } = this.#parts;
    let alive: NodeJS.Timeout | undefined;
    const send = async (update: LiveUpdate): Promise<void> => {
      if (mayShow !== undefined) await mayShow(0);
      const news = alive === undefined ? withoutHeld(update, held) : update;
      alive ??= setInterval(() => void outlet.write(ALIVE), ALIVE_MS);
      return unread.write(outlet, caller, eventOf(news, request));
    };
    // A displaced stream gives its questions back to the mirror before the next turn of the event loop.
    await nextTurn();
    const thrown = await mirror.stream(request, send, outlet.signal, nextChange).catch((error: unknown) => error);
    clearInterval(alive);
    const { code, message } = failureOf(thrown);
    if (alive === undefined) throw code === "ACCESS_DENIED" ? new HttpError(403, code, message) : thrown;
    if (outlet.signal.aborted) return;
    const { error } = await answerTo(thrown, { refusalStatus: {}, note });
    await outlet.write(`event: failure\ndata: ${toJson(error)}\n\n`);
  }
}
