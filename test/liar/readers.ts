/** Every reader of a cluster, with the calls in which it is lied to and the result that it must still give. */
import { randomUUID } from "node:crypto";
import { hasher } from "@narses/crypto";
import { runningSource, saveSnapshot } from "@narses/host";
import {
  connect,
  copyState,
  defineTable,
  fetchAgreedBlock,
  follow,
  signingKeyFromSeed,
  syncDatabase,
  silentLogger,
  type Application,
} from "narses";
import { expect } from "vitest";
import { applyPlan, clusterHealth, planChange, signPlan, withdrawSignature } from "narses/admin";
import { Learner } from "../../packages/host/src/reconfiguration/learner.ts";
import { FALSE, TRUE } from "./forgeries.ts";
import { EPOCH, type GrownCluster } from "./grown-cluster.ts";

export interface Scene {
  readonly site: GrownCluster;
  readonly app: Application;
  /** The address of a correct gateway. */
  readonly url: string;
}
export type Reader = readonly [calls: string, check: (scene: Scene) => Promise<unknown>];

export function expectTruth(value: unknown): void {
  const text = value instanceof Uint8Array ? Buffer.from(value).toString("latin1") : JSON.stringify(value);
  expect(text).toContain(TRUE);
  // A time such as 10:00:15.003 is not an amount.
  expect(text.replaceAll(/:\d\d\.\d{3}Z/g, "")).not.toContain(FALSE);
}

/** A reader whose result must hold the true amount, and nowhere the false one. */
export const truthful = (calls: string, read: Reader[1]): Reader => [calls, (scene) => read(scene).then(expectTruth)];
export const get = async (url: string): Promise<unknown> => (await fetch(url)).json();
export const post = async (url: string, body: unknown): Promise<unknown> => {
  const headers = { "content-type": "application/json" };
  return (await fetch(url, { method: "POST", headers, body: JSON.stringify(body) })).json();
};

/** Returns a stream of server-sent events up to the first match. */
export async function streamUntil(url: string, pattern: RegExp): Promise<string> {
  let text = "";
  for await (const chunk of (await fetch(url)).body?.pipeThrough(new TextDecoderStream()) ?? [])
    if (pattern.test((text += chunk))) break;
  return text;
}

export const trueHash = async ({ client }: GrownCluster, seq: unknown) =>
  (await client.verify(await client.receipt({ seq: Number(seq), operation: 0 }))).block;
const command = (site: GrownCluster, line: string) => site.ok(`${line} --dir @old --timeout 60`);

/** The hash of a mirror's key decides which replica it asks first. This key begins with the liar. */
const key = Array.from({ length: 32 }, (_, seed) => signingKeyFromSeed(new Uint8Array(32).fill(seed))).find(
  ({ publicKey }) => (hasher.sha256(publicKey)[1] ?? 1) % 4 === 0,
);

async function mirrored({ site, app }: Scene): Promise<unknown> {
  await using mirror = await follow({ cluster: site.client.epochs.file, app, ...(key && { key }) });
  const { seq } = await site.client.submit(TRUE);
  const answer = await mirror.query("value", { consistency: "linearizable" });
  expect(answer.seq).toBeGreaterThanOrEqual(seq);
  expect(await new Promise((resolve) => mirror.live("value", resolve))).toMatchObject({ result: answer.result });
  return answer.result;
}

/** Plans an upgrade, and lets three correct replicas sign it. */
async function signedPlan(site: GrownCluster): Promise<string> {
  const plan = `@${randomUUID()}`;
  await command(site, `cluster plan ${plan} --app-version 2`);
  for (const home of ["p1", "p2", "p3"]) await site.ok(`cluster sign ${plan} --home @${home}`);
  return plan;
}

