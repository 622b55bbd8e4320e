/** Neither silent clients nor large uploads keep a listener from answering or from closing. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { get } from "node:https";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { connect as connectTls } from "node:tls";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { startGateway } from "../packages/gateway/src/http/server.ts";
import { openListener } from "../packages/coordination/src/gateway/listener.ts";
import { startAdmin } from "../packages/host/src/admin/admin.ts";
import { ADMIN_CONNECTIONS_MAX } from "../packages/host/src/limits.ts";
import { recordingLogger } from "../packages/runtime/test/support/fakes.ts";
import { upload, UPLOADS } from "./support/upload.ts";
import { suiteDirectory } from "./support/directories.ts";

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

test.each(TLS_LISTENERS)("%s closes although a client has not begun its handshake", BEFORE_NODE, async (_, open) => {
  const listener = await open();
  const silent = await silentClient(listener.url);
  // The listener accepts in order, so it has the silent connection once it has greeted a later one.
  const later = connectTls({ ...placeOf(listener.url), ca: readFileSync(tls.cert) }).on("error", ignore);
  await once(later, "secureConnect");
  await Promise.all([once(silent.resume(), "end"), listener.close()]);
});

test("every TLS listener disconnects a silent client", BEFORE_NODE, async () => {
  const waits = TLS_LISTENERS.map(async ([, open]) => {
    const listener = await open();
    onTestFinished(() => listener.close());
    await once((await silentClient(listener.url)).resume(), "end");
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
