/** Checks a founder's own entry in the grants. Each founder does so, and thereby all entries are checked. */
import { isDeepStrictEqual } from "node:util";
import { NarsesError, type ClusterConfig } from "@narses/core";
import type { MemberFile } from "@narses/host";
import { behavioursOf } from "../machine/behaviours.ts";
import { foundersIn, lifetimesOf, type GrantTerms } from "../machine/grants.ts";
import { checked } from "./grant-options.ts";

type Founder = Pick<MemberFile, "name" | "adminKey"> & Partial<Pick<MemberFile, "clientKeys">>;

function refusal(problem: string): NarsesError {
  const advice = "do not join, and ask for a cluster file that `init` has made from your member.json";
  return new NarsesError("CONFIG_INVALID", `${problem}; ${advice}`, { field: "genesis" });
}

/** Returns the findings for the review. @throws NarsesError CONFIG_INVALID if the party must not join. */
export function reviewGrants(
  { genesis, appVersion = 1 }: ClusterConfig,
  { name, adminKey, clientKeys = [] }: Founder,
  terms: GrantTerms,
): [name: string, value: string][] {
  const parties = checked("the genesis", () => foundersIn(genesis, terms));
  if (parties.length === 0) throw refusal("the cluster file has no grants, so any one party could change all data");
  const does = behavioursOf({ version: appVersion });
  const areEnforced = lifetimesOf(parties).length > 0 ? does.knowsLifetimes : does.knowsGrants;
  if (!areEnforced) throw refusal("the cluster file has grants, but names rules that ignore them");
  const own = parties.find((party) => party.name === name);
  if (own === undefined || !isDeepStrictEqual(own.keys.toSorted(), [adminKey, ...clientKeys].sort()))
    throw refusal(`the grants do not list exactly your keys for ${name}`);
  return [["your grants", own.prefixes.map((prefix) => JSON.stringify(prefix)).join(", ") || "none"]];
}
