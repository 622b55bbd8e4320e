/** `cluster plan` writes the steps that lead to the configuration which the options describe. */
import { existsSync } from "node:fs";
import { configDigestOf, withExpiry, withPredecessor, type Epochs } from "@narses/client";
import { configTextOf } from "@narses/client/internal";
import type { ClusterConfig } from "@narses/core";
import { parseCluster, trialOf } from "@narses/host";
import { bringsReplica, confirmedNotices, noticeLines } from "../cluster/notices.ts";
import { refuseMissingFeatures } from "../cluster/old-programs.ts";
import { collectReports } from "../cluster/replica-report.ts";
import { withConnection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { currentEpochs } from "./current-epochs.ts";
import { defaultLifetime, expiryText, type Lifetime } from "./expiry.ts";
import { featuresNeededBy } from "./needed-features.ts";
import { nextConfig, type PlanFlags } from "./next-config.ts";
import { approvalsOfSteps, openSteps, refuseInvalidSteps, stepsText } from "./open-steps.ts";
import { writePlan, type Plan, type Steps } from "./plan-file.ts";
import { checkQuorum, quorumText } from "./quorum-check.ts";
import { routeTo } from "./route.ts";
import { checkPrograms } from "./version-check.ts";

export interface PlanningFlags extends PlanFlags, ClientFlags {
  readonly expires?: Lifetime;
}

function stepsAlong(
  { clusterId, current: { cluster } }: Epochs,
  route: readonly ClusterConfig[],
  lifetime: Lifetime,
): Steps {
  const namesPredecessors = route.length > 1 || (cluster.replicas.length === 1 && route[0]?.replicas.length === 2);
  const nowMs = Date.now();
  return route.map((next, index): Plan => {
    const plain = { config: configTextOf(next), signatures: [] };
    const unlimited = namesPredecessors ? withPredecessor(plain, configDigestOf(route[index - 1] ?? cluster)) : plain;
    const change = lifetime === "never" ? unlimited : withExpiry(unlimited, nowMs + lifetime);
    return { clusterId, next, change, preflight: trialOf(next) };
  }) as [Plan, ...Plan[]];
}

export async function plan(
  { output, signal }: CommandContext,
  file: string,
  flags: PlanningFlags,
  { name }: Product,
): Promise<undefined> {
  if (existsSync(file))
    throw new CommandError(
      "FILE_EXISTS",
      EXIT.setup,
      `${file} already exists and may contain signatures; choose another name`,
      { file },
    );
  const epochs = await currentEpochs(flags, signal);
  const { cluster } = epochs.current;
  const goal = await nextConfig(cluster, flags);
  parseCluster(JSON.parse(configTextOf(goal)), "the next configuration");
  const opening = { cluster: epochs.file, anonymous: true, replicasNeeded: 1, signal };
  const reports = await withConnection(flags, opening, (connection) => collectReports(connection));
  const route = routeTo(cluster, goal, checkQuorum(reports, cluster, cluster).missing);
  const steps = stepsAlong(epochs, route, flags.expires ?? defaultLifetime(reports, output.note));
  const open = openSteps(file, steps, epochs);
  await refuseInvalidSteps(epochs, open);
  refuseMissingFeatures(reports, steps.flatMap(featuresNeededBy));
  if (flags.appVersion !== undefined)
    output.note(
      checkPrograms(reports, goal, flags.appVersion) ??
        `all replicas have version ${flags.appVersion} of the state machine`,
    );
  if (flags.expel !== undefined && goal.clients === "open")
    output.note("warning: an expelled key can still submit, because the cluster takes any key; add --clients listed");
  const quorum = checkQuorum(reports, cluster, steps[0].next);
  writePlan(file, steps);
  const isJoined = bringsReplica(cluster, goal);
  const notices = isJoined ? confirmedNotices(reports, cluster) : [];
  const nextStep =
    `${file}: send it to everyone who must approve it; each of them runs: ${name} cluster sign ${file} --home HOME\n` +
    `Then apply it with the copies that come back: ${name} cluster apply ${file} COPY…`;
  output.result(
    {
      file,
      ...approvalsOfSteps(open),
      votes: quorum,
      next: route.at(-1),
      steps: steps.length,
      expires: expiryText(steps[0]),
      ...(notices.length > 0 && { notices }),
    },
    [stepsText(open), quorumText(quorum), ...(isJoined ? noticeLines(notices, goal) : []), nextStep].join("\n"),
  );
  return undefined;
}
