/** A fake client backed by `LedgerOnABench`. It answers at once, and its answers are not certified. */
import type { StaleAnswer } from "@narses/client";
import {
  AppRejection,
  NarsesError,
  quorums,
  type Client,
  type ClientId,
  type Digest,
  type Receipt,
  type SeqNum,
  type Submitted,
} from "narses";
import type { Connection } from "../src/cli/connection.ts";
import { LedgerClient } from "../src/client/ledger-client.ts";
import { payFile, prepareFile, type FileOptions } from "../src/import/file.ts";
import type { RowResult } from "../src/import/results.ts";
import type { LedgerQuestion } from "../src/state-machine/operations.ts";
import { hasher, publicKeyOf, type LedgerOnABench } from "./bench-ledger.ts";

export interface FakeOptions {
  /** Called before each operation is applied. It may throw the errors of a real client. */
  readonly onSubmit?: (operation: Record<string, unknown>) => void;
  /** May answer a call in place of a correct replica. */
  readonly onCall?: (replica: number, method: string, params: unknown) => unknown;
  /** Called before each ordered question is answered. */
  readonly onQuestion?: () => void;
}

export const fakeLedgerClient = (bench: LedgerOnABench, who: string, options: FakeOptions = {}): LedgerClient =>
  new LedgerClient(fakeClient(bench, who, options));

/** Answers the calls of a reader as a correct replica does. */
export function answerCall(bench: LedgerOnABench, method: string, params: unknown): unknown {
  if (method === "mark") return { epoch: 0, mark: bench.seq };
  if (method === "epochs") return [];
  return { value: bench.ask((params as { question: LedgerQuestion }).question), seq: bench.seq };
}

export function fakeConnection(bench: LedgerOnABench, who: string, options: FakeOptions = {}): Connection {
  const epochs = {
    get current() {
      const cluster = { epoch: 0, appVersion: bench.version, parameters: {} };
      return { cluster, replicas: [0, 1, 2, 3], quorums: quorums(4, 1) };
    },
  };
  const client = { ...fakeClient(bench, who, options), epochs };
  return { client, epochs, ledger: new LedgerClient(client), publicKey: publicKeyOf(who) } as unknown as Connection;
}

function fakeClient(bench: LedgerOnABench, who: string, options: FakeOptions): Client {
  const answered = (result: unknown): Submitted => ({
    result,
    seq: bench.seq as SeqNum,
    block: "" as Digest,
    receipt: { bundle: new Uint8Array(0), operation: 0 } as unknown as Receipt,
  });
  return {
    id: Buffer.from(hasher.sha256(Buffer.from(publicKeyOf(who), "hex"))).toString("hex") as ClientId,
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
    call: async (replica, method, params) =>
      (await options.onCall?.(replica, method, params)) ?? answerCall(bench, method, params),
    status: () => {
      throw new TypeError("not used");
    },
    close: () => Promise.resolve(),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  };
}

/** Imports a file as the command does, and returns the result of each row. */
export async function importOn(
  bench: LedgerOnABench,
  who: string,
  file: string | Uint8Array,
  flags: Partial<FileOptions> = {},
): Promise<readonly RowResult[]> {
  const connection = fakeConnection(bench, who);
  const options = { name: "file", asset: "EUR", signal: new AbortController().signal, ...flags };
  const prepared = await prepareFile(connection, Buffer.from(file), options);
  return [...(await payFile(connection.ledger, prepared, { wantsReceipts: flags.reportOnly })).rows];
}

/** Returns the code of each row, or else its status. */
export const outcomesOf = (rows: readonly RowResult[]) => rows.map(({ status, code }) => code ?? status);
