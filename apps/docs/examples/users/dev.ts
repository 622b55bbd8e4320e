/** Starts the trial provider, the login server and the page in front of `narses dev`. Every name has an account. */
import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { parseArgs } from "node:util";
import express from "express";
import { clusterIdOf, parseClusterFile, signingKeyFromSeed } from "narses";
import { createLogin } from "./login.ts";
import { startProvider } from "./trial-provider.ts";

const { values } = parseArgs({
  options: {
    port: { type: "string", default: "3000" },
    gateway: { type: "string", default: "http://127.0.0.1:7070" },
  },
});
const [port, origin, gateway] = [Number(values.port), `http://127.0.0.1:${values.port}`, values.gateway];
const provider = await startProvider({ port: port + 1, origin, secret: randomUUID(), hasAccount: () => true });
// This is the test key "alice", which anybody can compute. The `genesis` of app.ts gives it the role "login".
const key = signingKeyFromSeed(createHash("sha256").update("narses test key: alice").digest());

let current: { clusterId: string; login: ReturnType<typeof createLogin> } | undefined;

// Each save makes a new cluster, which needs a new login server.
const web = express().use(async (request, response, next) => {
  const cluster = parseClusterFile(await (await fetch(`${gateway}/cluster`)).text());
  const clusterId = clusterIdOf(cluster);
  if (current?.clusterId !== clusterId) {
    void current?.login.then((login) => login.close());
    current = {
      clusterId,
      login: createLogin({ party: "acme", origin, gateway, cluster, key, identities: [], provider }),
    };
    current.login.catch(() => (current = undefined));
  }
  (await current.login).web(request, response, next);
});
await once(web.listen(port, "127.0.0.1"), "listening");
console.log(`ready ${origin}`);
