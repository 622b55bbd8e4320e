/**
 * Runs the ledger on a plain in-memory store with the semantics of the replica runtime. A refused operation is rolled
 * back, and timers fire when they are due.
 */
import { createHash } from "node:crypto";
import {
  AppRejection,
  guardDeterminism,
  type AppMembership,
  type OperationContext,
  type OrderedStore,
  type StateMachine,
} from "narses";
import { signingKeyFromSeed } from "narses/client";
import { clientId, requestId, seqNum } from "@narses/core";
import type { Hasher } from "narses/protocol";
import { createLedger, type Ledger } from "../src/state-machine/machine.ts";
import { RULES } from "../src/state-machine/rules.ts";
import type { LedgerOperation, LedgerQuestion } from "../src/state-machine/operations.ts";

export const hasher: Hasher = {
  sha256: (...parts) => {
    const hash = createHash("sha256");
    for (const part of parts) hash.update(part);
    return hash.digest();
  },
  shake256: (message, outputLength) => createHash("shake256", { outputLength }).update(message).digest(),
};

/** Only a name that begins with "new" has a private key, because a key that a manager adds must sign. */
export const signingKeyOf = (name: string) => signingKeyFromSeed(hasher.sha256(Buffer.from(name)));
const keyOf = (name: string): Uint8Array =>
  name.startsWith("new") ? signingKeyOf(name).publicKey : hasher.sha256(Buffer.from(name));
export const publicKeyOf = (name: string): string => Buffer.from(keyOf(name)).toString("hex");

export type Outcome =
  | { ok: true; value: Record<string, unknown> }
  | { ok: false; code: string; message: string; data: Readonly<Record<string, unknown>> };

interface Timer {
  readonly at: number;
  readonly who: string;
  readonly operation: unknown;
}

/** The determinism guard wraps the ledger by default, so a test also checks that it is deterministic. */
const guardedLedger = (): Ledger =>
  guardDeterminism(createLedger(hasher), { fresh: () => createLedger(hasher) as StateMachine }) as Ledger;

export class LedgerOnABench {
  readonly machine: Ledger;
  state = new Map<string, unknown>();
  seq = 0;
  /** The agreed time. It grows by one millisecond per block, and `advance` moves it further. */
  time = 1_700_000_000_000;
  timers = new Map<string, Timer>();
  membership: AppMembership | undefined;
  version: number;
  /** The reads of the state so far. Each has a price, so old rules must keep their number. */
  reads = 0;

  constructor(genesis: unknown, machine: Ledger = guardedLedger()) {
    this.machine = machine;
    const { ledger = 1 } = (genesis ?? {}) as { ledger?: number };
    this.version = ledger >= 4 ? ledger : 1;
    this.machine.genesis(genesis, this.store());
  }

  store(): OrderedStore {
    const noIndex = (): never => {
      throw new TypeError("clusters of the ledger keep no index of keys");
    };
    return {
      get: (key) => {
        this.reads++;
        return structuredClone(this.state.get(key));
      },
      put: (key, value) => void this.state.set(key, structuredClone(value)),
      delete: (key) => void this.state.delete(key),
      range: noIndex,
      keys: noIndex,
    };
  }

  #context(who: string, timer?: string): OperationContext {
    const publicKey = keyOf(who);
    return {
      store: this.store(),
      time: this.time,
      previousTime: this.time - 1,
      seq: seqNum(this.seq),
      client: clientId(Buffer.from(hasher.sha256(publicKey)).toString("hex")),
      publicKey,
      rid: requestId(this.seq),
      random: () => 0.5,
      timer,
      version: this.version,
      membership: this.membership,
      emit: () => undefined,
      schedule: (id, at, operation) => void this.timers.set(id, { at, who, operation: structuredClone(operation) }),
      cancel: (id) => this.timers.delete(id),
    };
  }

  #run(context: OperationContext, op: unknown): Outcome {
    const before = [new Map(this.state), new Map(this.timers)] as const;
    try {
      return {
        ok: true,
        value: this.machine.apply(op as LedgerOperation, context) as unknown as Record<string, unknown>,
      };
    } catch (error) {
      [this.state, this.timers] = before;
      if (!(error instanceof AppRejection)) throw error;
      return { ok: false, code: error.code, message: error.message, data: error.data };
    }
  }

  apply(who: string, op: unknown): Outcome {
    this.seq++;
    this.time++;
    return this.#run(this.#context(who), op);
  }

  /** Advances the time and returns the outcomes of the timers that became due. */
  advance(ms: number): readonly Outcome[] {
    this.seq++;
    this.time += ms;
    const due = [...this.timers]
      .filter(([, { at }]) => at <= this.time)
      .sort(([a, one], [b, other]) => one.at - other.at || (a < b ? -1 : 1));
    return due.map(([id, { who, operation }]) => {
      this.timers.delete(id);
      return this.#run(this.#context(who, id), operation);
    });
  }

  ask(question: LedgerQuestion): unknown {
    return this.machine.query(question, {
      store: this.store(),
      time: this.time,
      seq: seqNum(this.seq),
      version: this.version,
    });
  }

  /** Raises the application version, as a reconfiguration does. */
  upgrade(version: number): void {
    this.machine.upgrade?.(this.store(), version);
    this.version = version;
  }

  balance(id: string, asset: string): string {
    const answer = this.ask({ type: "account", id }) as { holdings: { asset: string; balance: string }[] };
    return answer.holdings.find((holding) => holding.asset === asset)?.balance ?? "none";
  }

  /** Sum over all accounts, issuance accounts included. */
  sum(asset: string): string {
    let total = 0n;
    for (let offset = 0; ;) {
      const part = this.ask({ type: "sum", asset, offset, limit: 100 }) as {
        minor: string;
        counted: number;
        total: number;
      };
      total += BigInt(part.minor);
      offset += part.counted;
      if (offset >= part.total) return total.toString();
    }
  }
}

/** The bank is admin and issues both assets; alice and bob are members. */
export const GENESIS = {
  ledger: 1,
  members: [
    { publicKey: publicKeyOf("alice"), name: "Alice", roles: ["member"] },
    { publicKey: publicKeyOf("bank"), name: "Bank", roles: ["admin", "member"] },
    { publicKey: publicKeyOf("bob"), roles: ["member"] },
  ],
  assets: [
    { code: "EUR", decimals: 2, issuer: publicKeyOf("bank"), name: "Euro" },
    { code: "YEN", decimals: 0, issuer: publicKeyOf("bank") },
  ],
  accounts: [
    { id: "a", owner: publicKeyOf("alice"), opening: [{ asset: "EUR", amount: "100.00" }] },
    { id: "b", owner: publicKeyOf("bob") },
  ],
};

/** Opens a ledger on rules 1, the rules of release 0.1. */
export const openBench = (): LedgerOnABench => new LedgerOnABench(GENESIS);
/** Opens a ledger on the latest rules. */
export const openNewBench = (): LedgerOnABench => new LedgerOnABench({ ...GENESIS, ledger: RULES });

export function refused(outcome: Outcome): { code: string; message: string; data: Readonly<Record<string, unknown>> } {
  if (outcome.ok) throw new TypeError(`expected a refusal, got ${JSON.stringify(outcome.value)}`);
  return outcome;
}

export function applied(outcome: Outcome): Record<string, unknown> {
  if (!outcome.ok) throw new TypeError(`expected success, got ${outcome.code}: ${outcome.message}`);
  return outcome.value;
}
