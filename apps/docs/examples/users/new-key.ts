/** Creates a key for a server, a manager or a bot, and prints the operation with which the manager installs it. */
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { clusterIdOf, createKeyFile, loadCluster, signingKeyFromSeed } from "narses";
import { signConsent, type PartyKeys, type RegisterOperation } from "narses/register";

const { values, positionals } = parseArgs({ allowPositionals: true, options: { manager: { type: "string" } } });
const [party = "", role, file] = positionals;
if ((role !== "login" && role !== "gateway" && role !== "manager" && role !== "bot") || file === undefined)
  throw new RangeError("usage: new-key.ts PARTY login|gateway|manager|bot FILE [--manager PUBLIC_KEY]");

const cluster = await loadCluster(`${party}/cluster.json`);
const sponsor = values.manager ?? (cluster.genesis as Record<string, PartyKeys>)[party]?.manager;
if (sponsor === undefined) throw new RangeError(`the genesis has no party ${party}, so pass --manager`);

const key = signingKeyFromSeed(createKeyFile(file, { kind: "client" }).seed);
const until = Date.now() + 50 * 60_000; // The register allows an hour, and this machine's clock may be ahead.
const consent = await signConsent(key, { clusterId: clusterIdOf(cluster), party, sponsor, purpose: role, until });
const operation: RegisterOperation =
  role === "bot"
    ? { type: "addWorker", name: basename(file, ".key"), role, consent }
    : { type: "replaceKey", role, consent };
console.log(JSON.stringify(operation));
