/** Tests what a client sees after bad input, and that the log names the cause. NARSES_E2E=full selects the full sizes. */
import { once } from "node:events";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { buffer } from "node:stream/consumers";
import { expect, test, vi } from "vitest";
import { REQUEST_BYTES_MAX } from "../../src/protocol/frames.ts";
import { JuteWriter } from "../../src/protocol/jute.ts";
import { OP } from "../../src/protocol/requests.ts";
import { ERROR } from "../../src/state-machine/vocabulary.ts";
import {
  call,
  CLOSE,
  create,
  exists,
  getChildren,
  getData,
  logIn,
  MODE,
  multi,
  PING,
  setData,
} from "../support/calls.ts";
import { askWord, Client, CONNECTION_LOSS, dial, greetingOf } from "../support/client.ts";
import { startInProcess } from "../support/in-process.ts";

const IS_FULL = process.env["NARSES_E2E"] === "full";
const [CHILDREN, EPHEMERALS] = IS_FULL ? [100_000, 50_000] : [1_500, 700];
const PATIENCE = { timeout: 60_000, interval: 10 };
const LONG = { timeout: IS_FULL ? 1_800_000 : 120_000 };

const lengthOf = (length: number): Buffer => new JuteWriter().int(length).finish().subarray(4);

async function metric(port: number, name: string): Promise<number> {
  return Number(new RegExp(`^zk_${name}\t(\\d+)$`, "m").exec(await askWord(port, "mntr"))?.[1]);
}

async function fill(client: Client, count: number, mode: number): Promise<void> {
  await client.must(create("/many"));
  for (let first = 0; first < count; first += 5_000)
    await client.must(...Array.from({ length: Math.min(5_000, count - first) }, () => create("/many/n-", "", mode)));
}

test("a frame that is too large, negative or cut short closes the connection, and the session lives on", async () => {
  const { port, log } = await startInProcess();
  let client = await Client.connect(port);
  const largest = "x".repeat(REQUEST_BYTES_MAX - 22);
  await client.must(create("/a", "", MODE.EPHEMERAL), setData("/a", largest));
  const cases = [
    [(own: Client) => own.send(setData("/a", `${largest}x`)), "a frame has the length 1048576"],
    [(own: Client) => own.socket.write(lengthOf(-5)), "a frame has the length -5"],
    [(own: Client) => own.socket.write(Buffer.concat([lengthOf(2), Buffer.alloc(2)])), "past the end of its frame"],
    [(own: Client) => own.socket.end(Buffer.concat([lengthOf(90), Buffer.alloc(9)])), "after 13 bytes of a frame"],
  ] as const;
  for (const [send, cause] of cases) {
    void send(client);
    await client.closed;
    await vi.waitFor(() => expect(log.at(-1)).toContain(cause), PATIENCE);
    client = await Client.connect(port, client.resumption);
  }
  expect((await client.send(getData("/a"))).data === largest).toBe(true);
});

test("the size of a request can be raised as far as a bundle allows, even with the most logins", async () => {
  const maxRequestBytes = 2_064_384;
  await expect(startInProcess({}, { maxRequestBytes: maxRequestBytes + 1 })).rejects.toMatchObject({ exit: 2 });
  const client = await Client.connect((await startInProcess({}, { maxRequestBytes })).port);
  for (let login = 0; login < 31; login++) await client.must(logIn(`${"€".repeat(256)}:${login}`));
  const largest = "x".repeat(maxRequestBytes - 22);
  await client.must(create("/a"), setData("/a", largest), setData("/a", largest));
  const parts = Array.from({ length: 4_000 }, () => setData("/a", "x".repeat(493)));
  expect(await client.send(multi(parts))).toMatchObject({ error: -8 });
  expect((await client.send(getData("/a"))).data === largest).toBe(true);
  void client.send(setData("/a", `${largest}x`));
  await client.closed;
});

