/**
 * Asks the ledger ordered questions, whose receipts prove the answers. An answer is cached until the next operation is
 * applied.
 */
import type { Epochs } from "narses";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { LedgerQuestion } from "../state-machine/operations.ts";
import type { AccountAnswer, AccountsAnswer, GrantsAnswer, SummaryAnswer } from "../state-machine/questions.ts";
import type { Proven } from "./api.ts";
import { receiptText } from "@narses/cli";

/** The maximum number of cached answers. The oldest is evicted first. */
export const ANSWERS_REMEMBERED_MAX = 500;
const TIMEOUT_MS = 10_000;

interface Answers {
  readonly account: AccountAnswer;
  readonly accounts: AccountsAnswer;
  readonly grants: GrantsAnswer;
  readonly summary: SummaryAnswer;
}
type Asked = keyof Answers;

export interface QuestionsOptions {
  readonly epochs: Pick<Epochs, "file" | "count">;
  readonly ledger: LedgerClient;
  /** Returns the last block that may have changed the state. */
  readonly changed: () => number;
  /** Throws when too few replicas are reachable to answer. */
  readonly requireCluster: () => void;
}

export class Questions {
  readonly #options: QuestionsOptions;
  readonly #answers = new Map<string, Proven<unknown>>();

  constructor(options: QuestionsOptions) {
    this.#options = options;
  }

  /**
   * Returns an answer from block `atLeast` or a later one.
   * @throws NarsesError APP_REJECTED for a question that the ledger refuses, TIMEOUT and others.
   */
  async ask<T extends Asked>(
    question: Extract<LedgerQuestion, { type: T }> & { readonly type: T },
    atLeast: number,
  ): Promise<Proven<Answers[T]>> {
    const { epochs, ledger, changed, requireCluster } = this.#options;
    // Pages refuse the receipts of an ended epoch.
    const key = JSON.stringify([epochs.count, question]);
    const held = this.#answers.get(key);
    if (held !== undefined && held.seq >= Math.max(atLeast, changed())) return held as Proven<Answers[T]>;
    requireCluster();
    const { result, seq, receipt } = await ledger.prove(question, { timeoutMs: TIMEOUT_MS });
    const answer = { result: result as Answers[T], seq, receipt: receiptText(receipt, epochs.file) };
    this.#answers.delete(key);
    this.#answers.set(key, answer);
    const [first] = this.#answers.keys();
    if (this.#answers.size > ANSWERS_REMEMBERED_MAX && first !== undefined) this.#answers.delete(first);
    return answer;
  }
}