const LIBRARY: Record<string, Reader> = {
  connect: truthful("session", async ({ site }) => {
    await using client = await connect({ cluster: site.client.epochs.file });
    return (await client.submit(TRUE)).result;
  }),
  "connect, when the liar demands a proof of the key": truthful("authenticate", async ({ site }) => {
    await using client = await connect({ cluster: site.client.epochs.file });
    return (await client.submit(TRUE)).result;
  }),
  "client.submit": truthful("reply", async ({ site }) => (await site.client.submit(TRUE)).result),
  "client.submit, when it repeats an idempotency key": truthful("reply attest", async ({ site: { client } }) => {
    const options = { idempotencyKey: randomUUID() };
    const [first, second] = [await client.submit(TRUE, options), await client.submit(TRUE, options)];
    return first.block === second.block && second.result;
  }),
  syncDatabase: truthful("follow events", async ({ site: { client } }) => {
    const blocks: unknown[] = [];
    const sync = await syncDatabase(client, { after: "3", onBlock: ({ events }) => blocks.push(events) });
    await sync.reached(5);
    await sync.close();
    return blocks;
  }),
  "the check of a position beyond the head": [
    "events",
    async ({ site: { client } }) => {
      const after = { seq: (await client.submit(TRUE)).seq + 500, index: 0 };
      await expect(client.subscribe({ after })).rejects.toHaveProperty("code", "POSITION_INVALID");
    },
  ],
  "client.submitMany": truthful("reply", ({ site }) => site.client.submitMany([TRUE, TRUE])),
  "client.forward": truthful("reply", async ({ site }) => site.client.forward(site.bundle(TRUE))),
  "client.forwardForReceipt": truthful("reply", async ({ site }) =>
    site.client.verify(await site.client.forwardForReceipt(site.bundle(TRUE))),
  ),
  "client.change": [
    "reply",
    ({ site }) =>
      expect(site.client.change({ config: "", signatures: [] })).rejects.toHaveProperty("code", "APP_REJECTED"),
  ],
  "client.query": truthful("read", ({ site }) => site.client.query("value", { consistency: "fast" })),
  "client.read": truthful("prove", ({ site }) => site.client.read("value")),
  "client.readRange": truthful("prove-range", ({ site }) => site.client.readRange({ prefix: "v" })),
  "client.receipt": truthful("attest", async ({ site: { client } }) => {
    const verified = await client.verify(await client.receipt({ seq: 2, index: 0 }));
    expect([verified.seq, verified.signers.length]).toEqual([2, 2]);
    return verified;
  }),
  "client.verify": [
    "epochs",
    async ({ site: { client } }) => {
      const ofEpochNine = Uint8Array.of(1, 1, 0, 0, 0, 9);
      await expect(client.verify(ofEpochNine)).rejects.toHaveProperty("code", "RECEIPT_INVALID");
      expect(client.epochs.current.cluster.epoch).toBe(EPOCH);
    },
  ],
  // A stream that begins at block 4 takes its blocks from replica 0.
  "client.blocks": truthful("follow", async ({ site }) => {
    for await (const block of site.client.blocks({ from: 4 })) return block.seq === 4 && block;
    return "no block";
  }),
  "client.subscribe": truthful("events", async ({ site }) => {
    for await (const event of await site.client.subscribe({ from: 2 })) return event.seq === 2 && event;
    return "no event";
  }),
  fetchAgreedBlock: truthful("block", async ({ site }) => {
    const { hash, bytes } = await fetchAgreedBlock({ client: site.client, epochs: site.client.epochs }, 2);
    expect(hash).toBe(await trueHash(site, 2));
    return bytes;
  }),
  "a mirror": truthful("follow mark", mirrored),
  copyState: truthful("follow mark", ({ site, app }) =>
    copyState({ cluster: site.client.epochs.file, app, ...(key && { key }) }, ({ pages }) =>
      Array.fromAsync(pages(defineTable("v"))),
    ),
  ),
  "a mirror that needs a snapshot": truthful("snapshot", (scene) => {
    scene.site.isPruned = true;
    return mirrored(scene);
  }),
  "a joining replica": truthful("snapshot", async ({ site: { client } }) => {
    const staged: Uint8Array[] = [];
    const staging = { put: async (pages: ReadonlyMap<number, Uint8Array>) => void staged.push(...pages.values()) };
    await new Learner(staging, client.epochs, silentLogger).learn(client, new AbortController().signal);
    return Buffer.concat(staged);
  }),
  clusterHealth: [
    "status",
    async ({ site }) => expect(await clusterHealth(site.client)).toHaveProperty("ordering", true),
  ],
  "planChange, applyPlan, withdrawSignature": [
    "status",
    async ({ site }) => {
      const { client } = site;
      const keyOf = (home: string) => ({ key: site.path(`${home}/replica.key`) });
      const without = [0];
      let { plan } = await planChange(client, {}, { without });
      for (const home of ["p1", "p2", "p3"]) plan = await signPlan(client.epochs.file, plan, keyOf(home));
      expect(await applyPlan(client, plan, { without, dryRun: true })).toHaveProperty("outcome", "ready");
      expect(await withdrawSignature(client, plan, { without, ...keyOf("p2") })).toHaveProperty("applicable", false);
    },
  ],
  saveSnapshot: [
    "snapshot",
    async ({ site }) => {
      // A client without epochs leaves the whole check to `saveSnapshot`.
      const source = await runningSource({ call: site.client.call.bind(site.client) } as never, 0);
      const saving = saveSnapshot(site.path(randomUUID()), source, site.client.epochs.file);
      await expect(saving).rejects.toHaveProperty("code", "SNAPSHOT_INVALID");
    },
  ],
};

