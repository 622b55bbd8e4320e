/** Tells a founding party who holds power in a new ledger. All parties see the same file, so a fingerprint cannot. */
import type { MemberFile } from "@narses/host";
import { NarsesError, type ClusterConfig } from "narses";
import { readGenesis, type LedgerGenesis } from "../state-machine/genesis.ts";
import { RULES } from "../state-machine/rules.ts";
import { partyOf } from "./grant-options.ts";

type Party = Pick<MemberFile, "name" | "adminKey"> & Partial<Pick<MemberFile, "clientKeys">>;
type Finding = readonly [name: string, value: string];

/** If every party passes this check, each party's name stands for its own key and for no other. */
function requireOwnName({ members }: LedgerGenesis, { name, adminKey }: Party): void {
  const [own, namesake] = members.filter((member) => member.name === name);
  if (own?.publicKey === adminKey && namesake === undefined) return;
  const problem = `the genesis must give the name ${JSON.stringify(name)} to your key ${adminKey}, and to no other key`;
  throw new NarsesError("CONFIG_INVALID", `${problem}. Do not join this cluster file; ask for a new one`, {
    field: "genesis.members",
  });
}

/** A foreign key among a party's keys could open and own accounts under its prefixes, and a manager could take all. */
function requireOwnKeys({ parties, ledger }: LedgerGenesis, party: Party): void {
  if (parties === undefined) return;
  const { keys = [], manager } = parties.find(({ name }) => name === party.name) ?? {};
  const own = partyOf(party, ledger);
  if (keys.toSorted().join() === own.keys.toSorted().join() && manager === own.manager) return;
  const problem = `the grants must list the party ${JSON.stringify(party.name)} with exactly the keys of your member.json`;
  throw new NarsesError("CONFIG_INVALID", `${problem}. Do not join this cluster file; ask for a new one`, {
    field: "genesis.parties",
  });
}

/** @throws NarsesError CONFIG_INVALID if the genesis is invalid, lacks the party's key or gives its name to another. */
export function reviewGenesis(cluster: ClusterConfig, party: Party): readonly Finding[] {
  const genesis = readGenesis(cluster.genesis);
  requireOwnName(genesis, party);
  requireOwnKeys(genesis, party);
  if ((cluster.appVersion ?? 1) > Math.max(2, genesis.ledger)) {
    const problem = `the genesis names rules ${genesis.ledger}, which this appVersion would keep in force for ever`;
    throw new NarsesError("CONFIG_INVALID", `${problem}. Do not join this cluster file; ask for a new one`, {
      field: "genesis.ledger",
    });
  }
  if (genesis.ledger >= 4 && (cluster.appVersion ?? 1) < genesis.ledger) {
    const problem = `the genesis names rules ${genesis.ledger}, which would not be in force with this appVersion`;
    throw new NarsesError("CONFIG_INVALID", `${problem}. Do not join this cluster file; ask for a new one`, {
      field: "appVersion",
    });
  }
  const { members, assets, approvals = 1, accounts = [], parties = [] } = genesis;
  const admins = members.filter(({ roles }) => roles.includes("admin")).map(({ publicKey }) => publicKey);
  const describe = (key: string): string => {
    const name = members.find(({ publicKey }) => publicKey === key)?.name;
    return `${name === undefined ? "the key" : JSON.stringify(name)} ${key}${key === party.adminKey ? " (yours)" : ""}`;
  };
  const warnings: string[] = [];
  if (!admins.includes(party.adminKey)) warnings.push("you are not an admin");
  if (admins.length > cluster.replicas.length)
    warnings.push("there are more admins than replicas, so one party may hold several admin keys");
  if (approvals <= cluster.f)
    warnings.push(`${cluster.f} of the parties may be faulty, and that is enough to approve any admin operation`);
  if (assets.some(({ issuer }) => !admins.includes(issuer))) warnings.push("an issuer is not one of the admins");
  if (accounts.length > 0) warnings.push("the genesis opens accounts, so check their owners and balances");
  if (assets.length === 0) warnings.push("there is no asset yet, so the admins must create one and name its issuer");
  if (genesis.ledger < RULES)
    warnings.push(`the ledger begins with rules ${genesis.ledger}, and the latest are ${RULES}`);
  if (parties.length === 0 && admins.length > 1 && genesis.ledger >= 4)
    warnings.push("there are no grants, so any party can open an account under the name of another; see init --grant");
  return [
    ...admins.map((key): Finding => ["ledger admin", describe(key)]),
    ["approvals", `an admin operation needs ${approvals} of the ${admins.length} admins`],
    ...assets.map(({ code, issuer }): Finding => [`issuer of ${code}`, `${describe(issuer)} can create money alone`]),
    ...parties.map(
      ({ name, prefixes, accountsMax }): Finding => [
        "grant",
        `${JSON.stringify(name)} may open ${accountsMax} accounts under ${prefixes.join(", ") || "no prefix"}`,
      ],
    ),
    ...parties.flatMap(({ name, manager }): readonly Finding[] =>
      manager === undefined ? [] : [["manager", `${manager} adds and removes the keys of ${JSON.stringify(name)}`]],
    ),
    ...warnings.map((text): Finding => ["WARNING", text]),
  ];
}
