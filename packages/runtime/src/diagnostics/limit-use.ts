/** Measures how much a cluster has used of each limit that time alone can bring it to. */
import { changeTo, type Epochs } from "@narses/client";
import { SESSION_ANCHORS, type ClusterConfig, type Notice } from "@narses/core";

export type LimitUse = NonNullable<Notice["limit"]>;

/** The longest configuration that execution accepts in a reconfiguration. */
const CONFIG_BYTES_MAX = 1 << 20;
/** A state machine may report this many limits. Each becomes a series of a metric. */
const APPLICATION_LIMITS_MAX = 16;

/** A cluster file with all its links must fit into one string, as a snapshot and an archive need it. */
const LINKS_BYTES_MAX = 512 << 20;

const isValid = (limit: Partial<LimitUse> | undefined): limit is LimitUse =>
  typeof limit?.name === "string" &&
  /^[a-z][a-z0-9-]{0,39}$/.test(limit.name) &&
  [limit.used, limit.max].every((value) => Number.isFinite(value) && (value ?? 0) >= 0) &&
  limit.max !== 0;

/** Returns a copy of the limit that a state machine has named, or undefined if it is not a valid one. */
export const checkedLimit = (limit: Partial<LimitUse> | undefined): LimitUse | undefined =>
  isValid(limit) ? { name: limit.name, used: limit.used, max: limit.max } : undefined;

/** Returns the framework's limits, and then those in the state machine's notices. Each name appears once. */
export type LimitMeter = (seq: number, notices: readonly Notice[] | undefined) => readonly LimitUse[];

export function createLimitMeter(cluster: ClusterConfig, epochs: Pick<Epochs, "file"> | undefined): LimitMeter {
  // These stay the same for the whole epoch, and take a while to compute for thousands of keys or links.
  let ofEpoch: readonly LimitUse[] | undefined;
  return (seq, notices = []) => {
    ofEpoch ??= [
      {
        name: "plan-bytes",
        used: Buffer.byteLength(changeTo(cluster).config),
        max: Math.min(cluster.parameters.bundleBytesMax, CONFIG_BYTES_MAX),
      },
      {
        name: "link-bytes",
        used: (epochs?.file.links ?? []).reduce((sum, { length }) => sum + length, 0),
        max: LINKS_BYTES_MAX,
      },
    ];
    const ofApplication = notices.flatMap(({ limit }) => limit ?? []).slice(0, APPLICATION_LIMITS_MAX);
    const all = [{ name: "slots", used: seq, max: SESSION_ANCHORS }, ...ofEpoch, ...ofApplication];
    return all.filter(({ name }, i) => all.findIndex((other) => other.name === name) === i);
  };
}
