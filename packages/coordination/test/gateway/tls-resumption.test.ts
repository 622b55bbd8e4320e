/** Node reports a resumed TLS session as authorized even if it began without a client certificate. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { silentLogger } from "@narses/runtime";
import { expect, onTestFinished, test } from "vitest";
import { openListener } from "../../src/gateway/listener.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { visit } from "./visit.ts";

test.each(["TLSv1.2", "TLSv1.3"] as const)(
  "with %s, a client without a trusted certificate is refused on its second connection too",
  async (maxVersion) => {
    const directory = temporaryDirectory();
    const at = (name: string) => join(directory, name);
    const [server, alice, stranger] = ["server", "alice", "stranger"].map((name) => {
      const kind = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -addext subjectAltName=IP:127.0.0.1";
      const line = `req -x509 ${kind} -subj /CN=${name} -keyout ${name}.key -out ${name}.crt`;
      execFileSync("openssl", line.split(" "), { cwd: directory, stdio: "pipe" });
      return { key: readFileSync(at(`${name}.key`)), cert: readFileSync(at(`${name}.crt`)) };
    });
    const tls = {
      certFile: at("server.crt"),
      keyFile: at("server.key"),
      trustedCaFile: at("alice.crt"),
      clientCertAuth: true,
    };
    const listener = await openListener({
      address: { host: "127.0.0.1", port: 0 },
      tls,
      protocols: [],
      logger: silentLogger,
    });
    onTestFinished(() => listener.close());
    listener.accept((socket, name) => socket.end(`hello ${name}`));
    const options = { ...listener.address, ca: server!.cert, maxVersion };
    const twice = async (identity?: object) => {
      const first = await visit({ ...options, ...identity });
      return [first, await visit({ ...options, session: first.session })];
    };
    expect(await twice(alice)).toMatchObject([{ answer: "hello alice" }, { answer: "hello alice", isResumed: true }]);
    for (const identity of [undefined, stranger])
      expect(await twice(identity)).toMatchObject([{ answer: "" }, { answer: "" }]);
  },
);
