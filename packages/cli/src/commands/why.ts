/**
 * `why` tells an on-call operator what a replica is waiting for, and from whom. For a stopped replica, it reads the
 * vote log.
 */
import type { Command } from "commander";
import { quorums, type ClusterConfig } from "@narses/core";
import type { WhyReport } from "@narses/runtime";
import { setTimeout as delay } from "node:timers/promises";
import { slowCausesOf, type SlowCause } from "../cluster/slow-causes.ts";
import { EVERY_REPLICA, openConnection, type Connection, glanceTimeouts } from "../connection.ts";
import { CommandError, EXIT, failureOf, usage, type Exit } from "../failure.ts";
import { addClusterOptions, examples, integerOption, type ClientFlags } from "../options.ts";
import { readCluster, requireHome } from "../locations.ts";
import type { Product } from "../product.ts";
import type { Runner, CommandContext } from "../context.ts";

interface WhyFlags extends ClientFlags {
  readonly replica?: number;
  readonly home?: string;
}

/** How long a replica that is not connected yet is waited for, once another one is. */
const STRAGGLERS_MS = 1_500;
const REPLICA_MAX = 255;

interface Answer {
  readonly replica: number;
  readonly report: WhyReport | undefined;
  /** Why there is no report. */
  readonly problem: string | undefined;
}

async function ask({ client, transport }: Connection, replicas: readonly number[]): Promise<readonly Answer[]> {
  const { parseWhyReport } = await import("@narses/runtime");
  const { whyUnanswered } = await import("@narses/admin");
  const deadline = Date.now() + STRAGGLERS_MS;
  const missing = (): boolean => replicas.some((replica) => transport.peers()[replica]?.connected !== true);
  while (missing() && Date.now() < deadline) await delay(50);
  return Promise.all(
    replicas.map(async (replica): Promise<Answer> => {
      try {
        return { replica, report: parseWhyReport(await client.call(replica, "why")), problem: undefined };
      } catch (error) {
        return { replica, report: undefined, problem: whyUnanswered(error, transport.peers()[replica]?.problem) };
      }
    }),
  );
}

interface Answers {
  readonly answers: readonly Answer[];
  readonly cluster: ClusterConfig;
}

/**
 * Asks the chosen replica, or all current ones. An unreachable cluster is reported as a finding, not thrown as an
 * error.
 */
async function answersOf(flags: WhyFlags, note: (text: string) => void): Promise<Answers> {
  const wantedOf = ({ replicas }: ClusterConfig): readonly number[] => {
    const { replica } = flags;
    if (replica === undefined) return replicas.map(({ id }) => Number(id));
    if (replica < replicas.length) return [replica];
    throw usage(`--replica must be from 0 to ${replicas.length - 1}, got ${replica}`, "replica");
  };
  try {
    const timeouts = glanceTimeouts(flags);
    const connection = await openConnection(flags, { ...EVERY_REPLICA, timeouts, note });
    try {
      const { cluster } = connection.epochs.current;
      return { answers: await ask(connection, wantedOf(cluster)), cluster };
    } finally {
      await connection.close();
    }
  } catch (error) {
    const { code, data } = failureOf(error);
    if (code !== "NOT_CONNECTED") throw error;
    const problems = Array.isArray(data["problems"]) ? (data["problems"] as readonly (string | undefined)[]) : [];
    const { cluster } = new (await import("@narses/client")).Epochs(await readCluster(flags)).current;
    return {
      answers: wantedOf(cluster).map((replica) => ({
        replica,
        report: undefined,
        problem: problems[replica] ?? "not reached",
      })),
      cluster,
    };
  }
}

const stoppedHint = (name: string): string => `For a stopped replica, run: ${name} why --home DIR/replica-N`;

const unanswered = ({ replica, problem }: Answer): string =>
  `Replica ${replica} does not answer: ${problem ?? "unknown"}.`;

