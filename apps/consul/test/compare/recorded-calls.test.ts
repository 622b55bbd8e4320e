/** Sends the recorded calls of Consul 1.14.11 to a gateway, and compares statuses, headers and bodies. */
import { readFileSync } from "node:fs";
import type { Answer } from "dns-packet";
import { expect, test } from "vitest";
import { eventually } from "../../../../test/support/wait.ts";
import { ask, type Api } from "../support/api.ts";
import { startInProcess } from "../support/in-process.ts";
import { Ids, withoutIndexes } from "./comparable.ts";

const RECORDS = new URL("consul-1.14.11.jsonl", import.meta.url);

/** Patroni needs the text to begin with "invalid session", as it does in Consul 1.7. */
const REWORDED = "raft apply failed: ";
const UNKNOWN_SESSION = "11111111-1111-1111-1111-111111111111";

function lineOf(record: Answer): string {
  const { name, ttl, type, data } = record as Answer & { ttl: number; data: Record<string, unknown> };
  const texts: Record<string, string> = {
    SRV: `${data["priority"]} ${data["weight"]} ${data["port"]} ${data["target"]}.`,
    SOA: `${data["mname"]}. ${data["rname"]}. SERIAL ${data["refresh"]} ${data["retry"]} ${data["expire"]} ${data["minimum"]}`,
    TXT: `"${String(data)}"`,
  };
  return `${name}. ${ttl} IN ${type} ${texts[type] ?? String(data)}`;
}

async function compareDns(
  api: Api,
  record: { dns: string; type: string; status: string; flags: string; records: string[] },
) {
  const answer = await ask(await api.dnsPort(), record.dns, record.type);
  const flags = (["qr", "aa", "tc", "rd", "ra"] as const).filter((flag) => answer[`flag_${flag}`]).join(" ");
  const records = [answer.answers!, answer.authorities!, answer.additionals!].flat().map(lineOf);
  const expected = record.records.map((line) => line.replace(/ \d{10} /, " SERIAL "));
  expect({ status: answer.rcode, flags, records }, record.dns).toEqual({
    status: record.status,
    flags: record.flags,
    records: expected,
  });
}

/** The records abbreviate two large bodies. */
function bodyOf({ body }: { body?: unknown }): unknown {
  if (body === "<524289 bytes>") return Buffer.alloc(524_289);
  return Array.isArray(body) && body[1] === "<129 entries>" ? Array(129).fill(body[0]) : body;
}

const comparableHeaders = (headers: object) =>
  Object.entries(headers)
    .filter(([name]) => name.startsWith("x-consul-") || name === "content-type")
    .map(([name, value]) => `${name}: ${name === "x-consul-index" ? Number(value) > 0 : value}`)
    .sort();

test("the 67 recorded calls get the same answers, except for ids and indexes", async () => {
  const api = await startInProcess({ node: "n1" });
  const records = readFileSync(RECORDS, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  const [theirs, ours] = [new Ids(), new Ids()];
  for (const ids of [theirs, ours]) ids.hide(UNKNOWN_SESSION);
  const comparable = (ids: Ids, body: unknown) =>
    JSON.parse(
      ids
        .hide(JSON.stringify(body))
        .replace(REWORDED, "")
        .replace(/127\.0\.0\.1:\d+/, "LEADER"),
      withoutIndexes,
    );
  /** Our index for each recorded one. */
  const indexes = new Map([["0", 0]]);
  expect(records).toHaveLength(67);

  for (const record of records) {
    if (record.dns !== undefined) {
      await compareDns(api, record);
      continue;
    }
    const path = ours
      .reveal(theirs.hide(record.path.slice("/v1/".length)))
      .replace(/(?<=cas=|index=)\d+/, (index) => String(indexes.get(index)));
    const send = () => api.call(record.method, path, bodyOf(record));
    if (record.note === "after the lock-delay") await eventually(async () => expect((await send()).json).toBe(true));
    const answering = send();
    if (record.note?.includes("woken by a write")) {
      await eventually(async () => expect(await api.waitingQueries()).toBe(1));
      await api.put("kv/g/a", "four");
    }
    const { status, headers, json, text, index } = await answering;
    if (record.path.startsWith("/v1/kv/g/a") && index > 0) indexes.set(record.headers["x-consul-index"], index);
    expect(
      { status, headers: comparableHeaders(headers), body: comparable(ours, json ?? text) },
      `call ${record.n}`,
    ).toEqual({
      status: record.status,
      headers: comparableHeaders(record.headers),
      body: comparable(theirs, record.response),
    });
  }
});
