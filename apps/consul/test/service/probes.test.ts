/** Tests that HTTP checks accept the servers that Consul's accept. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { createServer, type AddressInfo, type Server } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { run } from "../../../../test/support/processes.ts";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { readCheck, type HttpProbe } from "../../src/agent/definitions.ts";
import { runProbe } from "../../src/agent/probes.ts";
import { Fields } from "../../src/protocol/fields.ts";

async function check(server: Server, more = {}, scheme = "http") {
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const HTTP = `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const { probe } = Fields.read({ Name: "c", HTTP, Interval: "1s", ...more }, readCheck);
  return runProbe(probe as HttpProbe, new AbortController());
}

test.each([
  ["bare line feeds", "passing", "HTTP/1.1 200 OK\nContent-Type: text/plain\n\nok\n"],
  ["a short body", "passing", "HTTP/1.1 200 OK\r\nContent-Length: 40\r\n\r\nok"],
  ["a long body", "passing", "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok and more"],
  ["broken chunks", "passing", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nok\r\n"],
  ["a large header", "passing", `HTTP/1.0 200\r\nX: ${"x".repeat(100_000)}\r\n\r\n`],
  ["a failure and a short body", "critical", "HTTP/1.1 503 No\r\nContent-Length: 40\r\n\r\n"],
  ["no status line", "critical", "ok\n"],
])("an answer with %s is %s", async (_, status, answer) => {
  const server = createServer((socket) => socket.on("error", () => undefined).once("data", () => socket.end(answer)));
  expect(await check(server)).toMatchObject({ status });
});

test("the body of a GET reaches the server", async () => {
  const echo = createHttpServer((request, response) => request.pipe(response));
  expect(await check(echo, { Body: "héllo" })).toEqual({ status: "passing", output: expect.stringMatching(/héllo$/) });
});

test.runIf(hasPrograms("openssl"))("HTTPS trusts the system's authorities, and verifies the name", async () => {
  const [known, inFile, unknown] = [temporaryDirectory(), temporaryDirectory(), temporaryDirectory()];
  const request = "req -x509 -newkey ed25519 -nodes -keyout key -out cert -subj /CN=test -addext";
  for (const cwd of [known, inFile, unknown])
    await run("openssl", [...request.split(" "), "subjectAltName=IP:127.0.0.1"], { cwd });
  vi.stubEnv("SSL_CERT_DIR", known);
  vi.stubEnv("SSL_CERT_FILE", join(inFile, "cert"));
  onTestFinished(() => void vi.unstubAllEnvs());
  const statusOf = async (directory: string, more = {}) => {
    const [key, cert] = ["key", "cert"].map((name) => readFileSync(join(directory, name)));
    const server = createHttpsServer({ key, cert }, (_, response) => response.end());
    return (await check(server, more, "https")).status;
  };
  expect(await statusOf(known)).toBe("passing");
  expect(await statusOf(inFile)).toBe("passing");
  expect(await statusOf(known, { Header: { Host: ["shop.example"] } })).toBe("passing");
  expect(await statusOf(known, { TLSServerName: "shop.example" })).toBe("critical");
  expect(await statusOf(unknown)).toBe("critical");
  expect(await statusOf(unknown, { TLSSkipVerify: true })).toBe("passing");
});
