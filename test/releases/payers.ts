/** Keeps paying from one account to another with the clients of an installed release. */
import { onTestFinished } from "vitest";
import type * as client from "@narses/client";
import type * as core from "@narses/core";
import type * as wire from "@narses/wire";
import { Steady } from "../e2e/steady.ts";
import { until } from "../support/wait.ts";

export const PAYER = "DE85100000010000000001";
export const PAYEE = "DE23100000020000000001";

type Submit = (operation: object) => Promise<unknown>;

/** The parts of a release with which a program signs its own bundles. */
type Signing = Pick<typeof client, "Epochs"> &
  Pick<typeof wire, "encodePayload"> &
  Pick<typeof core, "requestId" | "seqNum" | "sessionNumber">;

/** Signs each operation and posts it to the ledger's gateway, as the explorer does. Nothing is sent twice. */
export function throughGateway(
  { Epochs, encodePayload, requestId, seqNum, sessionNumber }: Signing,
  key: core.SigningKey,
  call: (route: string, body?: object) => Promise<unknown>,
  cluster: core.ClusterConfig,
): Submit {
  const { codec } = new Epochs(cluster).current;
  let sessions = 0;
  return async function pay(operation): Promise<void> {
    const { head } = (await call("cluster")) as { head: number };
    const { bytes } = codec.makeBundle({
      key,
      session: sessionNumber(seqNum(head), sessions++),
      ridFirst: requestId(1),
      ackLow: 0,
      operations: [{ kind: "apply", payload: encodePayload(operation) }],
    });
    const answer = await call("operations", { bundle: Buffer.from(bytes).toString("base64") });
    const { outcomes } = answer as { outcomes: readonly { status: string; code?: string }[] };
    // Other clients share this key, so they can evict the session. The payment's own key makes a repeat safe.
    if (outcomes[0]?.code === "EVICTED") return pay(operation);
    if (outcomes[0]?.status !== "ok") throw new RangeError(`the gateway answered ${JSON.stringify(answer)}`);
  };
}

export class Payers {
  /** The idempotency keys of the payments that have succeeded. */
  readonly paid: string[] = [];
  readonly #loads: Steady[] = [];
  readonly #failures: unknown[] = [];

  /** Starts a payer whose payments are 1.00 EUR each. */
  add(name: string, submit: Submit): void {
    let sent = 0;
    const load = new Steady(async () => {
      const idempotencyKey = `${name}-${sent++}`;
      try {
        await submit({ type: "transfer", from: PAYER, to: PAYEE, asset: "EUR", amount: "1.00", idempotencyKey });
      } catch (error) {
        this.#failures.push(error);
        throw error;
      }
      this.paid.push(idempotencyKey);
    });
    onTestFinished(() => void load.stop().catch(() => undefined));
    this.#loads.push(load);
  }

  /** Waits until each payer has made five further payments. It throws if any payment has failed. */
  async goOn(): Promise<void> {
    const goals = this.#loads.map((load) => ({ load, goal: load.paid + 5 }));
    await until(() => this.#failures.length > 0 || goals.every(({ load, goal }) => load.paid >= goal));
    if (this.#failures.length > 0) throw this.#failures[0];
  }

  async stop(): Promise<void> {
    await Promise.all(this.#loads.map((load) => load.stop()));
  }
}
