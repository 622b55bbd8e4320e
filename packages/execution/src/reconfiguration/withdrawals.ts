/**
 * The signatures that approvers have taken back from planned changes, as part of the replicated state.
 *
 * A withdrawal cancels only the signature of its own key. If it vetoed the change, one stolen key could block its own
 * replacement for ever. Each approver has one bounded list, so no approver can use up the room of another.
 */
import type { ClusterConfig, StateStore } from "@narses/core";
import { approversOf, changeIdOf, stepDigestOf, termsOf, type ChangeId, type ClusterChange } from "@narses/membership";
import { canonicalJson } from "@narses/wire";
import { WITHDRAWALS_MAX } from "../limits.ts";

export type ChangeState = Pick<StateStore, "get" | "put" | "delete" | "splitPages">;

/** The stored form of a `ChangeId`. A change without an expiry has null. */
type Entry = readonly [digest: string, expiresAtMs: number | null];

const listKey = (approver: string): string => `c/withdrawn/${approver}`;

function entriesOf(state: ChangeState, approver: string): readonly Entry[] {
  const bytes = state.get(listKey(approver));
  return bytes === undefined ? [] : (JSON.parse(new TextDecoder().decode(bytes)) as readonly Entry[]);
}

/** The step of a plan that has begun the current epoch. */
interface LastStep {
  readonly digest: string;
  /** The keys that had withdrawn from it, or from an earlier step. */
  readonly withdrawn: readonly string[];
}

export const LAST_STEP_KEY = "c/last-step";

/** Returns the step that this change follows, if that step has begun the current epoch. */
function stepBefore(state: ChangeState, { following }: ChangeId): LastStep | undefined {
  const bytes = following === undefined ? undefined : state.get(LAST_STEP_KEY);
  const last = bytes && (JSON.parse(new TextDecoder().decode(bytes)) as LastStep);
  return last?.digest === following ? last : undefined;
}

export const isVoid = (state: ChangeState, change: ChangeId): boolean =>
  change.following !== undefined && stepBefore(state, change) === undefined;

export function hasWithdrawn(state: ChangeState, approver: string, change: ChangeId): boolean {
  const { digest, expiresAtMs = null } = change;
  if (stepBefore(state, change)?.withdrawn.includes(approver) === true) return true;
  return entriesOf(state, approver).some((entry) => entry[0] === digest && entry[1] === expiresAtMs);
}

/** Hands the withdrawals from a decided change on to the next step of its plan. A change without steps leaves nothing. */
export function recordStep(state: ChangeState, change: ClusterChange, cluster: ClusterConfig): void {
  const { after, following } = termsOf(change);
  if ((after ?? following) === undefined) {
    if (state.get(LAST_STEP_KEY) !== undefined) state.delete(LAST_STEP_KEY);
    return;
  }
  const id = changeIdOf(change);
  const own = approversOf(cluster).keys.filter((key) => hasWithdrawn(state, key, id));
  const withdrawn = [...new Set([...(stepBefore(state, id)?.withdrawn ?? []), ...own])];
  const step: LastStep = { digest: stepDigestOf(change.config), withdrawn };
  state.put(LAST_STEP_KEY, new TextEncoder().encode(canonicalJson(step)));
}

/** Returns false if the approver's list is full. An entry makes room only when its change has expired. */
export function recordWithdrawal(state: ChangeState, approver: string, change: ChangeId, nowMs: number): boolean {
  if (hasWithdrawn(state, approver, change)) return true;
  const all: readonly Entry[] = [...entriesOf(state, approver), [change.digest, change.expiresAtMs ?? null]];
  const live = all.filter(([, expiresAtMs]) => expiresAtMs === null || nowMs <= expiresAtMs);
  if (live.length > WITHDRAWALS_MAX) return false;
  state.put(listKey(approver), new TextEncoder().encode(canonicalJson(live)));
  return true;
}

/** Call this when a change is decided. Every other change of the epoch is stale from then on. */
export function forgetWithdrawals(state: ChangeState, cluster: ClusterConfig): void {
  for (const key of approversOf(cluster).keys.map(listKey)) {
    if (state.get(key) !== undefined) state.delete(key);
  }
}
