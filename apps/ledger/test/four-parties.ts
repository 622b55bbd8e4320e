/** A ledger on a bench that the parties a, b, c and d have founded. Each also holds a replica's key. */
import type { AppMembership } from "narses";
import type { Ledger } from "../src/state-machine/machine.ts";
import { RULES } from "../src/state-machine/rules.ts";
import { applied, LedgerOnABench, publicKeyOf } from "./bench-ledger.ts";

export const PARTIES = ["a", "b", "c", "d"];
export const DAY_MS = 86_400_000;

export const membershipOf = (parties: readonly string[]): AppMembership => ({
  n: 4,
  f: 1,
  approvers: { keys: parties.map((party) => publicKeyOf(`replica ${party}`)), needed: 3 },
});

/** Party a issues EUR, and each party has an account of its name with 100 EUR. */
export function found(rules: number = RULES, approvals = 2, machine?: Ledger): LedgerOnABench {
  const genesis = {
    ledger: rules,
    approvals,
    members: PARTIES.map((name) => ({ publicKey: publicKeyOf(name), name, roles: ["admin", "member"] })),
    assets: [{ code: "EUR", decimals: 2, issuer: publicKeyOf("a") }],
    accounts: PARTIES.map((id) => ({ id, owner: publicKeyOf(id), opening: [{ asset: "EUR", amount: "100" }] })),
  };
  const ledger = new LedgerOnABench(genesis, machine);
  ledger.membership = membershipOf(PARTIES);
  return ledger;
}

export const approve = (operation: object): object => ({ type: "approve", operation });
export const withdraw = (operation: object): object => ({ type: "approval.withdraw", operation });
export const need = (needed: number): object => ({ type: "approvals.set", needed });
export const overdraft = (limit: string, id = "d"): object => ({ type: "account.overdraft", id, asset: "EUR", limit });
export const freeze = (id: string, frozen: boolean): object => ({ type: "account.freeze", id, frozen });
export const owner = (id: string, who: string): object => ({ type: "account.owner", id, owner: publicKeyOf(who) });
export const issuer = (who: string): object => ({ type: "asset.issuer", code: "EUR", issuer: publicKeyOf(who) });
export const member = (who: string, ...roles: readonly string[]): object => ({
  type: "member.set",
  publicKey: publicKeyOf(who),
  roles,
});
export const admins = (needed: number, ...names: readonly string[]): object => ({
  type: "admins.set",
  admins: names.map((name) => ({ publicKey: publicKeyOf(name) })),
  needed,
});

/** Lets each key approve in turn, and returns whether the operation is in force after the last. */
export function passes(ledger: LedgerOnABench, operation: object, ...keys: readonly string[]): boolean {
  const results = keys.map((key) => applied(ledger.apply(key, approve(operation))));
  return results.at(-1)?.["result"] !== undefined;
}
