/** Explains why a cluster cannot decide, or has come to rest. */
import type { Cluster } from "./cluster.ts";
import { groupBy } from "./findings.ts";
import type { Replica, Scene } from "./frame.ts";

function connectedGroups({ replicas }: Scene): readonly (readonly Replica[])[] {
  const running = replicas.filter(({ view }) => view !== undefined);
  return groupBy(running, ({ isCutOff }) => isCutOff);
}

/** The twins of a sketch count as one replica. */
const sizeOf = (group: readonly Replica[], n: number): number => new Set(group.map(({ id }) => id % n)).size;

/** Returns what keeps the honest replicas from deciding a new request now, if anything does. */
export function obstacleIn(scene: Scene, { protocol, stage, words }: Cluster): string | undefined {
  const { n, strong } = stage.sizes;
  const group = connectedGroups(scene).find((each) => sizeOf(each, n) >= strong);
  if (group === undefined) return "Nothing new can be decided without a quorum.";
  if (protocol === "sketch") return undefined;
  const followersOf = (leader: Replica): readonly Replica[] => group.filter(({ view }) => view === leader.view);
  const leader = group.find((each) => each.leads && followersOf(each).length >= strong);
  if (leader === undefined) return `Nothing new can be decided until a quorum has a ${words.leader}.`;
  const honest = followersOf(leader).filter(({ lies }) => !lies);
  return leader.lies || honest.length < strong ? `A liar can stall this ${words.view}.` : undefined;
}

export function explainStandstill(scene: Scene, { stage }: Cluster): string {
  const { n, strong } = stage.sizes;
  const largestGroup = Math.max(0, ...connectedGroups(scene).map((group) => sizeOf(group, n)));
  if (largestGroup < strong) {
    return (
      `A decision takes ${strong} replicas, but the largest connected group has ${largestGroup}. ` +
      "The cluster waits rather than risk a fork. Restart or join a replica."
    );
  }
  if (scene.inFlight.some(({ fate }) => fate === "delayed")) return "You still delay a message. Open it to deliver it.";
  return "You can send a request, or cause or repair a fault.";
}
