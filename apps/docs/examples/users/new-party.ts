/** Creates a party's three key files, and prints the party's part of the genesis. */
import { createKeyFile, signingKeyFromSeed, toHex } from "narses";

const [party] = process.argv.slice(2);
if (party === undefined) throw new RangeError("usage: new-party.ts PARTY");

function create(role: string): string {
  const { seed } = createKeyFile(`${party}-${role}.key`, { kind: "client" });
  return toHex(signingKeyFromSeed(seed).publicKey);
}

const keys = { manager: create("manager"), login: create("login"), gateway: create("gateway") };
console.log(`${JSON.stringify(party)}: ${JSON.stringify(keys)}`);
