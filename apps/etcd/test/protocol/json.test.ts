import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect, test, vi } from "vitest";
import { upload, UPLOADS } from "../../../../test/support/upload.ts";
import { methodsOf } from "../../src/protocol/methods.ts";
import { EtcdError, type Call, type EtcdService } from "../../src/protocol/service.ts";
import { bytes, stubServer } from "./stub-server.ts";
import { eventually } from "../../../../test/support/wait.ts";

async function ask(url: string, body?: string, headers: Record<string, string> = {}): Promise<[number, string]> {
  const sent = request(url, { method: body === undefined ? "GET" : "POST", headers }).end(body);
  const answered = once(sent, "response").then(async (received): Promise<[number, string]> => {
    const [response] = received as [IncomingMessage];
    return [response.statusCode ?? 0, await text(response)];
  });
  // A refusal arrives before a large body has been sent. The upload must not outlive the test's server.
  const [answer] = await Promise.all([answered, once(sent, "close")]);
  return answer;
}

test("every method has a route of its own", () => {
  const routes = methodsOf({} as EtcdService).flatMap((method) => method.routes);
  expect(new Set(routes).size).toBe(51);
  expect(routes).toEqual(expect.arrayContaining(["/v3/kv/deleterange", "/v3/lock/unlock", "/v3/maintenance/hashkv"]));
});

test("a call takes its token from the header, and its answer leaves zeroes out", async () => {
  const kvs = [{ key: bytes("k"), lease: 0n, version: 1 }];
  const Range = vi.fn(async (_request: object, _call: Call) => ({ header: {}, kvs, more: false, count: 1 }));
  const { url } = await stubServer({ KV: { Range } });
  const answer = '{"header":{},"kvs":[{"key":"aw==","version":"1"}],"count":"1"}';
  expect(await ask(`${url}/v3/kv/range`, '{"key":"aw=="}', { authorization: "abc" })).toEqual([200, answer]);
  expect(Range.mock.calls[0]).toMatchObject([{ key: bytes("k") }, { token: "abc", requireLeader: false }]);
  expect(await ask(`${url}/v3/kv/range`, "")).toEqual([200, answer]);
});

test("an error has the HTTP status of its code", async () => {
  const lost = "etcdserver: requested lease not found";
  const { url, errors } = await stubServer({ KV: { Put: () => Promise.reject(new EtcdError(5, lost)) } });
  const put = `${url}/v3/kv/put`;
  const sized = (mib: number): string => JSON.stringify({ value: Buffer.alloc(mib * 2 ** 20).toString("base64") });
  expect(await ask(put, "{}")).toEqual([404, JSON.stringify({ error: lost, code: 5, message: lost })]);
  expect(await ask(put, sized(1.75))).toEqual([400, expect.stringContaining("etcdserver: request is too large")]);
  expect(await ask(put, sized(2.5))).toEqual([429, expect.stringContaining('"code":8')]);
  expect(await ask(put, sized(20))).toEqual([413, expect.stringContaining('"code":8')]);
  expect(await ask(put, "key=a")).toEqual([400, expect.stringContaining("not a JSON object")]);
  expect(await ask(put, '{"key":')).toEqual([400, expect.stringContaining("ends inside")]);
  expect((await ask(put))[0]).toBe(405);
  expect((await ask(`${url}/v2/keys`))[0]).toBe(404);
  expect(errors).toEqual([]);
});

test.each(UPLOADS)("a client that reads late is told the limit of a body: %o", async (how) => {
  const { url } = await stubServer({ Watch: { Watch: () => ({ receive: vi.fn(), halfClose: vi.fn() }) } });
  for (const path of ["/v3/kv/put", "/v3/watch"])
    expect(await upload("POST", url + path, how)).toMatch(/^HTTP\/1.1 413 .*larger than 4194304 bytes/s);
});

