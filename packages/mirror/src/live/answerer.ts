/** Answers the questions of other callers from a mirror's state, with the limits and access rules of the replicas. */
import {
  behavioursOf,
  atOnce,
  describeError,
  NarsesError,
  rulesAt,
  toHex,
  type Application,
  type Logger,
  type QueryContext,
  type Caller,
} from "@narses/core";
import { explainDenial, explainReadDenial, type Asker, type Epochs, type Timers } from "@narses/client";
import { hasher } from "@narses/crypto";
import {
  appVersionIn,
  callerOf,
  limitsReaders,
  mayReadIn,
  membershipOf,
  meterFor,
  namesParty,
  partyIn,
  RESULT_BYTES_MAX,
  runQuery,
  type PartyVerdict,
} from "@narses/execution";
import { silentLogger } from "@narses/runtime";
import { clientIdOf, decodeResult, encodePayload, encodeResult } from "@narses/wire";
import type { LocalChain } from "../follow/local-chain.ts";
import { EVERY_BLOCK, type ReadSet } from "./read-set.ts";

/** A mirror allows a question this much work if its cluster has no `workMax`. More is refused with WORK_EXCEEDED. */
const MIRROR_WORK_DEFAULT = 250_000;
/** A question is ended after a millisecond for this many units of its budget, which is four times their usual cost. */
const WORK_PER_MS = 250;
/** A question that was ended is refused at once for this long. */
export const ENDED_MS = 60_000;
/** A late handler is ended at its next read. Only one that makes none for this long is ended by force. */
const GRACE_MS = 500;
const LATE = new RangeError("the question has run out of time");
const NO_QUESTION = encodePayload(null);
/** No question has these bytes, so a `mayRead` that was ended does not keep its key from asking. */
const READING = new Uint8Array(0);

export const refusal = (code: string, message: string): Uint8Array =>
  encodeResult({ status: "rejected", code, message, data: {} });

export const OUT_OF_TIME: Uint8Array = refusal(
  "WORK_EXCEEDED",
  "the mirror had no time left for this question; ask for less at once, or correct a handler that does not end",
);

const FAILED = refusal("INTERNAL", "the question's handler failed; the log of the gateway or the mirror tells why");

/** Runs a function, and returns undefined if it had to be ended. */
export type TimeLimit = <T>(limitMs: number, run: () => T) => { readonly value: T } | undefined;

export interface AnswererParts {
  readonly app: Application;
  readonly epochs: Epochs;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly within?: TimeLimit | undefined;
  /** Calls a function with the mirror's state. It throws if the mirror has none. */
  readonly use: <T>(use: (chain: LocalChain) => T) => T;
  /** Stops the mirror. */
  readonly stop: (reason: Error) => void;
}

type Handler = (question: unknown, context: QueryContext) => unknown;

/** Returns an encoded result. */
type Perform = typeof runQuery;

interface Run {
  readonly app: Application;
  readonly question: Uint8Array;
  readonly asker: Asker;
  readonly reads: ReadSet | undefined;
  readonly perform: Perform;
}

const unlimited: TimeLimit = (_, run) => ({ value: run() });

/** @throws NarsesError UNAVAILABLE if the encoded result is no answer. */
function verdictIn(bytes: Uint8Array, judge: "partyOf" | "mayRead"): boolean {
  const result = decodeResult(bytes);
  if (result.ok && result.value.status === "ok") return result.value.value === true;
  throw new NarsesError("UNAVAILABLE", `${judge} has failed, so the key is refused; see the log of the mirror`);
}

export class Answerer {
  readonly #parts: AnswererParts;
  /** Until when each ended question is refused. Each entry took a second or more to make, which bounds their number. */
  readonly #ended = new Map<string, number>();

  constructor(parts: AnswererParts) {
    this.#parts = parts;
  }