test("a greeting may come byte by byte, with requests behind it, and other first bytes get no answer", async () => {
  const { port, log } = await startInProcess();
  const socket = dial(port);
  const close = new JuteWriter().int(1).int(OP.CLOSE_SESSION).finish();
  for (const byte of Buffer.concat([greetingOf({}), close])) {
    await new Promise((resolve) => socket.write(Buffer.of(byte), resolve));
    await new Promise(setImmediate);
  }
  expect((await buffer(socket)).subarray(-16).toString("hex")).toBe("00000001000000000000000200000000");
  for (const start of ["GET / HTTP/1.1\r\n\r\n", "\0\0\0\x01x"]) expect(await askWord(port, start)).toBe("");
  expect(log).toEqual([expect.stringContaining("a frame has the length"), expect.stringContaining("past the end")]);
});

test("invalid paths and unreadable bodies get an error, and the connection stays open", async () => {
  const { port, log } = await startInProcess();
  const client = await Client.connect(port);
  const paths = ["", "a", "/a\0", "//", "/.", "/..", "/zookeeper/", "/\u0001", "/\u{1f600}", `/${"a".repeat(16_384)}`];
  for (const path of paths) {
    const replies = await client.pipeline([create(path), setData(path, ""), getData(path)]);
    expect(
      replies.map(({ error }) => error),
      path.slice(0, 20),
    ).toEqual([-8, -8, ERROR.NO_NODE]);
  }
  const cut = [call(OP.GET_DATA, 50), call(OP.SET_DATA, "/a", -7), call(OP.SET_WATCHES, { long: 0 }, 2 ** 31 - 1)];
  for (const request of [...cut, multi([getData("/")])])
    expect(await client.send(request)).toMatchObject({ error: ERROR.MARSHALLING_ERROR });
  expect(await client.send(multi(Array(4_097).fill(create("/a"))))).toMatchObject({ error: ERROR.BAD_ARGUMENTS });
  expect(log).toEqual([...Array(4).fill(expect.stringContaining("cannot be read")), expect.stringContaining("4097")]);
  expect(await client.send(getChildren("/"))).toMatchObject({ names: ["zookeeper"] });
});

test("reconfig is refused, and SASL, an unknown operation or a wrong login also closes the connection", async () => {
  const { port, log } = await startInProcess();
  const logins = Array.from({ length: 32 }, (_, index) => logIn(`user-${index}:secret`));
  const cases = [
    [[call(OP.RECONFIG, "", "", "", { long: -1 })], ERROR.RECONFIG_DISABLED, 0, "cluster plan"],
    [[call(OP.SASL, "")], ERROR.AUTH_FAILED, CONNECTION_LOSS, "SASL is not offered"],
    [[create("/before"), call(77)], ERROR.UNIMPLEMENTED, CONNECTION_LOSS, "unknown type 77"],
    [[call(OP.AUTH, 0, "x509", "")], ERROR.AUTH_FAILED, CONNECTION_LOSS, '"x509" is not offered'],
    [[logIn(`${"u".repeat(257)}:secret`)], ERROR.AUTH_FAILED, CONNECTION_LOSS, "over 256 characters"],
    [logins, ERROR.AUTH_FAILED, CONNECTION_LOSS, "32 identities"],
  ] as const;
  for (const [calls, error, next, cause] of cases) {
    const replies = await (await Client.connect(port)).pipeline([...calls, PING]);
    expect(replies.map((reply) => reply.error)).toEqual([...Array(calls.length - 1).fill(0), error, next]);
    expect(log.at(-1)).toContain(cause);
  }
});

test("a wrong password looks like an expired session and disturbs nobody, and a later zxid gets no answer", async () => {
  const { port, log } = await startInProcess();
  const owner = await Client.connect(port);
  for (const password of [new Uint8Array(16), new Uint8Array(0)]) {
    const other = new Client(port, { ...owner.resumption, password });
    expect(await other.greeted).toMatchObject({ session: "", timeoutMs: 0 });
    await other.closed;
    expect(log.at(-1)).toContain("password is wrong");
  }
  await owner.must(create("/still-mine"));
  expect(await new Client(port, { lastZxid: owner.lastZxid + 1 }).greeted).toBeUndefined();
  expect(log.at(-1)).toContain("it comes from another cluster");
});