const COMMANDS: Record<string, Reader> = {
  "narses submit": truthful("reply", ({ site }) => command(site, `submit "${TRUE}"`)),
  "narses query": truthful("reply", ({ site }) => command(site, 'query "value"')),
  "narses read": truthful("prove", ({ site }) => command(site, "read value")),
  "narses events": truthful("events", ({ site }) => site.run("events --from 1 --dir @old")),
  "narses block": truthful("head follow", async ({ site }) => {
    // A stream that begins at block 4 takes its blocks from replica 0.
    const block = await command(site, "block 4");
    expect(block["hash"]).toBe(await trueHash(site, 4));
    return block;
  }),
  "narses read, with --prefix": truthful("head snapshot follow", async ({ site }) => {
    // The command follows only the blocks after the last checkpoint, so the chain must not stay at one.
    await site.client.submit(TRUE);
    return command(site, "read v --prefix --app @liar.mjs");
  }),
  "narses timers": [
    "head follow",
    async ({ site }) =>
      expect((await site.run("timers --failed --from 4 --dir @old")).text).toMatch(/^0 timers failed in blocks 4 to/m),
  ],
  "narses status": [
    "status",
    async ({ site }) => expect((await site.run("status --dir @old")).text).toMatch(/^ *1 .*\bup\b[^]*^ *3 .*\bup\b/m),
  ],
  "narses why": ["why", async ({ site }) => expect((await site.run("why --dir @old")).text).toMatch(/replica 3/i)],
  "narses doctor": [
    "ready",
    async ({ site }) => expect((await site.run("doctor --home @p1")).text).toMatch(/replica 3/),
  ],
  "narses verify chain": [
    "head block",
    async ({ site }) => {
      const { head } = (await command(site, "verify chain")) as { head: { seq: number; hash: string } };
      expect(head.seq).toBeGreaterThan(site.client.epochs.current.start.seq);
      expect(head.hash).toBe(await trueHash(site, head.seq));
    },
  ],
  "narses snapshot save": [
    "snapshot",
    async ({ site }) => {
      const { seq, block, source } = await command(site, `snapshot save @${randomUUID()}`);
      expect([block, source === "replica 0"]).toEqual([await trueHash(site, seq), false]);
    },
  ],
  "narses archive": [
    "head block archived",
    async ({ site }) => {
      const archive = `@${randomUUID()}`;
      const { last } = await command(site, `archive ${archive}`);
      const hash = await trueHash(site, last);
      expect(await command(site, `verify chain --archive ${archive}`)).toMatchObject({ head: { hash } });
    },
  ],
  "narses cluster show": [
    "epochs",
    async ({ site }) => expect(await command(site, "cluster show")).toMatchObject({ epoch: EPOCH }),
  ],
  "narses cluster status": [
    "ready",
    async ({ site }) =>
      expect((await site.run("cluster status --dir @old")).text).toMatch(new RegExp(`^1 +${EPOCH} `, "m")),
  ],
  "narses cluster plan, narses cluster sign, narses cluster merge, narses cluster withdraw": [
    "session reply",
    async ({ site }) => {
      const plan = await signedPlan(site);
      await command(site, `cluster merge ${plan} ${plan}`);
      await site.ok(`cluster withdraw ${plan} --home @p1`);
    },
  ],
  ...Object.fromEntries(
    ["ready", "rehearse"].map((call): [string, Reader] => [
      `narses cluster apply, in the call ${call}`,
      [
        call,
        async ({ site }) => {
          const apply = `cluster apply ${await signedPlan(site)} --dry-run`;
          const { exit, text } = await site.run(`${apply} --dir @old`);
          expect(exit === 0 || /(replica|on) 0/.test(text), text).toBe(true);
          await command(site, `${apply} --without 0`);
        },
      ],
    ]),
  ),
  "narses cluster abandon plan": [
    "abandon",
    async ({ site }) => {
      const { exit, text } = await site.run("cluster abandon plan @stuck --dir @old");
      expect([exit === 0, text]).toEqual([false, expect.stringContaining("stuck")]);
    },
  ],
};

const ROUTES: Record<string, Reader> = {
  "narses serve, POST /submit": truthful("reply", ({ url }) => post(`${url}/submit`, TRUE)),
  "POST /submit-many": truthful("reply", ({ url }) => post(`${url}/submit-many`, [{ operation: TRUE }])),
  "GET /events?limit": truthful("events", ({ url }) => get(`${url}/events?after=1&limit=5`)),
  "POST /query": truthful("reply", ({ url }) => post(`${url}/query`, "value")),
  "POST /forward": truthful("reply", async ({ site, url }) =>
    post(`${url}/forward`, { bundle: Buffer.from(site.bundle(TRUE)).toString("base64") }),
  ),
  "GET /events": truthful("events", ({ url }) => streamUntil(`${url}/events?from=2`, /data: .*\n/)),
  "GET /receipts/:id": truthful("attest", async ({ site, url }) => {
    const { receipt } = (await get(`${url}/receipts/2:0`)) as { receipt: string };
    return site.client.verify(new Uint8Array(Buffer.from(receipt, "base64")));
  }),
  "GET /status, GET /cluster": [
    "head",
    async ({ site, url }) => {
      const { head } = (await get(`${url}/status`)) as { head: number };
      expect(head).toBeGreaterThan(site.client.epochs.current.start.seq);
      expect(head).toBeLessThan((await site.client.submit(TRUE)).seq);
      expect(await get(`${url}/cluster`)).toHaveProperty("links.length", EPOCH);
    },
  ],
};

export const READERS = { ...COMMANDS, ...LIBRARY, ...ROUTES };
