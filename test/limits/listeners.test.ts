/** Every server takes the same flags, and neither silent clients nor large uploads keep it from answering or closing. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { connect as connectTls } from "node:tls";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { IncomingMessage } from "node:http";
import { fileURLToPath } from "node:url";
import { startGateway } from "../../packages/gateway/src/http/server.ts";
import { openListener } from "../../packages/coordination/src/gateway/listener.ts";
import { startAdmin } from "../../packages/host/src/admin/admin.ts";
import { ADMIN_CONNECTIONS_MAX } from "../../packages/host/src/limits.ts";
import { recordingLogger } from "../../packages/runtime/test/support/fakes.ts";
import { upload, UPLOADS } from "../support/upload.ts";
import { suiteDirectory, temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run } from "../support/processes.ts";
import { eventually } from "../support/wait.ts";

const directory = suiteDirectory();
const tls = { cert: join(directory, "cert"), key: join(directory, "key") };
const address = { host: "127.0.0.1", port: 0 };
const logger = recordingLogger();
const ignore = (): void => undefined;
/** Node by itself gives a silent client two minutes. */
const BEFORE_NODE = { timeout: 60_000 };

beforeAll(() => {
  const line = "req -x509 -newkey ed25519 -nodes -subj /CN=a -addext subjectAltName=IP:127.0.0.1 -keyout key -out cert";
  execFileSync("openssl", line.split(" "), { cwd: directory, stdio: "pipe" });
});

const admin = (more = {}) => startAdmin(address, { logger, replica: () => "joining", ...more });
const gateway = (more = {}) => startGateway({ ...address, connection: () => expect.fail(), note: ignore, ...more });
const TLS_LISTENERS = Object.entries({
  "the admin endpoint": () => admin({ tls }),
  "the HTTP gateway": () => gateway({ tlsFiles: tls }),
  "a service's gateway": async () => {
    const flags = { certFile: tls.cert, keyFile: tls.key };
    const listener = await openListener({ address, tls: flags, protocols: [], logger });
    return { url: `https://127.0.0.1:${listener.address.port}`, close: () => listener.close() };
  },
});

const placeOf = (url: string) => ({ host: address.host, port: Number(new URL(url).port) });

async function silentClient(url: string): Promise<Socket> {
  const socket = connect({ ...placeOf(url), allowHalfOpen: true }).on("error", ignore);
  onTestFinished(() => void socket.destroy());
  await once(socket, "connect");
  return socket;
}

test("every TLS listener disconnects a silent client, which then cannot keep it open", BEFORE_NODE, async () => {
  const waits = TLS_LISTENERS.map(async ([, open]) => {
    const listener = await open();
    onTestFinished(() => listener.close());
    await once((await silentClient(listener.url)).resume(), "end");
    // The client has not closed its own half of the connection.
    await listener.close();
  });
  await Promise.all(waits);
});

test("a probe is answered while silent clients hold all connections of the admin endpoint", async () => {
  const listener = await admin({ tls });
  onTestFinished(() => listener.close());
  for (let count = 0; count < ADMIN_CONNECTIONS_MAX; count++) await silentClient(listener.url);
  const [response] = await once(get(`${listener.url}/live`, { ca: readFileSync(tls.cert), agent: false }), "response");
  expect(response.resume().statusCode).toBe(200);
});

test.each(UPLOADS)("the HTTP gateway tells its limit to a client that reads late: %o", async (how) => {
  const listener = await gateway();
  onTestFinished(() => listener.close());
  expect(await upload("POST", `${listener.url}/submit`, how)).toMatch(/^HTTP\/1.1 413 .*at most 1048576 bytes/s);
});

test.each(UPLOADS)("the admin endpoint tells its limit to a client that reads late: %o", async (how) => {
  const listener = await admin();
  onTestFinished(() => listener.close());
  expect(await upload("POST", `${listener.url}/status`, how)).toMatch(/^HTTP\/1.1 413 .*at most 1048576 bytes/s);
});

test("a program's own route takes the place of a common page", async () => {
  const listener = await gateway({ routes: () => ({ fetch: () => new Response("own") }) });
  onTestFinished(() => listener.close());
  expect(await (await fetch(`${listener.url}/metrics`)).text()).toBe("own");
});

test("a gateway without a quorum is live, but not ready", async () => {
  const peers = () => [true, true, false, false].map((connected) => ({ connected }));
  const connection = () => ({
    client: { status: () => ({}) },
    transport: { peers },
    epochs: { current: { cluster: { parameters: {} }, quorums: { n: 4, strong: 3 } } },
  });
  const listener = await gateway({ connection });
  onTestFinished(() => listener.close());
  expect((await fetch(`${listener.url}/live`)).status).toBe(200);
  const ready = await fetch(`${listener.url}/ready`);
  expect([ready.status, await ready.text()]).toEqual([503, expect.stringContaining("2 of 4")]);
});

