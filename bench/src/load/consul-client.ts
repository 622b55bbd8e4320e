/** Consul clients for the load generator: they write and read a thousand keys, ask DNS, and wake waiting queries. */
import { randomBytes } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { Agent, request, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { NarsesError } from "@narses/core";
import type { LoadClient } from "@narses/lab/load";

export const WATCHERS = 1_000;
const KEYS = 1_000;
const INSTANCES = 3;
/** This many calls of the set-up run at once, which fits the backlog of a port. */
const SET_UP_CALLS = 100;
/** Follows the id of a DNS message, and asks for the A records of web.service.consul. */
const QUESTION = Buffer.from("\x01\0\0\x01\0\0\0\0\0\0\x03web\x07service\x06consul\0\0\x01\0\x01", "latin1");

type Submit = LoadClient["submit"];
type Call = (method: string, path: string, body?: string | Buffer) => Promise<{ index: string; body: string }>;

interface Self {
  readonly DebugConfig: { readonly DNSAddrs: readonly string[] };
  readonly Stats: { readonly consul?: { readonly leader: string } };
}

function caller(address: string, agent: Agent | false): Call {
  const [host, port] = address.split(":");
  return async (method, path, sent) => {
    const outgoing = request({ host, port, method, path: `/v1/${path}`, agent }).end(sent);
    const [response] = (await once(
      outgoing.on("error", () => undefined),
      "response",
    )) as [IncomingMessage];
    const body = await text(response);
    if (response.statusCode !== 200)
      throw new NarsesError("CALL_FAILED", `${method} ${path}: ${response.statusCode} ${body}`);
    return { index: String(response.headers["x-consul-index"]), body };
  };
}

const selfOf = async (call: Call): Promise<Self> => JSON.parse((await call("GET", "agent/self")).body) as Self;

/** Consul's leader takes the load. A gateway answers only once it is ready. */
export const takesLoad = async (address: string): Promise<boolean> =>
  (await selfOf(caller(address, false))).Stats.consul?.leader !== "false";

async function inBatches(count: number, task: (i: number) => Promise<unknown>): Promise<void> {
  for (let first = 0; first < count; first += SET_UP_CALLS)
    await Promise.all(Array.from({ length: Math.min(SET_UP_CALLS, count - first) }, (_, i) => task(first + i)));
}

function resolver({ hostname, port }: URL): Submit {
  const waiting = new Map<number, (answer: Buffer | undefined) => void>();
  const socket = createSocket("udp4").on("message", (answer) => waiting.get(answer.readUInt16BE(0))?.(answer));
  socket.unref();
  let sent = 0;
  return async (_payloads, timeoutMs) => {
    const id = sent++ & 0xffff;
    let timer: NodeJS.Timeout | undefined;
    const answer = await new Promise<Buffer | undefined>((resolve) => {
      waiting.set(id, resolve);
      timer = setTimeout(() => resolve(undefined), timeoutMs);
      socket.send([Buffer.of(id >> 8, id & 0xff), QUESTION], Number(port), hostname);
    });
    clearTimeout(timer);
    waiting.delete(id);
    if (answer?.readUInt16BE(6) !== INSTANCES)
      throw new NarsesError("CALL_FAILED", `DNS did not answer with ${INSTANCES} addresses`);
  };
}

/** Each unit writes a higher number, and ends when every watcher has seen that number or a later one. */
async function waker(call: Call): Promise<Submit> {
  const rounds = new Map<number, { left: number; done(): void }>();
  const watch = async (first: string): Promise<void> => {
    for (let [index, seen] = [first, 0]; ;) {
      const answer = await call("GET", `kv/watched?raw&index=${index}&wait=10m`);
      index = answer.index;
      while (seen < Number(answer.body)) {
        const round = rounds.get(++seen);
        if (round !== undefined && --round.left === 0) round.done();
      }
    }
  };
  await call("PUT", "kv/watched", "0");
  const failed = new Promise<never>((_, reject) => {
    inBatches(WATCHERS, async () => void watch((await call("GET", "kv/watched")).index).catch(reject)).catch(reject);
  });
  failed.catch(() => undefined);
  let writing: Promise<unknown> = Promise.resolve();
  return async () => {
    const number = rounds.size + 1;
    const woken = new Promise<void>((done) => rounds.set(number, { left: WATCHERS, done }));
    writing = writing.then(() => call("PUT", "kv/watched", String(number)));
    await Promise.race([Promise.all([writing, woken]), failed]);
  };
}

export async function consulClients(
  address: string,
): Promise<Record<"writer" | "reader" | "resolver" | "notifier", LoadClient>> {
  const agent = new Agent({ keepAlive: true, maxFreeSockets: 2 * WATCHERS });
  const call = caller(address, agent);
  const clientOf = (submit: Submit): LoadClient => ({
    submit,
    resent: () => 0,
    close: () => Promise.resolve(agent.destroy()),
  });
  await inBatches(KEYS, (i) => call("PUT", `kv/bench/${i}`, "new"));
  await inBatches(INSTANCES, (i) =>
    call(
      "PUT",
      "agent/service/register",
      JSON.stringify({ ID: `web${i}`, Name: "web", Address: `10.0.0.${i + 1}`, Port: 80 }),
    ),
  );
  // Consul's agent may list the services a moment later.
  for (let listed = { index: "0", body: "[]" }; (JSON.parse(listed.body) as unknown[]).length < INSTANCES;)
    listed = await call("GET", `catalog/service/web?index=${listed.index}`);
  const dns = new URL((await selfOf(call)).DebugConfig.DNSAddrs[0] ?? "");
  let turn = 0;
  return {
    // The value is random, because a write that changes nothing is cheaper.
    writer: clientOf(
      async ([payload]) => void (await call("PUT", `kv/bench/${turn++ % KEYS}`, randomBytes(payload?.length ?? 0))),
    ),
    reader: clientOf(async () => void (await call("GET", `kv/bench/${turn++ % KEYS}`))),
    resolver: clientOf(resolver(dns)),
    notifier: clientOf(await waker(call)),
  };
}
