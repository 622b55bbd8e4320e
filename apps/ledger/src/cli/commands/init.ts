/** `init` creates the keys, genesis and configuration of a new cluster. */
import { existsSync, readdirSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { ENGINE_TITLES, isEngineName, READS_CHOICES } from "@narses/core";
import type { MemberFile } from "@narses/host";
import { createCluster, faultsTolerated, quorums, type CreateClusterOptions, type CreatedCluster } from "narses";
import {
  addInitOptions,
  argument,
  CommandError,
  examples,
  EXIT,
  integerOption,
  Option,
  readInitOptions,
  reportInit,
  usage,
  type Command,
  type CommandContext,
  type InitFlags,
  type Runner,
} from "@narses/cli";
import { ASSET_CODE_PATTERN } from "../../state-machine/operations.ts";
import { readGenesis, type LedgerGenesis } from "../../state-machine/genesis.ts";
import { RULES } from "../../state-machine/rules.ts";
import { DECIMALS_MAX } from "../../amount.ts";
import { addGrantOptions, collect, partyOf, withGrants, type GrantFlags } from "../grant-options.ts";
import { ALL_LEDGERS, NEW_LEDGERS, PRODUCT } from "../product.ts";

interface Flags extends InitFlags, GrantFlags {
  readonly clients?: "open" | "listed" | "application";
  readonly reads?: (typeof READS_CHOICES)[number];
  readonly asset?: readonly string[];
  readonly approvals?: number;
}

export type InitOptions = CreateClusterOptions & Pick<Flags, "asset" | "approvals"> & GrantFlags;

interface Asset {
  readonly code: string;
  readonly decimals: number;
  /** The name of the member who issues it. Only a single founder may leave it out. */
  readonly issuer: string | undefined;
}

type Founder = Pick<MemberFile, "name" | "adminKey">;

const DEFAULT_ASSETS = ["EUR:2", "CZK:2"];

function parseAsset(text: string): Asset {
  const [code = "", decimals = "2", ...issuer] = text.split(":");
  if (!ASSET_CODE_PATTERN.test(code) || !/^\d$/.test(decimals) || Number(decimals) > DECIMALS_MAX) {
    throw usage(
      `--asset ${JSON.stringify(text)} must be CODE:DECIMALS, for example EUR:2, with 0 to ${DECIMALS_MAX} decimals`,
      "asset",
    );
  }
  return { code, decimals: Number(decimals), issuer: issuer.length === 0 ? undefined : issuer.join(":") };
}

/** Reports the mistakes in the size of the cluster, its ports and its directory. */
function checkOptions(directory: string, { engine, hosts = [], members, port, ...options }: InitOptions): void {
  const wrong = hosts.find(
    (host) => isIP(host) === 0 && !/^(?:[A-Za-z0-9.-]{1,253}|\[[\dA-Fa-f:.]+\])(?::\d+)?$/.test(host),
  );
  if (wrong !== undefined)
    throw usage(`--host ${JSON.stringify(wrong)} is neither an IP address nor a host name`, "host");
  const replicas =
    options.replicas ?? members?.length ?? (hosts.length > 1 ? hosts.length : isEngineName(engine) ? 3 : 4);
  const { f = 0 } = options;
  if (replicas < 3 * f + 1)
    throw usage(
      `--f ${f} needs at least 3f+1 = ${3 * f + 1} replicas, got --replicas ${replicas}; ` +
        `add replicas or lower --f to ${faultsTolerated(replicas)}`,
      "f",
    );
  if (port !== undefined && hosts.length < 2 && port + replicas - 1 > 65_535)
    throw usage(`--port ${port} leaves no room for ${replicas} ports up to 65535; choose a lower one`, "port");
  if (members === undefined && existsSync(directory) && readdirSync(directory).length > 0) {
    throw new CommandError(
      "DIRECTORY_NOT_EMPTY",
      EXIT.setup,
      `${directory} is not empty, and nothing is ever overwritten; choose a new directory, or move this one away`,
      { field: "DIR", directory },
    );
  }
}

/** Whoever issues an asset can create its money alone, so one of several founders gets that right only by name. */
function issuerOf({ code, decimals, issuer }: Asset, founders: readonly Founder[]): string {
  const founder = founders.find(({ name }) => name === issuer || (issuer === undefined && founders.length === 1));
  if (founder !== undefined) return founder.adminKey;
  const names = founders.map(({ name }) => name).join(", ");
  throw usage(`--asset ${code}:${decimals}:NAME must name the party that issues ${code}, one of ${names}`, "asset");
}

/** Every founder is an admin. By default, more of them must approve an admin operation than may be faulty. */
function genesisOf(
  founders: readonly Founder[],
  assets: readonly Asset[],
  approvals: number,
  grants: GrantFlags,
): LedgerGenesis {
  const parties = founders.map((founder) => partyOf(founder, RULES));
  const hasGrants = founders.length > 1 || grants.grant !== undefined;
  if (!hasGrants && grants.quotaAccounts !== undefined)
    throw usage("--quota-accounts needs --grant or several founders", "quota-accounts");
  return readGenesis({
    ledger: RULES,
    members: founders.map(({ adminKey, name }) => ({ publicKey: adminKey, name, roles: ["admin", "member"] })),
    ...(approvals > 1 && { approvals }),
    ...(hasGrants && { parties: withGrants(parties, grants, parties) }),
    strict: true,
    assets: assets.map((asset) => ({ ...asset, issuer: issuerOf(asset, founders) })),
  });
}

/** Creates the cluster's files, after validating all options. */
export function initialize(directory: string, given: InitOptions): Promise<CreatedCluster> {
  checkOptions(directory, given);
  const { asset, approvals, grant, quotaAccounts, ...options } = given;
  const { members } = options;
  const assets = (asset ?? ((members?.length ?? 1) > 1 ? [] : DEFAULT_ASSETS)).map(parseAsset);
  const twice = assets.find((one, i) => assets.findIndex((other) => other.code === one.code) !== i);
  if (twice !== undefined) throw usage(`--asset names ${twice.code} twice`, "asset");
  const needed = approvals ?? (members === undefined ? 0 : (options.f ?? faultsTolerated(members.length))) + 1;
  const isNew = !existsSync(join(directory, "cluster.json"));
  return createCluster(directory, {
    name: "ledger",
    appVersion: RULES,
    ...options,
    // A founder who chooses other readers gets the clients of any cluster, because members alone could not be that.
    ...((options.reads ?? "application") === "application" && { clients: options.clients ?? "application" }),
    genesis: (adminKey: string) =>
      genesisOf(members ?? [{ name: "admin", adminKey }], assets, needed, { grant, quotaAccounts }),
    parameters: { ...ALL_LEDGERS, ...(isNew && NEW_LEDGERS), ...options.parameters },
  });
}

function explain(directory: string, { cluster, homes }: CreatedCluster, { passphraseFile }: Flags): string {
  const { engine, f, replicas } = cluster;
  const survives = isEngineName(engine)
    ? `${ENGINE_TITLES[engine]} on n = ${replicas.length} replicas stays available while ` +
      `${quorums(replicas.length, 0).strong} of them run, and tolerates no Byzantine replica`
    : `n = ${replicas.length} replicas tolerate f = ${f}`;
  const unlock = passphraseFile === undefined ? "" : ` --passphrase-file ${passphraseFile}`;
  return [
    `${directory}/`,
    "  cluster.json    describes the cluster; give it to every replica and client, and verify receipts with it",
    "  admin.key       signs as admin and issuer: keep it secret",
    ...replicas.map(({ id, addresses: [address = ""] }) => {
      const [, , host, , port] = address.split("/");
      return `  replica-${id}/      home of replica ${id}, listens on port ${port} of ${host}; move it to its machine`;
    }),
    "",
    `${survives}. Start each replica, then open an account:`,
    ...homes.map((home) => `  narses-ledger start --home ${home}${unlock} &`),
    `  narses-ledger account create alice --asset EUR --opening 1000.00 --dir ${directory}${unlock}`,
  ].join("\n");
}

const NO_ASSET =
  "The ledger has no asset, because no issuer is named. Found it again in a new directory with --asset EUR:2:NAME, " +
  "or let the admins run `asset create` later.";

async function init(context: CommandContext, args: readonly (string | undefined)[], flags: Flags): Promise<undefined> {
  const directory = argument(args, 0);
  const { clients, reads, asset, approvals, grant, quotaAccounts } = flags;
  const made = await initialize(directory, {
    ...(await readInitOptions(flags)),
    ...(asset !== undefined && { asset }),
    ...(approvals !== undefined && { approvals }),
    ...(clients !== undefined && { clients }),
    reads,
    grant,
    quotaAccounts,
  });
  const { clusterPath: cluster, adminKeyPath: adminKey, adminPublicKey, homes: replicas } = made;
  if (readGenesis(made.cluster.genesis).assets.length === 0) context.output.note(NO_ASSET);
  const value = { directory, cluster, adminKey, adminPublicKey, replicas };
  return reportInit(context, PRODUCT, made, { value, text: explain(directory, made, flags) });
}

const CLIENTS =
  "who may submit: any key, listed keys only, or the ledger's members and managers (default: application)";
const READS = `who may read; "application" allows only the ledger's members (default: the same as --clients)`;

export function addInit(command: Command, runner: Runner): void {
  addGrantOptions(addInitOptions(command, "ledger"))
    .option("--strict", "know each imported payment by its account, run and id, as every new ledger does")
    .option(
      "--rules <N>",
      `the oldest rules that you accept; every new ledger gets the latest, ${RULES}`,
      integerOption(4, RULES),
    )
    .addOption(new Option("--clients <WHO>", CLIENTS).choices(["open", "listed", "application"]))
    .addOption(new Option("--reads <WHO>", READS).choices(READS_CHOICES))
    .option(
      "--asset <CODE:DECIMALS>",
      "an asset, which needs :NAME of its issuer if there are several founders; may be repeated " +
        "(default for a single founder: EUR:2 and CZK:2)",
      collect,
    )
    .option(
      "--approvals <N>",
      "with --member: admins who must approve an admin operation (default: f + 1)",
      integerOption(1, 256),
    );
  runner.run(
    examples(command, [
      "narses-ledger init ./bank",
      "narses-ledger init ./bank --replicas 7 --port 9000 --asset EUR:2 --asset XAU:8",
      "narses-ledger init ./bank --member a.json --member b.json --member c.json --member d.json --asset EUR:2:acme",
      "narses-ledger init ./bank --member a.json … --member d.json --grant a=ABANK: … --grant d=DBANK: --asset EUR:2:a",
    ]),
    init,
  );
}
