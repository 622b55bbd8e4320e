/** The most expensive valid requests to the log, the key-value store and the ledger. */
import { join } from "node:path";
import { connect, NarsesError, type AppClient } from "narses";
import type { Processes } from "./processes.ts";
import type { RunningSubject, Subject, WorstRequest } from "./subject.ts";

const NARSES = "packages/narses/bin/narses.js";
const TIMEOUTS = { connectMs: 120_000, operationMs: 300_000 };

const times = <T>(count: number, make: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i));
/** Each empty object takes one byte to send, and far more to decode. */
const objects = (count: number): unknown => times(count, () => ({}));
const fields = (count: number): object => Object.fromEntries(times(count, (i) => [`_${i.toString(36)}`, 0]));

/** Waits for requests, and returns their different answers. */
async function answers(...requests: readonly Promise<unknown>[]): Promise<string> {
  const codeOf = (error: unknown): string => {
    if (error instanceof NarsesError && error.code === "APP_REJECTED") return String(error.data["code"]);
    throw error;
  };
  return [...new Set(await Promise.all(requests.map((request) => request.then(() => "ok", codeOf))))].join(", ");
}

async function withClients(
  { cluster }: Processes,
  smallWrite: (i: number) => unknown,
  requestsOf: (client: AppClient) => readonly WorstRequest[],
): Promise<RunningSubject> {
  const options = { cluster: join(cluster, "cluster.json"), key: join(cluster, "admin.key"), timeouts: TIMEOUTS };
  const [first, second] = await Promise.all([connect(options), connect(options)]);
  let writes = 0;
  return {
    requests: requestsOf(first),
    bystander: () => second.submit(smallWrite(writes++)),
    close: () => Promise.all([first.close(), second.close()]),
  };
}

function logRequests(client: AppClient): readonly WorstRequest[] {
  const { cluster } = client.epochs.current;
  const forged = {
    key: cluster.admins?.keys[0] ?? cluster.replicas[0]?.publicKey ?? "",
    signature: new Uint8Array(64).fill(1),
  };
  const config = JSON.stringify({ ...cluster, epoch: 1 }).padEnd(170_000);
  return [
    { name: "a message of 240,000 empty objects", send: () => answers(client.submit(objects(240_000))) },
    { name: "a message of 42,000 fields", send: () => answers(client.submit(fields(42_000))) },
    {
      name: "a bundle of 256 messages of 1,000 objects",
      send: () => answers(...times(256, () => client.submit(objects(1_000)))),
    },
    {
      name: "a reconfiguration with 512 false signatures",
      send: () => answers(client.change({ config, signatures: times(512, () => forged) })),
    },
  ];
}

export const LOG: Subject = {
  name: "log",
  async start(processes) {
    await processes.startReplicas(NARSES, [], ["--app", "narses:log"]);
    return withClients(processes, (i) => i, logRequests);
  },
};

function keyValueRequests(client: AppClient, values: number): readonly WorstRequest[] {
  const value = objects(150_000);
  const fill = async (): Promise<void> => {
    for (let i = 0; i < values; i++) await client.submit({ put: `k${i}`, value });
  };
  const expire = async (): Promise<string> => {
    const puts = times(2_000, (i) => client.submit({ put: `t${i}`.padEnd(255, "x"), value: 0, ttlMs: 1_000 }));
    const answer = await answers(...puts);
    while (((await client.query({ prefix: "t", limit: 1 })).result as unknown[]).length > 0);
    return answer;
  };
  return [
    {
      name: "a put of 260,000 empty objects",
      send: () => answers(client.submit({ put: "k", value: objects(260_000) })),
    },
    { name: "a put of 150,000 empty objects", send: () => answers(client.submit({ put: "k", value })) },
    { name: `a range over ${values} such values`, prepare: fill, send: () => answers(client.query({})) },
    { name: `a bundle of ${values} such ranges`, send: () => answers(...times(values, () => client.query({}))) },
    {
      name: "a bundle that deletes them all",
      send: () => answers(...times(values, (i) => client.submit({ delete: `k${i}` }))),
    },
    { name: "2,000 long keys that expire together", send: expire },
  ];
}

export const KEY_VALUE_STORE: Subject = {
  name: "kv",
  async start(processes, tiny) {
    const app = ["--app", await processes.build(NARSES, "apps/kv/src/store.ts")];
    await processes.startReplicas(NARSES, app, app);
    return withClients(
      processes,
      (i) => ({ put: "z", value: i }),
      (client) => keyValueRequests(client, tiny ? 4 : 80),
    );
  },
};

const ASSETS = times(64, (i) => `A${String.fromCharCode(65 + (i >> 3), 65 + (i & 7))}`);

function ledgerRequests(client: AppClient, accounts: number): readonly WorstRequest[] {
  let keys = 0;
  const pay = (legs: unknown): Promise<unknown> =>
    client.submit({ type: "transfer.legs", legs, idempotencyKey: `k${keys++}` });
  const leg = (to: number, asset: string): unknown => ({
    from: "source",
    to: `a${to % accounts}`,
    asset,
    amount: "1000000",
  });
  const fill = async (): Promise<void> => {
    const ids = ["source", ...times(accounts, (i) => `a${i}`)];
    await Promise.all(ids.map((id) => client.submit({ type: "account.create", id })));
    const issue = { type: "issue", to: "source", amount: "100000000000" };
    await Promise.all(ASSETS.map((asset) => client.submit({ ...issue, asset, idempotencyKey: asset })));
    for (let i = 0; i < accounts; i++) await pay(ASSETS.map((asset) => leg(i, asset)));
  };
  const longest = (): Promise<unknown> => pay(times(100, (i) => leg(i, "AAA")));
  const page = { offset: 0, limit: 1_024 };
  return [
    { name: "100 legs between accounts of 64 assets", prepare: fill, send: () => answers(longest()) },
    { name: "a bundle of 50 such transfers", send: () => answers(...times(50, longest)) },
    {
      name: "a list of 256 such accounts",
      send: () => answers(client.query({ type: "accounts", offset: 0, limit: 256 })),
    },
    {
      name: `a sum over ${accounts} such accounts`,
      send: () => answers(client.query({ type: "sum", asset: "AAA", ...page })),
    },
    {
      name: "a bundle of 16 audits of the largest accounts",
      send: () => answers(...times(16, () => client.query({ type: "audit", ...page }))),
    },
    { name: "250,000 empty legs", send: () => answers(pay(objects(250_000))) },
    { name: "42,000 unknown fields", send: () => answers(client.submit({ ...fields(42_000), type: "transfer" })) },
    {
      name: "an amount of 250,000 digits",
      send: () => answers(pay([{ from: "source", to: "a0", asset: "AAA", amount: "9".repeat(250_000) }])),
    },
  ];
}

export const LEDGER: Subject = {
  name: "ledger",
  async start(processes, tiny) {
    await processes.startReplicas(
      "apps/ledger/bin/narses-ledger.js",
      ASSETS.flatMap((code) => ["--asset", `${code}:2`]),
    );
    return withClients(
      processes,
      (i) => ({ type: "account.create", id: `b${i}` }),
      (client) => ledgerRequests(client, tiny ? 4 : 1_024),
    );
  },
};
