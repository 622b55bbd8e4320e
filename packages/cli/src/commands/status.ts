/** `status` shows each replica's report and a verdict on the cluster's health. */
import type { Command } from "commander";
import {
  differencesOf,
  differenceText,
  historyOf,
  historyWarnings,
  lackText,
  limitsIn,
  limitsText,
  limitWarnings,
  migrationOf,
  migrationText,
  missingBlocksOf,
  noticesOf,
  obstacleOf,
  replicasWithOtherPlans,
  visible,
  waitingPlansIn,
  type Difference,
  type ReplicaReport,
  type ReplicaState,
} from "@narses/admin";
import { leaseMs, originOf, quorums, traitsOf, type ClusterConfig } from "@narses/core";
import type { AppClient, Epochs } from "@narses/client";
import { EVERY_REPLICA, withConnection, glanceTimeouts } from "../connection.ts";
import { failureOf, EXIT, type Exit } from "../failure.ts";
import { addClusterOptions, clusterPath, examples, type ClientFlags } from "../options.ts";
import type { Output } from "../output.ts";
import { readCluster } from "../locations.ts";
import type { Product } from "../product.ts";
import type { Runner, CommandContext } from "../context.ts";
import { approvalBeside, approvalText } from "../snapshot/approval.ts";
import { originText } from "../snapshot/format.ts";
import { shortHash, table } from "../table.ts";
import { quoted } from "../cluster/quoted.ts";
import { verdictOf } from "../cluster/verdict.ts";

interface Reports {
  readonly reports: readonly ReplicaReport[];
  /** The epochs that could be discovered. */
  readonly epochs: Epochs;
}

/** Collects the reports. An unreachable cluster is reported as a finding, not thrown as an error. */
async function reportsOf(flags: ClientFlags, note: (text: string) => void): Promise<Reports> {
  try {
    const opening = {
      ...EVERY_REPLICA,
      timeouts: glanceTimeouts(flags),
      note,
    };
    const { clusterHealth } = await import("@narses/admin");
    return await withConnection(flags, opening, async (connection) => {
      const { reports } = await clusterHealth(connection.client as AppClient);
      return { reports, epochs: connection.epochs };
    });
  } catch (error) {
    const { code, data } = failureOf(error);
    if (code !== "NOT_CONNECTED") throw error;
    const problems = Array.isArray(data["problems"]) ? (data["problems"] as readonly (string | undefined)[]) : [];
    const epochs = new (await import("@narses/client")).Epochs(await readCluster(flags));
    const reports = epochs.current.cluster.replicas.map(({ id, addresses }) => ({
      replica: id,
      status: undefined,
      problem: problems[id] ?? `not reached at ${addresses.join(", ")}`,
    }));
    return { reports, epochs };
  }
}

function row(report: ReplicaReport, head: number, cluster: ClusterConfig, output: Output): readonly string[] {
  const { status } = report;
  if (status === undefined) {
    const blanks = Array<string>(7).fill("");
    return [
      String(report.replica),
      output.style("red", "no answer"),
      ...blanks,
      visible(report.problem ?? "does not answer"),
    ];
  }
  const lag = head - status.seq;
  const obstacle = obstacleOf(report.replica, status, cluster);
  return [
    String(report.replica),
    obstacle?.state ?? "up",
    String(status.view),
    String(status.primary),
    String(status.seq),
    String(status.stableSeq),
    lag === 0 ? "–" : String(lag),
    shortHash(status.stateRoot),
    status.release,
    visible([obstacle?.detail ?? remark(status), lackText(status)].filter(Boolean).join("; ")),
  ];
}

