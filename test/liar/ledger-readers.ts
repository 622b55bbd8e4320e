/** The ledger's own commands and routes. In the true history, block 3 leaves alice with the true amount. */
import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { toHex } from "narses";
import { expect } from "vitest";
import { runCommandLine } from "../../apps/ledger/src/cli/program.ts";
import { until } from "../support/wait.ts";
import { TRUE } from "./forgeries.ts";
import { EPOCH, type GrownCluster } from "./grown-cluster.ts";
import { expectTruth, get, post, streamUntil, trueHash, truthful, type Reader } from "./readers.ts";

export async function ledger(site: GrownCluster, line: string): Promise<Record<string, unknown>> {
  let text = "";
  const stream = { write: (more: string) => void (text += more) };
  const argv = site.argv(line.startsWith("init") ? `${line} --json` : `${line} --dir @old --timeout 60 --json`);
  const surroundings = { stdout: stream, stderr: stream, env: {}, signal: new AbortController().signal };
  expect(await runCommandLine(argv, surroundings), `${line}: ${text}`).toBe(0);
  return JSON.parse(text) as Record<string, unknown>;
}

const named = (...commands: string[]): string => commands.map((command) => `narses-ledger ${command}`).join(", ");
const newName = (): string => `A${randomUUID().slice(0, 7).toUpperCase()}`;

/** Each of these commands only submits or queries. They run in this order, and each must succeed. */
const SUBMITTING = [
  ["asset create", "NEW --decimals 2"],
  ["asset issuer", "NEW OWN"],
  ["asset list"],
  ["account create", "NEW"],
  ["account owner", "NEW OWN"],
  ["account freeze", "NEW"],
  ["account unfreeze", "NEW"],
  ["account overdraft", "NEW --asset NEW --limit 1.00"],
  ["issue", "NEW 100.00 NEW"],
  ["redeem", "NEW 1.00 NEW"],
  ["transfer", "NEW bob 4.00 NEW"],
  ["account show", "NEW"],
  ["account create", "NEW.2"],
  ["account close", "NEW.2"],
  ["grants plan", "@NEW.json"],
  ["grants approve", "@NEW.json"],
  ["grants show"],
  ["reservation create", "NEW bob 1.00 NEW --expires-in 1d"],
  ["reservation show", "LAST"],
  ["reservation list"],
  ["reservation void", "LAST"],
  ["reservation create", "NEW bob 2.00 NEW --expires-in 1d"],
  ["reservation post", "LAST"],
  ["member set", "OTHER --role member"],
  ["member show", "OTHER"],
  ["approvals set", "1"],
  ["approvals show"],
  ["totals"],
  ["audit"],
  ["upgrade"],
] as const;

