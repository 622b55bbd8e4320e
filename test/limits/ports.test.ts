/**
 * Tests the ports of the gateways, the admin endpoint and the services where Node and other libraries read the bytes.
 * An uncaught error fails the run. NARSES_FUZZ_SEED chooses other inputs.
 */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { Duplex } from "node:stream";
import { connect } from "node:tls";
import { silentLogger } from "@narses/runtime";
import { describe, expect, onTestFinished, test } from "vitest";
import { listen } from "../../packages/gateway/src/listen/listener.ts";
import { mutate, Random } from "../../packages/wire/test/support/mutate.ts";
import { giveUp, ignore, WatchedPort, type Visit } from "../support/sockets.ts";
import { eventually } from "../support/wait.ts";
import { DNS_QUESTION, enter, expectService, frame, hex, HTTP2_PREFACE } from "./ports.ts";
import { newCertificate, overTls, SERVER_NAMES, startServer, type Port } from "./ports.ts";

const SEED = Number(process.env["NARSES_FUZZ_SEED"] ?? 108);
const CASES = 48;
const OVERSIZED_BYTES = 1 << 17;

/** Returns the sample as it is, cut short, damaged, or with a long run of one of its bytes. */
function variantOf(random: Random, sample: Buffer, other: Buffer): Uint8Array {
  const at = random.next(sample.length);
  const damage = (): Uint8Array => mutate(random, new Uint8Array(sample), other);
  const inflate = (): Buffer =>
    Buffer.concat([sample.subarray(0, at), Buffer.alloc(OVERSIZED_BYTES, sample[at]), sample.subarray(at)]);
  return random.pick([() => sample, () => sample.subarray(0, at), damage, damage, inflate])();
}

async function sendRequest(port: Port, { client }: Visit, random: Random, index: number): Promise<void> {
  const { samples } = port.protocol;
  const bytes = samples[index] ?? variantOf(random, random.pick(samples), random.pick(samples));
  const stream = await enter(port, client);
  await new Promise((resolve) => stream.write(bytes, resolve));
}

/** Spoils one write of a TLS client, which is its greeting, the end of its handshake or its request. */
async function spoilTls(port: Port, { client }: Visit, random: Random): Promise<void> {
  const [step, [request]] = [random.next(3), port.protocol.samples];
  let writes = 0;
  await new Promise<void>((resolve) => {
    const secure = overTls(port, client, (bytes) => {
      if (writes < step) client.write(bytes);
      if (writes++ === step) client.write(variantOf(random, bytes, request), () => resolve());
    });
    secure.once("secureConnect", () => setImmediate(() => secure.write(request)));
  });
}

describe.each(SERVER_NAMES)("%s", (name) => {
  test.each(["TCP", "TLS"])("serves on after bad input over %s, and closes what its clients give up", async (layer) => {
    for (const port of await startServer(name, layer === "TLS")) {
      const watched = new WatchedPort(port.port);
      const stalled: (() => void)[] = [];
      for (let index = 0; index < CASES; index++) {
        const random = new Random(SEED * CASES + index);
        const ending = random.pick(["reset", "half-close"] as const);
        const visit = await watched.visit(`${port.name}, seed ${SEED}, case ${index}, ${ending}`);
        if (layer === "TLS" && index >= (2 * CASES) / 3) await spoilTls(port, visit, random);
        else await sendRequest(port, visit, random, index);
        const end = (): void => giveUp(visit.client, ending);
        if (random.next(2) === 0) end();
        else stalled.push(end);
      }
      await expectService(port);
      for (const end of stalled) end();
      await watched.untilAllClosed();
      await expectService(port);
    }
  });
});

test("a listener closes a connection that is reset during the TLS handshake, although an answer follows", async () => {
  const listener = await listen({
    address: { host: "127.0.0.1", port: 0 },
    tls: newCertificate(),
    logger: silentLogger,
  });
  onTestFinished(() => listener.close());
  const served = new Promise((resolve) =>
    listener.accept((socket) => setImmediate(() => resolve(socket.resume().write("a late answer")))),
  );
  const watched = new WatchedPort(listener.address.port);
  const { client } = await watched.visit();
  const socket = new Duplex({
    read: ignore,
    write(bytes: Buffer, _, done) {
      const endsHandshake = client.bytesWritten > 0;
      client.write(bytes);
      // The server runs in this process, so it reads these bytes only after the reset.
      if (endsHandshake) giveUp(client, "reset");
      done();
    },
  });
  client.on("data", (bytes) => socket.push(bytes));
  await once(connect({ socket, rejectUnauthorized: false }).on("error", ignore), "secureConnect");
  await served;
  await watched.untilAllClosed();
});

test.each([
  ["says farewell", frame(7, 0, 0, hex("00000000 00000000"))],
  ["reports an error", frame(7, 0, 0, hex("00000000 00000001"))],
  ["breaks the rules of HTTP/2", frame(0, 0, 0, hex("00"))],
  ["opens the window too far", frame(8, 0, 0, hex("7fffffff"))],
])("etcd closes the socket of a client that %s and keeps its side open", async (_, last) => {
  const [grpc] = await startServer("etcd", false);
  const watched = new WatchedPort(grpc?.port ?? 0);
  (await watched.visit()).client.write(Buffer.concat([HTTP2_PREFACE, last]));
  await watched.untilAllClosed();
});

test("Consul answers a question over UDP after damaged ones", async () => {
  const { port = 0 } = (await startServer("Consul", false)).find(({ name }) => name === "DNS") ?? {};
  const random = new Random(SEED);
  const answered = new Set<number>();
  const socket = createSocket("udp4", (answer) => answered.add(answer.readUInt16BE(0)));
  onTestFinished(() => void socket.close());
  const send = (bytes: Uint8Array): void => socket.send(bytes, port, "127.0.0.1");
  // A correct question after each round also keeps the kernel from dropping the damaged ones.
  for (let round = 0; round < 20; round++) {
    for (let index = 0; index < 20; index++) send(variantOf(random, DNS_QUESTION, DNS_QUESTION).subarray(0, 4_096));
    await eventually(
      () => {
        send(Buffer.concat([Buffer.of(0xab, round), DNS_QUESTION.subarray(2)]));
        expect(answered).toContain(0xab00 + round);
      },
      { pollMs: 10 },
    );
  }
});
