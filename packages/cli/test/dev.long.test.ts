/** `narses dev` as a developer uses it: a real process, a file that is saved, a prompt, HTTP. */
import { existsSync, mkdirSync, readdirSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connectGateway } from "@narses/client";
import { namedTestKey } from "@narses/crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import { JsonProgram } from "../../../test/support/json-program.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { eventually } from "../../../test/support/wait.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const root = suiteDirectory();
const file = join(root, "app.ts");

const rules = (body: string): string => `import { AppRejection, type StateMachine } from "narses";
import { limit } from "./limit";
export const app: StateMachine<{ readonly add: number }, number> = {
  apply({ add }, { store }) {
    const total = ((store.get("total") as number | undefined) ?? 0) + add;
    ${body}
    store.put("total", total);
    return total;
  },
  query: (question, { store }) => store.get(question as string) ?? null,
};
`;
const GOOD = rules('if (total < 0) throw new AppRejection("TOO_LITTLE", "nothing is below zero");');
/** The same rules, plus an upper limit that is imported from limit.ts. */
const LIMITED = rules('if (total < 0 || total > limit) throw new AppRejection("LIMIT", "too much");');

const start = (...flags: string[]): JsonProgram =>
  new JsonProgram(
    process.execPath,
    [at("../../narses/bin/narses.js"), "dev", file, "--json", "--data", join(root, ".narses"), ...flags],
    { cwd: at("..") },
  );

let dev: JsonProgram;
let url: string;

interface Response {
  readonly status: number;
  readonly body: unknown;
}

/** Sends an HTTP request with exactly these headers. `fetch` would set Host and Origin itself. */
function ask(
  method: string,
  path: string,
  { body, headers = {} }: { readonly body?: string; readonly headers?: Readonly<Record<string, string>> } = {},
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const sent = request(
      `${url}${path}`,
      { method, headers: { "content-type": "application/json", ...headers } },
      (response) => {
        let text = "";
        response
          .setEncoding("utf8")
          .on("data", (chunk: string) => (text += chunk))
          .on("end", () => resolve({ status: response.statusCode ?? 0, body: JSON.parse(text) as unknown }));
      },
    );
    sent.on("error", reject).end(body);
  });
}

beforeAll(async () => {
  mkdirSync(join(root, "node_modules"), { recursive: true });
  symlinkSync(at("../../narses"), join(root, "node_modules/narses"));
  writeFileSync(join(root, "limit.ts"), "export const limit = 100;\n");
  writeFileSync(file, GOOD);
  dev = start();
  expect(await dev.next("ready")).toMatchObject({ executedAgain: 0 });
  url = String((await dev.next("listening"))["url"]);
});

afterAll(() => {
  dev.kill();
});

test("takes operations and questions at the prompt", async () => {
  dev.type('{"add": 5}');
  expect(await dev.next("result")).toMatchObject({ result: 5 });
  dev.type('? "total"');
  expect(await dev.next("result")).toMatchObject({ result: 5 });
  dev.type('> {"add": -50}');
  expect(await dev.next("refused")).toMatchObject({ code: "TOO_LITTLE" });
  dev.type("{add: 5}");
  expect(await dev.next("refused")).toMatchObject({ code: "USAGE" });
});

