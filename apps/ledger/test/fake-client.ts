/** A fake client backed by `LedgerOnABench`. It answers at once, and its answers are not certified. */
import type { StaleAnswer } from "@narses/client";
import {
  AppRejection,
  NarsesError,
  type Client,
  type ClientId,
  type Digest,
  type Receipt,
  type SeqNum,
  type Submitted,
} from "narses";
import type { Connection } from "../src/cli/connection.ts";
import { LedgerClient } from "../src/client/ledger-client.ts";
import type { LedgerQuestion } from "../src/state-machine/operations.ts";
import { publicKeyOf, type LedgerOnABench } from "./bench-ledger.ts";

export interface FakeOptions {
  /** Called before each operation is applied. It may throw the errors of a real client. */
  readonly onSubmit?: (operation: Record<string, unknown>) => void;
  /** Called before each question is answered. */
  readonly onQuestion?: () => void;
}

export const fakeLedgerClient = (bench: LedgerOnABench, who: string, options: FakeOptions = {}): LedgerClient =>
  new LedgerClient(fakeClient(bench, who, options));

export function fakeConnection(bench: LedgerOnABench, who: string): Connection {
  const client = fakeClient(bench, who, {});
  return { client, ledger: new LedgerClient(client), publicKey: publicKeyOf(who) } as Connection;
}

function fakeClient(bench: LedgerOnABench, who: string, options: FakeOptions): Client {
  const answered = (result: unknown): Submitted => ({
    result,
    seq: bench.seq as SeqNum,
    block: "" as Digest,
    receipt: { bundle: new Uint8Array(0), operation: 0 } as unknown as Receipt,
  });
  return {
    id: who as ClientId,
    submit: async (operation) => {
      await Promise.resolve();
      options.onSubmit?.(operation as Record<string, unknown>);
      const outcome = bench.apply(who, operation);
      if (outcome.ok) return answered(outcome.value);
      throw new NarsesError("APP_REJECTED", outcome.message, {
        code: outcome.code,
        message: outcome.message,
        data: outcome.data,
        seq: bench.seq,
      });
    },
    query: async (question) => {
      options.onQuestion?.();
      try {
        return { ...answered(bench.ask(question as LedgerQuestion)), consistency: "ordered" as const };
      } catch (error) {
        if (!(error instanceof AppRejection)) throw error;
        const { code, message, data } = error;
        throw new NarsesError("APP_REJECTED", message, { code, message, data, seq: bench.seq });
      }
    },
    read: async (key) => ({ present: bench.state.has(key), value: bench.state.get(key) }) as StaleAnswer,
    submitMany: () => Promise.reject(new TypeError("not used")),
    call: () => Promise.reject(new TypeError("not used")),
    status: () => {
      throw new TypeError("not used");
    },
    close: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}