  get #workMax(): number {
    return this.#parts.epochs.current.cluster.parameters.workMax || MIRROR_WORK_DEFAULT;
  }

  get limitMs(): number {
    return Math.min(ENDED_MS, Math.ceil(Math.max(this.#workMax, MIRROR_WORK_DEFAULT) / WORK_PER_MS));
  }

  /** Returns the encoded result that an ordered question would get in this state, or OUT_OF_TIME. */
  answer(question: Uint8Array, asker: Asker, reads?: ReadSet): Uint8Array {
    const { app } = this.#parts;
    return this.#run(app.query?.bind(app) as Handler | undefined, question, asker, reads);
  }

  /** @throws NarsesError ACCESS_DENIED unless the caller may ask now, and UNAVAILABLE if the application cannot tell. */
  admit(asker: Asker, reads?: ReadSet): void {
    const { cluster } = this.#parts.epochs.current;
    const key = toHex(asker.publicKey);
    // A reader may forward the question of any key that may submit, as it does with an ordered one.
    const mustBeListed = cluster.clients === "listed" || (cluster.reads === "listed" && !asker.isForwarded);
    const isKnown = !mustBeListed || cluster.clientKeys.includes(key);
    if (isKnown && (cluster.reads !== "application" || this.#isAdmitted(asker, reads))) return;
    throw new NarsesError("ACCESS_DENIED", explainDenial(cluster, key), { publicKey: key });
  }

  /**
   * Checks whether a caller that `admit` has passed may also see events and the receipts of others.
   * @throws NarsesError READ_DENIED if it may not, and UNAVAILABLE if the application cannot tell.
   */
  admitReader(asker: Asker): void {
    const { cluster } = this.#parts.epochs.current;
    if (cluster.parameters.admitsByParty !== true || verdictIn(this.#letsRead(asker), "mayRead")) return;
    const key = toHex(asker.publicKey);
    throw new NarsesError("READ_DENIED", explainReadDenial(cluster, key), { publicKey: key });
  }

  /** New rules may have corrected a handler that did not end. */
  forgetEnded(): void {
    this.#ended.clear();
  }

  #isAdmitted(asker: Asker, reads: ReadSet | undefined): boolean {
    const byParty = this.#parts.epochs.current.cluster.parameters.admitsByParty === true;
    return byParty
      ? verdictIn(this.#hasParty(asker, reads), "partyOf")
      : verdictIn(this.#mayRead(asker, reads), "mayRead");
  }

  #letsRead(asker: Asker): Uint8Array {
    const { app, epochs, logger } = this.#parts;
    const perform: Perform = (_, context) => {
      const version = appVersionIn(context.state);
      try {
        const isLimited = limitsReaders(epochs.current.cluster.parameters, app, version);
        const value = !isLimited || mayReadIn({ ...context, app: rulesAt(app, version), version }, asker.publicKey);
        return encodeResult({ status: "ok", value });
      } catch (error) {
        if (error === LATE) throw error;
        logger.error({ stack: describeError(error) }, "mayRead failed, so the key may not read");
        return FAILED;
      }
    };
    return this.#run(undefined, READING, asker, undefined, perform);
  }

  #mayRead(asker: Asker, reads: ReadSet | undefined): Uint8Array {
    const handler: Handler = (_, context) =>
      atOnce(this.#parts.app.mayRead?.(new Uint8Array(asker.publicKey), context), "mayRead must be synchronous") ===
      true;
    return this.#run(handler, NO_QUESTION, asker, reads);
  }

  #partyIn(context: Parameters<Perform>[1], asker: Asker, reads: ReadSet | undefined): PartyVerdict {
    const { app } = this.#parts;
    const noting: Application = {
      apply: () => undefined,
      partyOf(key, asked) {
        if (app.partyOf === undefined) throw new TypeError("the application has no function partyOf");
        return app.partyOf(key, reads ? Object.assign(asked, { store: reads.noting(asked.store) }) : asked);
      },
    };
    return partyIn({ ...context, app: noting, version: appVersionIn(context.state) }, asker.publicKey);
  }

  #hasParty(asker: Asker, reads: ReadSet | undefined): Uint8Array {
    const { epochs, logger } = this.#parts;
    const perform: Perform = (_, context) => {
      const { party, failure } = this.#partyIn(context, asker, reads);
      if (failure === undefined) return encodeResult({ status: "ok", value: party !== undefined });
      // A plan can bring `partyOf` with new rules, which begin with the first block of their epoch.
      if (appVersionIn(context.state) < (epochs.current.cluster.appVersion ?? 1)) return FAILED;
      logger.error({ stack: failure }, "partyOf failed, so the key is refused");
      return FAILED;
    };
    return this.#run(undefined, NO_QUESTION, asker, reads, perform);
  }

  #run(
    handler: Handler | undefined,
    question: Uint8Array,
    asker: Asker,
    reads: ReadSet | undefined,
    perform: Perform = runQuery,
  ): Uint8Array {
    const { timers, logger } = this.#parts;
    const name = (): string => toHex(asker.publicKey) + toHex(hasher.sha256(question));
    for (const [ended, untilMs] of this.#ended) if (untilMs <= timers.now()) this.#ended.delete(ended);
    if (this.#ended.size > 0 && this.#ended.has(name())) return OUT_OF_TIME;
    const query: Handler | undefined =
      handler && reads
        ? (asked, context) => handler(asked, Object.assign(context, { store: reads.noting(context.store) }))
        : handler;
    const app = { apply: () => undefined, ...(query && { query }) } as Application;
    const bytes = this.#parts.use((chain) => this.#runLimited(chain, { app, question, asker, reads, perform }));
    if (bytes !== undefined) return bytes;
    logger.error(
      {},
      `a question of key ${toHex(asker.publicKey)} was ended after ${this.limitMs} ms; check its handler`,
    );
    this.#ended.set(name(), timers.now() + ENDED_MS);
    return OUT_OF_TIME;
  }

  #runLimited(chain: LocalChain, { app, question, asker, reads, perform }: Run): Uint8Array | undefined {
    const { epochs, timers, logger, within = unlimited } = this.#parts;
    const { state, ordered, place } = chain.reading();
    const untilMs = timers.now() + this.limitMs;
    let isInStore = false;
    const get = (key: string): Uint8Array | undefined => {
      if (timers.now() > untilMs) throw LATE;
      isInStore = true;
      const value = state.get(key);
      isInStore = false;
      return value;
    };
    const notedPlace = {
      get time() {
        reads?.keys.add(EVERY_BLOCK);
        return place.time;
      },
      get seq() {
        reads?.keys.add(EVERY_BLOCK);
        return place.seq;
      },
      get membership() {
        reads?.keys.add(EVERY_BLOCK);
        return membershipOf(epochs.current.cluster, epochs.clusterId);
      },
    };
    const { parameters } = epochs.at(place.seq).cluster;
    const { publicKey } = asker;
    // What `partyOf` reads counts as read by the question, so a live answer follows a change of the party.
    const caller = (): Caller => {
      if (reads !== undefined) reads.hasSeenCaller = true;
      const party = namesParty(parameters) ? this.#partyIn(context, asker, reads).party : undefined;
      return callerOf({ client: clientIdOf(hasher, publicKey), publicKey }, party);
    };
    const context = { app, state: { get }, ordered, place: notedPlace, meter: meterFor(this.#workMax), caller };
    const does = behavioursOf(parameters);
    let hasFailed = false;
    // The executor's texts speak of an operation and of the replicas, which know nothing of this question.
    const error: Logger["error"] = (fields) => {
      hasFailed = true;
      logger.error(fields, "the handler of a question threw an unexpected error");
    };
    const info = { logger: { ...silentLogger, error }, bytesMax: RESULT_BYTES_MAX, seq: place.seq, does };
    try {
      // A handler may change its question, which is asked again later.
      const ran = within(this.limitMs + GRACE_MS, () => perform(new Uint8Array(question), context, info));
      // The store's cache may then be half updated.
      if (isInStore)
        this.#parts.stop(
          new NarsesError("CLOSED", "a question was ended during a slow read of the disk; open the mirror again"),
        );
      return ran !== undefined && hasFailed ? FAILED : ran?.value;
    } catch (thrown) {
      if (thrown === LATE) return undefined;
      throw thrown;
    }
  }
}
