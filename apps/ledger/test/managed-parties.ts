/** A ledger with rules 6 on a bench. Each of the parties a to d has a manager, and an account with 100 EUR. */
import { toHex } from "narses/client";
import { consentText } from "../src/state-machine/managers.ts";
import { LedgerOnABench, publicKeyOf, signingKeyOf } from "./bench-ledger.ts";
import { membershipOf, PARTIES } from "./four-parties.ts";

export const grantOf = (name: string, manager: string | undefined, ...keys: readonly string[]) => ({
  name,
  keys: [name, ...keys].map(publicKeyOf),
  prefixes: [`${name}:`],
  accountsMax: 9,
  ...(manager !== undefined && { manager: publicKeyOf(manager) }),
});

/** Returns the operation that gives these grants to their parties, and leaves the others as they were founded. */
export const grants = (...changed: readonly ReturnType<typeof grantOf>[]) => ({
  type: "grants.set",
  parties: PARTIES.map((name) => changed.find((grant) => grant.name === name) ?? grantOf(name, `manager ${name}`)),
});

export function consentOf(who: string, party: string, manager = `manager ${party}`, clusterId = "") {
  const text = consentText(clusterId, { party, manager: publicKeyOf(manager) });
  return { publicKey: publicKeyOf(who), signature: toHex(signingKeyOf(who).sign(text)) };
}

/** Under rules 5, the parties have no managers. */
export const genesisOf = (rules: number) => ({
  ledger: rules,
  strict: true,
  approvals: 2,
  members: PARTIES.map((name) => ({ publicKey: publicKeyOf(name), name, roles: ["admin", "member"] })),
  parties: PARTIES.map((name) => grantOf(name, rules >= 6 ? `manager ${name}` : undefined)),
  assets: [{ code: "EUR", decimals: 2, issuer: publicKeyOf("a") }],
  accounts: PARTIES.map((name) => ({
    id: `${name}:1`,
    owner: publicKeyOf(name),
    opening: [{ asset: "EUR", amount: "100" }],
  })),
});

export function foundManaged(rules = 6): LedgerOnABench {
  const ledger = new LedgerOnABench(genesisOf(rules));
  ledger.membership = membershipOf(PARTIES);
  return ledger;
}
