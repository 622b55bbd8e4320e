/** Finds the safe steps from the current configuration to a goal. These functions are pure. */
import { epoch, faultsTolerated, quorums, type ClusterConfig, type ReplicaInfo } from "@narses/core";

const isKept = (current: ClusterConfig, { id, publicKey }: ReplicaInfo): boolean =>
  current.replicas[id]?.publicKey === publicKey;

/** Applies the replicas' rule: those that stay form a quorum of the next epoch, or a single replica takes a second. */
function isSafe(current: ClusterConfig, { replicas, f }: ClusterConfig): boolean {
  const staying = replicas.filter((replica) => isKept(current, replica)).length;
  if (current.replicas.length === 1 && replicas.length === 2) return staying === 1;
  return staying >= quorums(replicas.length, f).strong;
}

/** Lists the configurations on the way to `goal`, with those that come closest first. */
function* candidates(current: ClusterConfig, goal: ClusterConfig, down: readonly number[]): Generator<ClusterConfig> {
  const toReplace = goal.replicas
    .filter((replica) => replica.id < current.replicas.length && !isKept(current, replica))
    .map(({ id }) => Number(id))
    .sort((a, b) => Number(down.includes(b)) - Number(down.includes(a)));
  const [from, to] = [current.replicas.length, goal.replicas.length];
  for (let replaced = toReplace.length; replaced >= 0; replaced--) {
    const waiting = toReplace.slice(replaced);
    for (let distance = Math.abs(to - from); distance >= (replaced === 0 ? 1 : 0); distance--) {
      const n = from + Math.sign(to - from) * distance;
      const replicas = Array.from(
        { length: n },
        (_, id) => (waiting.includes(id) ? undefined : goal.replicas[id]) ?? (current.replicas[id] as ReplicaInfo),
      );
      // The approvers and the application's rules change only in the last step.
      const { admins, appVersion, appHash } = current;
      yield {
        ...goal,
        admins,
        appVersion,
        appHash,
        replicas,
        f: Math.min(Math.max(current.f, goal.f), faultsTolerated(n)),
      };
    }
  }
}

/**
 * Returns the configurations of the next epochs, of which the last is `goal`. The replicas in `down` are replaced
 * first. If no safe way exists, the last step is unsafe, and its validation says why.
 */
export function routeTo(
  current: ClusterConfig,
  goal: ClusterConfig,
  down: readonly number[],
): readonly ClusterConfig[] {
  const next = epoch(current.epoch + 1);
  const step = isSafe(current, goal)
    ? undefined
    : [...candidates(current, goal, down)].find((each) => isSafe(current, each));
  if (step === undefined) return [{ ...goal, epoch: next }];
  const reached = { ...step, epoch: next };
  return [reached, ...routeTo(reached, goal, down)];
}
