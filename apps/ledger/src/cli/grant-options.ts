/** Turns the options `--grant` and `--quota-accounts` into the parties of a ledger. */
import type { MemberFile } from "@narses/host";
import { integerOption, usage, type Command } from "@narses/cli";
import { prefix as prefixSchema, publicKey } from "../state-machine/fields.ts";
import { ACCOUNTS_MAX, ACCOUNTS_PER_PARTY } from "../state-machine/limits.ts";
import { grantsProblem } from "../state-machine/names.ts";
import { ACCOUNT_ID_PATTERN, type Party } from "../state-machine/operations.ts";

export interface GrantFlags {
  readonly grant?: readonly string[] | undefined;
  readonly quotaAccounts?: number | undefined;
}

export const collect = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

export const addGrantOptions = (command: Command): Command =>
  command
    .option(
      "--grant <PARTY=PREFIX>",
      "let only this party have accounts whose ids begin so, such as ACME: or DE??10000001; may be repeated " +
        "(default for a new party: its name with a colon, also in capitals)",
      collect,
    )
    .option(
      "--quota-accounts <N>",
      `the open accounts that each party may have (default: ${ACCOUNTS_PER_PARTY})`,
      integerOption(0, ACCOUNTS_MAX),
    );

/** Under rules 6, the key that `member new --manager` has added to a member's file is that party's manager. */
export function partyOf(
  { name, adminKey, clientKeys = [] }: Pick<MemberFile, "name" | "adminKey"> & Partial<MemberFile>,
  rules: number,
): Party {
  const manager = rules >= 6 ? clientKeys[0] : undefined;
  const keys = [...new Set([adminKey, ...clientKeys])].filter((key) => key !== manager);
  return { name, keys, prefixes: [], accountsMax: ACCOUNTS_PER_PARTY, ...(manager !== undefined && { manager }) };
}

/** Returns the prefixes of a party that gets no others. */
function ownPrefixesOf(name: string): readonly string[] {
  const own = `${name}:`;
  if (ACCOUNT_ID_PATTERN.test(own)) return [own, own.toUpperCase()];
  const party = JSON.stringify(name);
  throw usage(`no account id can begin with the name ${party}; choose a prefix with --grant ${party}=PREFIX`, "grant");
}

/**
 * Adds the grants of the options. Each party in `joining` that gets none owns the ids that begin with its name.
 * @throws CommandError USAGE for an unknown party, an invalid prefix, or prefixes of two parties that look alike.
 */
export function withGrants(
  parties: readonly Party[],
  { grant = [], quotaAccounts }: GrantFlags,
  joining: readonly Pick<Party, "name">[],
): readonly Party[] {
  const names = parties.map(({ name }) => name);
  const grants = grant.map((text) => {
    const at = text.lastIndexOf("=");
    const [name, prefix] = [text.slice(0, Math.max(0, at)), text.slice(at + 1)];
    const what = `--grant ${JSON.stringify(text)}`;
    if (at < 1 || !prefixSchema.safeParse(prefix).success)
      throw usage(
        `${what} must be PARTY=PREFIX, where the prefix is the beginning of an account id, ` +
          "such as acme=ACME: or, for IBANs, acme=DE??10000001",
        "grant",
      );
    if (!names.includes(name))
      throw usage(
        `${what} names none of the parties (${names.join(", ") || "none yet"}); add it with --member FILE`,
        "grant",
      );
    return { name, prefix };
  });
  for (const { name } of joining) {
    if (grants.some((given) => given.name === name)) continue;
    grants.push(...ownPrefixesOf(name).map((prefix) => ({ name, prefix })));
  }
  const granted = parties.map((party) => ({
    ...party,
    prefixes: [
      ...new Set([...party.prefixes, ...grants.flatMap(({ name, prefix }) => (name === party.name ? [prefix] : []))]),
    ],
    accountsMax: quotaAccounts ?? party.accountsMax,
  }));
  const problem = grantsProblem(granted);
  if (problem !== undefined) throw usage(`the grants must not ${problem}`, "grant");
  return granted;
}

/** Returns why these grants need rules 6, if they do. */
export function needOfSixthRules(parties: readonly Party[]): string | undefined {
  if (parties.some(({ manager }) => manager !== undefined)) return "a manager";
  return grantsProblem(parties, 5) === undefined
    ? undefined
    : "a grant of IBANs that look like those of another country";
}

/** @throws CommandError USAGE for an unknown party or an invalid key. */
export function withManagers(parties: readonly Party[], texts: readonly string[] = []): readonly Party[] {
  const managers = new Map<string, string>();
  for (const text of texts) {
    const [name, key] = [text.slice(0, -65), text.slice(-64)];
    if (text.at(-65) !== "=" || !publicKey.safeParse(key).success || !parties.some((party) => party.name === name)) {
      const names = parties.map((party) => party.name).join(", ") || "none yet";
      throw usage(`--manager ${JSON.stringify(text)} must be PARTY=PUBLIC_KEY; the parties are ${names}`, "manager");
    }
    managers.set(name, key);
  }
  return parties.map((party) => (managers.has(party.name) ? { ...party, manager: managers.get(party.name) } : party));
}
