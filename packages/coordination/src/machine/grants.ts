/** The grants say which keys belong to each party, and what they may do. Blocks store the texts of these refusals. */
import { AppRejection, type AppReader, type AppStore } from "@narses/core";

/** The longest prefix of a grant. A stored name keeps more than this of its key, so a check needs only the name. */
const PREFIX_BYTES_MAX = 192;
/** The most prefixes of all parties together. Grants with more are refused. */
const PREFIXES_MAX = 256;
/** The most characters of all grants as JSON. Every operation reads them, so larger ones are refused. */
const GRANTS_LENGTH_MAX = 32_768;

const PARTIES_KEY = "grants/parties";
/** The classes of Unicode change with Node's version, so this pattern uses none. A key is longer than any name. */
const NAME = /^[ -~\u00a0-\u{10ffff}]{1,60}$/u;
const PUBLIC_KEY = /^[0-9a-f]{64}$/;

export interface Party {
  readonly name: string;
  /** The public keys of its admin and its gateways, in hex. */
  readonly keys: readonly string[];
  readonly prefixes: readonly string[];
  readonly rights: readonly string[];
  /** Under these prefixes, the lease of any party is only a lifetime, and does not lock its keys. */
  readonly lifetimes?: readonly string[];
}

/** What a service lets its founders grant. */
export interface GrantTerms {
  /** The name of each right, and what its holder can do. */
  readonly rights: Readonly<Record<string, string>>;
  /** Returns the prefix that a new party owns unless somebody writes a grant for it. */
  ownPrefixOf(party: string): string;
  /** The right without which the service cannot run for long. The first grants always give it to a party. */
  readonly neededRight?: string;
  /** Prefixes are paths, so that /a covers /a/b but not /ab. */
  readonly hasPaths?: boolean;
  /** The grants may name prefixes whose leases are only lifetimes, from version 3 of the rules on. */
  readonly hasLifetimes?: boolean;
  /** What every party can do despite the grants, besides what holds for all services. */
  readonly remaining?: string;
  /** The repair that a proposal may carry, which lets operators back in after they have locked themselves out. */
  readonly repair?: {
    /** Matches the valid values. It must bound their length. */
    readonly pattern: RegExp;
    /** Tells the parties what they approve. */
    describe(value: string): string;
  };
}

export interface Grants {
  /** Counts the changes. A proposal has the next number, so its approvals count for one decision. */
  readonly number: number;
  readonly quotaBytes: number;
  /** Without parties, every key that the cluster admits may do everything. */
  readonly parties: readonly Party[];
  /** The repair that runs once, when this change takes effect. */
  readonly repair?: string;
}

export const partiesIn = (store: AppReader): readonly Party[] => (store.get(PARTIES_KEY) ?? []) as readonly Party[];
export const lifetimesOf = (parties: readonly Party[]): readonly string[] => [
  ...new Set(parties.flatMap(({ lifetimes = [] }) => lifetimes)),
];
export const saveParties = (store: AppStore, parties: readonly Party[]): void => store.put(PARTIES_KEY, parties);

export function demand(holds: boolean, problem: string): asserts holds {
  if (!holds) throw new AppRejection("GRANTS_INVALID", problem);
}

function fieldsOf(value: unknown, what: string, names: readonly string[]): Readonly<Record<string, unknown>> {
  const isKnown = typeof value === "object" && value !== null && Object.keys(value).every((own) => names.includes(own));
  demand(isKnown, `${what} must be an object with only the fields ${names.join(", ")}`);
  return value as Readonly<Record<string, unknown>>;
}

function textsOf(value: unknown, fits: (text: string) => boolean, problem: string): readonly string[] {
  demand(Array.isArray(value) && value.every((text) => typeof text === "string" && fits(text)), problem);
  return value as readonly string[];
}

const isPath = (path: string): boolean => path === "/" || (path.startsWith("/") && !/\/(?:\/|$)/.test(path));
const isUnique = (texts: readonly string[]): boolean => new Set(texts).size === texts.length;

function parseParty(value: unknown, terms: GrantTerms): Party {
  const fields = ["name", "keys", "prefixes", "rights", ...(terms.hasLifetimes === true ? ["lifetimes"] : [])];
  const { name, keys, prefixes, rights, lifetimes } = fieldsOf(value, "a party", fields);
  demand(typeof name === "string" && NAME.test(name), "the name of a party must have 1 to 60 visible characters");
  const known = Object.keys(terms.rights);
  const form = terms.hasPaths === true ? "paths such as /a/b, without a final slash and" : "texts";
  const isPrefix = (prefix: string): boolean =>
    Buffer.byteLength(prefix) <= PREFIX_BYTES_MAX && (terms.hasPaths !== true || isPath(prefix));
  return {
    name,
    keys: textsOf(keys, (key) => PUBLIC_KEY.test(key), `each key of ${name} must have 64 lower-case hex digits`),
    prefixes: textsOf(
      prefixes,
      isPrefix,
      `the prefixes of ${name} must be ${form} of at most ${PREFIX_BYTES_MAX} bytes`,
    ),
    rights: textsOf(rights, (own) => known.includes(own), `the rights of ${name} must be among: ${known.join(", ")}`),
    ...(lifetimes !== undefined && {
      lifetimes: textsOf(lifetimes, isPrefix, `the lifetimes of ${name} must have the form of prefixes`),
    }),
  };
}

/** @throws AppRejection GRANTS_INVALID, which says what is wrong. */
export function parseParties(value: unknown, terms: GrantTerms): readonly Party[] {
  demand(Array.isArray(value), "the parties must be a list");
  const parties = value.map((party) => parseParty(party, terms));
  demand(JSON.stringify(parties).length <= GRANTS_LENGTH_MAX, `the grants exceed ${GRANTS_LENGTH_MAX} characters`);
  demand(
    parties.flatMap(({ prefixes }) => prefixes).length + lifetimesOf(parties).length <= PREFIXES_MAX,
    `the grants exceed ${PREFIXES_MAX} prefixes`,
  );
  demand(isUnique(parties.map(({ name }) => name)), "two parties have the same name");
  demand(isUnique(parties.flatMap(({ keys }) => keys)), "a key is listed twice, but it can belong to only one party");
  return parties;
}

/** The fields of the result have a fixed order. @throws AppRejection GRANTS_INVALID. */
export function parseGrants(value: unknown, terms: GrantTerms): Grants {
  const { number, quotaBytes, parties, repair } = fieldsOf(value, "a proposal", [
    "number",
    "quotaBytes",
    "parties",
    "repair",
  ]);
  const isPositive = (count: unknown): count is number => Number.isSafeInteger(count) && (count as number) > 0;
  demand(isPositive(number) && isPositive(quotaBytes), "number and quotaBytes must be positive integers");
  const grants = { number, quotaBytes, parties: parseParties(parties, terms) };
  if (repair === undefined) return grants;
  demand(
    typeof repair === "string" && terms.repair?.pattern.test(repair) === true,
    "the repair has the wrong form; see `grants plan --help`",
  );
  return { ...grants, repair };
}

/** Returns the parties that a genesis value names. @throws AppRejection GRANTS_INVALID. */
export const foundersIn = (genesis: unknown, terms: GrantTerms): readonly Party[] =>
  parseParties((genesis as { readonly parties?: unknown } | null | undefined)?.parties ?? [], terms);
