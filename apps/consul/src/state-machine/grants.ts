/** Applies the parties' grants to Consul's keys. */
import { prefixRange, type GrantTerms } from "@narses/coordination/machine";
import { behavioursOf } from "./behaviours.ts";
import { entryNamed, nameOfKey, storedNamesUnder, type Entry } from "./entries.ts";
import { WRITE_VERBS, type Step } from "./operations.ts";
import { ownerOfSession } from "./session-records.ts";
import { isForeignSession } from "./sessions.ts";
import type { Work } from "./work.ts";

export const TERMS: GrantTerms = {
  ownPrefixOf: (party) => `${party}/`,
  rights: { queries: "create, change and delete all prepared queries" },
  remaining: "take any free name for a node, and register an instance of any service on its own nodes",
  repair: {
    pattern: /^[0-9a-f]{64}$/,
    describe: (key) => `makes ${key} the only key that may change all nodes, while the cluster has no grants`,
  },
};

function holderOf(work: Work, entry: Entry | undefined): string | undefined {
  const session = entry?.holder?.session;
  return session === undefined ? undefined : ownerOfSession(work, session);
}

/** Version 2 of the rules lists hidden entries too, so that they count against the limit on this work. */
function* holdingsUnder(
  work: Work,
  prefix: string,
  countLeftover: () => void,
): Generator<[string, string | undefined]> {
  for (const name of storedNamesUnder(work, prefix)) {
    const entry = entryNamed(work, name);
    if (entry === undefined && behavioursOf(work.context).waitsForLeftovers) countLeftover();
    else yield [name, holderOf(work, entry)];
  }
}

export function isGranted(
  work: Work,
  { verb, key, session, index }: Step,
  old: Entry | undefined,
  countLeftover: () => void,
): boolean {
  const { signer } = work;
  if (!signer.isBound || !WRITE_VERBS.some((write) => write === verb)) return true;
  // These two verbs fail by themselves on a key that another session holds.
  if (verb === "lock" || verb === "unlock") return signer.mayWrite(nameOfKey(key)) && !isForeignSession(work, session);
  // A client that has lost the race for a key expects to hear that its index is stale.
  const isStale = (verb === "cas" || verb === "delete-cas") && old?.modifyIndex !== index;
  if (isStale && behavioursOf(work.context).reportsStaleBeforeDenial) return signer.mayWrite(nameOfKey(key));
  if (verb !== "delete-tree") return signer.mayWrite(nameOfKey(key), holderOf(work, old));
  const prefix = Buffer.from(key);
  // A prefix that ends in half a character would hide keys outside the range of its bytes.
  return prefix.toString() === key && signer.mayClear(prefixRange(prefix), holdingsUnder(work, key, countLeftover));
}
