/** `init`: keys, cluster file and a home directory for each replica. */
import { Option, type Command } from "commander";
import { CLIENTS_CHOICES, READS_CHOICES, REPLICAS_MAX, type ClusterConfig, type EngineName } from "@narses/core";
import type { CreateClusterOptions } from "@narses/host";
import { parseExactJson } from "@narses/gateway";
import { readJsonText } from "@narses/storage/input-file";
import { CommandError, EXIT } from "../failure.ts";
import { reportInit } from "../founding/report.ts";
import { BUILT_IN_APP, foundingRules } from "../founding/rules.ts";
import { examples, hostList, integerOption, list, readPassphrase } from "../options.ts";
import { settingsOf } from "../parameter-settings.ts";
import { appExample, type AppFlags, type Product } from "../product.ts";
import { argument, type Args, type CommandContext, type Runner } from "../context.ts";

/** The values of the options that `addInitOptions` adds. */
export interface InitFlags {
  readonly engine: "pbft" | EngineName;
  readonly replicas?: number;
  readonly f?: number;
  readonly host?: readonly string[];
  readonly port?: number;
  readonly websocketPort?: number;
  readonly name?: string;
  readonly set?: readonly string[];
  readonly passphraseFile?: string;
  readonly member?: readonly string[];
}

interface OwnFlags extends InitFlags, AppFlags {
  readonly clients?: (typeof CLIENTS_CHOICES)[number];
  readonly reads?: (typeof READS_CHOICES)[number];
  readonly genesis?: string;
}

/** A larger genesis would leave too little of a cluster file for its links. */
const GENESIS_FILE_BYTES_MAX = 256 << 20;

function readGenesis(file: string): unknown {
  const refuse = (problem: string): CommandError =>
    new CommandError("CONFIG_INVALID", EXIT.setup, `--genesis ${file}: ${problem}`, { field: "genesis", file });
  const text = readJsonText(file, GENESIS_FILE_BYTES_MAX, refuse);
  try {
    return parseExactJson(text);
  } catch (error) {
    const { message } = error as Error;
    throw refuse(error instanceof SyntaxError ? `is not JSON: ${message}` : message);
  }
}

interface Made {
  readonly directory: string;
  readonly cluster: ClusterConfig;
  readonly homes: readonly string[];
  readonly created: boolean;
}

interface Wording {
  readonly machines: readonly string[];
  readonly name: string;
  /** The value of `--app` in the suggested commands. A program with its own state machine has none. */
  readonly app: string | undefined;
  readonly tolerance: string;
  /** The file with the passphrase of all keys. Every suggested command needs it. */
  readonly passphraseFile: string | undefined;
}

function explain(
  { directory, cluster, homes, created }: Made,
  { machines, name, app, tolerance, passphraseFile }: Wording,
): string {
  const hasManyHosts = machines.length > 1;
  const unlock = passphraseFile === undefined ? "" : ` --passphrase-file ${passphraseFile}`;
  const start = (home: string): string =>
    `${name} start --home ${home}${app === undefined ? "" : ` --app ${app}`}${unlock}`;
  const rules = app === undefined || app === BUILT_IN_APP ? "" : ` ${app}`;
  // Only the application gives a key a party, so `admin.key` may have none.
  const signer = cluster.parameters.admitsByParty === true ? " --key KEY_OF_A_PARTY" : "";
  const at = (i: number): string =>
    (cluster.replicas[i]?.addresses[0] ?? "")
      .split("/")
      .slice(2)
      .filter((part) => part !== "tcp")
      .join(" port ");
  return [
    `${directory}/${created ? "" : " already exists with the same options; nothing was changed"}`,
    "  cluster.json    public: every client needs it, and receipts verify against it",
    "  admin.key       key of the first client: keep it secret",
    ...homes.map((_, i) => `  replica-${i}/      home of replica ${i}, reached at ${at(i)}; holds its secret key`),
    "",
    ...(app === BUILT_IN_APP
      ? ["This cluster names no rules. For an application of your own, create a cluster with --app app.ts instead."]
      : []),
    `${tolerance} Next:`,
    ...(hasManyHosts
      ? homes.flatMap((home, i) => [
          `  scp -r ${home}${rules} ${(machines[i] ?? "").replace(/:\d+$/, "")}:      # and there: ${start(`replica-${i}`)}`,
        ])
      : homes.map((home) => `  ${start(home)} &`)),
    `  ${name} submit '{"type": "add", "amount": 5}' --dir ${directory}${signer}${unlock}`,
  ].join("\n");
}

/**
 * Converts the flags of `addInitOptions` to options of `createCluster`.
 * @throws CommandError if `--set` or `--passphrase-file` is wrong, and NarsesError for a wrong member file.
 * @example
 * await createCluster(directory, { ...(await readInitOptions(flags)), clients: "listed" });
 */
