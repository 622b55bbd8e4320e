/**
 * Follows the history through a plan that changes the members. Leaving replicas hand their blocks over by themselves,
 * after their removal. No step therefore waits for anything that only a leaving replica claims.
 */
import { ConnectedClient, type AppClient } from "@narses/client";
import { AdminError, type ClusterConfig } from "@narses/core";
import {
  blocksText,
  KEEPS_NOTHING,
  keptBy,
  notHandedOver,
  spreadOf,
  unionOf,
  type Blocks,
  type Holdings,
  type Spread,
} from "@narses/runtime";
import { heldByNone, holdersNeededIn, keptIn } from "../cluster/history.ts";
import { bringsReplica } from "../cluster/notices.ts";
import { holdingsIn, type ReplicaReport } from "../cluster/replica-report.ts";
import type { ChangeOptions, Task } from "../options.ts";
import { openAsker } from "./ask-ready.ts";
import { fetchersText, watchFetching } from "./fetch-watch.ts";
import type { OpenStep } from "./open-steps.ts";
import type { Plan } from "./plan-file.ts";

type Job = Task & Pick<ChangeOptions, "without"> & { readonly client: AppClient; readonly plan: Plan };

/** A former member that is not reached within this time has stopped. */
const LEAVER_CONNECT_MS = 5_000;

const RESTORE = "To give it back, stop that replica, and run `archive OLD_HOME --restore`";

const isSame = (a: ClusterConfig, b: ClusterConfig, id: number): boolean =>
  a.replicas[id]?.publicKey === b.replicas[id]?.publicKey;

export const changesMembers = (planned: ClusterConfig, goal: ClusterConfig): boolean =>
  bringsReplica(planned, goal) || bringsReplica(goal, planned);

export class HandOver {
  readonly #job: Job;
  readonly #goal: ClusterConfig;
  /** What each leaving replica held when it was last asked. */
  readonly #leavers = new Map<number, Holdings>();
  /** The epoch of the first step that this call has checked. */
  #firstSeenIn: number | undefined;
  /** The epoch in which the staying members were last waited for. */
  #waitedIn: number | undefined;

  constructor(job: Job) {
    this.#job = job;
    this.#goal = (job.plan.at(-1) ?? job.plan[0]).next;
  }

