/** The options `--grant`, `--right` and `--lifetimes`, which `init` and `grants plan` share. */
import { AppRejection } from "@narses/core";
import type { MemberFile } from "@narses/host";
import { usage, type Command } from "@narses/cli";
import { parseParties, type GrantTerms, type Party } from "../machine/grants.ts";

export interface GrantFlags {
  readonly grant?: readonly string[];
  readonly right?: readonly string[];
  readonly lifetimes?: readonly string[];
}

export const repeated = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

export function addGrantOptions(command: Command, { rights, hasPaths, hasLifetimes }: GrantTerms): Command {
  const place = hasPaths === true ? "PATH" : "PREFIX";
  const names = Object.keys(rights).join(", ");
  command
    .option(`--grant <PARTY=${place}>`, `let the keys of a party write under ${place}; may be repeated`, repeated)
    .option("--right <PARTY=RIGHT>", `give a party a right (${names}); may be repeated`, repeated);
  const text = "let no lease lock its keys under the shared PREFIX, as Kubernetes needs; may be repeated";
  return hasLifetimes === true ? command.option("--lifetimes <PREFIX>", text, repeated) : command;
}

/** Runs a check of the state machine, and reports its refusal as wrong usage. */
export function checked<Value>(source: string, parse: () => Value): Value {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof AppRejection || error instanceof SyntaxError)) throw error;
    throw usage(`${source}: ${error.message}`, "grant");
  }
}

/** Splits PARTY=VALUE. Both parts may contain "=", so the name must match exactly one party. */
function split(text: string, flag: string, names: readonly string[]): { name: string; value: string } {
  const [name, ...others] = names.filter((own) => text.startsWith(`${own}=`));
  if (name === undefined || others.length > 0) {
    const advice = names.length === 0 ? "name the parties with --member" : `the parties are ${names.join(", ")}`;
    throw usage(`--${flag} ${text}: it must begin with the name of one party and "="; ${advice}`, flag);
  }
  const value = text.slice(name.length + 1);
  // An unset shell variable must not grant all keys.
  if (value === "") throw usage(`--${flag} ${text}: put a value after "="`, flag);
  return { name, value };
}

/** Adds members and the flags' grants to the parties. A member with a known name replaces that party's keys. */
export function extendParties(
  before: readonly Party[],
  members: readonly MemberFile[],
  { grant = [], right = [], lifetimes = [] }: GrantFlags,
  terms: GrantTerms,
): readonly Party[] {
  if (new Set(members.map(({ name }) => name)).size < members.length)
    throw usage("two members have the same name; each needs its own", "member");
  const parties = new Map(before.map((party) => [party.name, party]));
  for (const { name, adminKey, clientKeys } of members)
    parties.set(name, { name, prefixes: [], rights: [], ...parties.get(name), keys: [adminKey, ...clientKeys] });
  const add = (text: string, flag: string, field: "prefixes" | "rights"): void => {
    const { name, value } = split(text, flag, [...parties.keys()]);
    const party = parties.get(name) as Party;
    parties.set(name, { ...party, [field]: [...new Set([...party[field], value])] });
  };
  for (const text of grant) add(text, "grant", "prefixes");
  for (const text of right) add(text, "right", "rights");
  for (const prefix of lifetimes) {
    const writers = [...parties.values()].filter(({ prefixes }) => prefixes.some((own) => prefix.startsWith(own)));
    if (prefix === "" || writers.length === 0)
      throw usage(`--lifetimes ${prefix}: name a prefix within one that --grant gives to a party`, "lifetimes");
    for (const party of writers)
      parties.set(party.name, { ...party, lifetimes: [...new Set([...(party.lifetimes ?? []), prefix])] });
  }
  return checked("the grants", () => parseParties([...parties.values()], terms));
}
