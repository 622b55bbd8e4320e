/** `narses dev --clients application`, with rules that give the prompt's first key no party. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connectGateway, type LiveAnswer } from "@narses/client";
import { toHex } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { JsonProgram } from "../../../test/support/json-program.ts";
import { eventually } from "../../../test/support/wait.ts";

const RULES = `export const genesis = (admin, alice) => alice;
export const app = {
  genesis: (alice, store) => store.put(alice, "acme"),
  partyOf: (key, { store }) => store.get(Buffer.from(key).toString("hex")),
  mayRead: (key, { store }) => store.get(Buffer.from(key).toString("hex")) !== "users",
  apply({ key, party }, { store, emit }) {
    if (party === undefined) store.delete(key);
    else store.put(key, party);
    emit({ party: party ?? null });
    return "done";
  },
  query: (key, { store }) => store.get(key) ?? null,
};
`;
const root = suiteDirectory();
const file = join(root, "app.mjs");
const [ALICE, DAVE] = ["alice", "dave"].map((name) => toHex(namedTestKey(name).publicKey));
const DENIED = { code: "ACCESS_DENIED" };

let dev: JsonProgram;
let url: string;

beforeAll(async () => {
  writeFileSync(file, RULES);
  const program = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
  dev = new JsonProgram(process.execPath, [program, "dev", file, "--json", "--clients", "application"], { cwd: root });
  url = String((await dev.next("listening"))["url"]);
});
afterAll(async () => {
  dev.kill("SIGTERM");
  await dev.exited;
});

/** Types an operation or a question, and returns its result or its refusal. */
function typeAs(name: string, line: string): Promise<unknown> {
  dev.type(`.key ${name}\n${line}`);
  return dev.until(({ event }) => event === "result" || event === "refused");
}
const setDave = (party?: string): Promise<unknown> => typeAs("alice", JSON.stringify({ key: DAVE, party }));
const askAs = (name: string): Promise<unknown> => typeAs(name, `? "${ALICE}"`);

test("the prompt answers only while the current key has a party", async () => {
  expect(await askAs("admin")).toMatchObject(DENIED);
  expect(await askAs("dave")).toMatchObject(DENIED);
  for (let round = 0; round < 2; round++) {
    expect(await setDave("birch")).toMatchObject({ result: "done" });
    expect(await askAs("dave")).toMatchObject({ result: "acme" });
    await setDave(undefined);
    expect(await askAs("dave")).toMatchObject(DENIED);
  }
});

test("a page writes, and gets events and live answers, until its key is removed", async () => {
  await setDave("birch");
  const { clusterId } = (await (await fetch(`${url}/status`)).json()) as { clusterId: string };
  const client = await connectGateway({ url, clusterId, key: namedTestKey("dave") });
  onTestFinished(() => client.close());
  const answers: LiveAnswer[] = [];
  client.live(DAVE, (answer) => answers.push(answer));
  const { seq } = await client.submit({ key: DAVE, party: "cobalt" });
  await dev.until((line) => line.event === "emitted" && line["seq"] === seq);
  expect((await client.events({ from: seq }).next()).value).toMatchObject({ event: { party: "cobalt" } });
  await eventually(() => expect(answers.at(-1)).toMatchObject({ result: "cobalt" }));

  await setDave(undefined);
  await eventually(() => expect(answers.at(-1)).toMatchObject({ error: DENIED }));
  await expect(client.submit({ key: DAVE, party: "birch" })).rejects.toMatchObject(DENIED);
  await expect(client.events({ from: 1 }).next()).rejects.toMatchObject(DENIED);
});

test("a save replays the operations of a key that was admitted, removed and admitted again", async () => {
  for (const party of ["birch", undefined, "birch"]) {
    await setDave(party);
    expect(await typeAs("dave", '{"key": "nobody"}')).toMatchObject(party ? { result: "done" } : DENIED);
  }
  writeFileSync(file, `${RULES}export const saved = true;\n`);
  expect(await dev.next("ready")).toMatchObject({ refusedNow: [] });
  expect(await askAs("dave")).toMatchObject({ result: "acme" });
});

test("a page whose key may not read asks, but gets no events", async () => {
  await setDave("users");
  const { clusterId } = (await (await fetch(`${url}/status`)).json()) as { clusterId: string };
  const client = await connectGateway({ url, clusterId, key: namedTestKey("dave") });
  onTestFinished(() => client.close());
  await expect(client.events({ from: 1 }).next()).rejects.toMatchObject({ code: "READ_DENIED" });
  expect((await client.query(DAVE)).result).toBe("users");
});

test("the page /inspect shows the rows and the parties without a key, as the prompt shows the events", async () => {
  const get = async (list: string) => (await (await fetch(`${url}/inspect/${list}`)).json()) as { items: unknown[] };
  await setDave("elm");
  expect((await get(`rows?filter=${DAVE}`)).items).toEqual([{ key: DAVE, value: "elm" }]);
  const [last] = (await get("operations?filter=acme")).items;
  expect(last).toMatchObject({ signer: ALICE, operation: { party: "elm" }, result: { value: "done" } });
});
