/** Hands over leadership before a planned stop, so that the cluster does not have to wait for a timeout. */
import type { Quorums, ReplicaId } from "@narses/core";
import type { Input } from "./base/port.ts";
import { RESIGN_POLL_MS, RESIGN_WAIT_MS } from "./limits.ts";
import type { ReplicaStatus } from "./diagnostics/status.ts";
import type { Scheduler } from "./base/scheduler.ts";

interface ResignOptions {
  readonly status: () => ReplicaStatus;
  readonly input: (input: Input) => void;
  readonly scheduler: Scheduler;
  readonly quorums: Quorums;
}

/** Returns the peers that can vote, the most advanced first. */
const votersOf = ({ peers }: ReplicaStatus): readonly ReplicaId[] =>
  peers
    .filter(({ connected, mute }) => connected && mute === undefined)
    .sort((a, b) => (b.executedSeq ?? 0) - (a.executedSeq ?? 0))
    .map(({ replica }) => replica);

/** PBFT's primaries take turns. A view change is in vain unless the next one and a quorum remain. */
function successorOf(status: ReplicaStatus, { n, strong }: Quorums): ReplicaId | undefined {
  const voters = votersOf(status);
  if (status.engine.name !== "pbft") return voters[0];
  return voters.length < strong ? undefined : voters.find((replica) => replica === (status.replica + 1) % n);
}

const leads = ({ replica, engine: { active, primary } }: ReplicaStatus): boolean => active && primary === replica;

const isAboutToLead = ({ replica, engine: { active, rotated, primary } }: ReplicaStatus): boolean =>
  !active && rotated === true && primary === replica;

/** Resolves when this replica no longer leads, or after `RESIGN_WAIT_MS`. */
export async function resign({ status, input, scheduler, quorums }: ResignOptions): Promise<void> {
  let waitedMs = 0;
  const waitWhile = async (holds: (now: ReplicaStatus) => boolean): Promise<void> => {
    for (; waitedMs < RESIGN_WAIT_MS && holds(status()); waitedMs += RESIGN_POLL_MS)
      await new Promise<void>((resolve) => void scheduler.after(RESIGN_POLL_MS, resolve));
  };
  // The others wait for this replica's NEW-VIEW, so it takes office before it hands over.
  if (isAboutToLead(status())) await waitWhile(isAboutToLead);
  const to = leads(status()) ? successorOf(status(), quorums) : undefined;
  if (to === undefined) return;
  input({ type: "hand-over", to });
  // When the whole cluster is being stopped, nobody takes over.
  const isUnderWay = (now: ReplicaStatus): boolean =>
    leads(now) && now.peers.some(({ replica, connected }) => replica === to && connected);
  await waitWhile(isUnderWay);
}
