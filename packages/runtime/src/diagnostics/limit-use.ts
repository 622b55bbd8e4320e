/** Measures how much a cluster has used of each limit that time alone can bring it to. */
import { changeTo } from "@narses/client";
import type { ClusterConfig, Notice } from "@narses/core";
import { SESSION_ANCHORS } from "@narses/core/internal";

export type LimitUse = NonNullable<Notice["limit"]>;

/** The longest configuration that execution accepts in a reconfiguration. */
const CONFIG_BYTES_MAX = 1 << 20;
/** A state machine may report this many limits. Each becomes a series of a metric. */
const APPLICATION_LIMITS_MAX = 16;

/** A configuration never changes, and one with thousands of keys takes a while to write out. */
const planBytes = new WeakMap<ClusterConfig, number>();

function planUse(cluster: ClusterConfig): LimitUse {
  const used = planBytes.get(cluster) ?? Buffer.byteLength(changeTo(cluster).config);
  planBytes.set(cluster, used);
  return { name: "plan-bytes", used, max: Math.min(cluster.parameters.bundleBytesMax, CONFIG_BYTES_MAX) };
}

const isValid = (limit: Partial<LimitUse> | undefined): limit is LimitUse =>
  typeof limit?.name === "string" &&
  /^[a-z][a-z0-9-]{0,39}$/.test(limit.name) &&
  [limit.used, limit.max].every((value) => Number.isFinite(value) && (value ?? 0) >= 0) &&
  limit.max !== 0;

/** Returns a copy of the limit that a state machine has named, or undefined if it is not a valid one. */
export const checkedLimit = (limit: Partial<LimitUse> | undefined): LimitUse | undefined =>
  isValid(limit) ? { name: limit.name, used: limit.used, max: limit.max } : undefined;

/** Returns the framework's limits, and then those in the state machine's notices. Each name appears once. */
export function limitsOf(cluster: ClusterConfig, seq: number, notices: readonly Notice[] = []): readonly LimitUse[] {
  const ofApplication = notices.flatMap(({ limit }) => limit ?? []).slice(0, APPLICATION_LIMITS_MAX);
  const all = [{ name: "slots", used: seq, max: SESSION_ANCHORS }, planUse(cluster), ...ofApplication];
  return all.filter(({ name }, i) => all.findIndex((other) => other.name === name) === i);
}
