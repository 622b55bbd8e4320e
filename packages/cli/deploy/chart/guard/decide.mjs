/** Decides whether Kubernetes may take down one of this chart's replicas, and which outdated pod is next. */

/** A peer counts as a voter only if it has executed what the observing replica had executed this long ago. */
const LAG_MS_MAX = 10_000;

/**
 * @typedef {import("@narses/runtime").ReplicaStatus} Status The guard gets only the fields of the page `/voters`.
 *
 * @typedef {object} Pod
 * @property {string} name
 * @property {number} id The replica id.
 * @property {"ready" | "unready" | "idle" | "leaving"} state An idle pod is known to cast no vote. An unready pod may
 *   still vote. A leaving pod is terminating, or has not been created again yet.
 * @property {boolean} isOutdated
 * @property {Status} [status] Absent if the replica did not answer.
 */

export class Decider {
  /** @type {Map<string, { atMs: number, seq: number }[]>} The recent heads of each pod, oldest first. */
  #heads = new Map();
  #situation = "";
  #sinceMs = 0;
  #turnMs;

  /** @param {number} turnMs */
  constructor(turnMs) {
    this.#turnMs = turnMs;
  }

  /**
   * @template {Pod} P
   * @param {readonly P[]} pods All replicas of the chart, in order of id.
   * @param {number} nowMs
   * @returns {{ hold: string | undefined, replace: P | undefined }} `hold` is the reason why no pod may be evicted.
   */
  decide(pods, nowMs) {
    this.#rememberHeads(pods, nowMs);
    const objection = this.#objectionTo(pods);
    const situation = objection ?? pods.map(({ state }) => state === "ready").join();
    if (situation !== this.#situation) this.#sinceMs = nowMs;
    this.#situation = situation;
    // When a replica returns, all waiting parties see it at once. Their different waits let only the first one act.
    const waitMs = this.#turnMs * (1 + (pods[0]?.id ?? 0));
    const isTurn = nowMs - this.#sinceMs >= waitMs;
    const hold = objection ?? (isTurn ? undefined : `the cluster must first be steady for ${waitMs / 1_000} s`);

    const outdated = pods.filter(({ isOutdated }) => isOutdated);
    const idle = outdated.find(({ state }) => state === "idle");
    if (idle !== undefined || hold !== undefined) return { hold, replace: idle };
    const areAllReady = pods.every(({ state }) => state === "ready");
    return { hold, replace: outdated.findLast(({ state }) => areAllReady || state === "unready") };
  }

  /**
   * Every ready replica must agree, so one that lies cannot outvote the others.
   * @param {readonly Pod[]} pods
   * @returns {string | undefined}
   */
  #objectionTo(pods) {
    const leaving = pods.find(({ state }) => state === "leaving");
    if (leaving !== undefined) return `${leaving.name} is being replaced`;
    const ready = pods.filter(({ state }) => state === "ready");
    const absent = pods.filter(({ state }) => state !== "ready").map(({ id }) => id);
    const observers = ready.length > 0 ? ready : pods.filter(({ state }) => state === "unready");
    for (const { name, id, state, status } of observers) {
      if (status === undefined) return `${name} does not report its status`;
      if (state === "ready" && !status.voters.some((voter) => voter === id)) return `${name} does not vote yet`;
      const staying = status.voters.filter((voter) => !absent.includes(voter) && this.#keepsUp(name, status, voter));
      // While a member's pod is not ready, the disruption budget lets only that pod go.
      const needed = status.quorum + (absent.some((other) => other < status.n) ? 0 : 1);
      if (staying.length < needed) return `${name} counts on replicas [${staying.join(", ")}], but ${needed} must vote`;
    }
    return undefined;
  }

  /**
   * @param {string} observer
   * @param {Status} status
   * @param {number} voter
   */
  #keepsUp(observer, { replica, peers, engine }, voter) {
    if (voter === replica) return true;
    // The followers of Raft and Multi-Paxos do not hear of each other's progress.
    if (engine.name !== "pbft" && engine.primary !== replica) return true;
    const executedSeq = peers.find((peer) => peer.replica === voter)?.executedSeq ?? -1;
    return executedSeq >= (this.#heads.get(observer)?.[0]?.seq ?? 0);
  }

  /**
   * @param {readonly Pod[]} pods
   * @param {number} nowMs
   */
  #rememberHeads(pods, nowMs) {
    for (const { name, status } of pods) {
      if (status === undefined) continue;
      // In a large cluster, a backup reports to only one peer in each second.
      const keptMs = LAG_MS_MAX + (status.engine.statusRoundMs ? 1_000 * status.peers.length : 0);
      const recent = (this.#heads.get(name) ?? []).filter(({ atMs }) => nowMs - atMs <= keptMs);
      this.#heads.set(name, [...recent, { atMs: nowMs, seq: status.head.seq }]);
    }
  }
}
