/** Tries the `mayRead` and the `partyOf` of the next rules in a dry run. */
import {
  fromHex,
  rulesAt,
  type Application,
  type ClusterConfig,
  type Digest,
  type SeqNum,
  type StateReader,
} from "@narses/core";
import { membershipOf } from "../reconfiguration/membership.ts";
import { partyIn, type PartyContext } from "./party.ts";
import { limitsReaders, mayReadIn } from "./reader.ts";

/** A dry run asks `mayRead` about this many known keys, because the cluster pauses meanwhile. */
const READERS_TRIED_MAX = 1_000;
const ERROR_LENGTH_MAX = 200;

export interface KnownReaders {
  /** Public keys in hex. The first one applies the plan. */
  readonly keys: readonly string[];
  readonly seq: SeqNum;
  readonly time: number;
  /** The keys that have lately read from this replica. */
  readonly recent?: readonly string[] | undefined;
  /** The configurations before and after the plan. Without them, `mayRead` alone decides. */
  readonly epochs?:
    | { readonly clusterId: Digest; readonly current: ClusterConfig; readonly next: ClusterConfig }
    | undefined;
  /** Runs `partyOf` or `mayRead`, and returns undefined if it had to be ended. */
  readonly within?: (<T>(run: () => T) => { readonly value: T } | undefined) | undefined;
}

export interface LockOut {
  /** The key that applies the plan will not read. With "all", it reads now, and no other known key will read either. */
  readonly lockedOut?: "all" | "applier" | undefined;
  /** What `mayRead` threw for that key. */
  readonly mayReadError?: string | undefined;
}

interface Rules {
  readonly app: Application;
  readonly version: number;
  readonly state: StateReader;
  readonly ordered: boolean;
  readonly cluster: ClusterConfig | undefined;
}

/** This key stands for any stranger. */
const STRANGER = "00".repeat(32);

const ENDLESS = "it does not end";

const isByParty = ({ cluster }: Rules): boolean => cluster?.parameters.admitsByParty === true;

const isLimited = ({ cluster, app, version }: Rules): boolean =>
  cluster !== undefined && limitsReaders(cluster.parameters, app, version);

function contextOf(rules: Rules, { seq, time, epochs }: KnownReaders): PartyContext {
  const { app, version, state, ordered, cluster } = rules;
  const membership = cluster && epochs && isByParty(rules) ? membershipOf(cluster, epochs.clusterId) : undefined;
  return { app: rulesAt(app, version), state, ordered, version, place: { seq, time, membership } };
}

const inTime = <T>({ within }: KnownReaders, run: () => T): T | undefined =>
  within === undefined ? run() : within(run)?.value;

/** Returns whether the key has a party, or why `partyOf` has failed. */
function askParty(rules: Rules, readers: KnownReaders, key: string): boolean | string {
  const verdict = inTime(readers, () => partyIn(contextOf(rules, readers), fromHex(key)));
  if (verdict === undefined) return ENDLESS;
  return verdict.failure?.split("\n", 1)[0]?.slice(0, ERROR_LENGTH_MAX) ?? verdict.party !== undefined;
}

/** Returns the answer of `mayRead`, or its error as text. A replica refuses the key after an error. */
function askReader(rules: Rules, readers: KnownReaders, key: string): boolean | string {
  try {
    return mayReadIn(contextOf(rules, readers), fromHex(key));
  } catch (error) {
    return error instanceof Error ? String(error).slice(0, ERROR_LENGTH_MAX) : "a value that is no Error";
  }
}

/** Returns whether a key that has a party may read, or why `mayRead` has failed. */
const askAmongParties = (rules: Rules, readers: KnownReaders, key: string): boolean | string =>
  !isLimited(rules) || (inTime(readers, () => askReader(rules, readers, key)) ?? ENDLESS);

const ask = (rules: Rules, readers: KnownReaders, key: string): boolean | string =>
  (isByParty(rules) ? askParty : askReader)(rules, readers, key);

/** The keys that have read come before those of the cluster file, because servers are among them. */
function keysToTry({ keys, recent = [] }: KnownReaders): readonly string[] {
  return [...new Set([...keys.slice(0, 1), ...recent, ...keys])].slice(0, READERS_TRIED_MAX);
}

/** Returns why `partyOf` or `mayRead` fails for a stranger or a known key. Correct rules fail for no key. */
export function partyFailure(next: Rules, readers: KnownReaders): string | undefined {
  for (const key of [STRANGER, ...keysToTry(readers)]) {
    const hasParty = askParty(next, readers, key);
    if (typeof hasParty === "string") return `partyOf fails for the key ${key}: ${hasParty}`;
    const mayRead = hasParty && askAmongParties(next, readers, key);
    if (typeof mayRead === "string") return `mayRead fails for the key ${key}: ${mayRead}`;
  }
  return undefined;
}

/** Decides as a replica of the rules' configuration does. */
function reads(rules: Rules, readers: KnownReaders, key: string): boolean {
  const { cluster } = rules;
  if (cluster?.reads === undefined || cluster.replicas.some(({ publicKey }) => publicKey === key)) return true;
  const mustBeListed = cluster.reads === "listed" || cluster.clients === "listed";
  if (mustBeListed && !cluster.clientKeys.includes(key)) return false;
  if (cluster.reads === "listed") return true;
  return ask(rules, readers, key) === true && askAmongParties(rules, readers, key) === true;
}

/** Returns the known keys that read now and will not, if `mayRead` will decide among the keys of the parties. */
export function lostReaders(next: Rules, current: Rules, readers: KnownReaders): readonly string[] {
  if (!isLimited(next)) return [];
  const ofReplicas = new Set(current.cluster?.replicas.map(({ publicKey }) => publicKey));
  return keysToTry(readers).filter(
    (key) => !ofReplicas.has(key) && !reads(next, readers, key) && reads(current, readers, key),
  );
}

export function lockOutBy(next: Rules, current: Rules, readers: KnownReaders): LockOut {
  const admits = (rules: Rules, key: string): boolean => ask(rules, readers, key) === true;
  const [applier = "", ...others] = readers.keys.slice(0, READERS_TRIED_MAX);
  const answer = ask(next, readers, applier);
  if (answer === true) return {};
  const lockedOut = others.some((key) => admits(next, key)) || !admits(current, applier) ? "applier" : "all";
  return { lockedOut, ...(answer !== false && { mayReadError: answer }) };
}
