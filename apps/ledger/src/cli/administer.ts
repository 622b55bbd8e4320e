/** Submits admin operations, which may need the approval of several admins. */
import { CommandError, EXIT, refusalOf } from "@narses/cli";
import { hasher } from "narses/protocol";
import type { Certified, LedgerClient, OperationByType, Results } from "../client/ledger-client.ts";
import { payloadDigest } from "../state-machine/digest.ts";
import { fingerprintOf, idOf } from "../state-machine/matters.ts";
import type { AdminOperation } from "../state-machine/operations.ts";

export const approvalId = (operation: AdminOperation): string => idOf(operation, payloadDigest(hasher));

/**
 * Fetches the operation that `--pending` names, so that a further admin needs none of the first one's files.
 * @throws CommandError APPROVAL_UNKNOWN
 */
export async function pendingOperation<T extends AdminOperation["type"]>(
  ledger: LedgerClient,
  type: T,
  fingerprint: string,
): Promise<Extract<AdminOperation, { readonly type: T }>> {
  const { result } = await ledger.ask({ type: "approvals" });
  const found = result.pending.find(
    ({ operation }) => operation.type === type && fingerprintOf(operation, payloadDigest(hasher)) === fingerprint,
  );
  if (found !== undefined) return found.operation as Extract<AdminOperation, { readonly type: T }>;
  const problem = `no pending ${type} has the fingerprint ${JSON.stringify(fingerprint.slice(0, 64))}`;
  const advice = "It may have been applied or withdrawn. See: narses-ledger approvals show";
  throw new CommandError("APPROVAL_UNKNOWN", EXIT.refused, `${problem}. ${advice}`, { field: "pending" });
}

/**
 * Submits the operation. If one admin is not enough, it submits this admin's approval instead.
 * @throws CommandError APPROVAL_PENDING while approvals are missing. The other admins then run the same command.
 */
export async function administer<T extends AdminOperation["type"]>(
  ledger: LedgerClient,
  operation: OperationByType[T] & { readonly type: T },
): Promise<Certified<Results[T]>> {
  try {
    return await ledger.submit<T>(operation);
  } catch (error) {
    if (refusalOf(error)?.code !== "APPROVAL_NEEDED") throw error;
  }
  return submitApproval<T>(ledger, operation);
}

/** @throws CommandError APPROVAL_PENDING while approvals are missing. */
export async function submitApproval<T extends AdminOperation["type"]>(
  ledger: LedgerClient,
  operation: OperationByType[T] & { readonly type: T },
): Promise<Certified<Results[T]>> {
  const written = Object.fromEntries(
    Object.entries(operation).filter(([, value]) => value !== undefined),
  ) as unknown as AdminOperation;
  // A faulty primary can hold an approval back. `seen` keeps it from counting for a later decision.
  const current = await ledger.ask({ type: "approvals" });
  const seen = current.result.rules === undefined ? undefined : current.seq;
  const submitted = await ledger.submit({ type: "approve", operation: written, seen });
  const { approvals, needed, expires = 0, result } = submitted.result;
  if (approvals >= needed) return { ...submitted, result: result as Results[T] };
  const until = new Date(expires).toISOString();
  const id = approvalId(written);
  const text =
    `approved by ${approvals} of ${needed} keys, and not applied yet; ` +
    `another party must run the same command with its own --key by ${until}` +
    (seen === undefined ? "" : `. To take your approval back: narses-ledger approvals withdraw ${id}`);
  throw new CommandError("APPROVAL_PENDING", EXIT.refused, text, {
    approvals,
    needed,
    expires,
    id,
    seq: submitted.seq,
  });
}
