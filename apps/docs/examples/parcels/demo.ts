/** Runs four organisations on one machine. Each has a replica, a key, a web server and a SQLite file. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import {
  createCluster,
  createKeyFile,
  loadKeyFile,
  signingKeyFromSeed,
  silentLogger,
  startReplica,
  toHex,
} from "narses";
import { app } from "./app.ts";
import { openDatabase } from "./database.ts";
import { load } from "./load.ts";
import { saveParcel } from "./parcels.ts";

const ORGANISATIONS = ["acme", "birch", "cedar", "delta"];
const { values } = parseArgs({
  options: { dir: { type: "string", default: "parcels-data" }, port: { type: "string", default: "3000" } },
});
const port = Number(values.port);
const path = (name: string): string => join(values.dir, name);
mkdirSync(values.dir, { recursive: true });
if (!existsSync(path(".gitignore"))) writeFileSync(path(".gitignore"), "*\n");

function publicKeyOf(organisation: string): string {
  const file = path(`${organisation}.key`);
  if (!existsSync(file)) createKeyFile(file, { kind: "client" });
  return toHex(signingKeyFromSeed(loadKeyFile(file).seed).publicKey);
}

console.log(`Four replicas and four web servers are starting in ${values.dir}.`);
const genesis = Object.fromEntries(ORGANISATIONS.map((name) => [name, publicKeyOf(name)]));
const settings = { genesis, port: port + 4, clients: "listed", clientKeys: Object.values(genesis) } as const;
const { clusterPath: cluster, homes } = await createCluster(path("cluster"), settings);
await Promise.all(homes.map((home) => startReplica({ home, app, logger: silentLogger })));

const old = await openDatabase(":memory:");
await saveParcel(old.sql, { id: "P1", contents: "a row of the old database", holder: "acme" });
await load(old.sql, "acme", { cluster, key: path("acme.key") });

for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit());
await Promise.all(
  ORGANISATIONS.map(async (name, index) => {
    const args = [
      cluster,
      path(`${name}.key`),
      path(`${name}.sqlite`),
      String(port + index),
      path(`${name}-documents`),
    ];
    const server = fork(new URL("server.ts", import.meta.url), args, { stdio: ["ignore", "pipe", "inherit", "ipc"] });
    process.on("exit", () => server.kill());
    server.on("exit", (status) => process.exit(status ?? 0));
    await once(server.stdout ?? server, "data");
  }),
);

const url = (index: number): string => `http://127.0.0.1:${port + index}/parcels`;
for (const [index, name] of ORGANISATIONS.entries()) console.log(`${name.padEnd(6)} ${url(index)}`);
console.log(`
Try these commands. acme hands a parcel to birch, cedar fails to take it, and delta reads its own database.
  curl --json '{"to": "birch"}' -H 'idempotency-key: first' ${url(0)}/acme.P1/handovers
  curl --json '{"to": "cedar"}' ${url(2)}/acme.P1/handovers
  curl ${url(3)}/acme.P1/history
Ctrl-C stops everything, and the data stays.`);
