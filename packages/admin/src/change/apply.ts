/** Checks a fully signed plan, submits its steps, and waits for each new epoch and for the history. */
import { setTimeout as delay } from "node:timers/promises";
import { configDigestOf, type AppClient, type Submitted } from "@narses/client";
import { AdminError, toHex, type ErrorCode, type NarsesError } from "@narses/core";
import { bringsReplica, noticesOf, noticeLines } from "../cluster/notices.ts";
import { reportsOf, type ReplicaReport } from "../cluster/replica-report.ts";
import { taskOf, type ChangeOptions, type Task } from "../options.ts";
import { refuseExpired } from "./expiry.ts";
import { withFate } from "./fate.ts";
import { HandOver } from "./hand-over.ts";
import { refuseLockOut } from "./lock-out.ts";
import { refuseOldPrograms } from "./program-check.ts";
import { isResumable, openSteps, stepText, validateChange, type OpenStep } from "./open-steps.ts";
import { requireOwnPredecessor } from "./own-step.ts";
import { checkPlan, nameOf, type Plan, type PlanStep } from "./plan-file.ts";
import { approvalsOf, newAdminsText } from "./plan-text.ts";
import { runPreflight } from "./preflight.ts";
import { checkQuorum, isStarting, quorumText, requireQuorum, requireReplicas } from "./quorum-check.ts";
import { requireRoom, shortagesOf } from "./room-check.ts";

const BEGUN_POLL_MS = 50;
const RETRY_MS = 500;
const EPOCH_NEWS_MS = 5_000;
/** These objections may pass by themselves while the replicas of the previous step fetch the state and begin to vote. */
const PASSING: readonly string[] = ["CHANGE_UNSAFE", "NOT_READY"];

interface ApplyOptions extends ChangeOptions {
  /** Runs the checks of the next step, and changes nothing. */
  readonly dryRun?: boolean;
  /** With false, the call returns as soon as the last step is decided. */
  readonly wait?: boolean;
}

interface Applied {
  readonly outcome: "ready" | "decided" | "begun" | "already-applied";
  readonly message: string;
  readonly epoch: number;
  /** The block that holds the decision. The new epoch begins after block `lastSlot`. */
  readonly block?: number;
  readonly lastSlot?: number;
  /** The replicas that stay, but had not entered the new epoch when the time was up. */
  readonly behind?: readonly number[];
  /** Present if too few members hold these blocks. The old homes may have the only copies. */
  readonly blocksAtRisk?: readonly { readonly first: number; readonly last: number }[];
}

interface Job extends Omit<ApplyOptions, keyof Task>, Task {
  readonly client: AppClient;
  readonly plan: Plan;
  readonly handOver: HandOver;
  /** True if the user has just been shown the steps. */
  readonly isReviewed: boolean;
  /** The epochs whose steps this call has decided. */
  readonly decided: Set<number>;
}

/** Runs the checks that need no answer from a replica. */
function checkOffline(step: OpenStep, { epochs, publicKey }: AppClient): void {
  const { current, title } = step;
  const where = title === "" ? nameOf(step) : `${nameOf(step)}, ${title}`;
  const verdict = validateChange(epochs, current, step.change);
  if (!verdict.ok) throw new AdminError(verdict.code, "refused", `${where}: ${verdict.message}`);
  refuseExpired(step);
  const { successors } = approvalsOf(current, step);
  if (successors > 0) throw new AdminError("CHANGE_UNSIGNED", "refused", `${where}: ${newAdminsText(successors)}`);
  refuseLockOut(current, step.next, toHex(publicKey));
}

async function reportsOnceStarted(
  { current, next }: OpenStep,
  { client, signal, timeoutMs, report }: Job,
  without: readonly number[],
): Promise<readonly ReplicaReport[]> {
  for (const untilMs = Date.now() + timeoutMs; ; await delay(RETRY_MS)) {
    signal.throwIfAborted();
    const reports = await reportsOf(client, signal);
    if (Date.now() > untilMs || !isStarting(checkQuorum(reports, current, next, without), reports)) return reports;
    report("working", "waiting until the replicas that have just started vote");
  }
}

/** Returns the replicas that vote now and stay in the next epoch, and the findings for the operator. */
async function check(step: OpenStep, job: Job): Promise<{ members: readonly number[]; text: string }> {
  const { client, plan, without: named = [] } = job;
  const { current, next } = step;
  // `without` names replicas of the epoch in which the plan was made, and not those that have replaced them.
  const planned = client.epochs.of(plan[0].next.epoch - 1)?.cluster ?? current;
  requireReplicas("without", named, planned.replicas);
  const without = named.filter((id) => planned.replicas[id]?.publicKey === current.replicas[id]?.publicKey);
  const reports = await reportsOnceStarted(step, job, without);
  const counted = reports.filter(({ replica }) => !without.includes(replica));
  refuseOldPrograms(counted, step);
  const history = job.handOver.observe(reports);
  const quorum = checkQuorum(reports, current, next, without);
  requireQuorum(quorum);
  const shortages = shortagesOf(step, counted);
  requireRoom(shortages, quorum);
  for (const { text } of shortages) job.report("warning", text);
  // A lying replica can list a dead one among the voters. The preflight check asks each of them directly.
  const findings = await runPreflight(step, { ...job, members: quorum.staying, without });
  const completesGrowth = next === plan.at(-1)?.next && bringsReplica(planned, next);
  const rights = completesGrowth ? noticeLines(noticesOf(reports, current), next) : [];
  const lines = [
    ...(job.isReviewed ? [step.title].filter(Boolean) : [stepText(step)]),
    quorumText(quorum),
    ...history,
    ...findings.map((line) => `  checked ${line}`),
    ...rights,
  ];
  return { members: quorum.staying, text: lines.join("\n") };
}

