/** Decides which party an account id belongs to, also if it only looks like one of that party's. */
import { behavioursOf } from "./behaviours.ts";
import { IBAN_PREFIXES_MAX } from "./limits.ts";
import type { Party } from "./operations.ts";
import type { Account, Grant } from "./records.ts";
import { RULES } from "./rules.ts";

const LOOK_ALIKES: Readonly<Record<string, string>> = { o: "0", i: "1", l: "1", s: "5", b: "8" };

/** Gives the same text for names that differ only in case, in their punctuation marks or in characters like O and 0. */
export const foldName = (text: string): string =>
  text.toLowerCase().replace(/[oilsb._@-]/g, (character) => LOOK_ALIKES[character] ?? ":");

export const grantOf = (party: Party): Grant => ({ ...party, folded: party.prefixes.map(foldName) });

export const isIbanPrefix = (prefix: string): boolean => prefix[2] === "?";

/** Returns whether some id begins with both texts. A question mark stands for any character. */
function overlap(one: string, other: string): boolean {
  for (let i = 0; i < one.length && i < other.length; i++) {
    if (one[i] !== other[i] && one[i] !== "?" && other[i] !== "?") return false;
  }
  return true;
}

const liesUnder = (id: string, prefix: string): boolean => id.length >= prefix.length && overlap(id, prefix);

/** The exact prefix comes first, because the IBANs of two countries may look alike under rules 6. */
export function holderOfName(grants: readonly Grant[], id: string): Grant | undefined {
  const exact = grants.find((grant) => mayOpen(grant, id));
  if (exact !== undefined) return exact;
  const name = foldName(id);
  return grants.find(({ folded }) => folded.some((prefix) => liesUnder(name, prefix)));
}

export const partyOfKey = <P extends Party>(parties: readonly P[], key: string): P | undefined =>
  parties.find(({ keys }) => keys.includes(key));

export const mayOpen = (party: Party | undefined, id: string): boolean =>
  party?.prefixes.some((prefix) => liesUnder(id, prefix)) === true;

/**
 * Returns the party under whose prefix the account lies, if another key owns it. Only older grants can lead to that.
 * `partyOf` is asked only if that party has a manager, whose added and removed keys the grants do not list.
 */
export function claimantOf(
  grants: readonly Grant[],
  account: Pick<Account, "id" | "owner" | "kind">,
  partyOf: (key: string) => string | undefined,
): Grant | undefined {
  if (grants.length === 0 || account.kind === "issuance") return undefined;
  const holder = holderOfName(grants, account.id);
  if (holder === undefined || holder.keys.includes(account.owner)) return undefined;
  return holder.manager !== undefined && partyOf(account.owner) === holder.name ? undefined : holder;
}

const firstRepeated = (texts: readonly string[]): string | undefined =>
  texts.find((text, i) => texts.indexOf(text) < i);

const clash = (one: string, other: string): string =>
  `give ${one} and ${other} to different parties, although their ids could look alike`;

/** Returns why the parties cannot have these grants together, or undefined if they can. */
export function grantsProblem(parties: readonly Party[], version: number = RULES): string | undefined {
  const name = firstRepeated(parties.map((party) => party.name));
  if (name !== undefined) return `name the party ${JSON.stringify(name)} twice`;
  const key = firstRepeated(
    parties.flatMap(({ keys, manager }) => (manager === undefined ? keys : [...keys, manager])),
  );
  if (key !== undefined) return `list the key ${key} twice`;
  // After sorting, a prefix stands directly before those that begin with it.
  const sorted = parties
    .flatMap((party) => party.prefixes.map((prefix) => ({ party: party.name, prefix, folded: foldName(prefix) })))
    .sort((a, b) => Number(a.folded > b.folded) - Number(a.folded < b.folded));
  // Check digits keep an IBAN from passing for one of another country, so rules 6 let LT and IT stand side by side.
  const knowsCountries = behavioursOf({ version }).knowsIbanCountries;
  const isForeign = (iban: string, other: string): boolean =>
    knowsCountries && isIbanPrefix(other) && iban.slice(0, 2) !== other.slice(0, 2);
  const plain = knowsCountries ? sorted.filter(({ prefix }) => !isIbanPrefix(prefix)) : sorted;
  let [shortest] = plain;
  for (const next of plain) {
    if (shortest === undefined || !next.folded.startsWith(shortest.folded)) shortest = next;
    else if (next.party !== shortest.party) return clash(next.prefix, shortest.prefix);
  }
  const ibans = sorted.filter(({ prefix }) => isIbanPrefix(prefix));
  if (ibans.length > IBAN_PREFIXES_MAX) return `have more than ${IBAN_PREFIXES_MAX} prefixes of IBANs`;
  for (const iban of ibans) {
    const other = sorted.find(
      ({ party, prefix, folded }) =>
        party !== iban.party && overlap(folded, iban.folded) && !isForeign(iban.prefix, prefix),
    );
    if (other !== undefined) return clash(iban.prefix, other.prefix);
  }
  return undefined;
}