test("takes operations over HTTP from local programs, and refuses cross-origin requests", async () => {
  expect(await ask("POST", "/submit", { body: '{"add": 60}' })).toMatchObject({ status: 200, body: { result: 65 } });
  expect(await ask("POST", "/submit", { body: '{"add": -99}' })).toMatchObject({
    status: 422,
    body: { error: { code: "TOO_LITTLE" } },
  });
  expect(await ask("POST", "/query", { body: '"total"', headers: { origin: url } })).toMatchObject({
    status: 200,
    body: { result: 65 },
  });
  expect(
    await ask("POST", "/submit", { body: '{"add": 1}', headers: { origin: "http://elsewhere.example" } }),
  ).toMatchObject({ status: 403, body: { error: { code: "ORIGIN_REFUSED" } } });
  expect(await ask("GET", "/status", { headers: { host: "elsewhere.example" } })).toMatchObject({
    status: 403,
    body: { error: { code: "HOST_REFUSED" } },
  });
  expect(await ask("POST", "/submit", { body: '{"add": 1}', headers: { "content-type": "text/plain" } })).toMatchObject(
    { status: 415 },
  );
  expect([(await fetch(`${url}/status`, { method: "HEAD" })).status, (await fetch(`${url}//`)).status]).toEqual([
    200, 404,
  ]);
  expect(await ask("POST", "/submit", { body: "{" })).toMatchObject({ status: 400 });
  expect(await ask("POST", "/submit", { body: '{"add": 9007199254740993}' })).toMatchObject({
    status: 400,
    body: { error: { code: "NUMBER_INEXACT" } },
  });
  expect(await ask("POST", "/query", { body: '"total"' })).toMatchObject({ body: { result: 65 } });
});

test("keeps working without one replica, and shows which replicas run", async () => {
  dev.type(".kill 2");
  await dev.next("kill");
  dev.type('{"add": 5}');
  expect(await dev.next("result")).toMatchObject({ result: 70 });
  dev.type(".status");
  const { replicas } = (await dev.next("status")) as unknown as {
    readonly replicas: readonly { readonly running: boolean }[];
  };
  expect(replicas.map(({ running }) => running)).toEqual([true, true, false, true]);
  dev.type(".start 2");
  await dev.next("start");
});

test("an operation that lacked a quorum is executed when the replicas return, and enters the history", async () => {
  for (const replica of [2, 3]) {
    dev.type(`.kill ${replica}`);
    await dev.next("kill");
  }
  dev.type('{"add": 0}');
  expect(await dev.next("refused")).toMatchObject({ code: "TIMEOUT" });
  for (const replica of [2, 3]) {
    dev.type(`.start ${replica}`);
    await dev.next("start");
  }
  dev.type('? "total"');
  expect(await dev.next("result")).toMatchObject({ result: 70 });
});

test("a second session on the same data is refused, and does not disturb the first", async () => {
  expect(await start().exited).toBe(3);
  expect(await ask("POST", "/query", { body: '"total"' })).toMatchObject({ status: 200, body: { result: 70 } });
});

test("an imported file is watched even while it is missing or has an error", async () => {
  const later = join(root, "later.ts");
  writeFileSync(file, `import "./later";\n${GOOD}`);
  expect(String((await dev.next("problem"))["message"])).toContain('Could not resolve "./later"');
  const save = (text: string): void => {
    writeFileSync(`${later}.new`, text);
    renameSync(`${later}.new`, later);
  };
  save("export const = 1;\n");
  expect(String((await dev.next("problem"))["message"])).toMatch(/later\.ts:1:14: /);
  save("export const unused = 1;\n");
  await dev.next("ready");
});

test("an error is reported with file, line and column, while the old version keeps running", async () => {
  writeFileSync(file, GOOD.replace("return total;", "return total total;"));
  expect(String((await dev.next("problem"))["message"])).toMatch(/app\.ts:8:18: /);
  expect(await ask("POST", "/query", { body: '"total"' })).toMatchObject({ status: 200, body: { result: 70 } });
  writeFileSync(file, "export const machine = 1;\n");
  expect(await dev.next("problem")).toMatchObject({ code: "APP_INVALID", running: true });
  expect(await ask("POST", "/query", { body: '"total"' })).toMatchObject({ status: 200, body: { result: 70 } });
});

test("a new version replays the earlier operations, and reports those that it now refuses", async () => {
  writeFileSync(file, LIMITED);
  expect(await dev.next("ready")).toMatchObject({ executedAgain: 6, refusedNow: [] });
  writeFileSync(join(root, "limit.ts"), "export const limit = 66;\n"); // An imported file is watched too.
  expect(await dev.next("ready")).toMatchObject({
    executedAgain: 6,
    refusedNow: [{ operation: { add: 5 }, refused: "LIMIT" }],
  });
  expect(await ask("POST", "/query", { body: '"total"' })).toMatchObject({ body: { result: 65 } });
});

