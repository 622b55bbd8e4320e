/** Sends bytes through every route of a real gateway that takes JSON, with the schemas of a rules file. */
import { randomBytes } from "node:crypto";
import { loadRules } from "@narses/rules";
import { expect, onTestFinished, test } from "vitest";
import { linkZod, writeFiles } from "../../../test/support/rules-project.ts";
import { serverSentEvents } from "../../client/src/gateway/server-sent-events.ts";
import { ask, LogSite } from "./gateway-site.ts";

const APP = `
import { defineApplication, toHex } from "narses";
import * as z from "zod";

const bytes = z.instanceof(Uint8Array).refine(({ length }) => length <= 4_096);
export const app = defineApplication({
  operation: z.object({ type: z.literal("put"), key: bytes, data: bytes }),
  handlers: {
    put({ key, data }, { store, emit }) {
      store.put(toHex(key), data);
      emit({ key });
      return data;
    },
  },
  question: z.object({ type: z.literal("get"), key: bytes }),
  questions: { get: ({ key }, { store }) => store.get(toHex(key)) },
});`;

test("bytes come back as they were sent, and the OpenAPI document says how", async () => {
  const site = new LogSite();
  onTestFinished(() => site.close());
  linkZod(site.root);
  writeFiles(site.root, { "app.ts": APP });
  await site.ok("build @app.ts --out @rules");
  site.app = await loadRules(site.path("rules"));
  await site.createCluster({ app: site.app, replicas: 1 });
  const gateway = await site.serve("--app @rules --mirror");
  const data = randomBytes(4_096).toString("hex");
  const put = (key: string) => ({ type: "put", key, data });
  const get = { type: "get", key: "00ff" };

  const first = await ask(gateway, "/submit", put("00FF"), { "idempotency-key": "1" });
  expect(first).toMatchObject({ status: 200, result: data });
  expect(await ask(gateway, "/submit", put("00ff"), { "idempotency-key": "1" })).toEqual(first);
  const { outcomes } = await ask(gateway, "/submit-many", [{ operation: put("01") }, { operation: put("1") }]);
  expect(outcomes).toMatchObject([{ result: data }, { status: 400, error: { code: "REQUEST_INVALID", field: "key" } }]);
  for (const query of ["", "?consistency=fast", "?consistency=ordered"])
    expect(await ask(gateway, `/query${query}`, get)).toHaveProperty("result", data);
  const { events } = await ask(gateway, "/events?from=1&limit=10");
  expect(events.map(({ event }) => event)).toEqual([{ key: "00ff" }, { key: "01" }]);

  const request = { method: "POST", headers: { "content-type": "application/json" } };
  const live = await fetch(`${gateway.url}/query/live`, { ...request, body: JSON.stringify({ questions: [get] }) });
  let update: string | undefined;
  for await (const fields of serverSentEvents(live.body as ReadableStream)) if ((update = fields.get("data"))) break;
  expect(JSON.parse(update ?? "")).toMatchObject({ answers: [{ result: data }] });

  const described = { type: "string", contentEncoding: "base16" };
  expect(await ask(gateway, "/openapi.json")).toMatchObject({
    components: {
      schemas: { Operation: { properties: { data: described } }, Question: { properties: { key: described } } },
    },
  });
});
