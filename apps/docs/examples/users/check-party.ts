/** Checks that the genesis gives a party exactly its own keys. They are too long to compare by eye. */
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { loadCluster } from "narses";

const [party, file] = process.argv.slice(2);
if (party === undefined || file === undefined) throw new RangeError("usage: check-party.ts PARTY CLUSTER_FILE");

const own = JSON.parse(`{${readFileSync(`${party}.party`, "utf8")}}`) as Record<string, unknown>;
const founders = (await loadCluster(file)).genesis as Record<string, unknown>;
if (own[party] === undefined || !isDeepStrictEqual(founders[party], own[party]))
  throw new RangeError(`${file} does not have the keys of ${party}.party, so do not join; ask for a corrected file`);
console.log(`The genesis has the keys of ${party}. Its parties are ${JSON.stringify(Object.keys(founders))}.`);
