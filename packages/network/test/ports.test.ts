/**
 * Tests a replica's ports below our framing, where libp2p and `ws` read the bytes. An uncaught error fails the run.
 * NARSES_FUZZ_SEED chooses other inputs.
 */
import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import type { Connection, MessageStream } from "@libp2p/interface";
import { multiaddr } from "@multiformats/multiaddr";
import { describe, expect, it, onTestFinished } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { ENDINGS, giveUp, ignore, WatchedPort, type Visit } from "../../../test/support/sockets.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { mutate, Random } from "../../wire/test/support/mutate.ts";
import { CLIENT_PROTOCOL } from "../src/framing/hello.ts";
import { NEGOTIATION_BYTES_MAX, WEBSOCKET_MESSAGE_BYTES_MAX, type NetworkLimits } from "../src/limits.ts";
import { clusterOf } from "./cluster.ts";
import { id, numbered } from "./frames.ts";
import { fixture, framedHello, strangerSeed } from "./real.ts";

const SEED = Number(process.env["NARSES_FUZZ_SEED"] ?? 108);
const SHORT = { dialMs: 2_000, handshakeMs: 1_000, silenceMs: 2_000, pingMs: 500 };
/** No deadline closes a connection during the test. */
const ENDLESS = { dialMs: 600_000, handshakeMs: 600_000, silenceMs: 600_000 };
const UPGRADE =
  "GET / HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
  "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n\r\n";
const SELECT_NOISE = Buffer.from("\x13/multistream/1.0.0\n\x07/noise\n");
/** Asks for the list of protocols again and again. Each request gets an answer. */
const listings = (bytes: number): Buffer => Buffer.alloc(bytes, "\x03ls\n");
const hex = (text: string): Uint8Array => new Uint8Array(Buffer.from(text.replaceAll(" ", ""), "hex"));
/** A new stream, its data, a window update, its end, its reset, a ping, a pong and a farewell. */
const YAMUX_FRAMES = [
  "00 01 0001 00000003 00000000",
  "00 00 0000 00000001 00000004 00000000",
  "00 01 0000 00000001 ffffffff",
  "00 01 0004 00000001 00000000",
  "00 01 0008 00000001 00000000",
  "00 02 0001 00000000 00000007",
  "00 02 0002 00000000 00000007",
  "00 03 0000 00000000 00000001",
].map(hex);

const net = fixture();

/** The head of a binary websocket message, with a mask that changes nothing. */
function messageHead(bytes: number): Buffer {
  const head = Buffer.from(hex("82ff 0000000000000000 00000000"));
  head.writeUInt32BE(bytes, 6);
  return head;
}

const message = (bytes: Uint8Array): Buffer => Buffer.concat([messageHead(bytes.length), bytes]);

