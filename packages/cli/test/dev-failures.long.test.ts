/**
 * Tests `narses dev` with a failing application. Each caller learns why its own operation failed, even if a replica
 * would only log the reason.
 */
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { JsonProgram, type JsonLine } from "../../../test/support/json-program.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const root = suiteDirectory();
const file = join(root, "app.js");
const rules = (loop: string): string => `import { AppRejection } from "narses";
const acts = {
  boom: ({ n }) => { throw new RangeError("boom " + n); },
  date: () => new Date(0),
  map: () => new Map(),
  put: (_, { store }) => store.put("", 1),
  refuse: () => { throw new AppRejection("NO", "not now", { why: undefined }); },
  loop: () => { ${loop} },
  fine: () => "fine",
  later: (_, { schedule, time }) => schedule("soon", time + 1, { act: "boom", n: 0 }),
  hour: () => { console.log("asked for the hour"); return new Date(0).getHours(); },
};
export const app = { apply: (op, context) => acts[op.act](op, context), query: (question) => { throw new RangeError("no " + question); } };
`;

let dev: JsonProgram;
let url: string;

async function ask(path: string, body: unknown): Promise<string> {
  const response = await fetch(url + path, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
  });
  return response.text();
}

beforeAll(async () => {
  mkdirSync(join(root, "node_modules"), { recursive: true });
  symlinkSync(at("../../narses"), join(root, "node_modules/narses"));
  writeFileSync(join(root, "package.json"), '{ "type": "module" }');
  writeFileSync(file, rules("while (true);"));
  const argv = [
    at("../../narses/bin/narses.js"),
    "dev",
    file,
    "--json",
    "--port",
    "23871",
    "--data",
    join(root, ".narses"),
  ];
  dev = new JsonProgram(process.execPath, argv, { cwd: at(".."), env: { ...process.env, TZ: "Asia/Tokyo" } });
  await dev.next("ready");
  url = String((await dev.next("listening"))["url"]);
});

afterAll(() => {
  dev.kill();
});

test("each of many concurrent calls gets its own failure reason", async () => {
  const numbers = [1, 2, 3, 4, 5, 6];
  const answers = await Promise.all([
    ...numbers.map((n) => ask("/submit", { act: "boom", n })),
    ...numbers.map((n) => ask("/query", n)),
  ]);
  for (const n of numbers) {
    expect(answers[n - 1]).toMatch(new RegExp(`RangeError: boom ${n}\\\\n.*app\\.js:3`));
    expect(answers[n + 5]).toContain(`RangeError: no ${n}\\n`);
  }
});

test.each([
  ["date", "it returned a value that cannot be encoded: value is a Date"],
  ["map", "it returned a value that cannot be encoded: value is a Map"],
  ["put", "key"],
  ["refuse", "the data of its AppRejection NO is a value that cannot be encoded: value.why is undefined"],
])("a reason that a replica would only log reaches the caller: %s", async (act, reason) => {
  expect(await ask("/submit", { act })).toContain(reason);
});

test("the rules run sealed, so local time is UTC, and each call prints once", async () => {
  dev.type('{"act": "hour"}\n{"act": "hour"}\n{"act": "fine"}');
  const lines: JsonLine[] = [];
  while (lines.at(-1)?.["result"] !== "fine") lines.push(await dev.until(() => true));
  expect(lines.filter(({ event }) => event === "result").map(({ result }) => result)).toEqual([0, 0, "fine"]);
  expect(lines.filter(({ event }) => event === "printed")).toHaveLength(2);
});

test("a timer that fails is shown, although no caller waits for it", async () => {
  dev.type('{"act": "later"}');
  expect(JSON.stringify(await dev.next("printed"))).toMatch(/timer \\"soon\\" failed.*RangeError: boom 0/);
});

test("an endless operation is reported, and is abandoned when the application is fixed", async () => {
  dev.type('{"act": "loop"}');
  expect(await dev.next("slow")).toMatchObject({
    operation: 'operation {"act":"loop"}',
    seconds: expect.any(Number) as number,
  });
  writeFileSync(file, rules('return "over";'));
  expect(await dev.next("problem")).toMatchObject({ code: "CLOSED" });
  await dev.next("ready");
  expect(await ask("/submit", { act: "loop" })).toContain("over");
});

test.each([
  ["export const app = {\n  apply( {", 3],
  ["export const app = { apply: () => 1 };", 2],
])("piped input that fails gives a non-zero exit status: %j", async (text, status) => {
  const other = join(root, "other.js");
  writeFileSync(other, text);
  const argv = [
    at("../../narses/bin/narses.js"),
    "dev",
    other,
    "--json",
    "--port",
    "23872",
    "--data",
    join(root, "other"),
  ];
  const piped = new JsonProgram(process.execPath, argv, { cwd: at("..") });
  piped.type(status === 3 ? '{"add": 5}' : "{add: 5}");
  piped.end();
  expect(await piped.exited).toBe(status);
});
