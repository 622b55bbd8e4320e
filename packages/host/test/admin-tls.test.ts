/** Tests the admin endpoint's TLS and authentication with real certificates. */
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { Agent, get, type RequestOptions } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { createCluster, startReplica } from "../src/index.ts";
import { startAdmin } from "../src/admin/admin.ts";
import { expiryOf, readCertificate, reloadCertificate } from "../../gateway/src/listen/certificates.ts";
import type { AdminProtection } from "../src/admin/protection.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const directory = suiteDirectory();
const path = (name: string) => join(directory, name);
const filesOf = (name: string) => ({ cert: path(`${name}.crt`), key: path(`${name}.key`) });
const PATIENCE = { timeout: 60_000 };

beforeAll(() => {
  const signed = "-CA ca.crt -CAkey ca.key -addext subjectAltName=IP:127.0.0.1";
  for (const [name, more] of Object.entries({ ca: "", first: signed, second: signed, stranger: "" })) {
    const line = `req -x509 -newkey ed25519 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.crt ${more}`;
    execFileSync("openssl", line.trim().split(" "), { cwd: directory, stdio: "pipe" });
  }
});

async function serve(protection: AdminProtection) {
  const logger = recordingLogger();
  const admin = await startAdmin({ host: "127.0.0.1", port: 0 }, { ...protection, logger, replica: () => "joining" });
  onTestFinished(() => admin.close());
  const ask = (page: string, options: RequestOptions = {}) =>
    new Promise<{ status: number | undefined; server: unknown; isResumed: boolean }>((resolve, reject) => {
      get(admin.url + page, { ca: readFileSync(path("ca.crt")), agent: false, ...options }, (response) =>
        resolve({
          status: response.resume().statusCode,
          server: (response.socket as TLSSocket).getPeerCertificate().subject?.CN,
          isResumed: (response.socket as TLSSocket).isSessionReused(),
        }),
      ).on("error", reject);
    });
  return { ask, logger };
}

test("a token or a trusted certificate admits a client, probes need neither, and the token can change", async () => {
  const bearer = (letter: string) => ({ headers: { authorization: `Bearer ${letter.repeat(24)}` } });
  writeFileSync(path("token"), `${"a".repeat(24)}\n`);
  const { ask } = await serve({ tls: { ...filesOf("first"), ca: path("ca.crt") }, tokenFile: path("token") });
  const clients = [
    {},
    bearer("a"),
    bearer("b"),
    readCertificate(filesOf("second")),
    readCertificate(filesOf("stranger")),
  ];
  const answers = await Promise.all(clients.map((client) => ask("/", client)));
  expect(answers.map(({ status }) => status)).toEqual([401, 200, 401, 200, 401]);
  expect([(await ask("/live")).status, (await ask("/ready")).status, (await ask("/metrics")).status]).toEqual([
    200, 503, 401,
  ]);
  writeFileSync(path("token"), "b".repeat(24));
  await vi.waitFor(async () => expect((await ask("/", bearer("b"))).status).toBe(200), PATIENCE);
  expect((await ask("/", bearer("a"))).status).toBe(401);
});

test.each(["TLSv1.2", "TLSv1.3"] as const)(
  "a resumed session of %s admits only a client with a trusted certificate",
  async (maxVersion) => {
    const { ask } = await serve({ tls: { ...filesOf("first"), ca: path("ca.crt") } });
    for (const [name, status] of [
      [undefined, 401],
      ["stranger", 401],
      ["second", 200],
    ] as const) {
      const client = { agent: new Agent(), maxVersion, ...(name && readCertificate(filesOf(name))) };
      expect(await ask("/", client)).toMatchObject({ status, isResumed: false });
      expect(await ask("/", client)).toMatchObject({ status, isResumed: true });
    }
  },
);

test("a renewed certificate is used without a restart, and half a renewal leaves the old one in use", async () => {
  for (const ending of ["crt", "key"]) cpSync(path(`first.${ending}`), path(`live.${ending}`));
  const { ask, logger } = await serve({ tls: filesOf("live") });
  cpSync(path("second.crt"), path("live.crt"));
  await vi.waitFor(() => expect(JSON.stringify(logger.lines)).toContain("keeps the certificate"), PATIENCE);
  expect((await ask("/live")).server).toBe("first");
  cpSync(path("second.key"), path("live.key"));
  await vi.waitFor(async () => expect((await ask("/live")).server).toBe("second"), PATIENCE);
});

