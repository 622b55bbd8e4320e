import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request, type RequestOptions } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { credentials } from "@grpc/grpc-js";
import { beforeAll, expect, test } from "vitest";
import type { Call } from "../../src/protocol/service.ts";
import { grpcClient, stubServer, type StubServer } from "./stub-server.ts";
import { suiteDirectory } from "../../../../test/support/directories.ts";

const AUTHENTICATE = "/etcdserverpb.Auth/Authenticate";
const directory = suiteDirectory();
const file = (name: string): Buffer => readFileSync(join(directory, name));
const own = { certFile: join(directory, "localhost.crt"), keyFile: join(directory, "localhost.key") };
const trustedCaFile = join(directory, "ca.crt");
const handlers = {
  Auth: { Authenticate: async (_request: object, call: Call) => ({ token: `as ${call.commonName}` }) },
};

beforeAll(() => {
  const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2";
  const signed = "-CA ca.crt -CAkey ca.key -addext subjectAltName=DNS:localhost,IP:127.0.0.1";
  for (const [name, more] of Object.entries({ ca: "", localhost: signed, alice: signed, bob: signed, stranger: "" })) {
    const line = `req -x509 ${key} -subj /CN=${name} -keyout ${name}.key -out ${name}.crt ${more}`;
    execFileSync("openssl", line.trim().split(" "), { cwd: directory, stdio: "pipe" });
  }
});

function overGrpc(server: StubServer, user?: string): Promise<object> {
  const pair = user === undefined ? [] : [file(`${user}.key`), file(`${user}.crt`)];
  return grpcClient(server, credentials.createSsl(file("ca.crt"), ...pair)).call(AUTHENTICATE, {});
}

async function overJson({ url }: StubServer, user?: string, more: object = {}): Promise<unknown> {
  const pair = user === undefined ? {} : { key: file(`${user}.key`), cert: file(`${user}.crt`) };
  const options: RequestOptions = { method: "POST", agent: false, ca: file("ca.crt"), ...pair, ...more };
  const [response] = (await once(request(`${url}/v3/auth/authenticate`, options).end(), "response")) as [
    IncomingMessage,
  ];
  return JSON.parse(await text(response));
}

test("gRPC and JSON share one TLS port, and a client that offers both protocols gets JSON", async () => {
  const server = await stubServer(handlers, own);
  const nobody = { token: "as undefined" };
  expect(await overGrpc(server)).toEqual(nobody);
  expect(await overJson(server)).toEqual(nobody);
  expect(await overJson(server, undefined, { ALPNProtocols: ["h2", "http/1.1"] })).toEqual(nobody);
});

test("with --client-cert-auth each call has the name in its own certificate", async () => {
  const server = await stubServer(handlers, { ...own, trustedCaFile, clientCertAuth: true });
  const answers = await Promise.all([overGrpc(server, "alice"), overGrpc(server, "bob"), overJson(server, "bob")]);
  expect(answers).toEqual([{ token: "as alice" }, { token: "as bob" }, { token: "as bob" }]);
});

test("--trusted-ca-file alone refuses unknown clients, and names nobody", async () => {
  const server = await stubServer(handlers, { ...own, trustedCaFile });
  for (const user of [undefined, "stranger"]) {
    await expect(overGrpc(server, user)).rejects.toMatchObject({ code: 14 });
    await expect(overJson(server, user)).rejects.toThrow();
  }
  expect(await overGrpc(server, "alice")).toEqual({ token: "as undefined" });
});

test("files that do not hold the right certificate or key are refused at the start", async () => {
  await expect(stubServer({}, { ...own, keyFile: join(directory, "alice.key") })).rejects.toThrow("and its key in PEM");
  await expect(stubServer({}, { ...own, trustedCaFile: own.keyFile })).rejects.toThrow(
    "localhost.key: pass a certificate",
  );
});