/** Submits a step. A refusal, which f + 1 replicas have certified, keeps its own code. */
export function order(client: AppClient, step: PlanStep, signal: AbortSignal): Promise<Submitted> {
  return client.change(step.change, { signal }).catch((error: unknown) => {
    const refusal = client.refusalOf(error);
    if (refusal === undefined) throw error;
    throw new AdminError(refusal.code as ErrorCode, "refused", `${nameOf(step)}: ${refusal.message}`);
  });
}

const isDecided = (error: unknown): boolean =>
  error instanceof AdminError && ["CHANGE_PENDING", "EPOCH_STALE"].includes(error.code);

/** Returns undefined if a change is already decided, which after an interruption may be this very step. */
async function submit(step: PlanStep, job: Job): Promise<Pick<Applied, "block" | "lastSlot"> | undefined> {
  try {
    const { result, seq } = await order(job.client, step, job.signal);
    job.decided.add(step.next.epoch);
    return { block: seq, lastSlot: (result as { readonly lastSlot: number }).lastSlot };
  } catch (error) {
    if (isDecided(error) && isResumable(job.plan)) return undefined;
    // Only the epoch that has begun tells whether this plan has won.
    if (error instanceof AdminError && error.code === "EPOCH_STALE") await untilEpoch(step.next.epoch, job);
    throw error;
  }
}

function alreadyApplied({ client, plan }: Job): Applied {
  const { epoch } = client.epochs.current.cluster;
  const message = `every step of ${nameOf(plan[0])} is applied; the cluster is in epoch ${epoch}`;
  return { outcome: "already-applied", epoch, message };
}

/** New rules begin with the first block of their epoch, and the old `mayRead` may admit nobody who could order one. */
async function beginRules({ current, next }: OpenStep, { client, signal, report }: Job): Promise<void> {
  if (next.reads !== "application" || next.appVersion === current.appVersion) return;
  if (next.parameters.admitsByParty === true) return; // The replicas order that block by themselves.
  await client.change({ config: "the first block", signatures: [] }, { signal }).catch((error: unknown) => {
    // A refused change was still ordered, which is its only purpose.
    if (client.refusalOf(error) === undefined)
      report("warning", `the new rules may not have begun yet: ${String(error)}`);
  });
}

/** Applies the first step that is open. Returns undefined if more remains to be done. */
async function applyNext(job: Job): Promise<Applied | undefined> {
  const { client, plan, report } = job;
  const open = openSteps(plan, client.epochs);
  const [step, following] = open;
  if (step === undefined) return alreadyApplied(job);
  // No step begins unless all of them have their signatures.
  for (const each of open) checkOffline(each, client);
  const { epoch } = step.next;
  if (!job.decided.has(epoch - 1)) await requireOwnPredecessor(client, plan, step, job.signal);
  const { members, text } = await check(step, job);
  if (job.dryRun === true) return { outcome: "ready", epoch, message: `${text}\nready; nothing was changed` };
  if (await job.handOver.beforeStep(step)) return undefined;
  report("note", text);
  const ordered = await submit(step, job);
  const decided =
    ordered === undefined
      ? `a change to epoch ${epoch} is already decided`
      : `decided in block ${ordered.block}: epoch ${epoch} begins after block ${ordered.lastSlot}`;
  const isLast = following === undefined && ordered !== undefined;
  if (isLast && job.wait === false) return { outcome: "decided", ...ordered, epoch, message: decided };
  report("note", decided);
  await untilEpoch(epoch, job);
  const message = `epoch ${epoch} has begun`;
  report("epoch", message);
  const behind = await stillBehind(members, job);
  await beginRules(step, job);
  if (behind.length > 0)
    report(
      "warning",
      `replica ${behind.join(", ")} is not in epoch ${epoch} yet; \`why\` shows what it is waiting for`,
    );
  return isLast ? { outcome: "begun", ...ordered, epoch, behind, message } : undefined;
}

/**
 * Checks and applies each step of a signed plan. If the members change, it then waits until enough of them hold the old
 * blocks. A second call resumes. Afterwards, `client.epochs.file` is the cluster file for new clients.
 * @throws AdminError if a check fails, the replicas refuse a step, or old blocks stop arriving.
 * Earlier steps stay applied.
 * @example
 * const { epoch } = await applyPlan(client, signed, { onProgress: ({ message }) => console.log(message) });
 */
