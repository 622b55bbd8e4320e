/** `cluster apply` checks a fully signed plan, submits its steps, and waits for each new epoch. */
import { setTimeout as delay } from "node:timers/promises";
import type { AppClient, Epochs } from "@narses/client";
import type { ReplicaStatus } from "@narses/runtime";
import { replaceFile } from "@narses/storage";
import { bringsReplica, confirmedNotices, noticeLines } from "../cluster/notices.ts";
import { refuseMissingFeatures, refuseOldPrograms } from "../cluster/old-programs.ts";
import { collectReports } from "../cluster/replica-report.ts";
import { withConnection, type Connection } from "../connection.ts";
import { CommandError, EXIT, refusalOf } from "../failure.ts";
import { clusterPath, type ClientFlags } from "../options.ts";
import type { CommandContext } from "../context.ts";
import { currentEpochs, validateChange } from "./current-epochs.ts";
import { refuseExpired } from "./expiry.ts";
import { refuseLockOut } from "./lock-out.ts";
import { featuresNeededBy } from "./needed-features.ts";
import { readMerged } from "./merge.ts";
import { isResumable, openSteps, stepText, type OpenStep } from "./open-steps.ts";
import type { Plan, Steps } from "./plan-file.ts";
import { approvalsOf, newAdminsText } from "./plan-text.ts";
import { runPreflight } from "./preflight.ts";
import { checkQuorum, quorumText, skippedReplicas, requireQuorum } from "./quorum-check.ts";

const BEGUN_POLL_MS = 50;
const RETRY_MS = 500;
/** These objections may pass by themselves while the replicas of the previous step fetch the state and begin to vote. */
const PASSING: readonly string[] = ["CHANGE_UNSAFE", "NOT_READY"];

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

interface Job {
  readonly file: string;
  readonly steps: Steps;
  readonly flags: ApplyFlags;
}

/** What `apply` prints when it has nothing more to do. */
interface Outcome {
  readonly value: object;
  readonly text: string;
}

/** Runs the checks that need no answer from a replica. */
function checkOffline(file: string, { plan, current, title }: OpenStep, { epochs, publicKey }: Connection): void {
  const where = title === "" ? file : `${file}, ${title}`;
  const verdict = validateChange(epochs, current, plan.change);
  if (!verdict.ok) throw new CommandError(verdict.code, EXIT.refused, `${where}: ${verdict.message}`, {});
  refuseExpired(file, plan);
  const { successors } = approvalsOf(current, plan);
  if (successors > 0)
    throw new CommandError("CHANGE_UNSIGNED", EXIT.refused, `${where}: ${newAdminsText(successors)}`, {});
  refuseLockOut(current, plan.next, publicKey);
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
  { flags, steps }: Job,
): Promise<Checked> {
  const { cluster } = connection.epochs.current;
  // `--without` names replicas of the epoch in which the plan was made, and not those that have replaced them.
  const planned = connection.epochs.of(steps[0].next.epoch - 1)?.cluster ?? cluster;
  const without = skippedReplicas(planned, flags.without).filter(
    (id) => planned.replicas[id]?.publicKey === cluster.replicas[id]?.publicKey,
  );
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
  const completesGrowth = plan === steps.at(-1) && bringsReplica(planned, plan.next);
  const rights = completesGrowth ? noticeLines(confirmedNotices(reports, cluster), plan.next) : [];
  return {
    members: quorum.staying,
    lines: [quorumText(quorum), ...findings.map((line) => `  checked ${line}`), ...rights],
  };
}

/** Returns undefined if a change is already decided, which after an interruption may be this very step. */
async function submit(
  { client }: Connection,
  { change }: Plan,
  { file, steps }: Job,
): Promise<{ readonly block: number; readonly lastSlot: number } | undefined> {
  try {
    const { result, seq } = await (client as AppClient).change(change);
    return { block: seq, lastSlot: (result as { readonly lastSlot: number }).lastSlot };
  } catch (error) {
    const refusal = refusalOf(error);
    if (refusal === undefined) throw error;
    if (isResumable(steps) && ["CHANGE_PENDING", "EPOCH_STALE"].includes(refusal.code)) return undefined;
    throw new CommandError(refusal.code, EXIT.refused, `${file}: ${refusal.message}`, {});
  }
}

/** Applies the first step that is open. Returns undefined if more remains to be done. */
async function applyNext(context: CommandContext, connection: Connection, job: Job): Promise<Outcome | undefined> {
  const { output, signal } = context;
  const { file, steps, flags } = job;
  const { epochs } = connection;
  const open = openSteps(file, steps, epochs);
  const [step, following] = open;
  if (step === undefined) {
    const { epoch } = epochs.current.cluster;
    const clusterFileUpdated = flags.dryRun !== true && updateClusterFile(clusterPath(flags), epochs, output);
    return {
      value: { epoch, clusterFileUpdated },
      text: `every step of ${file} is applied; the cluster is in epoch ${epoch}`,
    };
  }
  // No step begins unless all of them have their signatures.
  for (const each of open) checkOffline(file, each, connection);
  const { epoch } = step.plan.next;
  const { members, lines } = await check(context, step.plan, connection, job);
  const text = [stepText(step), ...lines].join("\n");
  if (flags.dryRun === true) return { value: { ready: true, epoch }, text: `${text}\nready; nothing was changed` };
  output.note(text);
  const ordered = await submit(connection, step.plan, job);
  const decided =
    ordered === undefined
      ? `a change to epoch ${epoch} is already decided`
      : `decided in block ${ordered.block}: epoch ${epoch} begins after block ${ordered.lastSlot}`;
  const isLast = following === undefined && ordered !== undefined;
  if (isLast && !flags.wait) return { value: { ...ordered, epoch }, text: decided };
  output.note(decided);
  await untilEpoch(connection, epoch, flags.timeout, signal);
  const clusterFileUpdated = updateClusterFile(clusterPath(flags), epochs, output);
  const behind = await stillBehind(connection, members, flags.timeout, signal);
  if (behind.length > 0)
    output.note(`replica ${behind.join(", ")} is not in epoch ${epoch} yet; run \`why\` to see what it is waiting for`);
  return isLast
    ? { value: { ...ordered, epoch, clusterFileUpdated, behind }, text: `epoch ${epoch} has begun` }
    : undefined;
}

export async function apply(
  context: CommandContext,
  [file, copies]: readonly [string, readonly string[]],
  flags: ApplyFlags,
): Promise<undefined> {
  const { output, signal } = context;
  const job = { file, flags, steps: await readMerged(file, copies) };
  let known = isResumable(job.steps) ? await currentEpochs(flags, signal) : undefined;
  for (let progressedMs = Date.now(); ; ) {
    const opening = { signal, note: output.note, ...(known !== undefined && { cluster: known.file }) };
    try {
      const outcome = await withConnection(flags, opening, (connection) => {
        known = connection.epochs;
        return applyNext(context, connection, job);
      });
      if (outcome !== undefined) {
        output.result(outcome.value, outcome.text);
        return undefined;
      }
      progressedMs = Date.now();
    } catch (error) {
      const hasBegun = isResumable(job.steps) && (known?.current.cluster.epoch ?? 0) >= job.steps[0].next.epoch;
      const mayPass = hasBegun && error instanceof CommandError && PASSING.includes(error.code);
      if (!mayPass || Date.now() - progressedMs > flags.timeout * 1_000) throw error;
      output.progress("waiting until the replicas of the previous step vote", false);
      await delay(RETRY_MS, undefined, { signal }).catch(() => signal.throwIfAborted());
    }
  }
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
