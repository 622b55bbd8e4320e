/** A claims application among parties, with a planted mistake, and a cluster that runs it. */
import { writeFileSync } from "node:fs";
import { toHex } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { connect, loadRules, type AppClient } from "narses";
import { LogSite } from "../../packages/cli/test/gateway-site.ts";
import { PATIENCE_MS, until } from "./wait.ts";

export const hexOf = (name: string): string => toHex(namedTestKey(name).publicKey);
/** It would colour a terminal, turn its text around, and run in a page. */
export const NASTY = '\u001b[31m\u009b2J\u202e\n<img src=x onerror="document.title=1">';

/** The wrong handler forgets the deductible of a claim above the limit. */
export const WRONG = "amount > 9000 ? 9000 : amount - 100";
export const RIGHT = "Math.min(amount, 9000) - 100";

/** Alice of acme and the admin may read. Bob of birch may not. */
export const claims = (payout: string, version = 1): string => `
import { AppRejection } from "narses";
const hex = (key) => Buffer.from(key).toString("hex");
export const app = {
  version: ${version},
  partyOf: (key, { store }) => store.get("party/" + hex(key)) ?? (hex(key) === "${hexOf("bob")}" ? "birch" : "acme"),
  mayRead: (key) => hex(key) !== "${hexOf("bob")}",
  apply(op, { store, emit, schedule, random, time, publicKey }) {
    if (op.type === "import") for (let i = op.from; i < op.from + op.count; i++) store.put("claim/c-" + i, { amount: 200 + (i % 8000) });
    else if (op.type === "file") store.put("claim/" + op.id, { amount: op.amount, note: op.note ?? null });
    else if (op.type === "move") store.put("party/" + hex(publicKey), op.party);
    else if (op.type === "later") schedule(op.id, time + op.ms, op.operation);
    else if (op.type === "crash") throw new TypeError("a planted crash");
    else {
      const { amount } = store.get("claim/" + op.id) ?? {};
      if (amount === undefined) throw new AppRejection("NO_CLAIM", "there is no claim " + op.id);
      const paid = ${payout};
      store.put("payout/" + op.id, { amount, paid });
      emit({ settled: op.id });
      return { paid, time, audit: random() };
    }
    return null;
  },
};`;

export class ClaimsSite extends LogSite {
  alice!: AppClient;
  bob!: AppClient;

  async build(payout: string, version?: number): Promise<void> {
    writeFileSync(this.path("app.ts"), claims(payout, version));
    await this.ok("build @app.ts --out @rules");
    this.app = await loadRules(this.path("rules"));
  }

  /** Starts the cluster `log` with the wrong handler. */
  async open(flags = "", settings: object = {}): Promise<void> {
    await this.build(WRONG);
    await this.ok(`init @log --app @rules --clients application --port ${await this.port()} ${flags}`.trim());
    for (const id of [0, 1, 2, 3]) this.configure(`log/replica-${id}`, settings);
    await this.restart();
    const cluster = this.path("log/cluster.json");
    const timeouts = { connectMs: PATIENCE_MS, operationMs: PATIENCE_MS };
    this.alice = await connect({ cluster, key: namedTestKey("alice"), timeouts });
    this.bob = await connect({ cluster, key: namedTestKey("bob"), timeouts });
  }

  /** Returns the last block, once every replica has executed it. */
  async head(): Promise<number> {
    const heads = () => new Set(this.replicas.map((replica) => replica.status().head.seq));
    await until(() => heads().size === 1);
    return Math.max(...heads());
  }

  override async close(): Promise<void> {
    await Promise.all([this.alice?.close(), this.bob?.close()]);
    await super.close();
  }
}
