/** The `cluster` commands, which show the configuration and reconfigure a running cluster. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Option, type Command } from "commander";
import { quorums, READS_CHOICES, REPLICAS_MAX, toHex, traitsOf, type SigningKey } from "@narses/core";
import { changeTo, termsOf, withExpiry, type Epochs } from "@narses/client";
import { writeSynced } from "@narses/storage";
import { refuseBadAddresses } from "../change/addresses.ts";
import { addAbandonCommands } from "./abandon.ts";
import type { ApplyFlags } from "../change/apply.ts";
import { currentEpochs, epochsToDisplay, validateChange } from "../change/current-epochs.ts";
import { defaultLifetime, expiryText, lifetimeOption, refuseExpired, type Lifetime } from "../change/expiry.ts";
import { refuseLockOut } from "../change/lock-out.ts";
import { featuresNeededBy } from "../change/needed-features.ts";
import { nextConfig, type PlanFlags } from "../change/next-config.ts";
import { readPlan, writePlan, type Plan } from "../change/plan-file.ts";
import { approvalsOf, countsFor, planText } from "../change/plan-text.ts";
import type { WithdrawFlags } from "../change/withdraw.ts";
import { checkPrograms } from "../change/version-check.ts";
import { checkQuorum, quorumText } from "../change/quorum-check.ts";
import { refuseMissingFeatures } from "../cluster/old-programs.ts";
import { collectReports } from "../cluster/replica-report.ts";
import { withConnection } from "../connection.ts";
import { CommandError, EXIT } from "../failure.ts";
import { addClusterOptions, examples, integerOption, list, readPassphrase, type ClientFlags } from "../options.ts";
import { peekAtHome, readCluster } from "../locations.ts";
import { appExample, type Product } from "../product.ts";
import { argument, type Runner, type CommandContext } from "../context.ts";

type Args = readonly (string | undefined)[];

async function show(
  context: CommandContext,
  _args: Args,
  flags: ClientFlags & { readonly save?: string },
): Promise<undefined> {
  const { epochs, confirmed } = await epochsToDisplay(context, flags);
  const { current, clusterId, first, file } = epochs;
  if (flags.save !== undefined) writeSynced(flags.save, `${JSON.stringify(file, undefined, 2)}\n`);
  const { cluster, start } = current;
  const { genesis: _, ...config } = cluster;
  const since = cluster.epoch === first.cluster.epoch ? "since it was founded" : `after block ${start.seq}`;
  const lines = cluster.replicas.map(
    ({ id, publicKey, addresses }) => `  replica ${id}  ${publicKey.slice(0, 8)}…  ${addresses.join(", ")}`,
  );
  const {
    f,
    replicas: { length: n },
  } = cluster;
  const { faults, title: engineTitle } = traitsOf(cluster);
  const tolerance =
    faults === "byzantine"
      ? `${n} replicas tolerate ${f} faults`
      : `${engineTitle} on ${n} replicas is available while ${quorums(n, f).strong} are running`;
  const title = `${cluster.name}: epoch ${cluster.epoch}, ${since}; ${tolerance}`;
  context.output.result({ clusterId, since: start.seq, confirmed, ...config }, [title, ...lines].join("\n"));
  return undefined;
}

interface MemberFlags {
  readonly dir?: string;
  readonly cluster?: string;
  readonly as: number;
  readonly host: string;
  readonly passphraseFile?: string;
}

async function member(
  { output }: CommandContext,
  args: Args,
  flags: MemberFlags,
  product: Product,
): Promise<undefined> {
  const { name } = product;
  const home = argument(args, 0);
  const { createMember } = await import("@narses/replica");
  const passphrase = readPassphrase(flags.passphraseFile);
  const info = createMember(home, {
    cluster: await readCluster(flags),
    replica: flags.as,
    host: flags.host,
    ...(passphrase !== undefined && { passphrase }),
  });
  const file = join(home, "member.json");
  const unlock = flags.passphraseFile === undefined ? "" : ` --passphrase-file ${flags.passphraseFile}`;
  writeSynced(file, `${JSON.stringify(info, undefined, 2)}\n`);
  output.result(
    { home, file, ...info },
    [
      `${home}/: home of replica ${flags.as}, which waits until a reconfiguration adds it to the cluster`,
      `  start it:   ${name} start --home ${home}${appExample(product)}${unlock}`,
      `  plan it:    ${name} cluster plan change.json --member ${file}`,
    ].join("\n"),
  );
  return undefined;
}

interface PlanningFlags extends PlanFlags, ClientFlags {
  readonly expires?: Lifetime;
}

async function plan(
  { output, signal }: CommandContext,
  args: Args,
  flags: PlanningFlags,
  { name }: Product,
): Promise<undefined> {
  const file = argument(args, 0);
  if (existsSync(file))
    throw new CommandError(
      "FILE_EXISTS",
      EXIT.setup,
      `${file} already exists and may contain signatures; choose another name`,
      { file },
    );
  const epochs = await currentEpochs(flags, signal);
  const {
    clusterId,
    current: { cluster },
  } = epochs;
  const { trialOf } = await import("@narses/replica");
  const next = nextConfig(cluster, flags);
  const draft: Plan = { clusterId, next, change: changeTo(next), preflight: trialOf(next) };
  await refuseInvalidPlan(epochs, draft);
  const reports = await withConnection(
    flags,
    { cluster: epochs.file, anonymous: true, replicasNeeded: 1, signal },
    (connection) => collectReports(connection),
  );
  const lifetime = flags.expires ?? defaultLifetime(reports, output.note);
  const made = lifetime === "never" ? draft : { ...draft, change: withExpiry(draft.change, Date.now() + lifetime) };
  refuseMissingFeatures(reports, featuresNeededBy(made));
  if (flags.appVersion !== undefined)
    output.note(
      checkPrograms(reports, next, flags.appVersion) ??
        `all replicas have version ${flags.appVersion} of the state machine`,
    );
  if (flags.expel !== undefined && next.clients === "open")
    output.note("warning: an expelled key can still submit, because the cluster takes any key; add --clients listed");
  const quorum = checkQuorum(reports, cluster, next);
  writePlan(file, made);
  const nextStep =
    `${file}: send it to everyone who must approve it; each of them runs: ` +
    `${name} cluster sign ${file} --home HOME`;
  output.result(
    { file, ...approvalsOf(cluster, made), votes: quorum, next, expires: expiryText(made) },
    `${planText(cluster, made)}\n${quorumText(quorum)}\n${nextStep}`,
  );
  return undefined;
}

/** Refuses a plan that would be invalid even with every signature. */
async function refuseInvalidPlan(epochs: Epochs, { next, change }: Plan): Promise<void> {
  const { parseCluster } = await import("@narses/replica");
  parseCluster(JSON.parse(termsOf(change).config), "the next configuration"); // Its error names the wrong field.
  await refuseBadAddresses(next);
  const judged = validateChange(epochs, change);
  if (!judged.ok && judged.code !== "CHANGE_UNSIGNED")
    throw new CommandError(judged.code, EXIT.setup, judged.message, {});
  refuseLockOut(epochs.current.cluster, next);
}

