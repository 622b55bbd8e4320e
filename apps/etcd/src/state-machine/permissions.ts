/** Decides what a caller may do. Replicas check writes with it, and gateways check reads on their mirror. */
import { attachedNames, isAbbreviated, nameRangeOf, textOf, type ByteRange } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import { authStatusOf, roles, ROOT, users } from "./accounts.ts";
import type { Doomed } from "./marks.ts";
import { NAME_LENGTH_MAX, type Caller, type Span, type Txn } from "./operations.ts";
import { keyNamed } from "./records.ts";
import { refusal } from "./refusals.ts";
import { coverOf, NO_BYTES, rangeOf } from "./spans.ts";

/** The most keys of a lease whose permissions are checked one by one. A lease that needs more is only for root. */
const LEASE_KEYS_CHECKED_MAX = 10_000;

/** A caller may do everything without authentication, or with the role root. Others need a range that covers theirs. */
export type Rights = "everything" | ((range: ByteRange, access: Access) => ByteRange | undefined);
type Access = "READ" | "WRITE";

/** @throws AppRejection if authentication is on, and the caller is missing or has a void token. */
export function rightsOf(store: OrderedReader, caller: Caller): Rights {
  const status = authStatusOf(store);
  if (!status.isEnabled) return "everything";
  if (caller === null) throw refusal("USER_EMPTY");
  const { name, loginRevision } = caller;
  const user = name.length > NAME_LENGTH_MAX ? undefined : users.get(store, name);
  if (loginRevision !== null && (user === undefined || loginRevision < Math.max(user.since, status.since)))
    throw refusal("INVALID_TOKEN");
  if (user?.roles.includes(ROOT)) return "everything";
  const permissions = user?.roles.flatMap((role) => roles.get(store, role) ?? []) ?? [];
  const covers: Partial<Record<Access, (range: ByteRange) => ByteRange | undefined>> = {};
  return (range, access) => {
    covers[access] ??= coverOf(
      permissions.filter((own) => own.access === access || own.access === "READWRITE").map(rangeOf),
    );
    return covers[access](range);
  };
}

export function checkRoot(store: OrderedReader, caller: Caller): void {
  if (rightsOf(store, caller) !== "everything") throw refusal("PERMISSION_DENIED");
}

export function checkSpan(rights: Rights, span: Span, access: Access): void {
  if (rights !== "everything" && !rights(rangeOf(span), access)) throw refusal("PERMISSION_DENIED");
}

/** Checks the comparisons and both branches, whichever of them would run. */
export function checkTxn(
  rights: Rights,
  { compare, success, failure }: Txn,
  checkLease?: (lease: string) => void,
): void {
  if (rights === "everything") return;
  for (const comparison of compare) checkSpan(rights, comparison, "READ");
  for (const step of [...success, ...failure]) {
    if (step.type === "txn") {
      checkTxn(rights, step, checkLease);
      continue;
    }
    const span = step.type === "put" ? { key: step.key, end: NO_BYTES } : step;
    if (step.type !== "range") checkSpan(rights, span, "WRITE");
    if (step.type === "range" || step.reads) checkSpan(rights, span, "READ");
    if (step.type === "put" && step.lease !== null && step.lease !== "") checkLease?.(step.lease);
  }
}

/** Under version 1 of the rules, a put checks only the first key of its lease. */
export function checkSharing(store: OrderedReader, rights: Rights, lease: string): void {
  const [first] = attachedNames(store, lease);
  if (first !== undefined) checkSpan(rights, { key: keyNamed(store, first), end: NO_BYTES }, "WRITE");
}

/** Under version 1 of the rules, a revocation checks each key of its lease by itself. */
export function checkEachKey(store: OrderedReader, rights: Rights, lease: string): void {
  if (rights === "everything") return;
  let checked = 0;
  for (const name of attachedNames(store, lease)) {
    if (++checked > LEASE_KEYS_CHECKED_MAX) throw refusal("PERMISSION_DENIED");
    checkSpan(rights, { key: keyNamed(store, name), end: NO_BYTES }, "WRITE");
  }
}

/** Checks the permission for every key of a lease. It skips the keys that one permission covers, so size costs little. */
export function checkLeaseKeys(
  store: OrderedReader,
  rights: Rights,
  lease: string,
  doomed: Doomed,
  access: Access = "WRITE",
): void {
  if (rights === "everything") return;
  for (let checked = 0, from = ""; checked <= LEASE_KEYS_CHECKED_MAX; checked++) {
    const [name] = attachedNames(store, lease, from);
    if (name === undefined) return;
    const cover = rights(rangeOf({ key: keyNamed(store, name), end: NO_BYTES }), access);
    from = `${name}\0`;
    if (cover === undefined && doomed.has(name)) continue;
    if (cover === undefined) break;
    // Long keys with a common beginning are in the order of their hashes, so a later name may lie before the cover.
    if (isAbbreviated(name) && isAbbreviated(textOf(cover.from))) continue;
    if (cover.to === undefined) return;
    const beyond = nameRangeOf({ from: cover.to, to: undefined }).from;
    if (beyond > from) from = beyond;
  }
  throw refusal("PERMISSION_DENIED");
}
