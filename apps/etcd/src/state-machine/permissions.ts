/** Decides what a caller may do. Replicas check writes with it, and gateways check reads on their mirror. */
import { attachedNames, type ByteRange } from "narses/coordination/machine";
import type { OrderedReader } from "narses";
import { authStatusOf, roles, ROOT, users } from "./accounts.ts";
import { NAME_LENGTH_MAX, type Caller, type Span, type Txn } from "./operations.ts";
import { keyNamed } from "./records.ts";
import { refusal } from "./refusals.ts";
import { coverOf, NO_BYTES, rangeOf } from "./spans.ts";

/** The most keys of a lease whose permissions are checked. Only the role root may revoke a lease with more keys. */
const LEASE_KEYS_CHECKED_MAX = 10_000;

/** A caller may do everything if authentication is off, or if the caller has the role root. */
export type Rights = "everything" | ((range: ByteRange, access: Access) => boolean);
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
  const covers: Partial<Record<Access, (range: ByteRange) => boolean>> = {};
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
export function checkTxn(store: OrderedReader, rights: Rights, { compare, success, failure }: Txn): void {
  if (rights === "everything") return;
  for (const comparison of compare) checkSpan(rights, comparison, "READ");
  for (const step of [...success, ...failure]) {
    if (step.type === "txn") {
      checkTxn(store, rights, step);
      continue;
    }
    const span = step.type === "put" ? { key: step.key, end: NO_BYTES } : step;
    if (step.type !== "range") checkSpan(rights, span, "WRITE");
    if (step.type === "range" || step.reads) checkSpan(rights, span, "READ");
    if (step.type === "put" && step.lease !== null && step.lease !== "") checkSharing(store, rights, step.lease);
  }
}

/** A caller may not attach keys to a lease of somebody else. Its first key shows whose it is, at a bounded cost. */
function checkSharing(store: OrderedReader, rights: Rights, lease: string): void {
  const [first] = attachedNames(store, lease);
  if (first !== undefined) checkSpan(rights, { key: keyNamed(store, first), end: NO_BYTES }, "WRITE");
}

/** Checks that the caller may write every key of a lease. */
export function checkLeaseKeys(store: OrderedReader, rights: Rights, lease: string): void {
  if (rights === "everything") return;
  let checked = 0;
  for (const name of attachedNames(store, lease)) {
    if (++checked > LEASE_KEYS_CHECKED_MAX) throw refusal("PERMISSION_DENIED");
    checkSpan(rights, { key: keyNamed(store, name), end: NO_BYTES }, "WRITE");
  }
}
