/** Tries the `mayRead` or the `partyOf` of the next rules in a dry run. */
import { atOnce, fromHex, rulesAt, type Application, type SeqNum, type StateReader } from "@narses/core";
import { endLease, leaseReader } from "../state/app-store.ts";
import { partyIn, type PartyVerdict } from "./party.ts";

/** A dry run asks `mayRead` about this many known keys, because the cluster pauses meanwhile. */
const READERS_TRIED_MAX = 1_000;
const ERROR_LENGTH_MAX = 200;

export interface KnownReaders {
  /** Public keys in hex. The first one applies the plan. */
  readonly keys: readonly string[];
  readonly seq: SeqNum;
  readonly time: number;
  /** True if `partyOf` will decide, and if it does now. */
  readonly byParty?: { readonly next: boolean; readonly current: boolean } | undefined;
  /** Runs `partyOf`, and returns undefined if it had to be ended. */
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
  readonly byParty: boolean;
}

/** This key stands for any stranger. */
const STRANGER = "00".repeat(32);

/** Returns whether the key has a party, or why `partyOf` has failed. */
function askParty({ app, version, state, ordered }: Rules, readers: KnownReaders, key: string): boolean | string {
  const run = (): PartyVerdict =>
    partyIn({ app: rulesAt(app, version), state, ordered, version, place: readers }, fromHex(key));
  const verdict = readers.within === undefined ? run() : readers.within(run)?.value;
  if (verdict === undefined) return "it does not end";
  return verdict.failure?.split("\n", 1)[0]?.slice(0, ERROR_LENGTH_MAX) ?? verdict.party !== undefined;
}

/** Returns why `partyOf` fails for a stranger or a known key, if it does. A correct one fails for no key. */
export function partyFailure(next: Rules, readers: KnownReaders): string | undefined {
  for (const key of [STRANGER, ...readers.keys.slice(0, READERS_TRIED_MAX)]) {
    const answer = askParty(next, readers, key);
    if (typeof answer === "string") return `partyOf fails for the key ${key}: ${answer}`;
  }
  return undefined;
}

/** Returns the answer of `mayRead`, or its error as text. A replica refuses the key after an error. */
function askReader(
  { app, version, state, ordered }: Rules,
  { seq, time }: KnownReaders,
  key: string,
): boolean | string {
  const store = leaseReader(state, ordered);
  try {
    const answer: unknown = rulesAt(app, version).mayRead?.(fromHex(key), { store, seq, time, version });
    return atOnce(answer, "mayRead must be synchronous") === true;
  } catch (error) {
    return error instanceof Error ? String(error).slice(0, ERROR_LENGTH_MAX) : "a value that is no Error";
  } finally {
    endLease(store);
  }
}

const ask = (rules: Rules, readers: KnownReaders, key: string): boolean | string =>
  (rules.byParty ? askParty : askReader)(rules, readers, key);

export function lockOutBy(next: Rules, current: Rules, readers: KnownReaders): LockOut {
  const admits = (rules: Rules, key: string): boolean => ask(rules, readers, key) === true;
  const [applier = "", ...others] = readers.keys.slice(0, READERS_TRIED_MAX);
  const answer = ask(next, readers, applier);
  if (answer === true) return {};
  const lockedOut = others.some((key) => admits(next, key)) || !admits(current, applier) ? "applier" : "all";
  return { lockedOut, ...(answer !== false && { mayReadError: answer }) };
}