export async function applyPlan(client: AppClient, plan: Plan, options: ApplyOptions = {}): Promise<Applied> {
  return applyReviewed(client, plan, options, false);
}

/** Like `applyPlan`. With `isReviewed`, it does not describe the steps again. */
export async function applyReviewed(
  client: AppClient,
  plan: Plan,
  options: ApplyOptions,
  isReviewed: boolean,
): Promise<Applied> {
  const own = { client, plan, isReviewed, decided: new Set<number>() };
  const task = { ...options, ...taskOf(options, ["dryRun", "wait"]), ...own };
  checkPlan(plan);
  return applyWithHistory({ ...task, handOver: new HandOver(task) }).catch((error: unknown) => {
    throw withFate(error, plan, client.epochs);
  });
}

async function applyWithHistory(job: Job): Promise<Applied> {
  if (job.dryRun === true || job.wait === false || !job.handOver.changesMembers) return applySteps(job);
  const applied = await applySteps(job).catch((error: unknown) => resumeOnlyStep(job, error));
  const blocksAtRisk = await job.handOver.afterPlan();
  return blocksAtRisk.length === 0 ? applied : { ...applied, blocksAtRisk };
}

/** The replicas refuse a plan of one step a second time, but its handover may still be open. */
async function resumeOnlyStep(job: Job, refusal: unknown): Promise<Applied> {
  const { client, plan } = job;
  const [{ next }] = plan;
  const epochsLeft = (): number => next.epoch - client.epochs.current.cluster.epoch;
  if (isResumable(plan) || !(refusal instanceof AdminError) || epochsLeft() > 1) throw refusal;
  if (isDecided(refusal)) await untilEpoch(next.epoch, job);
  // A check can fail because the plan's own epoch has just begun. The client hears of that a moment later.
  const untilMs = Date.now() + (PASSING.includes(refusal.code) ? EPOCH_NEWS_MS : 0);
  while (epochsLeft() > 0 && Date.now() < untilMs) await delay(BEGUN_POLL_MS);
  if (configDigestOf(client.epochs.current.cluster) !== configDigestOf(next)) throw refusal;
  return alreadyApplied(job);
}

async function applySteps(job: Job): Promise<Applied> {
  const { client, plan } = job;
  for (let progressedMs = Date.now(); ;) {
    const epochsBefore = client.epochs.count;
    try {
      const applied = await applyNext(job);
      if (applied !== undefined) return applied;
      progressedMs = Date.now();
    } catch (error) {
      if (client.epochs.count > epochsBefore) progressedMs = Date.now();
      const hasBegun = isResumable(plan) && client.epochs.current.cluster.epoch >= plan[0].next.epoch;
      const mayPass = hasBegun && error instanceof AdminError && PASSING.includes(error.code);
      if (!mayPass || Date.now() - progressedMs > job.timeoutMs) throw error;
      job.report("working", "waiting until the replicas of the previous step vote");
      await delay(RETRY_MS);
      job.signal.throwIfAborted();
    }
  }
}

/** Waits until the client has followed the cluster into `epoch`, as long as f + 1 replicas are reachable. */
async function untilEpoch(epoch: number, { client, timeoutMs, signal }: Job): Promise<void> {
  const { epochs } = client;
  for (let reachedMs = Date.now(); epochs.current.cluster.epoch < epoch; await delay(BEGUN_POLL_MS)) {
    signal.throwIfAborted();
    if (client.status().connected.length >= epochs.current.quorums.weak) reachedMs = Date.now();
    if (Date.now() - reachedMs <= timeoutMs) continue;
    const problem = `the reconfiguration is decided, but too few replicas have answered for ${timeoutMs / 1_000} s`;
    throw new AdminError("NOT_CONNECTED", "unreachable", `${problem}; start the replicas that are down`);
  }
}

/**
 * Waits for `members` to enter the new epoch too, so that the next call meets the new configuration on any replica.
 * Returns the members that are still behind when the time is up.
 */
async function stillBehind(members: readonly number[], { client, timeoutMs, signal }: Job): Promise<readonly number[]> {
  const { epoch } = client.epochs.current.cluster;
  const behind = new Set(members);
  const ask = async (replica: number): Promise<void> => {
    const status = (await client.call(replica, "status", {}, { signal })) as { readonly epoch: number };
    if (status.epoch >= epoch) behind.delete(replica);
  };
  for (const untilMs = Date.now() + timeoutMs; behind.size > 0 && Date.now() < untilMs; await delay(BEGUN_POLL_MS)) {
    signal.throwIfAborted();
    const results = await Promise.allSettled([...behind].map(ask));
    // The new epoch does not let this client ask, and a quorum has told it so.
    const isDenied = ({ reason }: PromiseRejectedResult): boolean =>
      ["ACCESS_DENIED", "READ_DENIED"].includes((reason as NarsesError).code);
    if (results.some((result) => result.status === "rejected" && isDenied(result))) return [];
  }
  return [...behind];
}