/** A client that does not read cannot renew its session, which must outlast the test on a slow machine too. */
const LONG_SESSIONS = { tickTime: 300_000 };

test("a client that stops reading is neither answered nor read any further, and continues later", async () => {
  const { port } = await startInProcess({}, LONG_SESSIONS);
  const [slow, other] = [await Client.connect(port), await Client.connect(port)];
  await other.must(create("/large", "x".repeat(1_000_000)));
  slow.socket.pause();
  const large = slow.pipeline(Array(40).fill(getData("/large")));
  const small = slow.pipeline(Array(16_000).fill(exists("/")));
  await vi.waitUntil(async () => (await metric(port, "outstanding_requests")) > 4_096, PATIENCE);
  for (let round = 0; round < 10; round++) await other.must(setData("/", ""));
  expect(await metric(port, "packets_received")).toBeLessThan(12_000);
  expect(await metric(port, "packets_sent")).toBeLessThan(40);
  slow.socket.resume();
  expect((await large).every(({ data }) => data?.length === 1_000_000)).toBe(true);
  expect((await small).every(({ error }) => error === 0)).toBe(true);
});

test("a client that does not read its events loses its connection", async () => {
  const { port, log } = await startInProcess({}, LONG_SESSIONS);
  const [slow, writer] = [await Client.connect(port), await Client.connect(port)];
  const path = `/${"p".repeat(16_000)}`;
  await slow.must(create(path), call(OP.ADD_WATCH, path, 0));
  slow.socket.pause();
  // Each call makes 128 kB of events. A larger call could stall the gateway, which shares this process with the replica.
  for (let calls = 0; calls < 800 && log.length === 0; calls++)
    await writer.must(multi(Array(8).fill(setData(path, ""))));
  expect(log).toEqual([expect.stringContaining("does not read its watch events")]);
  await once(slow.socket.resume(), "close");
  expect(await metric(port, "watch_count")).toBe(0);
});

test(`a node with ${CHILDREN} children is listed and counted`, LONG, async () => {
  const { port } = await startInProcess();
  const client = await Client.connect(port);
  await fill(client, CHILDREN, MODE.SEQUENTIAL);
  const timed = async (request: typeof PING) => {
    const before = process.cpuUsage();
    const reply = await client.send(request);
    const { user, system } = process.cpuUsage(before);
    if (IS_FULL) process.stderr.write(`a call of the type ${request.op} took ${(user + system) / 1_000} ms of CPU\n`);
    return reply;
  };
  const { names = [] } = await timed(getChildren("/many"));
  expect([new Set(names).size, Number(names.at(-1)?.slice(2))]).toEqual([CHILDREN, CHILDREN - 1]);
  expect(await timed(call(OP.GET_ALL_CHILDREN_NUMBER, "/many"))).toMatchObject({ count: CHILDREN });
  expect(await timed(call(OP.GET_ALL_CHILDREN_NUMBER, "/"))).toMatchObject({ count: CHILDREN + 4 });
});

test(`a writer sees the ${EPHEMERALS} ephemeral nodes of a session go at once`, LONG, async () => {
  const { port } = await startInProcess();
  const [owner, other] = [await Client.connect(port), await Client.connect(port)];
  await fill(owner, EPHEMERALS, MODE.EPHEMERAL_SEQUENTIAL);
  const pauses = monitorEventLoopDelay();
  pauses.enable();
  const closed = owner.send(CLOSE);
  const seen = new Set<number | undefined>();
  while (!seen.has(0)) seen.add((await other.must(setData("/many", "")))[0]?.stat?.numChildren);
  expect(await closed).toMatchObject({ error: 0 });
  pauses.disable();
  if (IS_FULL) process.stderr.write(`the longest pause was ${pauses.max / 1e6} ms\n`);
  expect([...seen].some((children = 0) => children > 0 && children < EPHEMERALS)).toBe(false);
});
