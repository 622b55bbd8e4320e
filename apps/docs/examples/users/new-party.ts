/** Creates a party's key files, and prints the party's part of the genesis. */
import { writeFileSync } from "node:fs";
import { generateIdentity, identityToRecipient } from "age-encryption";
import { createKeyFile, signingKeyFromSeed, toHex } from "narses";

const [party] = process.argv.slice(2);
if (party === undefined) throw new RangeError("usage: new-party.ts PARTY");

function create(role: string): string {
  const { seed } = createKeyFile(`${party}-${role}.key`, { kind: "client" });
  return toHex(signingKeyFromSeed(seed).publicKey);
}

const keys = { manager: create("manager"), login: create("login"), gateway: create("gateway") };
const identity = await generateIdentity();
writeFileSync(`${party}.age`, `${identity}\n`, { mode: 0o600, flag: "wx", flush: true });
const encryptionKey = await identityToRecipient(identity);
console.log(`${JSON.stringify(party)}: ${JSON.stringify({ ...keys, encryptionKey })}`);