test("a non-deterministic application stops with APP_NONDETERMINISTIC, and restarts when it is fixed", async () => {
  writeFileSync(file, rules('if (add === 7) store.put("at", Date.now());'));
  await dev.next("ready");
  dev.type(".kill 0"); // The guard does not belong to one replica.
  await dev.next("kill");
  dev.type('{"add": 7}');
  expect(await dev.next("problem")).toMatchObject({ code: "APP_NONDETERMINISTIC", running: false });
  writeFileSync(file, GOOD);
  expect(await dev.next("ready")).toMatchObject({ executedAgain: 6 });
});

test("a restarted session resumes its history, and exits at the end of its input", async () => {
  dev.type(".exit");
  expect(await dev.exited).toBe(0);
  expect(readdirSync(join(root, ".narses")).filter((name) => name.startsWith("ledger-"))).toEqual([]);
  dev = start();
  dev.type('? "total"');
  dev.end();
  expect(await dev.next("result")).toMatchObject({ result: 70 });
  expect(await dev.exited).toBe(0);
  expect(existsSync(join(root, ".narses/operations.jsonl"))).toBe(true);
});

test("switches keys, shows events, serves an allowed page, and replays each operation with its own key", async () => {
  const signers = (mark: string) => `import { defineStateMachine, toHex } from "narses";
export const genesis = (_admin, alice) => alice;
export const app = defineStateMachine({
  genesis: (alice, store) => store.put("alice", alice),
  apply(_op, { store, publicKey, emit }) {
    const name = toHex(publicKey) === store.get("alice") ? "alice" : "other";
    store.put("names", [...(store.get("names") ?? []), name + "${mark}"]);
    emit(name);
  },
  query: (_question, { store }) => store.get("names"),
});`;
  writeFileSync(file, signers(""));
  const origin = "http://localhost:5173";
  dev = start("--fresh", "--replicas", "1", "--allow-origin", origin);
  url = String((await dev.next("listening"))["url"]);
  dev.type(".key alice");
  dev.type("1");
  expect(await dev.next("emitted")).toMatchObject({ value: "alice" });
  dev.type(".key admin");
  await dev.next("key");
  const repeated = { body: "2", headers: { origin, "idempotency-key": "k" } };
  expect(await ask("POST", "/submit", repeated)).toEqual(await ask("POST", "/submit", repeated));
  expect(await dev.next("emitted")).toMatchObject({ value: "other" });

  const cluster = await fetch(`${url}/cluster`, { headers: { origin } });
  expect([cluster.headers.get("access-control-allow-origin"), await cluster.text()]).toEqual([
    origin,
    expect.stringContaining('/ws"'),
  ]);
  const { clusterId } = (await ask("GET", "/status")).body as { clusterId: string };
  const page = await connectGateway({ url, clusterId, key: namedTestKey("page") });
  expect((await page.query(null)).result).toEqual(["alice", "other"]);
  expect((await page.events({ from: 1 }).next()).value).toMatchObject({ event: "alice" });
  let live: unknown;
  page.live(null, (answer) => (live = answer));
  await eventually(() => expect(live).toMatchObject({ result: ["alice", "other"] }));
  await ask("POST", "/submit", { body: "3" });
  await eventually(() => expect(live).toMatchObject({ result: ["alice", "other", "other"] }));

  writeFileSync(file, signers("!"));
  await dev.next("ready");
  await eventually(() => expect(live).toMatchObject({ error: { data: { code: "CONFIG_INVALID" } } }));
  page.close();
  expect(await ask("POST", "/query", { body: "null" })).toMatchObject({
    body: { result: ["alice!", "other!", "other!"] },
  });
  dev.type(".exit");
  expect(await dev.exited).toBe(0);
});
