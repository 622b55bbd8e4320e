/** Starts a company's login server. Behind a proxy that adds TLS, `--origin` is the proxy's address. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { loadCluster, loadKeyFile, signingKeyFromSeed } from "narses";
import { createLogin } from "./login.ts";

const { values } = parseArgs({
  options: {
    party: { type: "string", default: "acme" },
    key: { type: "string" },
    port: { type: "string", default: "3000" },
    origin: { type: "string" },
    gateway: { type: "string", default: "http://127.0.0.1:7070" },
    issuer: { type: "string", default: "http://127.0.0.1:4000" },
    "client-id": { type: "string", default: "notes" },
    "secret-in-body": { type: "boolean", default: false },
  },
});
const { party, port, gateway, issuer, origin = `http://127.0.0.1:${port}` } = values;
const secret = process.env["CLIENT_SECRET"];
if (!secret) throw new RangeError("set CLIENT_SECRET to the secret that the provider has issued");

const { web } = await createLogin({
  party,
  origin,
  gateway,
  cluster: await loadCluster(`${party}/cluster.json`),
  key: signingKeyFromSeed(loadKeyFile(values.key ?? `${party}-login.key`).seed),
  identities: readFileSync(`${party}.age`, "utf8").match(/^AGE-\S+/gm) ?? [],
  provider: { issuer, clientId: values["client-id"], secret, sendsSecretInBody: values["secret-in-body"] },
});
const server = web.listen(Number(port), "127.0.0.1");
server.maxConnections = 1_000;
await once(server, "listening");
console.log(`ready ${origin}`);