test.each([
  ["an empty key", ""],
  [
    "a key of another algorithm",
    generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "pkcs8", format: "pem" }),
  ],
])("a renewal that leaves %s keeps the old certificate", async (_, key) => {
  for (const ending of ["crt", "key"]) cpSync(path(`first.${ending}`), path(`live.${ending}`));
  const { ask, logger } = await serve({ tls: filesOf("live") });
  writeFileSync(path("live.key"), key);
  await vi.waitFor(() => expect(JSON.stringify(logger.lines)).toContain("live.key"), PATIENCE);
  expect((await ask("/live")).server).toBe("first");
});

test("the metrics of a replica say when its certificate expires", async () => {
  const [port = 0, admin = 0] = await reservePorts(2);
  await createCluster(path("cluster"), { replicas: 1, port });
  const home = path("cluster/replica-0");
  const settings = { replica: 0, admin: String(admin), adminTls: filesOf("first") };
  writeFileSync(join(home, "replica.json"), JSON.stringify(settings));
  const replica = await startReplica({ home, app: { apply: () => null }, logger: recordingLogger() });
  onTestFinished(() => replica.stop());
  const metrics = await new Promise((resolve, reject) => {
    const options = { ca: readFileSync(path("ca.crt")), agent: false };
    get(`https://127.0.0.1:${admin}/metrics`, options, (response) => resolve(text(response))).on("error", reject);
  });
  const seconds = expiryOf(readCertificate(filesOf("first"))).getTime() / 1_000;
  expect(metrics).toContain("\n# HELP narses_admin_certificate_expiry_timestamp_seconds ");
  expect(metrics).toContain(`\nnarses_admin_certificate_expiry_timestamp_seconds ${seconds}\n`);
});

test("an expired certificate is refused with its date", () => {
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 3 * 86_400_000 });
  onTestFinished(() => void vi.useRealTimers());
  expect(() => readCertificate(filesOf("first"))).toThrow(/first\.crt: the certificate expired at 20/);
});

test("beyond loopback, only a token opens more than probes and metrics, and it is warned of without TLS", async () => {
  const token = "t".repeat(24);
  writeFileSync(path("exposed.token"), token);
  async function statusesWith(protection: AdminProtection, headers = {}) {
    const logger = recordingLogger();
    const admin = await startAdmin({ host: "0.0.0.0", port: 0 }, { ...protection, logger, replica: () => "joining" });
    onTestFinished(() => admin.close());
    const url = `http://127.0.0.1:${new URL(admin.url).port}`;
    const statusOf = async (page: string) => (await fetch(url + page, { headers })).status;
    const statuses = await Promise.all(["/live", "/metrics", "/voters", "/status", "/why"].map(statusOf));
    return { statuses, hasWarned: JSON.stringify(logger).includes("unencrypted") };
  }
  // A joining replica answers 503 to a client that may ask.
  expect(await statusesWith({})).toEqual({ statuses: [200, 503, 503, 403, 403], hasWarned: false });
  const guarded = { tokenFile: path("exposed.token") };
  expect(await statusesWith(guarded)).toEqual({ statuses: [200, 401, 401, 401, 401], hasWarned: true });
  const { statuses } = await statusesWith(guarded, { authorization: `Bearer ${token}` });
  expect(statuses).toEqual([200, 503, 503, 503, 503]);
});

test("a running server warns once when its certificate is about to expire", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const files = filesOf("first");
  const expiry = expiryOf(readCertificate(files));
  const report = vi.fn();
  reloadCertificate({ setSecureContext: () => undefined, once: () => undefined }, files, report);
  expect(report).not.toHaveBeenCalled();
  vi.setSystemTime(expiry.getTime() - 3_600_000);
  vi.advanceTimersByTime(10_000);
  expect(report.mock.calls).toEqual([[expect.stringContaining(expiry.toISOString()), true]]);
});
