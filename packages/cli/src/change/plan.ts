/** `cluster plan` writes the steps that lead to the configuration which the options describe. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { AppClient } from "@narses/client";
import { rulesFolderOf, type ReplicaInfo } from "@narses/core";
import { MEMBER_FILE_BYTES_MAX, clientKeysOf, loadMember, type MemberFile } from "@narses/host";
import {
  approvalsOfSteps,
  bringsReplica,
  differenceText,
  expiryText,
  GOAL_FIELDS,
  idOf,
  noticeLines,
  openSteps,
  planChange,
  quorumText,
  reportsOf,
  waitingPlansIn,
  writePlan,
  type Goal,
} from "@narses/admin";
import { readJsonFile } from "@narses/storage/input-file";
import { EVERY_REPLICA } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT, usage } from "../failure.ts";
import { clusterPath, type ClientFlags } from "../options.ts";
import { appOf, type AppFlags, type Product } from "../product.ts";
import { currentEpochs } from "./current-epochs.ts";
import { pair, settingsOf } from "../parameter-settings.ts";
import { adminOptions, replicaIn, withClient } from "../administration.ts";
import { rivalLines, warnedText, withOwnWarnings } from "./warnings.ts";

export interface PlanningFlags extends Omit<Goal, "admins" | "app" | "leaving">, ClientFlags, AppFlags {
  readonly member?: readonly string[];
  readonly leaving?: readonly string[];
  readonly address?: readonly string[];
  readonly set?: readonly string[];
  readonly admins?: string;
  readonly expires?: number | "never";
  readonly failTimers?: boolean;
}

/** Reads the signed file of `member new`, or the plain entry that `cluster member` writes. */
async function readMember(file: string, flag: string): Promise<ReplicaInfo | MemberFile> {
  let json: ReplicaInfo;
  try {
    json = (readJsonFile(file, MEMBER_FILE_BYTES_MAX) ?? {}) as ReplicaInfo;
  } catch (error) {
    throw usage(`--${flag} ${file}: ${(error as Error).message}; \`member new\` writes the file`, flag);
  }
  return Object.hasOwn(json, "version") ? loadMember(file) : json;
}

async function readLeaving(file: string): Promise<MemberFile> {
  const member = await readMember(file, "leaving");
  if (Object.hasOwn(member, "version")) return member as MemberFile;
  throw usage(`--leaving ${file} names no client keys; pass the file that the party's \`member new\` wrote`, "leaving");
}

/** Parses `--admins`, which is THRESHOLD:KEY,KEY,… or "replicas". */
function adminsOf(text: string): Goal["admins"] {
  if (text === "replicas") return text;
  const [, threshold, keys] = /^(\d+):(.+)$/.exec(text) ?? [];
  if (threshold === undefined || keys === undefined)
    throw usage(
      `--admins ${text}: expected the number of required signatures and then the keys, such as 2:KEY,KEY,KEY, ` +
        `or the word "replicas"`,
      "admins",
    );
  return { threshold: Number(threshold), keys: keys.split(",") };
}

/** A program with its own state machine approves a file only if it has one, and is asked for a version. */
async function rulesOf(flags: PlanningFlags, product: Product): Promise<Goal["app"]> {
  const app = (flags.app ?? flags.appVersion) === undefined ? undefined : await appOf(product, flags);
  return flags.app !== undefined || rulesFolderOf(app) !== undefined ? app : undefined;
}

async function goalOf(flags: PlanningFlags): Promise<Goal> {
  const { member = [], leaving = [], address = [], set = [], admins, ...same } = flags;
  const moves = address.map((text) => pair("address", text));
  return {
    ...Object.fromEntries(Object.entries(same).filter(([name]) => GOAL_FIELDS.some((field) => field === name))),
    members: await Promise.all(member.map((file) => readMember(file, "member"))),
    leaving: await Promise.all(leaving.map(readLeaving)),
    addresses: Object.fromEntries(moves.map(([id, list]) => [replicaIn(id), list.split(",")])),
    parameters: settingsOf(set),
    admins: admins === undefined ? undefined : adminsOf(admins),
  };
}

export async function plan(
  context: CommandContext,
  file: string,
  flags: PlanningFlags,
  product: Product,
): Promise<undefined> {
  const { output, signal } = context;
  const { name, newClusters = true, rightsOf } = product;
  if (existsSync(file))
    throw new CommandError(
      "FILE_EXISTS",
      EXIT.setup,
      `${file} already exists and may contain signatures; choose another name`,
      { file },
    );
  const epochs = await currentEpochs(flags, signal);
  const { cluster } = epochs.current;
  const goal = {
    ...(await goalOf(flags)),
    app: await rulesOf(flags, product),
    upgrade: flags.upgrade === true && newClusters,
  };
  const opening = { ...EVERY_REPLICA, cluster: epochs.file, signal };
  // The planner's connection may have a replica's key, which cannot ask the application.
  const asSigner = <T>(use: (client: AppClient) => Promise<T>): Promise<T> =>
    withClient(flags, { cluster: epochs.file, signal }, use);
  const planned = await withClient(flags, opening, async (client) => {
    const { warnings = [], ...made } = await planChange(client, goal, {
      ...adminOptions(context, flags),
      lifetimeMs: flags.expires,
      failTimers: flags.failTimers,
      // Only the home of a party has both files.
      hasParties: ["member.json", "admin.key"].every((own) => existsSync(join(dirname(clusterPath(flags)), own))),
      rightsOf: rightsOf && ((party) => asSigner((signing) => rightsOf(clientKeysOf(party), signing))),
    });
    const rivals = waitingPlansIn(await reportsOf(client, signal), cluster).map(({ id }) => id);
    return {
      ...made,
      rivals,
      warnings: await withOwnWarnings(warnings, openSteps(made.plan, epochs), product, client),
    };
  });
  const { plan: steps, quorum, notices, warnings, kept, upToDate, rivals } = planned;
  const keptLines = (kept ?? []).map((difference) => `note: ${differenceText(difference)}`);
  if (upToDate === true) {
    const nothing = "nothing to do: the cluster has all that it can adopt, so no plan was written";
    output.result({ upToDate, kept }, [nothing, ...keptLines].join("\n"));
    return undefined;
  }
  const { next } = steps.at(-1) ?? steps[0];
  const open = openSteps(steps, epochs);
  writePlan(file, steps);
  const rights = bringsReplica(cluster, next) ? noticeLines(notices, next) : [];
  const signer = cluster.admins === undefined ? "--home HOME" : "--key FILE";
  const nextStep =
    `${file}: sign it and post it for the other approvers: ${name} cluster approve ${file} ${signer}\n` +
    `Or send it to them, and each runs: ${name} cluster sign ${file} ${signer}\n` +
    `Then apply it with the copies that come back: ${name} cluster apply ${file} COPY…`;
  output.result(
    {
      file,
      id: idOf(steps),
      ...(rivals.length > 0 && { rivals }),
      ...approvalsOfSteps(open),
      votes: quorum,
      next,
      steps: steps.length,
      expires: expiryText(steps[0]),
      ...(notices.length > 0 && { notices }),
      ...(warnings.length > 0 && { warnings }),
      ...(kept !== undefined && { upToDate, kept }),
    },
    [warnedText(open, warnings), ...keptLines, quorumText(quorum), ...rights, ...rivalLines(rivals), nextStep].join(
      "\n",
    ),
  );
  return undefined;
}