async function listenOnLoopback(accept: (socket: Socket) => void): Promise<number> {
  const server = createServer({ noDelay: true }, (socket) => {
    onTestFinished(() => void socket.destroy());
    accept(socket.on("error", ignore));
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

async function start(suffix: "" | "/ws", limits: Partial<NetworkLimits>) {
  const [port = 0] = await reservePorts(1);
  const addressOf = (at: number): string => `/ip4/127.0.0.1/tcp/${at}${suffix}`;
  const plain = await clusterOf([port]);
  const replicas = plain.replicas.map((replica) => ({ ...replica, addresses: [addressOf(port)] }));
  const cluster = { ...plain, replicas };
  const watched = new WatchedPort(port);
  const { probe } = await net.replica(cluster, 0, { limits });
  const node = await net.node(strangerSeed(0));

  /** Opens a connection on which the next bytes reach libp2p. */
  async function visitLibp2p(): Promise<Visit & { send(bytes: Uint8Array): void }> {
    const visit = await watched.visit();
    if (suffix === "/ws") {
      visit.client.write(UPGRADE);
      await until(() => visit.server.bytesWritten > 0);
    }
    return { ...visit, send: (bytes) => void visit.client.write(suffix === "" ? bytes : message(bytes)) };
  }

  /** Dials through a relay that never closes the visit. `forward` passes on each write of the dialler. */
  async function dialThrough({ client }: Visit, forward = (bytes: Buffer): unknown => client.write(bytes)) {
    const relay = await listenOnLoopback((socket) => {
      socket.on("data", forward);
      client.on("data", (bytes) => socket.write(bytes));
    });
    return node.dial(multiaddr(addressOf(relay)), { force: true });
  }

  async function greet(connection: Connection): Promise<void> {
    const stream = await connection.newStream(CLIENT_PROTOCOL);
    stream.send(framedHello("client"));
    await once(stream, "message");
    stream.send(hex("00000004 01020304"));
  }

  /** Returns a client whose frame the replica has received. The client then falls silent, and reads nothing. */
  async function deafClient() {
    const visit = await watched.visit();
    const connection = await dialThrough(visit);
    await greet(connection);
    const { client: accepted } = await until(() => probe.clientFrames.pop());
    visit.client.pause();
    return { ...visit, accepted };
  }

  async function expectService(): Promise<void> {
    const client = await net.client(cluster);
    await eventually(() => {
      client.transport.send(id(0), numbered(1, 100));
      expect(probe.clientFrames.map(({ frame }) => frame.length)).toContain(100);
    });
  }

  return { cluster, watched, probe, node, visitLibp2p, dialThrough, greet, deafClient, expectService };
}

/** The encrypted stream below a connection's muxer. */
const belowMuxer = (connection: Connection): MessageStream =>
  (connection as unknown as { muxer: { maConn: MessageStream } }).muxer.maConn;

describe.each([
  ["TCP", ""],
  ["websocket", "/ws"],
] as const)("a replica's %s port", (_, suffix) => {
  it("closes connections that send damaged greetings and give up", async () => {
    const { watched, expectService } = await start(suffix, SHORT);
    const random = new Random(SEED);
    const noise = Buffer.concat([SELECT_NOISE, hex("0020"), random.bytes(32), hex("00a8"), random.bytes(168)]);
    const upgraded = (bytes: Uint8Array): Buffer => Buffer.concat([Buffer.from(UPGRADE), bytes]);
    const damaged = (bytes: Uint8Array): Uint8Array => mutate(random, new Uint8Array(bytes), noise);
    const overTcp = [() => damaged(noise), () => damaged(SELECT_NOISE), () => Buffer.alloc(1 << 16, random.next(256))];
    const overWebSocket = [
      () => damaged(Buffer.from(UPGRADE)),
      () => upgraded(damaged(Buffer.concat([hex("8980 00000000"), message(SELECT_NOISE), hex("8880 00000000")]))),
      () => upgraded(message(random.pick(overTcp)())),
      () => Buffer.from(UPGRADE.replace("localhost", "a".repeat(1 << 16))),
    ];
    for (let index = 0; index < 90; index++) {
      const ending = random.pick(ENDINGS);
      const { client, server } = await watched.visit(`seed ${SEED}, case ${index}, ${ending}`);
      const bytes = index < 6 ? hex("") : random.pick(suffix === "" ? overTcp : overWebSocket)();
      client.write(bytes);
      if (random.next(2) === 0) await until(() => server.bytesRead >= Math.min(1, bytes.length), { pollMs: 1 });
      giveUp(client, ending);
    }
    await watched.untilAllClosed();
    await expectService();
  });

  it("closes connections that are cut or damaged at each step of a correct session", async () => {
    const { watched, dialThrough, greet, expectService } = await start(suffix, SHORT);
    const random = new Random(SEED);
    for (let step = 0; step < 8; step++) {
      for (const ending of [...ENDINGS, "damage"] as const) {
        const visit = await watched.visit(`seed ${SEED}, step ${step}, ${ending}`);
        const own = new Random(random.next(2 ** 31));
        let writes = 0;
        const forward = (bytes: Buffer): void => {
          if (writes < step) visit.client.write(bytes);
          if (writes++ !== step) return;
          if (ending === "damage") return void visit.client.write(mutate(own, new Uint8Array(bytes), bytes));
          visit.client.write(bytes.subarray(0, own.pick([0, own.next(bytes.length), bytes.length])));
          giveUp(visit.client, ending);
        };
        const session = dialThrough(visit, forward).then(greet).catch(ignore);
        let isOver = false;
        void session.then(() => (isOver = true));
        await until(() => writes > step || isOver || visit.server.closed, { pollMs: 1 });
      }
    }
    await watched.untilAllClosed();
    await expectService();
  });

  it("closes connections that send damaged muxer frames", async () => {
    const { watched, dialThrough, greet, expectService } = await start(suffix, { ...SHORT, dialMs: 600_000 });
    const random = new Random(SEED);
    for (let index = 0; index < 24; index++) {
      const visit = await watched.visit(`seed ${SEED}, case ${index}`);
      const frames = Buffer.concat([0, 1, 2].map(() => random.pick(YAMUX_FRAMES)));
      const bytes = random.next(3) === 0 ? frames : mutate(random, new Uint8Array(frames), frames);
      const connection = await dialThrough(visit);
      // On a busy machine, the replica's deadline may come first.
      const greeted = index % 2 === 0 ? greet(connection).catch(ignore) : undefined;
      await Promise.race([greeted, once(connection, "close")]);
      if (connection.status === "open") belowMuxer(connection).send(bytes);
    }
    await watched.untilAllClosed();
    await expectService();
  });

  it("closes a connection that negotiates without end, and answers few of its questions", async () => {
    const { visitLibp2p, expectService } = await start(suffix, ENDLESS);
    const { server, send } = await visitLibp2p();
    send(listings(4 * NEGOTIATION_BYTES_MAX));
    await until(() => server.closed || server.bytesWritten > 4 * NEGOTIATION_BYTES_MAX);
    expect(server.destroyed).toBe(true);
    await expectService();
  });

  it("closes a connection whose stream negotiates without end", async () => {
    const { watched, dialThrough } = await start(suffix, ENDLESS);
    const visit = await watched.visit();
    const connection = await dialThrough(visit);
    // The answer to a first stream shows that the replica has finished the connection's own negotiation.
    await expect(connection.newStream("/unknown")).rejects.toThrow();
    const head = Buffer.from(hex("00 00 0001 00000003 00000000"));
    head.writeUInt32BE(4 * NEGOTIATION_BYTES_MAX, 8);
    belowMuxer(connection).send(Buffer.concat([head, listings(4 * NEGOTIATION_BYTES_MAX)]));
    await until(() => visit.server.closed || visit.server.bytesWritten > 4 * NEGOTIATION_BYTES_MAX);
    expect(visit.server.destroyed).toBe(true);
  });

  it("closes the socket of a failed handshake before it gives its place to another", async () => {
    const { visitLibp2p, expectService } = await start(suffix, { ...ENDLESS, pendingConnectionsMax: 1 });
    const { server, send } = await visitLibp2p();
    send(hex("02 0000"));
    await expectService();
    expect(server.destroyed).toBe(true);
  });

  it("closes the socket of a dismissed client before it gives its place to another", async () => {
    const { deafClient, expectService } = await start(suffix, { ...ENDLESS, clientConnectionsMax: 1 });
    const { server, accepted } = await deafClient();
    accepted.close?.("dismissed");
    await expectService();
    expect(server.destroyed).toBe(true);
  });

  it("closes the socket of a client that half-closes and leaves its answers unread", async () => {
    const { deafClient, probe } = await start(suffix, { ...ENDLESS, silenceMs: 2_000, pingMs: 500 });
    const { client, server } = await deafClient();
    // This stands for answers that the client has asked for. It is more than the kernel buffers.
    server.write(Buffer.alloc(32 << 20));
    client.end();
    await probe.until("the client's end", () => probe.gone.length === 1);
    await until(() => server.closed);
  });

  it("delivers the last frames to a client that it dismisses", async () => {
    const { cluster, probe } = await start(suffix, ENDLESS);
    const client = await net.client(cluster);
    await client.probe.untilConnected(id(0));
    client.transport.send(id(0), numbered(1, 100));
    const { client: accepted } = await until(() => probe.clientFrames[0]);
    accepted.send(numbered(2, 100));
    accepted.close?.("dismissed");
    await client.probe.until("the last frame", () => client.probe.frames.length === 1);
  });

  it("sees the socket close when a dialler aborts", async () => {
    const { cluster, watched } = await start(suffix, ENDLESS);
    const { connection } = await net.dial(cluster, 0, strangerSeed(1));
    connection.abort(new Error("the dialler gives up"));
    await until(() => [...watched.accepted.values()][0]?.closed);
  });

  it("sees the socket close when a dialler refuses the replica's key", async () => {
    const { cluster, watched, node } = await start(suffix, ENDLESS);
    const other = await net.node(strangerSeed(1));
    const address = `${cluster.replicas[0]?.addresses[0]}/p2p/${other.peerId.toString()}`;
    await expect(node.dial(multiaddr(address))).rejects.toThrow();
    await until(() => [...watched.accepted.values()][0]?.closed);
  });
});

describe("a replica's websocket port", () => {
  it("refuses a message above the limit when it is announced", async () => {
    const { visitLibp2p } = await start("/ws", ENDLESS);
    const { client, server } = await visitLibp2p();
    client.write(messageHead(WEBSOCKET_MESSAGE_BYTES_MAX + 1));
    await until(() => server.closed);
  });

  it("admits a client's largest frames, also after the replica has stopped reading", async () => {
    const { cluster, watched, probe } = await start("/ws", ENDLESS);
    const client = await net.client(cluster, { limits: { clientQueueBytesMax: 32 << 20 } });
    await client.probe.untilConnected(id(0));
    const [server] = watched.accepted.values();
    const send = (number: number): boolean => client.transport.send(id(0), numbered(number, 8 << 20));
    // The first frame widens the muxer's window, so that the others pile up in the client's lower layers.
    expect(send(1)).toBe(true);
    await until(() => probe.clientFrames.length === 1);
    server?.pause();
    expect([send(2), send(3)]).toEqual([true, true]);
    await until(() => server?.readableLength);
    server?.resume();
    await until(() => probe.clientFrames.length === 3 || probe.gone.length > 0);
    expect(probe.gone).toEqual([]);
  });

  it("closes the oldest connection that has not asked for a websocket, when too many wait", async () => {
    const { watched, expectService } = await start("/ws", { ...ENDLESS, pendingConnectionsMax: 3 });
    const visits: Visit[] = [];
    for (let count = 0; count < 5; count++) visits.push(await watched.visit());
    expect(visits.map(({ server }) => server.destroyed)).toEqual([true, true, false, false, false]);
    await expectService();
  });

  it("closes a connection whose upgrade is refused and that reads nothing", async () => {
    const { watched } = await start("/ws", SHORT);
    const { client, server } = await watched.visit();
    // This stands for the answers to earlier requests on the connection. The refusal waits behind them.
    server.write(Buffer.alloc(32 << 20));
    client.write(UPGRADE.replace("Version: 13", "Version: 1"));
    await watched.untilAllClosed();
  });

  it("sees a websocket close that opens after its dialler has given up", async () => {
    const { watched, node } = await start("/ws", ENDLESS);
    const visit = await watched.visit();
    const dialling = new AbortController();
    const relay = await listenOnLoopback((socket) => {
      dialling.abort();
      socket.pipe(visit.client).pipe(socket);
    });
    const address = multiaddr(`/ip4/127.0.0.1/tcp/${relay}/ws`);
    await expect(node.dial(address, { signal: dialling.signal })).rejects.toThrow();
    await watched.untilAllClosed();
  });

  it("outlives a connection that the system fails to accept", async () => {
    const { watched, expectService } = await start("/ws", ENDLESS);
    const { server } = (await watched.visit()).server as Socket & { server: Server };
    server.emit("error", new Error("accept ENOBUFS"));
    await expectService();
  });
});