interface SignFlags extends ClientFlags {
  readonly home?: string;
  readonly dryRun?: boolean;
}

export async function keyOf({ home, key, passphraseFile }: SignFlags): Promise<SigningKey> {
  const { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } = await import("@narses/crypto");
  const path = key ?? (home === undefined ? undefined : peekAtHome(home).key);
  if (path === undefined)
    throw new CommandError(
      "USAGE",
      EXIT.usage,
      "specify the signer: --home HOME for a replica, or --key FILE for an administrator",
      {},
    );
  const passphrase = readPassphrase(passphraseFile);
  const file = loadKeyFile(path, passphrase === undefined ? {} : { passphrase });
  return signingKeyFromSeed(file.kind === "replica" ? deriveReplicaSeeds(file.seed).signing : file.seed);
}

async function sign(
  { output, signal }: CommandContext,
  args: Args,
  flags: SignFlags,
  { name }: Product,
): Promise<undefined> {
  const file = argument(args, 0);
  const stored = await readPlan(file);
  const [{ Epochs: EpochList, signChange }, { loadHomeFiles }] = await Promise.all([
    import("@narses/client"),
    import("@narses/replica"),
  ]);
  const epochs =
    flags.home === undefined || flags.cluster !== undefined
      ? new EpochList(await readCluster(flags))
      : (await loadHomeFiles(flags.home)).epochs;
  if (epochs.clusterId !== stored.clusterId) {
    throw new CommandError(
      "PLAN_INVALID",
      EXIT.setup,
      `${file} is a plan for cluster ${stored.clusterId}, but your cluster is ${epochs.clusterId}; nothing was signed`,
      { file },
    );
  }
  // The network is used only if the plan's current epoch is unknown here, so administrators can sign offline.
  if (epochs.current.cluster.epoch + 1 < stored.next.epoch) await currentEpochs(flags, signal, epochs);
  await refuseInvalidPlan(epochs, stored);
  refuseExpired(file, stored);
  const { cluster } = epochs.current;
  if (flags.dryRun === true) {
    output.result(
      { file, ...approvalsOf(cluster, stored), next: stored.next },
      `${planText(cluster, stored)}\nnothing was signed`,
    );
    return undefined;
  }
  const key = await keyOf(flags);
  const signer = toHex(key.publicKey);
  if (!countsFor(cluster, stored, signer)) {
    const who = cluster.admins === undefined ? "a replica (--home HOME)" : "an administrator (--key FILE)";
    const message = `key ${signer} cannot approve changes in epoch ${cluster.epoch}, so nothing was signed; sign as ${who}`;
    throw new CommandError("KEY_INVALID", EXIT.setup, message, { field: "key", key: signer });
  }
  const signed: Plan = {
    ...stored,
    change: signChange(stored.clusterId, stored.change, key),
    preflight: signChange(stored.clusterId, stored.preflight, key),
  };
  writePlan(file, signed);
  const { have, needed, newcomers, successors } = approvalsOf(cluster, signed);
  const next =
    have.length >= needed && newcomers.length + successors === 0
      ? `complete: ${name} cluster apply ${file}`
      : `${file}: pass it on to the next signer`;
  output.result(
    { file, signed: have, needed, newcomers, successors, counts: true },
    `${planText(cluster, signed)}\n${next}`,
  );
  return undefined;
}

