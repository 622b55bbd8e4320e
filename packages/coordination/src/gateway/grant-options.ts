/** The options that give parties their prefixes and rights, which `init` and `grants plan` share. */
import { AppRejection } from "@narses/core";
import type { MemberFile } from "@narses/host";
import { usage, type Command } from "@narses/cli";
import { parseParties, type GrantTerms, type Party } from "../machine/grants.ts";

export interface GrantFlags {
  readonly grant?: readonly string[];
  readonly grantEverything?: readonly string[];
  readonly right?: readonly string[];
  readonly lifetimes?: readonly string[];
}

export const repeated = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

export function addGrantOptions(command: Command, terms: GrantTerms): Command {
  const { rights, neededRight, hasPaths, hasLifetimes } = terms;
  const place = hasPaths === true ? "PATH" : "PREFIX";
  const names = Object.keys(rights).join(", ");
  const own = `default for a new party: ${terms.ownPrefixOf("PARTY")}`;
  const holder = neededRight === undefined ? "" : ` (default: the first founder has ${neededRight})`;
  command
    .option(`--grant <PARTY=${place}>`, `let a party write under ${place}; may be repeated (${own})`, repeated)
    .option("--grant-everything <PARTY>", "let a party change and delete everybody's data; may be repeated", repeated)
    .option("--right <PARTY=RIGHT>", `give a party a right (${names}); may be repeated${holder}`, repeated);
  const text = "let no lease lock its keys under the shared PREFIX, as Kubernetes needs; may be repeated";
  return hasLifetimes === true ? command.option("--lifetimes <PREFIX>", text, repeated) : command;
}

/** Runs a check of the state machine, and reports its refusal as wrong usage. */
export function checked<Value>(source: string, parse: () => Value): Value {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof AppRejection)) throw error;
    throw usage(`${source}: ${error.message}`, "grant");
  }
}

const partiesText = (names: readonly string[]): string =>
  names.length === 0 ? "name the parties with --member" : `the parties are ${names.join(", ")}`;

/** Splits PARTY=VALUE. Both parts may contain "=", so the name must match exactly one party. */
function split(text: string, flag: string, names: readonly string[]): { name: string; value: string } {
  const [name, ...others] = names.filter((own) => text.startsWith(`${own}=`));
  if (name === undefined || others.length > 0)
    throw usage(`--${flag} ${text}: it must begin with the name of one party and "="; ${partiesText(names)}`, flag);
  const value = text.slice(name.length + 1);
  // An unset shell variable must not grant all keys.
  if (value === "") throw usage(`--${flag} ${text}: put a value after "="`, flag);
  return { name, value };
}

/** A party chooses its own name, so the name alone must not let it write where another party does. */
function ownPrefixAmong(parties: Iterable<Party>, name: string, terms: GrantTerms): string {
  const own = terms.ownPrefixOf(name);
  const startOf = (prefix: string): string => (terms.hasPaths === true && prefix !== "/" ? `${prefix}/` : prefix);
  const overlaps = (other: string): boolean =>
    startOf(own).startsWith(startOf(other)) || startOf(other).startsWith(startOf(own));
  for (const other of parties) {
    if (!other.prefixes.some(overlaps)) continue;
    const problem = `${name} would own ${JSON.stringify(own)}, but ${other.name} can write there too`;
    throw usage(`${problem}; say with --grant where ${name} may write`, "grant");
  }
  return own;
}

/**
 * Adds members and the flags' grants to the parties. A member with a known name replaces that party's keys. A new party
 * for which no flag names a prefix gets its own.
 */
export function extendParties(
  before: readonly Party[],
  members: readonly MemberFile[],
  { grant = [], grantEverything = [], right = [], lifetimes = [] }: GrantFlags,
  terms: GrantTerms,
): readonly Party[] {
  if (new Set(members.map(({ name }) => name)).size < members.length)
    throw usage("two members have the same name; each needs its own", "member");
  const parties = new Map(before.map((party) => [party.name, party]));
  const joining = members.filter(({ name }) => !parties.has(name));
  for (const { name, adminKey, clientKeys } of members)
    parties.set(name, { name, prefixes: [], rights: [], ...parties.get(name), keys: [adminKey, ...clientKeys] });
  const names = [...parties.keys()];
  const add = (field: "prefixes" | "rights", { name, value }: { name: string; value: string }): void => {
    const party = parties.get(name) as Party;
    parties.set(name, { ...party, [field]: [...new Set([...party[field], value])] });
  };

  for (const text of grant) add("prefixes", split(text, "grant", names));
  for (const name of grantEverything) {
    if (!parties.has(name))
      throw usage(`--grant-everything ${name}: no party has this name; ${partiesText(names)}`, "grant-everything");
    add("prefixes", { name, value: terms.hasPaths === true ? "/" : "" });
  }
  for (const { name } of joining)
    if (parties.get(name)?.prefixes.length === 0)
      add("prefixes", { name, value: ownPrefixAmong(parties.values(), name, terms) });

  for (const text of right) add("rights", split(text, "right", names));
  const { neededRight } = terms;
  const founder = before.length === 0 ? names[0] : undefined;
  if (neededRight !== undefined && founder !== undefined) {
    const hasHolder = parties.values().some(({ rights }) => rights.includes(neededRight));
    if (!hasHolder) add("rights", { name: founder, value: neededRight });
  }

  for (const prefix of lifetimes) {
    const writers = [...parties.values()].filter(({ prefixes }) => prefixes.some((own) => prefix.startsWith(own)));
    if (prefix === "" || writers.length === 0)
      throw usage(`--lifetimes ${prefix}: name a prefix within one that --grant gives to a party`, "lifetimes");
    for (const party of writers)
      parties.set(party.name, { ...party, lifetimes: [...new Set([...(party.lifetimes ?? []), prefix])] });
  }
  return checked("the grants", () => parseParties([...parties.values()], terms));
}
