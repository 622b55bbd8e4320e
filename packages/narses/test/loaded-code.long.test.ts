/** A bundled program loads only the parts of Narses that it uses. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createCluster, logApp, silentLogger, startReplica } from "../src/index.ts";
import { beforeAll, expect, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { run } from "../../../test/support/processes.ts";

/** A piece of each heavy part's code. */
const PARTS = {
  libp2p: "function createLibp2p(",
  websockets: "function webSockets(",
  replica: "function runReplica(",
  database: "function openStateStore(",
  gateway: "function createHttpServer(",
  sealedRules: "whatwg-url",
  commands: "function runProgram(",
};

const directory = suiteDirectory();
const dir = join(directory, "cluster");
const recorder = join(directory, "recorder.mjs");
const record = join(directory, "loaded.json");
const RECORDER = `
import { writeFileSync } from "node:fs";
import { registerHooks } from "node:module";
const urls = [];
registerHooks({ load: (url, context, next) => (urls.push(url), next(url, context)) });
process.on("exit", () => writeFileSync(${JSON.stringify(record)}, JSON.stringify([urls, process.moduleLoadList])));
`;

const inCheckout = (path: string): URL => new URL(`../../../${path}`, import.meta.url);
const narses = fileURLToPath(inCheckout("packages/narses/bin/narses.js"));
const ledger = fileURLToPath(inCheckout("apps/ledger/bin/narses-ledger.js"));

/** Runs Node with these arguments, and returns the heavy parts that it has loaded. */
async function partsOf(...args: readonly string[]): Promise<readonly string[]> {
  await run(process.execPath, ["--import", pathToFileURL(recorder).href, ...args]);
  const [urls, builtIns] = JSON.parse(readFileSync(record, "utf8")) as [string[], string[]];
  const texts = urls.filter((url) => url.includes("/.cache/narses/")).map((url) => readFileSync(new URL(url), "utf8"));
  const parts = Object.entries(PARTS).filter(([, code]) => texts.some((text) => text.includes(code)));
  return [...parts.map(([name]) => name), ...(builtIns.some((name) => name.includes("undici")) ? ["undici"] : [])];
}

/** Returns the arguments that import the bundled entry `narses`, and then run `code`. */
function importing(code: string): readonly string[] {
  const checkout = JSON.stringify(inCheckout("packages/narses/build/checkout.mjs").href);
  const entry = `new URL("index.js", await (await import(${checkout})).freshBundle())`;
  return ["--input-type=module", "--eval", `const narses = await import(${entry}); ${code}`];
}

beforeAll(async () => {
  writeFileSync(recorder, RECORDER);
  const [port = 0] = await reservePorts(1);
  await createCluster(dir, { replicas: 1, port });
  const replica = await startReplica({ home: join(dir, "replica-0"), app: logApp, logger: silentLogger });
  return () => replica.stop();
});

test("a command that needs no network loads none, and a client loads no replica", async () => {
  const receipt = join(directory, "one.receipt");
  expect(await partsOf(narses, "--help")).toEqual(["commands"]);
  expect(await partsOf(narses, "submit", "1", "--dir", dir, "--receipt", receipt)).toEqual(["libp2p", "commands"]);
  expect(await partsOf(narses, "status", "--dir", dir)).toEqual(["libp2p", "commands"]);
  expect(await partsOf(narses, "verify", "receipt", receipt, "--dir", dir)).toEqual(["commands"]);
  expect(await partsOf(ledger, "transfer", "--help")).toEqual(["commands"]);
});

test("the entry `narses` loads a part when its function is called", async () => {
  const connect = `await (await narses.connect({ cluster: ${JSON.stringify(join(dir, "cluster.json"))} })).close()`;
  expect(await partsOf(...importing(""))).toEqual([]);
  expect(await partsOf(...importing(connect))).toEqual(["libp2p"]);
});

test("the pieces of code by which the parts are known still exist", async () => {
  const everything = `
    const bundle = await (await import(${JSON.stringify(inCheckout("packages/narses/build/checkout.mjs").href)})).freshBundle();
    const { readdirSync } = await import("node:fs");
    for (const name of readdirSync(bundle).filter((file) => /^(chunk|joined|src|dist)-/.test(file)))
      await import(new URL(name, bundle));
    void WebSocket;`;
  expect(await partsOf("--input-type=module", "--eval", everything)).toEqual([...Object.keys(PARTS), "undici"]);
});
