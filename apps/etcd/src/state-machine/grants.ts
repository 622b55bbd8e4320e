/** Applies the parties' grants to etcd. They bind a gateway's key, whereas users and roles bind only its clients. */
import {
  getLease,
  nameOf,
  nameRangeOf,
  namesIn,
  type ByteRange,
  type GrantTerms,
  type Signer,
} from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import type { Doomed } from "./marks.ts";
import type { Step } from "./operations.ts";
import { headOf, LIVE } from "./records.ts";
import { isSingle, rangeOf } from "./spans.ts";

export const TERMS: GrantTerms = {
  ownPrefixOf: (party) => `/${party}/`,
  neededRight: "compact",
  hasLifetimes: true,
  rights: {
    users: "manage users and roles, and so lock out the clients of every gateway",
    compact: "discard the history of all keys",
    alarm: "raise or end the alarm that stops all puts",
    import: "import any keys while the store is unused",
  },
  repair: {
    pattern: /^scrypt:[A-Za-z0-9+/]{22}==:[A-Za-z0-9+/]{43}=$/,
    describe: () => "gives the user root a password that the proposal's author knows, and ends root's logins",
  },
};

function holderOf(store: OrderedReader, name: string): string | undefined {
  const lease = headOf(store, name)?.lease ?? "";
  return lease === "" ? undefined : getLease(store, lease)?.owner;
}

function* holdingsIn(store: OrderedReader, range: ByteRange, doomed: Doomed): Generator<[string, string | undefined]> {
  for (const name of namesIn(store, LIVE, nameRangeOf(range)))
    if (!doomed.skips(name)) yield [name, holderOf(store, name)];
}

export function isGranted(store: OrderedReader, signer: Signer, step: Step, doomed: Doomed): boolean {
  if (!signer.isBound || step.type === "range") return true;
  if (step.type === "delete" && !isSingle(step))
    return signer.mayClear(rangeOf(step), holdingsIn(store, rangeOf(step), doomed));
  const lease =
    step.type === "put" && step.lease !== null && step.lease !== "" ? getLease(store, step.lease) : undefined;
  if (lease !== undefined && !signer.owns(lease.owner)) return false;
  const name = nameOf(step.key);
  return signer.mayWrite(name, holderOf(store, name));
}