/** Returns a remark on a replica that works: damage on its disk, its last repair, or its pruning. */
function remark({ damage, lastTransfer, prunedSeq, history }: ReplicaState): string {
  if (damage !== undefined) return `damage on disk, ${damage.repaired ? "repaired" : "NOT repaired"}: ${damage.what}`;
  if (lastTransfer?.reason !== "diverged")
    return prunedSeq === undefined || prunedSeq >= (history?.keepsFrom ?? Infinity)
      ? ""
      : `keeps blocks from ${prunedSeq + 1} on`;
  const { seq, difference } = lastTransfer;
  const key = difference?.key ?? undefined;
  return (
    `repaired at block ${seq}` + (key === undefined ? "" : `: its state differed, first in key ${JSON.stringify(key)}`)
  );
}

/** Describes the replica whose stores take the most space. */
function storedText(reports: readonly ReplicaReport[], { epoch, parameters }: ClusterConfig): string {
  const [largest] = reports
    .flatMap(({ replica, status }) => (status?.stored === undefined ? [] : [{ replica, ...status.stored }]))
    .sort((a, b) => b.stateBytes + b.blockBytes - a.stateBytes - a.blockBytes);
  if (largest === undefined) return "";
  const mib = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MiB`;
  const state = `${mib(largest.stateBytes)} of state, of which ${mib(largest.garbageBytes)} are garbage`;
  const stored = `\nreplica ${largest.replica} stores the most: ${state}, and ${mib(largest.blockBytes)} of blocks`;
  const { splitShare = 1 } = largest;
  // A new cluster has nothing to split, and notes that in its first block.
  if (parameters.pageSplitBytes === undefined || splitShare === 1 || (epoch === 0 && splitShare === 0)) return stored;
  const percent = Math.floor(100 * splitShare);
  return `${stored}\nthe split of large pages has passed ${percent}% of the pages. Each block continues it, so an idle cluster needs operations to finish`;
}

function accessWarning({ clients, reads }: ClusterConfig, { name }: Product): string | undefined {
  if (clients === "open" || reads !== undefined) return undefined;
  const problem = "only listed keys may submit, but anybody who reaches a replica can read all data";
  return `${problem}. To restrict reading too: ${name} cluster plan FILE --reads listed`;
}

/** Returns the command that upgrades the cluster which these flags name. */
function upgradeCommand({ dir, cluster, key, passphraseFile }: ClientFlags, { name }: Product): string {
  const paths = Object.entries({ dir, cluster, key, "passphrase-file": passphraseFile });
  const options = paths.flatMap(([option, path]) => (path === undefined ? [] : [`--${option}`, quoted(path)]));
  return [`${name} cluster plan upgrade.json --upgrade`, ...options].join(" ");
}

function differencesText(differences: readonly Difference[], upgrade: string | undefined, output: Output): string {
  if (differences.length === 0) return "";
  return [
    `\n${output.style("yellow", "note")}: the cluster differs from what a new cluster gets:`,
    ...differences.map((difference) => `  ${differenceText(difference)}`),
    ...(upgrade === undefined ? [] : [`One plan adopts what is missing: ${upgrade}`]),
  ].join("\n");
}

async function status(context: CommandContext, flags: ClientFlags, product: Product): Promise<Exit> {
  const { reports, epochs } = await reportsOf(flags, context.output.note);
  const { cluster } = epochs.current;
  const tolerated = { ...quorums(cluster.replicas.length, cluster.f), crashes: traitsOf(cluster).faults === "crash" };
  const { n, f } = tolerated;
  const head = Math.max(0, ...reports.map((report) => report.status?.seq ?? 0));
  const { healthy, text } = await verdictOf(reports, cluster, product);
  const columns = [
    { title: "replica" },
    { title: "state" },
    { title: "view", right: true },
    { title: "primary", right: true },
    { title: "executed", right: true },
    { title: "stable", right: true },
    { title: "lag", right: true },
    { title: "state root" },
    { title: "release" },
    { title: "" },
  ];
  const origin = originOf(cluster);
  const history = origin === undefined ? "" : `\n${originText(origin)}\n${approvalText(clusterPath(flags), product)}`;
  const tolerance = !tolerated.crashes
    ? `tolerates f = ${f}`
    : `${traitsOf(cluster).title}, available while ${tolerated.strong} are running`;
  const lease = leaseMs(cluster.parameters);
  const reads =
    lease === 0
      ? ""
      : `\nthe leader answers fast queries under leases of ${lease} ms, ` +
        "which is safe as long as no clock runs 10% faster than another";
  const warning = accessWarning(cluster, product);
  const scarce = historyWarnings(reports, cluster);
  const limits = limitsIn(reports, cluster);
  const used = limits.length === 0 ? "" : `\n${limitsText(limits)}`;
  const migration = migrationOf(reports, cluster);
  const migrated = migration === undefined ? "" : `\n${migrationText(migration)}`;
  const plans = waitingPlansIn(reports, cluster);
  const alone = replicasWithOtherPlans(reports, plans);
  const warned = [
    ...(alone.length === 0
      ? []
      : [
          `too few replicas confirm a plan that replica ${alone.join(", ")} reports; its proposer should approve it again`,
        ]),
    ...scarce,
    ...limitWarnings(limits),
    ...(warning === undefined ? [] : [warning]),
  ]
    .map((line) => `\n${context.output.style("yellow", "warning")}: ${line}`)
    .join("");
  const notices = noticesOf(reports, cluster);
  const noticed = notices
    .filter(({ kind, parties = 1 }) => kind !== "power" || parties <= f)
    .map((notice) => `\n${context.output.style("yellow", notice.kind)}: ${visible(notice.text)}`);
  if (plans.length > 0) {
    const { planLines } = await import("../cluster/waiting-plans.ts");
    for (const line of planLines(plans, cluster, flags, product))
      noticed.push(`\n${context.output.style("yellow", "pending")}: ${line}`);
  }
  const differences = differencesOf(historyOf(epochs), product.newClusters);
  const upgrade = differences.some(({ kind }) => kind === "missing") ? upgradeCommand(flags, product) : undefined;
  const human = `cluster ${cluster.name}: n = ${n}, ${tolerance}${reads}${history}\n\n${table(
    columns,
    reports.map((report) => row(report, head, cluster, context.output)),
  )}\n\n${text}${storedText(reports, cluster)}${used}${migrated}${warned}${noticed.join("")}${differencesText(differences, upgrade, context.output)}`;
  context.output.result(
    {
      cluster: cluster.name,
      n,
      f,
      ...(lease > 0 && { leaseMs: lease }),
      healthy,
      summary: text,
      reads: cluster.reads ?? "open",
      ...(warning !== undefined && { warning }),
      ...(scarce.length > 0 && { historyWarnings: scarce }),
      ...(limits.length > 0 && { limits }),
      ...(migration !== undefined && { migration }),
      ...(notices.length > 0 && { notices }),
      ...(plans.length > 0 && { plans }),
      ...(differences.length > 0 && { differences }),
      ...(upgrade !== undefined && { upgrade }),
      ...(origin !== undefined && { restoredFrom: origin, approval: approvalBeside(clusterPath(flags)) }),
      replicas: reports.map(({ replica, status: state, problem }) => ({
        replica,
        reachable: state !== undefined,
        ...state,
        ...(state !== undefined && { missingBlocks: missingBlocksOf(state) }),
        ...(problem === undefined ? {} : { problem }),
      })),
    },
    human,
  );
  return healthy ? EXIT.ok : EXIT.unreachable;
}

/** Adds the `status` command, which shows each replica's progress and whether the cluster is healthy. */
export function registerStatus(program: Command, runner: Runner, product: Product): void {
  const command = addClusterOptions(
    program.command("status").description("show the status, view, progress and state root of every replica"),
    {
      signs: true,
    },
  );
  const { name, directory } = product;
  runner.run(
    examples(command, [`${name} status`, `${name} status --dir ${directory} --json`]),
    (context, _args, flags: ClientFlags) => status(context, flags, product),
  );
}