export const LEDGER_READERS: Record<string, Reader> = {
  [named(...new Set(SUBMITTING.map(([command]) => command)))]: truthful("reply", async ({ site }) => {
    const { client } = site;
    const other = client.epochs.current.cluster.replicas[1]?.networkKey ?? "";
    const words: Record<string, string> = { NEW: newName(), OWN: toHex(client.publicKey), OTHER: other };
    const results = [];
    for (const parts of SUBMITTING) {
      const result = await ledger(
        site,
        parts.join(" ").replaceAll(/[A-Z]{3,}/g, (word) => words[word] ?? word),
      );
      if (parts[0] === "reservation create") words["LAST"] = String(result["reservation"] ?? result["id"]);
      results.push(result);
    }
    return results;
  }),
  [named("admins set", "approvals withdraw")]: [
    "reply",
    async ({ site }) => {
      const asReplica = "--key @p1/replica.key";
      const proposing = ledger(site, `admins set --admin @p1/member.json --admin @p2/member.json ${asReplica}`);
      await expect(proposing).rejects.toThrow(/APPROVAL_PENDING/);
      const { pending } = (await ledger(site, "approvals show")) as { pending: { id: string }[] };
      expect(await ledger(site, `approvals withdraw ${pending[0]?.id} ${asReplica}`)).toHaveProperty("withdrawn", true);
    },
  ],
  [named("block show")]: [
    "block",
    async ({ site }) => {
      expect(await ledger(site, "block show 3")).toMatchObject({ hash: await trueHash(site, 3), confirmed: true });
      await expect(ledger(site, "block show 3 --from-replica 0")).rejects.toThrow(/RECEIPT_INVALID/);
    },
  ],
  [named("journal export")]: truthful("block", async ({ site }) => {
    const file = newName();
    await ledger(site, `journal export @${file}`);
    return readFileSync(site.path(file), "utf8");
  }),
  [named("statement")]: truthful("block", ({ site }) => ledger(site, "statement alice")),
  [named("account list")]: truthful("app-query mark", ({ site }) => ledger(site, "account list")),
  [named("import")]: truthful("app-query mark", async ({ site }) => {
    const payer = newName();
    await ledger(site, `account create ${payer} --asset EUR --opening 96.00`);
    writeFileSync(site.path("pay.csv"), `id,from,to,amount,asset\n${payer},${payer},bob,1.00,EUR\n`);
    for (let i = 0; i < 2; i++) await ledger(site, `import @pay.csv --batch-id ${payer}`);
    return ledger(site, `account show ${payer}`);
  }),
  "GET /api/v1/accounts/:id/statement, GET /api/v1/transfers, GET /api/v1/blocks, GET /api/v1/search": [
    "follow",
    async ({ site }) => {
      const stop = new AbortController();
      // The stream begins at block 1 and with replica 1. It reaches the liar when the correct sources send nothing.
      site.withholdsBlocks = true;
      const api = `${await site.serve(runCommandLine, stop.signal)}/api/v1`;
      try {
        await until(() => site.liar.told.has("the first blocks"));
        site.withholdsBlocks = false;
        await until(async () => JSON.stringify(await get(`${api}/blocks?before=4`)).includes('"seq":3'));
        const hash = await trueHash(site, 3);
        expectTruth(await get(`${api}/accounts/alice/statement`));
        expectTruth(await get(`${api}/transfers?before=4.0`));
        expect(await get(`${api}/blocks?before=4&limit=1`)).toMatchObject({ blocks: [{ hash }] });
        expect(JSON.stringify(await get(`${api}/search?q=${hash}`))).toContain('"seq":3');
      } finally {
        stop.abort();
      }
    },
  ],
  "GET /api/v1/blocks/:seq": truthful("block attest", async ({ url }) =>
    Buffer.from(((await get(`${url}/api/v1/blocks/3`)) as { block: string }).block, "base64"),
  ),
  "GET /api/v1/blocks/:seq/receipts/:position": truthful("attest", async ({ site, url }) => {
    const { receipt } = (await get(`${url}/api/v1/blocks/3/receipts/0`)) as { receipt: string };
    return site.client.verify(Uint8Array.fromBase64(receipt));
  }),
  "GET /api/v1/owners/:publicKey": [
    "reply",
    async ({ site, url }) => {
      // The liar changes the true amount wherever it appears, also in an id.
      const id = `${newName()}-${TRUE}`;
      const { seq } = await site.client.submit({ type: "account.create", id });
      const owned = await get(`${url}/api/v1/owners/${toHex(site.client.publicKey)}?atLeast=${seq}`);
      expect(owned).toHaveProperty("accounts", expect.arrayContaining(["alice", id]));
    },
  ],
  "POST /api/v1/operations, GET /api/v1/accounts/:id, GET /api/v1/accounts, GET /api/v1/summary, GET /api/v1/grants":
    truthful("reply", async ({ site, url }) => {
      const id = newName();
      const bundle = site.bundle({ type: "account.create", id, opening: [{ asset: "EUR", amount: TRUE }] });
      await post(`${url}/api/v1/operations`, { bundle: Buffer.from(bundle).toString("base64") });
      expectTruth(await get(`${url}/api/v1/accounts/${id}`));
      return Promise.all(["accounts", "summary", "grants"].map((path) => get(`${url}/api/v1/${path}`)));
    }),
  ...Object.fromEntries(
    ["status", "trace", "evidence"].map((call): [string, Reader] => [
      `GET /api/v1/cluster, GET /api/v1/feed, GET /api/v1/cluster-file, GET /api/v1/evidence/:name, in the call ${call}`,
      [
        call,
        async ({ site, url }) => {
          // The gateway asks for traces only while somebody listens to the feed.
          const feed = await fetch(`${url}/api/v1/feed`);
          await until(() => site.liar.told.has(call)).finally(() => feed.body?.cancel());
          expect(await streamUntil(`${url}/api/v1/feed`, /event: cluster\n.*\n/)).toContain(`"epoch":${EPOCH}`);
          const view = (await get(`${url}/api/v1/cluster`)) as {
            head: number;
            primary: number;
            replicas: { lag?: number }[];
          };
          expect(Math.max(view.head, view.primary, ...view.replicas.map(({ lag = 0 }) => lag))).toBeLessThan(1_000);
          expect(await get(`${url}/api/v1/cluster-file`)).toHaveProperty("links.length", EPOCH);
          expect(await get(`${url}/api/v1/evidence/replica-1-invented.evidence`)).toHaveProperty("error");
        },
      ],
    ]),
  ),
};
