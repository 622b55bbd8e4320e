/** Tells a founding party who holds power in a new ledger. All parties see the same file, so a fingerprint cannot. */
import { NarsesError, type ClusterConfig, type MemberFile } from "narses";
import { readGenesis, type LedgerGenesis } from "../state-machine/genesis.ts";

type Party = Pick<MemberFile, "name" | "adminKey">;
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

/** @throws NarsesError CONFIG_INVALID if the genesis is invalid, lacks the party's key or gives its name to another. */
export function reviewGenesis(cluster: ClusterConfig, party: Party): readonly Finding[] {
  const genesis = readGenesis(cluster.genesis);
  requireOwnName(genesis, party);
  if (genesis.ledger < 3 && (cluster.appVersion ?? 1) >= 3) {
    const problem = `the genesis names rules ${genesis.ledger}, which this appVersion would keep in force for ever`;
    throw new NarsesError("CONFIG_INVALID", `${problem}. Do not join this cluster file; ask for a new one`, {
      field: "genesis.ledger",
    });
  }
  const { members, assets, approvals = 1, accounts = [] } = genesis;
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
  return [
    ...admins.map((key): Finding => ["ledger admin", describe(key)]),
    ["approvals", `an admin operation needs ${approvals} of the ${admins.length} admins`],
    ...assets.map(({ code, issuer }): Finding => [`issuer of ${code}`, `${describe(issuer)} can create money alone`]),
    ...warnings.map((text): Finding => ["WARNING", text]),
  ];
}