function addWithdrawCommand(cluster: Command, runner: Runner, { name }: Product): void {
  const command = cluster
    .command("withdraw <FILE>")
    .description("withdraw your signature from a plan that has not been applied yet");
  addClusterOptions(command, { signs: false })
    .option("--home <DIR>", "home of the replica whose signature is withdrawn")
    .option("--key <FILE>", "key of the administrator whose signature is withdrawn")
    .option("--passphrase-file <FILE>", "file with the passphrase of the keys, if they are encrypted")
    .option(
      "--client-key <FILE>",
      "client key that submits the withdrawal, if the cluster lists its clients (default: DIR/admin.key)",
    )
    .option(
      "--without <N>",
      "proceed even though the program of replica N does not support withdrawals; may be repeated",
      list,
    );
  examples(command, [`${name} cluster withdraw change.json --home replica-0`]);
  runner.run(command, async (context, args, flags: WithdrawFlags) => {
    const { withdraw } = await import("../change/withdraw.ts");
    return withdraw(context, args, flags, await keyOf(flags));
  });
}

export function addClusterCommands(cluster: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const dir = `--dir ${directory}`;
  const showing = cluster
    .command("show")
    .description("show the current epoch, replicas and parameters, as the replicas have agreed on them")
    .option(
      "--save <FILE>",
      "write an up-to-date cluster file, with the signed links from its first epoch to the current one",
    );
  runner.run(examples(addClusterOptions(showing, { signs: false }), [`${name} cluster show ${dir}`]), show);
  const joining = cluster
    .command("member <HOME>")
    .description("create the key and home directory of a replica that will join the cluster or replace another replica")
    .requiredOption(
      "--as <N>",
      "id of the new replica: that of the replica it replaces, or the next free id",
      integerOption(0, REPLICAS_MAX - 1),
    )
    .requiredOption("--host <HOST>", "address at which the other replicas reach it, as HOST or HOST:PORT")
    .option("--passphrase-file <FILE>", "encrypt its key with the passphrase on the first line of FILE");
  runner.run(
    examples(addClusterOptions(joining, { signs: false, reaches: false }), [
      `${name} cluster member new-3 --as 3 --host d2.example ${dir}`,
    ]),
    (context, args, flags: MemberFlags) => member(context, args, flags, product),
  );
  const planning = addClusterOptions(
    cluster.command("plan <FILE>").description("write a reconfiguration plan to FILE, and show its effects"),
    { signs: true },
  )
    .option(
      "--member <FILE>",
      "member.json of a replica that joins, or that replaces the replica with the same id; may be repeated",
      list,
    )
    .option("--replicas <N>", "keep only the first N replicas", integerOption(1, REPLICAS_MAX))
    .option("--f <F>", "number of faulty replicas to tolerate", integerOption(0, 85))
    .option("--address <N=ADDRESS>", "new address of replica N, as a multiaddr", list)
    .option("--set <NAME=VALUE>", "set a cluster parameter", list)
    .addOption(new Option("--clients <WHO>", "who may submit").choices(["open", "listed"]))
    .addOption(
      new Option("--reads <WHO>", "who may read; with `application`, the state machine's `mayRead` decides").choices(
        READS_CHOICES,
      ),
    )
    .option("--admit <KEY>", "add this public key to the listed clients", list)
    .option("--expel <KEY>", "remove this public key from the listed clients", list)
    .option("--app-version <N>", "switch the state machine to version N", integerOption(1, 0xffff_ffff))
    .option("--admins <K:KEY,…>", "let K of these keys approve later reconfigurations instead of the replicas")
    .option(
      "--expires <DURATION>",
      'how long the plan can be applied: 30m, 12h, 7d or "never" (default: 7d)',
      lifetimeOption,
    );
  runner.run(
    examples(
      planning,
      [`--member new-3/member.json`, "--set requestTimeoutTicks=200", "--replicas 4"].map(
        (flags) => `${name} cluster plan change.json ${flags} ${dir}`,
      ),
    ),
    (context, args, flags: PlanningFlags) => plan(context, args, flags, product),
  );
  const signing = addClusterOptions(
    cluster.command("sign <FILE>").description("sign a reconfiguration plan; use --dry-run to review it first"),
    { signs: true },
  )
    .option("--dry-run", "show what the plan does without signing it")
    .option("--home <DIR>", "home directory of the replica whose key signs");
  runner.run(
    examples(signing, [`${name} cluster sign change.json --home replica-0`]),
    (context, args, flags: SignFlags) => sign(context, args, flags, product),
  );
  addWithdrawCommand(cluster, runner, product);
  const applying = cluster
    .command("apply <FILE>")
    .description("check a plan that has enough signatures, submit it, and wait until the new epoch begins")
    .option(
      "--dry-run",
      "only run the preflight check: the replicas' addresses, clocks and programs, " +
        "the state of joining replicas, and the state machine's `upgrade`",
    )
    .option("--without <N>", "skip the checks for the current replica N, and count it as down; may be repeated", list)
    .option("--no-wait", "exit as soon as the reconfiguration is decided");
  runner.run(
    examples(
      addClusterOptions(applying, { signs: true }),
      ["--dry-run ", ""].map((flag) => `${name} cluster apply change.json ${flag}${dir}`),
    ),
    async (context, args, flags: ApplyFlags) => (await import("../change/apply.ts")).apply(context, args, flags),
  );
  const asking = cluster
    .command("status")
    .description("show the progress of a reconfiguration or upgrade: each replica's epoch and state machine versions");
  runner.run(
    examples(addClusterOptions(asking, { signs: true }), [`${name} cluster status ${dir}`]),
    async (context, _args, flags: ClientFlags) => (await import("../change/progress.ts")).progress(context, flags),
  );
  addAbandonCommands(cluster, runner, product, keyOf);
}
