/** Checks that a scenario has taken place. One that stalled half-way, or whose fault never struck, would look cheap. */
import { assert, type EngineStatus } from "@narses/core";
import { parametersOf, type Case } from "./scenario.ts";

/** The replicas at one moment. */
export interface Snapshot {
  /** The status of each replica, by its id. */
  readonly statuses: readonly EngineStatus[];
  readonly crashed: ReadonlySet<number>;
}

const runningOf = ({ statuses, crashed }: Snapshot): readonly EngineStatus[] =>
  statuses.filter((_, id) => !crashed.has(id));

const lastExecuted = (snapshot: Snapshot): number => Math.max(...runningOf(snapshot).map((one) => one.executedSeq));

const demand = (holds: boolean, problem: string): void => assert(holds, `the scenario did not take place: ${problem}`);

function requireViewChange(one: Case, before: Snapshot, after: Snapshot): void {
  const last = parametersOf(one).checkpointInterval + one.slots;
  demand(
    runningOf(before).every(({ primary }) => before.crashed.has(primary)),
    "the primary had not crashed",
  );
  // In Raft and Multi-Paxos, the crashed leader can be the only one that knows of a decision.
  demand(
    before.statuses.every(({ executedSeq }) => executedSeq <= last - one.open),
    "the open slots were decided before the crash",
  );
  demand(
    runningOf(after).every(({ active, primary }) => active && !after.crashed.has(primary)),
    "there is no new primary",
  );
  demand(lastExecuted(after) >= last, "the new primary has not decided the open slots");
}

/**
 * Compares the replicas at the beginning and at the end of the count.
 * @throws InvariantViolation if the count does not cover what the case describes.
 */
export function requireTookPlace(one: Case, before: Snapshot, after: Snapshot): void {
  const down = one.crashed + (one.scenario === "view-change" ? 1 : 0);
  demand(before.crashed.size === down, `${before.crashed.size} replicas had crashed instead of ${down}`);
  demand(
    [...before.crashed].every((id) => after.statuses[id]?.executedSeq === before.statuses[id]?.executedSeq),
    "a crashed replica went on executing",
  );
  if (one.scenario === "view-change") return requireViewChange(one, before, after);
  if (one.scenario === "batch") return demand(lastExecuted(after) > lastExecuted(before), "the batch was not decided");
  const isStable = ({ stableSeq }: EngineStatus): boolean => stableSeq === 2 * one.slots;
  demand(!runningOf(before).some(isStable), "the checkpoint was stable before the count");
  demand(runningOf(after).every(isStable), "the checkpoint did not become stable");
}