describe("the programs", { timeout: 180_000 }, () => {
  const TOKEN = "0123456789abcdef01234567";
  const COMMENT = "#".repeat(30);
  const NARSES = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
  const app = (name: string) => fileURLToPath(new URL(`../../apps/${name}/bin/narses-${name}.js`, import.meta.url));
  const REPLICA = [app("ledger"), "start", "--home", "bank/replica-0"];
  const TOKENS = ["--tokens", "tokens"];
  const SERVERS = Object.entries({
    "the admin endpoint": [...REPLICA, ...TOKENS],
    "the HTTP gateway": [NARSES, "serve", "--dir", "bank", "--forward-only", ...TOKENS],
    "the ledger": [app("ledger"), "serve", "--dir", "bank", ...TOKENS],
    etcd: [app("etcd"), "dev", "--data-dir", "data"],
    ZooKeeper: [app("zookeeper"), "dev", "--data-dir", "data"],
    Consul: [app("consul"), "dev", "--data-dir", "data", "--no-dns", ...TOKENS],
  });

  /** Starts a server with the common flags, behind a replica if it needs one. */
  async function start(line: readonly string[]) {
    const cwd = temporaryDirectory();
    const [port = 0, replicaPort] = await reservePorts(2);
    writeFileSync(join(cwd, "tokens"), `${COMMENT}\nreader ${TOKEN}\n`, { mode: 0o600 });
    const init = [app("ledger"), "init", "bank", "--replicas", "1", "--port", String(replicaPort)];
    // The generic gateway needs a mirror if the application admits the keys.
    if (line.includes(NARSES)) init.push("--clients", "listed");
    if (!line.includes("dev")) await run(process.execPath, init, { cwd });
    if (line.includes("serve")) await new Child(process.execPath, REPLICA, { cwd }).printed(/^ready /m);
    const flags = ["--listen", `127.0.0.1:${port}`, "--tls-cert", tls.cert, "--tls-key", tls.key, "--tls-ca", tls.cert];
    const server = new Child(process.execPath, [...line, ...flags], { cwd });
    await server.printed(/^ready /m);
    return { server, url: `https://127.0.0.1:${port}` };
  }

  test.each(SERVERS)(
    "%s takes the common flags, answers probes, and stops with a silent client",
    async (name, line) => {
      const { server, url } = await start(line);
      const stranger = { ...placeOf(url), ca: readFileSync(tls.cert) };
      const trusted = { ...stranger, cert: readFileSync(tls.cert), key: readFileSync(tls.key) };
      // Only the admin endpoint lets a client without a certificate through its handshake.
      const client = name === "the admin endpoint" ? stranger : trusted;
      const status = async (path: string, token = "", as = client) => {
        const [response] = await once(
          get({ ...as, path, agent: false, headers: { authorization: `Bearer ${token}` } }),
          "response",
        );
        return (response as IncomingMessage).resume().statusCode;
      };
      if (client === trusted)
        await expect(status("/live", TOKEN, stranger)).rejects.toMatchObject({
          code: expect.stringMatching(/CERTIFICATE_REQUIRED|ECONNRESET|EPIPE/),
        });
      if (name === "ZooKeeper") {
        const socket = connectTls(trusted);
        socket.write("ruok");
        expect(String(await once(socket, "data"))).toBe("imok");
      } else {
        expect([await status("/live"), await status("/metrics", TOKEN)]).toEqual([200, 200]);
        await eventually(async () => expect(await status("/ready")).toBe(200));
      }
      if (line.includes("--tokens")) expect(await status("/metrics", COMMENT)).toBe(name === "Consul" ? 403 : 401);

      const silent = await silentClient(url);
      // The listener accepts in order, so it has the silent connection once it has greeted a later one.
      await once(connectTls(trusted).on("error", ignore), "secureConnect");
      await Promise.all([once(silent.resume(), "end"), server.kill("SIGTERM")]);
      expect(await server.exited).toBe(0);
    },
  );

  test.each(["--listen 0 --port 0", "--port 0 --tls-ca ca"])(
    "serve refuses %s, and ignores neither flag",
    async (flags) => {
      const child = new Child(process.execPath, [NARSES, "serve", "--dir", directory, ...flags.split(" ")]);
      expect(await child.exited).toBe(2);
    },
  );
});
