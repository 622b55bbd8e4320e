/** `cluster apply` checks a fully signed reconfiguration, submits it, and waits for the new epoch. */
import { setTimeout as delay } from "node:timers/promises";
import type { AppClient, Epochs } from "@narses/client";
import type { ReplicaStatus } from "@narses/replica";
import { replaceFile } from "@narses/storage";
import { refuseMissingFeatures, refuseOldPrograms } from "../cluster/old-programs.ts";
import { collectReports } from "../cluster/replica-report.ts";
import { withConnection, type Connection } from "../connection.ts";
import { CommandError, EXIT, refusalOf } from "../failure.ts";
import { clusterPath, type ClientFlags } from "../options.ts";
import { argument, type CommandContext } from "../context.ts";
import { validateChange } from "./current-epochs.ts";
import { refuseExpired } from "./expiry.ts";
import { refuseLockOut } from "./lock-out.ts";
import { featuresNeededBy } from "./needed-features.ts";
import { readPlan, type Plan } from "./plan-file.ts";
import { approvalsOf, planText, newAdminsText } from "./plan-text.ts";
import { runPreflight } from "./preflight.ts";
import { checkQuorum, quorumText, skippedReplicas, requireQuorum } from "./quorum-check.ts";

const BEGUN_POLL_MS = 50;

/**
 * Adds the new epoch link to the cluster file. A client with the old file might dial only replicas that have left. The
 * cluster id stays the same, because it does not cover the epoch links. Returns false if the write failed.
 */
function updateClusterFile(path: string, { file, current }: Epochs, output: CommandContext["output"]): boolean {
  try {
    replaceFile(path, `${JSON.stringify(file, undefined, 2)}\n`);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    output.note(
      `${path} could not be updated with the new epoch (${why}); to write an up-to-date cluster file, run: ` +
        "cluster show --save FILE",
    );
    return false;
  }
  output.note(`${path} now includes epoch ${current.cluster.epoch}; give this file to clients that start from now on`);
  return true;
}

export interface ApplyFlags extends ClientFlags {
  readonly wait: boolean;
  readonly dryRun?: boolean;
  readonly without?: readonly string[];
}

/** Runs the checks that need no answer from a replica. */
function checkOffline(file: string, plan: Plan, { epochs, publicKey }: Connection): void {
  const { cluster } = epochs.current;
  const verdict = validateChange(epochs, plan.change);
  if (!verdict.ok) throw new CommandError(verdict.code, EXIT.refused, `${file}: ${verdict.message}`, {});
  refuseExpired(file, plan);
  const { successors } = approvalsOf(cluster, plan);
  if (successors > 0)
    throw new CommandError("CHANGE_UNSIGNED", EXIT.refused, `${file}: ${newAdminsText(successors)}`, {});
  refuseLockOut(cluster, plan.next, publicKey);
}

interface Checked {
  /** The replicas that vote now and stay in the next epoch. */
  readonly members: readonly number[];
  /** The findings, as lines for the operator. */
  readonly lines: readonly string[];
}

async function check(
  { output, signal }: CommandContext,
  plan: Plan,
  connection: Connection,
  flags: ApplyFlags,
): Promise<Checked> {
  const { cluster } = connection.epochs.current;
  const without = skippedReplicas(cluster, flags.without);
  const reports = await collectReports(connection);
  const counted = reports.filter(({ replica }) => !without.includes(replica));
  refuseOldPrograms(counted);
  refuseMissingFeatures(counted, featuresNeededBy(plan));
  const quorum = checkQuorum(reports, cluster, plan.next, without);
  requireQuorum(quorum);
  const findings = await runPreflight(plan, {
    output,
    signal,
    connection,
    members: quorum.staying,
    without,
    timeoutMs: flags.timeout * 1_000,
  });
  return { members: quorum.staying, lines: [quorumText(quorum), ...findings.map((line) => `  checked ${line}`)] };
}

export async function apply(
  context: CommandContext,
  args: readonly (string | undefined)[],
  flags: ApplyFlags,
): Promise<undefined> {
  const { output, signal } = context;
  const file = argument(args, 0);
  const plan = await readPlan(file);
  const { change, next } = plan;
  await withConnection(flags, { signal, note: (text) => output.note(text) }, async (connection) => {
    const { epochs, client } = connection;
    checkOffline(file, plan, connection);
    const { members, lines } = await check(context, plan, connection, flags);
    const text = [planText(epochs.current.cluster, plan), ...lines].join("\n");
    if (flags.dryRun === true)
      return output.result({ ready: true, epoch: next.epoch }, `${text}\nready; nothing was changed`);
    output.note(text);
    const { result, seq } = await (client as AppClient).change(change).catch((error: unknown) => {
      const refusal = refusalOf(error);
      throw refusal === undefined
        ? error
        : new CommandError(refusal.code, EXIT.refused, `${file}: ${refusal.message}`, {});
    });
    const { lastSlot } = result as { readonly lastSlot: number };
    const decided = `decided in block ${seq}: epoch ${next.epoch} begins after block ${lastSlot}`;
    const value = { block: seq, lastSlot, epoch: next.epoch };
    if (!flags.wait) return output.result(value, decided);
    output.note(decided);
    await untilEpoch(connection, next.epoch, flags.timeout, signal);
    const clusterFileUpdated = updateClusterFile(clusterPath(flags), epochs, output);
    const behind = await stillBehind(connection, members, flags.timeout, signal);
    if (behind.length > 0)
      output.note(
        `replica ${behind.join(", ")} is not in epoch ${next.epoch} yet; run \`why\` to see what it is waiting for`,
      );
    output.result({ ...value, clusterFileUpdated, behind }, `epoch ${next.epoch} has begun`);
  });
  return undefined;
}

/**
 * Waits until the client has followed the cluster into `epoch`.
 * @throws CommandError NOT_CONNECTED when too few replicas are reachable for `timeout` seconds.
 */
async function untilEpoch(
  { client, epochs }: Connection,
  epoch: number,
  timeout: number,
  signal: AbortSignal,
): Promise<void> {
  for (let reachedMs = Date.now(); epochs.current.cluster.epoch < epoch; await delay(BEGUN_POLL_MS)) {
    signal.throwIfAborted();
    if (client.status().connected.length >= epochs.current.quorums.weak) reachedMs = Date.now();
    if (Date.now() - reachedMs <= timeout * 1_000) continue;
    throw new CommandError(
      "NOT_CONNECTED",
      EXIT.unreachable,
      `the reconfiguration is decided, but too few replicas have answered for ${timeout} s; ` +
        "start the replicas that are down",
      {},
    );
  }
}

/**
 * Waits for `members` to enter the new epoch too, so that the next command meets the new configuration on any replica.
 * Returns the members that are still behind after `timeout` seconds.
 */
async function stillBehind(
  { client, epochs }: Connection,
  members: readonly number[],
  timeout: number,
  signal: AbortSignal,
): Promise<readonly number[]> {
  const { epoch } = epochs.current.cluster;
  const behind = new Set(members);
  for (
    const untilMs = Date.now() + timeout * 1_000;
    behind.size > 0 && Date.now() < untilMs;
    await delay(BEGUN_POLL_MS)
  ) {
    signal.throwIfAborted();
    await Promise.allSettled(
      [...behind].map(async (replica) => {
        if (((await client.call(replica, "status")) as ReplicaStatus).epoch >= epoch) behind.delete(replica);
      }),
    );
  }
  return [...behind];
}