async function why(context: CommandContext, flags: WhyFlags, name: string): Promise<Exit> {
  const [{ whyStopped }, { renderWhy }] = await Promise.all([import("@narses/host"), import("@narses/runtime")]);
  if (flags.home !== undefined) {
    if (flags.replica !== undefined)
      throw usage("--home names a stopped replica and --replica a running one; pass only one of them", "home");
    requireHome(flags.home);
    const report = await whyStopped(flags.home);
    context.output.result(report, renderWhy(report));
    return report.halted === null ? EXIT.ok : EXIT.setup;
  }
  const { answers, cluster } = await answersOf(flags, context.output.note);
  const needed = quorums(cluster.replicas.length, cluster.f).strong;
  const slow = slowCausesOf(answers, cluster.f);
  const [only] = answers;
  if (flags.replica !== undefined && only?.report === undefined)
    throw new CommandError(
      "NOT_CONNECTED",
      EXIT.unreachable,
      only === undefined ? "no answer" : `${unanswered(only)} ${stoppedHint(name)}`,
      { replica: flags.replica },
    );
  if (flags.replica !== undefined && only?.report !== undefined)
    context.output.result(only.report, renderWhy(only.report));
  else context.output.result({ replicas: answers, slow }, pageOf(answers, { needed, slow, name, render: renderWhy }));
  return answers.some(({ report }) => report !== undefined) ? EXIT.ok : EXIT.unreachable;
}

interface Page {
  /** Replicas that must answer for anything to be decided. */
  readonly needed: number;
  readonly slow: readonly SlowCause[];
  readonly name: string;
  readonly render: (report: WhyReport) => string;
}

/** A headline must begin with its author, or a Byzantine replica could forge another line of the summary. */
function attributed({ replica, report, problem }: Answer): Answer {
  if (report === undefined || report.headline.startsWith(`Replica ${replica} `)) return { replica, report, problem };
  return { replica, report: { ...report, headline: `Replica ${replica} reports: ${report.headline}` }, problem };
}

/** Renders what is slow and each replica's headline, followed by the full reports that have more to show. */
export function pageOf(given: readonly Answer[], { needed, slow, name, render }: Page): string {
  const answers = given.map(attributed);
  const up = answers.filter(({ report }) => report !== undefined).length;
  const verdict =
    `${up === 0 ? "None" : `Only ${up}`} of ${answers.length} replicas ${up === 1 ? "answers" : "answer"}, ` +
    `${needed} are needed to decide anything.`;
  const summary = [
    ...(up < needed ? [verdict] : []),
    ...slow.map(({ text }) => `Slow: ${text}.`),
    ...answers.map((answer) => answer.report?.headline ?? unanswered(answer)),
  ].join("\n");
  const reporters = new Set(slow.flatMap(({ reportedBy }) => reportedBy));
  const pages = answers.flatMap(({ replica, report }) =>
    report === undefined || (report.findings.length === 0 && !reporters.has(replica)) ? [] : [render(report)],
  );
  const hints = [
    ...(up > 0 ? [`For the full report of one replica, run: ${name} why --replica N`] : []),
    ...(up < answers.length ? [stoppedHint(name)] : []),
  ];
  return [[summary, ...pages].join(`\n\n${"─".repeat(72)}\n`), hints.join("\n")].join("\n\n");
}

/** Adds the `why` command, which explains what each replica is waiting for. */
export function registerWhy(program: Command, runner: Runner, { name, directory }: Product): void {
  const command = addClusterOptions(
    program
      .command("why")
      .description("explain what each replica is waiting for: missing or rejected votes, peers, timers and errors"),
    { signs: true },
  )
    .option("--replica <N>", "ask this replica only, and print its full report", integerOption(0, REPLICA_MAX))
    .option(
      "--home <DIR>",
      "read the vote log of a stopped replica, and report what it would wait for; changes nothing",
    );
  runner.run(
    examples(command, [
      `${name} why`,
      `${name} why --replica 2`,
      `${name} why --home ${directory}/replica-2`,
      `${name} why --replica 2 --json | jq .findings`,
    ]),
    (context, _args, flags: WhyFlags) => why(context, flags, name),
  );
}
