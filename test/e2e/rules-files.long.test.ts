/** Four parties whose machines and projects all differ roll out two versions under load, and keep one chain. */
import { cpSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect, fetchHead, NarsesError } from "narses";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run } from "../support/processes.ts";
import { linkZod, writeFiles, ZOD } from "../support/rules-project.ts";
import { eventually, until } from "../support/wait.ts";

const BIN = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
const zodOf = (release: string) =>
  realpathSync(fileURLToPath(new URL(`../node_modules/zod-${release}`, import.meta.url)));
const PARTIES = [
  { zod: ZOD, target: "es2022", env: { TZ: "UTC", LC_ALL: "en_US.UTF-8" } },
  { zod: zodOf("4.3"), target: "es2020", env: { TZ: "Asia/Kolkata", LC_ALL: "sv_SE.UTF-8" } },
  { zod: zodOf("4.5"), target: "esnext", env: { TZ: "America/Lima", LC_ALL: "tr_TR.UTF-8" } },
  { zod: ZOD, target: "es2017", env: { TZ: "Pacific/Apia", LC_ALL: "de_DE.UTF-8" } },
] as const;

/** The releases of zod disagree on `note` and `at`, and the compiler settings on the order of the fields of `Entry`. */
const source = (version: number) => `
import { defineApplication } from "narses";
import * as z from "zod";
class Entry { note: string; version = ${version}; constructor(note: string) { this.note = note; } }
const line = z.object({ a: z.int(), b: z.int(), c: z.int(), d: z.int(), e: z.int(), f: z.int() });
export const app = defineApplication({
  version: ${version},
  upgrade: (store, version) => store.put("upgraded", version),
  operation: z.discriminatedUnion("type", [
    z.object({ type: z.literal("note"), note: z.string().max(5), at: z.iso.datetime().optional() }),
    z.object({ type: z.literal("place"), orders: z.array(z.object({ lines: z.array(line) })) }),
    z.object({ type: z.literal("only-${version}") }),
  ]),
  handlers: {
    note: ({ note }, { store }) => store.put("note", { ...new Entry(note) }),
    place: ({ orders }) => orders.length,
    "only-${version}": () => ${version},
  },
});`;
const REQUESTS = [
  { type: "note", note: "plain" },
  { type: "note", note: "😀😀😀😀" },
  { type: "note", note: "time", at: "2030-01-01T10:00Z" },
  ...[1, 2, 3].map((version) => ({ type: `only-${version}` })),
  "no operation",
];
const longList = (length: number) => ({ type: "place", orders: [{ lines: Array.from({ length }, () => ({})) }] });

test("four different parties run one chain through three versions", async () => {
  const root = temporaryDirectory();
  const folder = (id: number) => join(root, `party-${id}`);
  const options = (id: number) => ({ cwd: folder(id), env: { ...process.env, ...PARTIES[id]?.env } });
  const narses = (id: number, line: string) => run(process.execPath, [BIN, ...line.split(" ")], options(id));
  for (const [id, { zod, target }] of PARTIES.entries()) {
    writeFiles(folder(id), { "tsconfig.json": JSON.stringify({ compilerOptions: { target } }) });
    linkZod(folder(id), zod);
  }
  /** The parties with the same zod get the same file. The others install theirs. */
  async function build(version: number): Promise<void> {
    const hashes = [];
    for (const id of [0, 3]) {
      writeFiles(folder(id), { "app.ts": source(version) });
      hashes.push(JSON.parse(await narses(id, "build --json")).hash);
    }
    expect(hashes[1]).toBe(hashes[0]);
    for (const id of [1, 2]) cpSync(join(folder(0), "rules"), join(folder(id), "rules"), { recursive: true });
  }
  const replicas: Child[] = [];
  const launch = (id: number, app = "rules") =>
    new Child(process.execPath, [BIN, "start", "--home", `../c/replica-${id}`, "--app", app], options(id));
  async function restart(id: number): Promise<void> {
    await replicas[id]?.kill("SIGTERM");
    replicas[id] = launch(id).logOnFailure();
    await replicas[id].printed(/^ready/m);
  }

  await build(1);
  await narses(0, `init ../c --app rules --port ${(await reservePorts(4))[0]}`);
  writeFiles(folder(1), { "app.ts": source(1) });
  await narses(1, "build --out own");
  expect(await launch(1, "own").ended()).toMatchObject({
    status: 3,
    stderr: expect.stringContaining("the parties approved"),
  });
  await Promise.all([0, 1, 2, 3].map(restart));

  await using client = await connect({ cluster: join(root, "c/cluster.json"), timeouts: { operationMs: 240_000 } });
  const submit = (request: unknown) =>
    client.submit(request).then(
      ({ result }) => result,
      (error: unknown) => {
        if (!(error instanceof NarsesError) || error.code !== "APP_REJECTED") throw error;
        return error.data["code"];
      },
    );
  const outcomes = new Set<unknown>();
  let isLoading = true;
  const load = (async () => {
    while (isLoading) for (const outcome of await Promise.all(REQUESTS.map(submit))) outcomes.add(outcome);
  })();
  for (const version of [2, 3]) {
    await until(() => outcomes.has(version - 1));
    await build(version);
    for (const id of [0, 1, 2, 3]) await restart(id);
    // Without the build's repair, zod would overflow the stack at about this length.
    expect(await submit(longList(20_800))).toBe("OPERATION_INVALID");
    await narses(0, `cluster plan ../${version}.json --app rules --dir ../c`);
    for (const id of [1, 2, 3])
      await narses(id, `cluster sign ../${version}.json --home ../c/replica-${id} --dir ../c`);
    await narses(0, `cluster apply ../${version}.json --dir ../c --timeout 120`);
  }
  await until(() => outcomes.has(3));
  isLoading = false;
  await load;

  await eventually(async () => {
    const heads = await Promise.all([0, 1, 2, 3].map((id) => fetchHead(client, id)));
    expect(new Set(heads.map(({ block }) => block)).size).toBe(1);
  });
  expect(replicas.map(({ stderr }) => stderr).join()).not.toMatch(/FORKED|DIVERGED/);
  for (const id of [1, 2])
    expect(await narses(id, "verify chain --dir ../c --app rules")).toMatch(
      /genesis to[^]*every result and state root is the same/,
    );
});