export async function readInitOptions(flags: InitFlags): Promise<CreateClusterOptions> {
  const { loadMember } = await import("@narses/host");
  const { engine, replicas, f, host, port, name } = flags;
  const passphrase = readPassphrase(flags.passphraseFile);
  return {
    engine,
    ...(replicas !== undefined && { replicas }),
    ...(f !== undefined && { f }),
    ...(host !== undefined && { hosts: host }),
    ...(port !== undefined && { port }),
    ...(flags.websocketPort !== undefined && { websocketPort: flags.websocketPort }),
    ...(name !== undefined && { name }),
    ...(flags.set !== undefined && { parameters: settingsOf(flags.set) }),
    ...(passphrase !== undefined && { passphrase }),
    ...(flags.member !== undefined && { members: await Promise.all(flags.member.map(loadMember)) }),
  };
}

async function init(context: CommandContext, args: Args, flags: OwnFlags, product: Product): Promise<undefined> {
  const directory = argument(args, 0);
  const { host, clients, reads, genesis } = flags;
  const { createCluster } = await import("@narses/host");
  const rules = product.loadApp === undefined ? await foundingRules(context.output, flags.app) : undefined;
  const made = await createCluster(directory, {
    ...(await readInitOptions(flags)),
    ...(rules?.app !== undefined && { app: rules.app }),
    ...(clients !== undefined && { clients }),
    reads,
    ...(genesis !== undefined && { genesis: readGenesis(genesis) }),
  });
  const { cluster, clusterPath, adminKeyPath, adminPublicKey, homes, created } = made;
  const value = {
    directory,
    created,
    cluster: clusterPath,
    adminKey: adminKeyPath,
    adminPublicKey,
    replicas: homes,
    f: cluster.f,
  };
  const { toleranceOf } = await import("../founding/text.ts");
  const wording = {
    machines: host ?? [],
    name: product.name,
    app: rules?.path,
    tolerance: toleranceOf(cluster),
    passphraseFile: flags.passphraseFile,
  };
  return reportInit(context, product, made, { value, text: explain({ directory, cluster, homes, created }, wording) });
}

const CLIENTS =
  "who may submit: any key, listed keys, or those with a party from the state machine's `partyOf` " +
  "(default: open on loopback; otherwise application if --app has `partyOf`, and else listed)";
const READS =
  "who may read; with `application`, the state machine's `mayRead` decides (default: the same as --clients)";
const ENGINES =
  "pbft tolerates f Byzantine replicas out of 3f+1; raft and paxos tolerate c crashed replicas out of 2c+1";

/**
 * Adds the options of `init` that suit every application: the engine, the replicas, their addresses and the parameters.
 * `defaultName` is for the help, if the program has its own default for `--name`.
 * @example
 * addInitOptions(program.command("init <DIR>")).option("--currency <CODE>", "currency of all accounts");
 */
export function addInitOptions(command: Command, defaultName = "the name of the directory"): Command {
  return command
    .addOption(new Option("--engine <NAME>", ENGINES).choices(["pbft", "raft", "paxos"]).default("pbft"))
    .option(
      "--member <FILE>",
      "member.json of a party that keeps its own keys (see `member new`); repeat it for each replica. " +
        "Only the cluster file is then written",
      list,
    )
    .option(
      "--replicas <N>",
      "number of replicas (default: one for each host, or 4, and 3 with raft or paxos)",
      integerOption(1, REPLICAS_MAX),
    )
    .option(
      "--host <HOST,…>",
      "addresses of the replicas: one host for all of them, or one per replica, " +
        "as HOST or HOST:PORT (default: 127.0.0.1)",
      hostList,
    )
    .option(
      "--port <PORT>",
      "port on each host; replicas on a single host use consecutive ports from this one (default: 7100)",
      integerOption(1, 65_535),
    )
    .option(
      "--websocket-port <PORT>",
      "also listen for browsers, on this port of each host; replicas on a single host use consecutive ports",
      integerOption(1, 65_535),
    )
    .option("--f <F>", "number of faulty replicas to tolerate (default: as many as N allows)", integerOption(0, 85))
    .option("--name <NAME>", `name of the cluster (default: ${defaultName})`)
    .option("--set <NAME=VALUE>", "set a cluster parameter, such as leaseTicks=50; may be repeated", list)
    .option("--passphrase-file <FILE>", "encrypt every key with the passphrase on the first line of FILE");
}

export function registerInit(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const command = program
    .command("init <DIR>")
    .description(
      "create a cluster file, keys, and a home directory for each replica; repeating the command changes nothing",
    );
  addInitOptions(command)
    .addOption(new Option("--clients <WHO>", CLIENTS).choices(CLIENTS_CHOICES))
    .addOption(new Option("--reads <WHO>", READS).choices(READS_CHOICES))
    .option("--genesis <FILE>", "JSON file whose content is passed to the state machine's `genesis`");
  if (product.loadApp === undefined)
    command.option(
      "--app <FILE>",
      "folder of `narses build`, or a module to build into ./rules; the cluster starts on that rules file, and on no other",
    );
  runner.run(
    examples(
      command,
      [
        "",
        " --host a.example,b.example,c.example,d.example",
        " --engine raft --replicas 3",
        " --member a.json --member b.json --member c.json --member d.json",
      ].map((flags) => `${name} init ${directory}${appExample(product)}${flags}`),
    ),
    (context, args, flags: OwnFlags) => init(context, args, flags, product),
  );
}
