/** Tests intermediate authorities and revocation lists. A root has signed the authorities "own" and "sister". */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { silentLogger } from "@narses/runtime";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { suiteDirectory } from "../../../../test/support/directories.ts";
import { openListener, type TlsFlags } from "../../src/gateway/listener.ts";
import { visit } from "./visit.ts";

const ISSUERS = { root: "", server: "", own: "root", sister: "root", alice: "own", bob: "own", cousin: "sister" };
const directory = suiteDirectory();
const at = (name: string) => join(directory, name);
const read = (name: string) => readFileSync(at(name), "utf8");
const openssl = (line: string) => execFileSync("openssl", line.trim().split(" "), { cwd: directory, stdio: "pipe" });

beforeAll(() => {
  const kind = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -addext subjectAltName=IP:127.0.0.1";
  for (const [name, by] of Object.entries(ISSUERS))
    openssl(
      `req -x509 ${kind} -subj /CN=${name} -keyout ${name}.key -out ${name}.crt ${by && `-CA ${by}.crt -CAkey ${by}.key`}`,
    );
  writeFileSync(at("ca.conf"), "[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\n");
});

/** The list has long expired, which etcd ignores too. */
function revoke(by: string, names: string[], form = "PEM") {
  const ca = `ca -config ca.conf -cert ${by}.crt -keyfile ${by}.key`;
  writeFileSync(at("index"), "");
  for (const name of names) openssl(`${ca} -revoke ${name}.crt`);
  openssl(`${ca} -gencrl -crl_lastupdate 200101000000Z -crl_nextupdate 200102000000Z -out next`);
  openssl(`crl -in next -outform ${form} -out crl`);
  return at("crl");
}

async function serve(flags: TlsFlags) {
  const tls = { certFile: at("server.crt"), keyFile: at("server.key"), clientCertAuth: true, ...flags };
  const listener = await openListener({ address: { host: "127.0.0.1", port: 0 }, tls, logger: silentLogger });
  onTestFinished(() => listener.close());
  listener.accept((socket, name) => socket.end(String(name)));
  /** Each client comes twice, and tries to resume its session. */
  return async function admitted(maxVersion: "TLSv1.2" | "TLSv1.3" = "TLSv1.3") {
    const names = new Set<string>();
    for (const name of ["alice", "bob", "cousin"] as const) {
      const cert = [name, ISSUERS[name], "root"].map((own) => read(`${own}.crt`)).join("");
      const options = { ...listener.address, ca: read("server.crt"), cert, key: read(`${name}.key`), maxVersion };
      const { answer, session } = await visit(options);
      names.add(answer).add((await visit({ ...options, session })).answer);
    }
    return [...names].filter(Boolean);
  };
}

test("an intermediate authority admits its own clients, and not those of its sister", async () => {
  const admitted = await serve({ trustedCaFile: at("own.crt") });
  expect(await admitted()).toEqual(["alice", "bob"]);
});

test("a new revocation list takes effect without a restart, and a damaged one changes nothing", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const admitted = await serve({ trustedCaFile: at("own.crt"), clientCrlFile: revoke("own", []) });
  expect(await admitted()).toEqual(["alice", "bob"]);
  for (const change of [() => revoke("own", ["bob"], "DER"), () => writeFileSync(at("crl"), "")]) {
    change();
    vi.runOnlyPendingTimers();
    expect(await admitted()).toEqual(["alice"]);
  }
});

test.each(["TLSv1.2", "TLSv1.3"] as const)("with %s, a revoked authority loses all its clients", async (version) => {
  const admitted = await serve({ trustedCaFile: at("root.crt"), clientCrlFile: revoke("root", ["own"]) });
  expect(await admitted(version)).toEqual(["cousin"]);
});

test("a file that is no revocation list is refused at the start", async () => {
  openssl("x509 -in own.crt -outform DER -out own.der");
  writeFileSync(at("cut"), readFileSync(revoke("own", ["bob"], "DER")).subarray(0, -1));
  for (const name of ["own.crt", "own.der", "cut", "missing"])
    await expect(serve({ trustedCaFile: at("own.crt"), clientCrlFile: at(name) })).rejects.toMatchObject({
      code: "CONFIG_INVALID",
    });
});