  get #current(): ClusterConfig {
    return this.#job.client.epochs.current.cluster;
  }

  /** The configuration under which the plan was made. */
  get #planned(): ClusterConfig {
    const { client, plan } = this.#job;
    return client.epochs.of(plan[0].next.epoch - 1)?.cluster ?? this.#current;
  }

  /** The ids that the leaving replicas had then. */
  get #leaving(): readonly number[] {
    return this.#planned.replicas.map(({ id }) => id).filter((id) => !isSame(this.#planned, this.#goal, id));
  }

  get changesMembers(): boolean {
    return changesMembers(this.#planned, this.#goal);
  }

  /** Notes what the leaving replicas hold before a step, and returns lines about the blocks that only they have. */
  observe(reports: readonly ReplicaReport[]): readonly string[] {
    this.#firstSeenIn ??= this.#current.epoch;
    this.#refuseFullDisks(reports);
    const counted = this.#counted(reports);
    const leaving = counted.filter(({ replica }) => !isSame(this.#current, this.#goal, replica));
    const staying = counted.filter((one) => !leaving.includes(one));
    const last = Math.max(0, ...staying.map(({ status }) => status?.seq ?? 0));
    const members = this.#holdingsIn(staying);
    return leaving.flatMap(({ replica, status }) => {
      if (status?.history === undefined) return [];
      // It will also store the blocks up to its removal.
      const held = unionOf([...status.history.held, { first: status.seq + 1, last: Infinity }]);
      this.#leavers.set(replica, { ...status.history, held });
      const alone = heldByNone(spreadOf(keptBy(status.history, last), members));
      if (alone.length === 0) return [];
      const fate = "the cluster loses that history unless the keepBlocks of a new or staying member keeps it";
      return [`warning: no replica that stays holds ${blocksText(alone)} of replica ${replica}; ${fate}`];
    });
  }

  /**
   * Lets the staying members fetch what more than f replicas hold, before a step removes some of those. The members can
   * then serve the history all the time. Returns true if that took time, so that the step must be checked again.
   */
  async beforeStep({ current, next }: OpenStep): Promise<boolean> {
    if (this.#waitedIn === current.epoch || !bringsReplica(next, current)) return false;
    this.#waitedIn = current.epoch;
    let last: number | undefined;
    const { hasWaited } = await watchFetching(this.#job, (reports) => {
      this.#refuseFullDisks(reports);
      const counted = this.#counted(reports);
      const all = reports.map((one) => (counted.includes(one) && one.status?.history) || KEEPS_NOTHING);
      const staying = all.map((holdings, id) => {
        if (!isSame(current, next, id)) return KEEPS_NOTHING;
        return isSame(current, this.#goal, id) ? holdings : { ...holdings, keepsFrom: Infinity };
      });
      last ??= counted.map(({ status }) => status?.stableSeq ?? 0).sort((a, b) => b - a)[current.f] ?? 0;
      const certain = spreadOf(keptIn(counted, last), all).filter(({ holders }) => holders.length > current.f);
      return notHandedOver(unionOf(certain), staying, holdersNeededIn(next));
    });
    return hasWaited;
  }

  /**
   * Waits until enough members hold the history, and returns the blocks that it has warned about.
   * @throws AdminError NOT_READY if blocks of a leaving replica stop arriving, or if a new member's disk is full.
   */
  async afterPlan(): Promise<readonly Blocks[]> {
    const { report, timeoutMs } = this.#job;
    if (this.#firstSeenIn !== this.#planned.epoch) await this.#askLeavers();
    const watched = await watchFetching(this.#job, (reports) => this.#openAfterPlan(reports));
    const open = unionOf(watched.open);
    if (open.length > 0) {
      const problem =
        `the plan is applied, but too few members hold ${blocksText(open)}, ` +
        `and nothing has arrived for ${timeoutMs / 1_000} s: ${fetchersText(watched)}`;
      const advice = "Keep the old replicas running, keep their homes, and apply the same plan again to go on waiting";
      if (spreadOf(open, [...this.#leavers.values()]).some(({ holders }) => holders.length > 0))
        throw new AdminError("NOT_READY", "preflight", `${problem}. ${advice}`, { blocks: open });
      report("warning", `${problem}. ${advice}`);
    }
    const lost = this.#onNoMember(watched.reports);
    if (this.#leaving.length === 0) return open;
    const old = `the old replica ${this.#leaving.join(", ")}`;
    if (lost.length > 0)
      report("warning", `no member holds ${blocksText(lost)}; ${old} may have the only copy. ${RESTORE}`);
    else if (open.length === 0) report("note", `the history is handed over, so ${old} holds no block that is needed`);
    return unionOf([...open, ...lost]);
  }

  /** The last block that a leaving replica can have. */
  get #last(): number {
    return this.#job.client.epochs.of(this.#goal.epoch)?.start.seq ?? 0;
  }

  get #ofLeavers(): readonly Blocks[] {
    return [...this.#leavers.values()].flatMap((holdings) => keptBy(holdings, this.#last));
  }

  #openAfterPlan(reports: readonly ReplicaReport[]): readonly Spread[] {
    this.#refuseFullDisks(reports);
    const counted = this.#counted(reports);
    const keepsAll = [...this.#leavers.values()].some((leaver) => leaver.keepsAll);
    const silent: Holdings = { held: [], keepsFrom: 1, keepsAll };
    const members = reports.map((one) => (counted.includes(one) ? (one.status?.history ?? silent) : KEEPS_NOTHING));
    const kept = unionOf([...this.#ofLeavers, ...keptIn(counted, this.#last)]);
    return notHandedOver(kept, members, holdersNeededIn(this.#current));
  }

  /** Returns the blocks of leaving replicas that no member holds. One that has not answered may have had them all. */
  #onNoMember(reports: readonly ReplicaReport[]): readonly Blocks[] {
    const areKnown = this.#leaving.every((id) => this.#leavers.has(id));
    const kept = unionOf(areKnown ? this.#ofLeavers : [{ first: 1, last: this.#last }]);
    return heldByNone(spreadOf(kept, this.#holdingsIn(reports)));
  }

  #holdingsIn(reports: readonly ReplicaReport[]): readonly Holdings[] {
    return this.#counted(reports).flatMap(({ status }) => status?.history ?? []);
  }

  /** After an interruption, only the former members can say what they have. */
  async #askLeavers(): Promise<void> {
    const { client, signal, timeoutMs, without = [] } = this.#job;
    const asked = this.#leaving.filter((id) => !without.includes(id));
    if (asked.length === 0) return;
    const asker = await openAsker(client.epochs, this.#planned, signal, ConnectedClient.partsOf(client).key);
    const timeouts = { connectMs: Math.min(timeoutMs, LEAVER_CONNECT_MS), answerMs: timeoutMs };
    const ask = async (replica: number): Promise<void> => {
      const holdings = holdingsIn(await asker.status(replica, timeouts));
      if (holdings !== undefined) this.#leavers.set(replica, holdings);
    };
    await Promise.all(asked.map(ask)).finally(() => asker.close());
  }

  /** `without` names replicas of the epoch in which the plan was made, and not those that have replaced them. */
  #counted(reports: readonly ReplicaReport[]): readonly ReplicaReport[] {
    const { without = [] } = this.#job;
    return reports.filter(
      ({ replica }) => !without.includes(replica) || !isSame(this.#planned, this.#current, replica),
    );
  }

  #refuseFullDisks(reports: readonly ReplicaReport[]): void {
    const joined = reports.filter(({ replica }) => !isSame(this.#planned, this.#current, replica));
    const full = joined.find(({ status }) => status?.frozen === true)?.replica;
    if (full === undefined) return;
    const problem = `the disk of the new replica ${full} is full, so it cannot take the history`;
    const advice = "Keep the old replicas running, free some space there, and apply the same plan again";
    throw new AdminError("NOT_READY", "preflight", `${problem}. ${advice}`, { replica: full });
  }
}
