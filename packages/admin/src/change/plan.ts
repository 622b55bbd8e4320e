/** Plans the steps that lead to a goal. */
import { configDigestOf, configTextOf, stepTextsOf, type AppClient, type Epochs } from "@narses/client";
import { invalidOption, type ClusterConfig, type Notice } from "@narses/core";
import { parseCluster, trialOf } from "@narses/host";
import { bringsReplica, noticesOf } from "../cluster/notices.ts";
import { reportsOf } from "../cluster/replica-report.ts";
import { refuseUnknown, taskOf, type ChangeOptions } from "../options.ts";
import { historyOf, type Difference } from "../upgrade/differences.ts";
import { withUpgrade } from "../upgrade/goal.ts";
import { observedWarnings, statedWarnings } from "../upgrade/warnings.ts";
import { refuseIdleExpulsion, requireAccessChoice } from "./access-choice.ts";
import { requireLeaving, type LeavingOptions } from "./leaving.ts";
import { refuseOldPrograms } from "./program-check.ts";
import { GOAL_FIELDS, nextConfig, type Goal } from "./next-config.ts";
import { openSteps, refuseInvalidSteps } from "./open-steps.ts";
import type { Plan, PlanStep } from "./plan-file.ts";
import { checkQuorum, requireReplicas, type QuorumCheck } from "./quorum-check.ts";
import { routeTo } from "./route.ts";
import { checkPrograms } from "./version-check.ts";

/** A week leaves time to send the file to signers in other organisations. */
const DEFAULT_LIFETIME_MS = 7 * 86_400_000;

function stepsAlong(
  { clusterId, current: { cluster } }: Epochs,
  route: readonly ClusterConfig[],
  lifetime: number | "never",
  failsTimers: boolean | undefined,
): Plan {
  const namesPredecessors = route.length > 1 || (cluster.replicas.length === 1 && route[0]?.replicas.length === 2);
  const after = namesPredecessors ? configDigestOf(cluster) : undefined;
  const expiresAtMs = lifetime === "never" ? undefined : Date.now() + lifetime;
  const texts = stepTextsOf(route, { after, expiresAtMs, failsTimers });
  return route.map((next, index): PlanStep => {
    const change = { config: texts[index] ?? "", signatures: [] };
    return { clusterId, next, change, preflight: trialOf(next) };
  }) as [PlanStep, ...PlanStep[]];
}

interface PlanOptions extends ChangeOptions, LeavingOptions {
  readonly lifetimeMs?: number | "never" | undefined;
  /** Lets the plan be applied although its rules refuse pending timers. Every signer is shown this. */
  readonly failTimers?: boolean | undefined;
}

interface Planned {
  readonly plan: Plan;
  readonly quorum: QuorumCheck;
  readonly notices: readonly Notice[];
  /** What stops working because of new switches or rules. */
  readonly warnings?: readonly string[];
  /** With `upgrade`, the differences from a new cluster that were fixed at creation or chosen. */
  readonly kept?: readonly Difference[];
  /** With `upgrade`, true if the goal asks for nothing that the cluster lacks. Nobody then needs to apply the plan. */
  readonly upToDate?: boolean;
}

/**
 * Returns an unsigned plan that expires after `lifetimeMs`, a week by default. `quorum` shows who votes now, and
 * `notices` shows the application's rights to a joining party. Only `applyPlan` insists on the quorum.
 * @throws NarsesError for an invalid goal, and AdminError for a lock-out or for programs that are too old.
 * @example
 * const { plan } = await planChange(client, { upgrade: true });
 */
export async function planChange(client: AppClient, goal: Goal, options: PlanOptions = {}): Promise<Planned> {
  const { signal, report } = taskOf(options, ["lifetimeMs", "failTimers", "rightsOf", "hasParties"]);
  refuseUnknown(goal, GOAL_FIELDS);
  const { without = [], lifetimeMs = DEFAULT_LIFETIME_MS } = options;
  if (lifetimeMs !== "never" && !(Number.isSafeInteger(lifetimeMs) && lifetimeMs > 0))
    throw invalidOption("lifetimeMs", 'lifetimeMs must be a positive integer or "never"');
  const reports = await reportsOf(client, signal);
  const { epochs } = client;
  const { cluster } = epochs.current;
  requireReplicas("without", without, cluster.replicas);
  const counted = reports.filter(({ replica }) => !without.includes(replica));
  const history = historyOf(epochs);
  const { goal: whole, kept } = withUpgrade(history, goal);
  const last = nextConfig(cluster, whole);
  parseCluster(JSON.parse(configTextOf(last)), "the next configuration");
  const route = routeTo(cluster, last, checkQuorum(reports, cluster, cluster, without).missing);
  const plan = stepsAlong(epochs, route, lifetimeMs, options.failTimers);
  const steps = openSteps(plan, epochs);
  refuseInvalidSteps(epochs, steps);
  requireAccessChoice(cluster, last, goal);
  refuseIdleExpulsion(last, goal);
  await requireLeaving(history, last, goal, options);
  for (const step of steps) refuseOldPrograms(counted, step);
  if ((whole.app ?? whole.appVersion) !== undefined) {
    const { appVersion = 1 } = last;
    const lacking = checkPrograms(counted, last, appVersion);
    if (lacking === undefined) report("note", `all replicas have version ${appVersion} of the state machine`);
    else report("warning", lacking);
  }
  const notices = bringsReplica(cluster, last) ? noticesOf(reports, cluster) : [];
  const quorum = checkQuorum(reports, cluster, plan[0].next, without);
  const warnings = steps.flatMap((step) => [...statedWarnings(step), ...observedWarnings(step, counted)]);
  const upToDate = configTextOf(last) === configTextOf({ ...cluster, epoch: last.epoch });
  return { plan, quorum, notices, warnings, ...(Boolean(goal.upgrade) && { kept, upToDate }) };
}
