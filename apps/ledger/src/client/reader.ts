/**
 * Reads many records without adding to the chain. An answer counts if f + 1 replicas give it from a state that includes
 * every write before the reader was opened. Only a question on which the replicas keep differing is ordered.
 */
import { setTimeout as pause } from "node:timers/promises";
import { refusalOf, type Connection } from "@narses/cli";
import { readCurrent, type AppClient } from "@narses/client";
import { behavioursOf } from "../state-machine/behaviours.ts";
import { LIST_MAX, LOOKUPS_MAX } from "../state-machine/limits.ts";
import type { LedgerQuestion, Lookup } from "../state-machine/operations.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import { agreedValues } from "./agreed.ts";
import type { Answers, LedgerClient } from "./ledger-client.ts";
import { pipeline } from "./pipeline.ts";

type Asking = Pick<Connection, "client" | "epochs"> & { readonly ledger: LedgerClient };

/** A correct replica may lag by a block, so the reader asks again after these pauses. */
const PAUSES_MS = [0, 20, 100];
/** A replica takes calls of up to 64 KiB. */
const CALL_BYTES_MAX = 60_000;
const CALLS = { chunk: 1, chunksInFlight: 4 } as const;

/** Splits a list until each part fits into a call. */
function partsOf(lookups: readonly Lookup[]): readonly (readonly Lookup[])[] {
  if (Buffer.byteLength(JSON.stringify(lookups)) <= CALL_BYTES_MAX) return [lookups];
  const half = lookups.length >> 1;
  return [...partsOf(lookups.slice(0, half)), ...partsOf(lookups.slice(half))];
}

export class Reader {
  readonly signal: AbortSignal;
  readonly #connection: Asking;
  #atLeastSeq: number;

  constructor(connection: Asking, atLeastSeq: number, signal: AbortSignal) {
    this.#connection = connection;
    this.#atLeastSeq = atLeastSeq;
    this.signal = signal;
  }

  get client(): Connection["client"] {
    return this.#connection.client;
  }

  /** The state after this block includes every write before the reader was opened. */
  get atLeastSeq(): number {
    return this.#atLeastSeq;
  }

  /** The application version in force. */
  get version(): number {
    return this.#connection.epochs.current.cluster.appVersion ?? 1;
  }

  /** @throws the errors of `LedgerClient.ask`. */
  async ask<T extends LedgerQuestion["type"]>(
    question: Extract<LedgerQuestion, { type: T }> & { readonly type: T },
  ): Promise<Answers[T]> {
    const [agreed] = await this.#agreed(question, 1, (value) => [value]);
    return (agreed ?? (await this.#ordered(question))) as Answers[T];
  }

  /** Yields all accounts in order of creation. Accounts created meanwhile come at the end. */
  async *accounts(): AsyncGenerator<AccountAnswer> {
    for (let offset = 0; ; offset += LIST_MAX) {
      const { accounts } = await this.ask({ type: "accounts", offset, limit: LIST_MAX });
      yield* accounts;
      if (accounts.length < LIST_MAX) return;
    }
  }

  /** Makes one lookup for each item. `use` gets the answers in any order, and none for an account that does not exist. */
  async lookUp<Item, const Asked extends Lookup>(
    items: readonly Item[],
    lookupOf: (item: Item) => Asked,
    use: (item: Item, answer: Answers[Asked["type"]]) => void,
  ): Promise<void> {
    const starts = Array.from({ length: Math.ceil(items.length / LOOKUPS_MAX) }, (_, i) => i * LOOKUPS_MAX);
    const look = async (start: number): Promise<void> => {
      const some = items.slice(start, start + LOOKUPS_MAX);
      const parts = await Promise.all(partsOf(some.map(lookupOf)).map((part) => this.#answersTo(part)));
      for (const [i, answer] of parts.flat().entries())
        if (answer !== null) use(some[i] as Item, answer as Answers[Asked["type"]]);
    };
    await pipeline(starts, look, { ...CALLS, signal: this.signal });
  }

  async #answersTo(lookups: readonly Lookup[]): Promise<readonly unknown[]> {
    const agreed = behavioursOf(this).answersLookups
      ? await this.#agreed({ type: "lookups", lookups }, lookups.length, (value) => value as readonly unknown[])
      : [];
    const ordered = (lookup: Lookup): Promise<unknown> =>
      this.#ordered(lookup).catch((error: unknown) => {
        if (refusalOf(error)?.code !== "ACCOUNT_UNKNOWN") throw error;
        return null;
      });
    return Promise.all(lookups.map(async (lookup, i) => (agreed[i] === undefined ? ordered(lookup) : agreed[i])));
  }

  async #agreed(
    question: LedgerQuestion,
    length: number,
    valuesOf: (value: unknown) => readonly unknown[],
  ): Promise<readonly unknown[]> {
    const { signal } = this;
    const ask = async (replica: number): Promise<readonly unknown[]> => {
      const answer = await this.#connection.client.call(replica, "app-query", { question }, { signal });
      const { value, seq } = answer as { readonly value: unknown; readonly seq: number };
      return seq >= this.#atLeastSeq ? valuesOf(value) : [];
    };
    let values: readonly unknown[] = [];
    for (const ms of PAUSES_MS) {
      if (ms > 0) await pause(ms);
      const next = await agreedValues(this.#connection, length, ask);
      signal.throwIfAborted();
      values = next.map((value, i) => (value === undefined ? values[i] : value));
      if (!values.includes(undefined)) break;
    }
    return values;
  }

  async #ordered(question: LedgerQuestion): Promise<unknown> {
    const { result, seq } = await this.#connection.ledger.ask(question, { signal: this.signal });
    // A faulty replica can name a block that is never reached. An ordered answer shows which block is enough.
    this.#atLeastSeq = Math.min(this.#atLeastSeq, seq);
    return result;
  }
}

export function openReader(connection: Asking, signal: AbortSignal): Promise<Reader> {
  return readCurrent(connection.client as AppClient, signal, async (seq) => new Reader(connection, seq, signal));
}
