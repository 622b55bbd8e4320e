/** Creates a key for a login server or a gateway, and prints the operation with which the manager installs it. */
import { clusterIdOf, createKeyFile, loadCluster, signingKeyFromSeed, toHex } from "narses";
import { consentText, founders, type Op } from "./messages.ts";

const [party = "", role, file] = process.argv.slice(2);
if ((role !== "login" && role !== "gateway") || file === undefined)
  throw new RangeError("usage: new-key.ts PARTY login|gateway FILE");

const cluster = await loadCluster(`${party}/cluster.json`);
const sponsor = founders.parse(cluster.genesis)[party]?.manager;
if (sponsor === undefined) throw new RangeError(`the genesis has no party ${party}`);

const key = signingKeyFromSeed(createKeyFile(file, { kind: "client" }).seed);
const until = Date.now() + 3_600_000; // There is an hour to fetch the manager's key.
const signature = toHex(
  key.sign(consentText({ clusterId: clusterIdOf(cluster), party, sponsor, purpose: role, until })),
);
const operation: Op = { type: "replace", role, consent: { key: toHex(key.publicKey), until, signature } };
console.log(JSON.stringify(operation));
