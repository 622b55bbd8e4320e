/**
 * Finds the party of a key in this replica's latest state. Execution decides again, so a replica that lags does no harm.
 *
 * An answer stays valid while the values that `partyOf` has read stay the same. Most lookups therefore run no code of the
 * application, which would need the costly time limit.
 */
import { bytesEqual, fromHex, rulesAt, type StateReader } from "@narses/core";
import { appVersionIn, membershipOf, partyIn, type Executor, type PartyVerdict } from "@narses/execution";
import { PARTY_KEYS_MAX, PARTY_MS_MAX, PARTY_PAUSE_MS } from "../limits.ts";
import type { ReplicaParts } from "../parts.ts";
import type { Supervisor } from "../supervision/supervisor.ts";
import { createLogLimiter, type LogLimiter } from "../telemetry/log.ts";

export type PartyParts = Pick<ReplicaParts, "cluster" | "clusterId" | "epochs" | "app" | "state" | "clock" | "logger">;

export interface PartySources {
  readonly executor: Pick<Executor, "head">;
  readonly isHalted: () => boolean;
  readonly supervisor?: Pick<Supervisor, "briefly"> | undefined;
}

/** Without a party, `hasFailed` tells a `partyOf` that gave no answer from one that knows no such key. */
export interface Standing {
  readonly party?: string | undefined;
  readonly hasFailed: boolean;
}

interface Answer extends Standing {
  readonly reads: ReadonlyMap<string, Uint8Array | undefined>;
  /** True if `partyOf` has read the time, the slot or the membership, so that the answer holds for one block only. */
  readonly isBrief: boolean;
  /** The last block after which the answer is known to hold. A bundle causes several lookups, and most need no read. */
  heldAfter: string | undefined;
}

const FAILED: Standing = { hasFailed: true };

export class Parties {
  readonly #parts: PartyParts;
  readonly #sources: PartySources;
  readonly #limiter: LogLimiter;
  /** The answers are kept in two generations, so that using one costs only a lookup. */
  #young = new Map<string, Answer>();
  #old = new Map<string, Answer>();
  #pausedUntilMs = -Infinity;

  constructor(parts: PartyParts, sources: PartySources) {
    this.#parts = parts;
    this.#sources = sources;
    this.#limiter = createLogLimiter(() => parts.clock.monotonicMs());
  }

  /** `key` is a public key as 64 hex digits. */
  of(key: string): Standing {
    const young = this.#young.get(key);
    const known = young ?? this.#old.get(key);
    const answer = known !== undefined && this.#holds(known) ? known : this.#ask(key);
    if (answer === undefined) return FAILED;
    if (answer === young) return answer;
    if (this.#young.size >= PARTY_KEYS_MAX / 2) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(key, answer);
    return answer;
  }

  /** A state transfer replaces the state before it moves the head, so no block stands for the state meanwhile. */
  #block(): string | undefined {
    return this.#sources.isHalted() ? undefined : this.#sources.executor.head.hash;
  }

  #holds(answer: Answer): boolean {
    const block = this.#block();
    if (block !== undefined && answer.heldAfter === block) return true;
    if (answer.isBrief) return false;
    for (const [key, then] of answer.reads) {
      const now = this.#parts.state.get(key);
      if (now === undefined || then === undefined ? now !== then : !bytesEqual(now, then)) return false;
    }
    answer.heldAfter = block;
    return true;
  }

  /** Returns undefined if `partyOf` cannot answer now, for example because it has not ended for another key. */
  #ask(key: string): Answer | undefined {
    const { cluster, clusterId, epochs, app, state, clock } = this.#parts;
    const { executor, supervisor } = this.#sources;
    if (clock.monotonicMs() < this.#pausedUntilMs) return undefined;
    const reads = new Map<string, Uint8Array | undefined>();
    let isInStore = false;
    let isBrief = false;
    const noting: StateReader = {
      get(name) {
        isInStore = true;
        const value = state.get(name);
        isInStore = false;
        reads.set(name, value && new Uint8Array(value));
        return value;
      },
    };
    const { header } = executor.head;
    const place = {
      get time() {
        isBrief = true;
        return header.timestampMs;
      },
      get seq() {
        isBrief = true;
        return header.seq;
      },
      get membership() {
        isBrief = true;
        return membershipOf(epochs?.current.cluster ?? cluster, clusterId);
      },
    };
    const version = appVersionIn(noting);
    const rules = rulesAt(app, version);
    // A plan can bring `partyOf` with new rules, which begin with the first block of their epoch.
    if (rules.partyOf === undefined && version < ((epochs?.current.cluster ?? cluster).appVersion ?? 1))
      return undefined;
    const ordered = cluster.parameters.orderedKeys === true;
    const context = { app: rules, state: noting, ordered, version, place };
    const run = (): PartyVerdict => partyIn(context, fromHex(key));
    const verdict = supervisor === undefined ? run() : supervisor.briefly(run, PARTY_MS_MAX, () => !isInStore);
    if (verdict === undefined) {
      this.#pausedUntilMs = clock.monotonicMs() + PARTY_PAUSE_MS;
      this.#log(key, `it did not end within ${PARTY_MS_MAX} ms, so only known keys are admitted for a while`);
      return undefined;
    }
    if (verdict.failure !== undefined) this.#log(key, verdict.failure);
    return { party: verdict.party, hasFailed: verdict.failure !== undefined, reads, isBrief, heldAfter: this.#block() };
  }

  #log(key: string, error: string): void {
    const message = "partyOf failed, so the key is refused; correct the rules, and apply them with a plan";
    this.#limiter.line("partyOf", (leftOut) => this.#parts.logger.error({ key, leftOut, error }, message));
  }
}