test("a renewal answers with one line and ends, and a lost lease has no TTL", async () => {
  const { url } = await stubServer({
    Lease: {
      LeaseKeepAlive: (_call, outlet) => ({
        receive: ({ ID }) => void outlet.send({ ID, TTL: 0 }),
        halfClose: () => outlet.end(),
      }),
    },
  });
  const answer = await ask(`${url}/v3/lease/keepalive`, '{"ID":7587869753155676421}');
  expect(answer).toEqual([200, '{"result":{"ID":"7587869753155676421"}}\n']);
});

test("a watch asks for a leader, outlives its request body, and is aborted when the client leaves", async () => {
  let opened: Call | undefined;
  const { url } = await stubServer({
    Watch: {
      Watch: (call, outlet) => {
        opened = call;
        return {
          receive: () => void outlet.send({ created: true }),
          halfClose: () => void outlet.send({ events: [{ type: "DELETE" }] }),
        };
      },
    },
  });
  const sent = request(`${url}/v3/watch`, { method: "POST" });
  sent.write('{"create_request":{"key":"aw=="}}');
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const lines = createInterface(response)[Symbol.asyncIterator]();
  expect((await lines.next()).value).toBe('{"result":{"created":true}}');
  sent.end();
  expect((await lines.next()).value).toBe('{"result":{"events":[{"type":"DELETE"}]}}');
  expect([opened?.requireLeader, opened?.signal.aborted]).toEqual([true, false]);
  response.destroy();
  await eventually(() => expect(opened?.signal.aborted).toBe(true));
});

test("a stream that fails says why in its last line", async () => {
  const { url } = await stubServer({
    Election: { Observe: (_request, _call, outlet) => outlet.end(new EtcdError(14, "etcdserver: no leader")) },
  });
  const [status, body] = await ask(`${url}/v3/election/observe`, "{}");
  expect([status, JSON.parse(body)]).toMatchObject([503, { error: { code: 14, message: "etcdserver: no leader" } }]);
});

test("a web page cannot use the gateway", async () => {
  const Put = vi.fn(async () => ({}));
  const { url, port } = await stubServer({ KV: { Put } });
  const pages = [
    { origin: "https://page.example" },
    { host: `page.example:${port}` },
    { "sec-fetch-site": "cross-site" },
  ];
  for (const headers of pages) expect((await ask(`${url}/v3/kv/put`, "{}", headers))[0]).toBe(403);
  expect(Put).not.toHaveBeenCalled();
  expect((await ask(`${url}/v3/kv/put`, "{}", { host: `localhost:${port}` }))[0]).toBe(200);
});

test.each([
  ["healthy", []],
  ["full", ["health"]],
  ["unreadable", ["health", "health?exclude=NOSPACE", "readyz", "readyz/linearizable_read"]],
] as const)("while the store is %s, the probes that fail are %j", async (condition, expected) => {
  const { url } = await stubServer({ condition: async () => condition });
  const pages = [
    ...["health", "health?exclude=NOSPACE", "health?serializable=true", "livez", "livez/serializable_read"],
    ...["readyz", "readyz/linearizable_read", "readyz?exclude=linearizable_read"],
  ];
  for (const method of ["GET", "HEAD"])
    for (const page of pages)
      expect((await fetch(`${url}/${page}`, { method })).status, page).toBe(
        expected.some((own) => own === page) ? 503 : 200,
      );
  expect(await (await fetch(`${url}/health`)).json()).toMatchObject({ health: String(condition === "healthy") });
});

test("a request is recognised when it arrives byte by byte, and a GET may have a body", async () => {
  const { port, url } = await stubServer({});
  const socket = connect({ port, host: "127.0.0.1", noDelay: true });
  for (const letter of "GET") {
    socket.write(letter);
    await ask(`${url}/livez`);
  }
  socket.write(" /version HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\ncontent-length: 2\r\n\r\n{}");
  expect(await text(socket)).toMatch(/^HTTP\/1.1 200 .*\{"etcdserver":"3.6.0","etcdcluster":"3.6.0"\}$/s);
});
