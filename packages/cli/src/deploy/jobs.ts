/** Turns `--gateway`, `--snapshot` and `--archive` into jobs. Each gets only the files that its own options name. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, extname, join, resolve } from "node:path";
import { Epochs } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import {
  readTokenText,
  checkExposure,
  checkServiceExposure,
  isLoopback,
  parseAddress,
  readTokenFile,
  requireUsers,
  type Address,
} from "@narses/gateway";
import { linkFileOf, linkFilesBeside, loadCluster, type HomeFiles } from "@narses/host";
import { readInputFile, readJsonFile } from "@narses/storage/input-file";
import { KEY_FILE_BYTES_MAX } from "@narses/crypto";
import { NarsesError } from "@narses/core";
import type { Command } from "commander";
import { CommandError, usage } from "../failure.ts";
import { tlsFilesOf } from "../listen-options.ts";
import { appOnHost, CLUSTER_FILE, isInside, JOB_FILES, JOB_STATE, socketOf } from "./deployment.ts";
import type { DeployFlags, GatewayJob, Job, JobFile, Platform } from "./deployment.ts";
import { appInImage } from "./image.ts";
import { JobOptions } from "./job-options.ts";

/** Gateway N serves its probes on the port of `--admin-port` plus this plus N. */
const PROBE_PORT_OFFSET = 100;
const SNAPSHOTS_KEPT = 7;

interface Setting {
  readonly platform: Platform;
  readonly flags: DeployFlags;
  readonly homes: readonly HomeFiles[];
  /** The root command, whose commands the jobs run. */
  readonly program: Command;
}

const commandIn = (group: Command | undefined, name: string): Command | undefined =>
  group?.commands.find((command) => command.name() === name);

export function isEncrypted(keyPath: string): boolean {
  const refuse = (problem: string): NarsesError =>
    new NarsesError("KEY_INVALID", `key file ${keyPath}: ${problem}; correct the path`, { path: keyPath });
  return readInputFile(keyPath, KEY_FILE_BYTES_MAX, refuse).includes('"scrypt"');
}

function unlock({ flags }: Setting, options: JobOptions, key: string): void {
  if (options.has("--passphrase-file") || !isEncrypted(key)) return;
  if (flags.passphraseFile === undefined) throw options.refuse(`${key} is encrypted; add --passphrase-file FILE`);
  options.setDefault("--passphrase-file", flags.passphraseFile, "FILE");
}

/**
 * Returns the job's cluster file. A job never falls back to admin.key or replica.key, because those keys can do much
 * more than it needs.
 */
async function addAccess(setting: Setting, options: JobOptions, signs: boolean): Promise<ClusterConfig> {
  const beside = join(setting.flags.dir, "cluster.json");
  const [first] = setting.homes;
  const fallback = first === undefined || existsSync(beside) ? beside : join(first.home, "cluster.json");
  const file = options.existing(options.setDefault("--cluster", fallback, "FILE"));
  const loaded = await loadCluster(file);
  const { current, clusterId } = new Epochs(loaded);
  if (first !== undefined && first.epochs.clusterId !== clusterId)
    throw options.refuse(`${file} belongs to another cluster than replica ${first.self}; add the right --cluster FILE`);
  const key = options.get("--key");
  if (key === undefined) {
    const known = [current, ...setting.homes].map(({ cluster }) => cluster);
    if (!signs && known.every(({ clients, reads }) => clients === "open" && reads === undefined)) return loaded;
    const reason = signs ? "without --forward-only, this gateway signs requests" : "the cluster admits only known keys";
    throw options.refuse(`${reason}; make a key for it with \`key new\`, and add --key FILE within the quotes`);
  }
  const refuseKey = (problem: string): Error => options.refuse(`${key} ${problem}; make a key with \`key new\``);
  const keyFile = readJsonFile(options.existing(key), KEY_FILE_BYTES_MAX, refuseKey);
  const { kind, publicKey = "" } = (keyFile ?? {}) as Partial<Record<string, string>>;
  if (kind !== "client") throw options.refuse(`${key} is not the key of a client; make one with \`key new\``);
  if (current.cluster.clients === "listed" && !current.cluster.clientKeys.includes(publicKey)) {
    const advice = `admit it with \`cluster plan --admit ${publicKey}\`, or add --cluster with a newer cluster file`;
    throw options.refuse(`${file} does not list ${key}; ${advice}`);
  }
  unlock(setting, options, key);
  return loaded;
}

/** Returns the link files that a container needs beside a cluster file. Pods get theirs from ConfigMaps. */
function linkFilesFor({ platform }: Setting, { name, source, path }: JobFile): readonly JobFile[] {
  if (platform !== "compose") return [];
  return linkFilesBeside(source).map((beside, index) => ({
    name: linkFileOf(name, index + 1),
    source: beside,
    path: linkFileOf(path, index + 1),
  }));
}

/** Writes the options with the paths at which the platform's process finds their files. */
function render(setting: Setting, options: JobOptions): Pick<Job, "args" | "files"> {
  const { platform } = setting;
  const files: JobFile[] = [];
  const isOnHost = platform === "systemd";
  const args = options.given.flatMap(({ flag, value, kind }, index) => {
    if (value === undefined) return [flag];
    if (flag === "--home" || flag === "--state") return [flag, isOnHost ? resolve(value) : JOB_STATE];
    if (kind === "NAME=DIR") {
      if (!isOnHost) throw options.refuse(`${flag} needs a second volume; leave it out, and add both to the files`);
      const split = value.indexOf("=") + 1;
      const home = options.existing(value.slice(split));
      files.push({ name: `home${index}`, source: home, path: home });
      return [flag, value.slice(0, split) + home];
    }
    if (kind !== "FILE" && kind !== "PATH") return [flag, value];
    const source = options.existing(value);
    if (statSync(source).isDirectory() && (kind === "FILE" || platform === "kubernetes"))
      throw options.refuse(`${flag} ${value} is a directory; name a file`);
    const isRepeated = options.given.findIndex((each) => each.flag === flag) < index;
    const isJson = flag === "--cluster" || extname(source) === ".json";
    const name = `${flag.slice(2)}${isRepeated ? index : ""}${isJson ? ".json" : ""}`;
    const path = isOnHost ? source : `${JOB_FILES}/${name}`;
    files.push({ name, source, path });
    if (flag === "--cluster") files.push(...linkFilesFor(setting, { name, source, path }));
    return [flag, path];
  });
  return { args, files };
}

/** Runs the gateway's own checks now, because its start would fail on another machine and in a log. */
function checkGateway(options: JobOptions, address: Address, isService: boolean): void {
  const flags = isService
    ? ["--cert-file", "--key-file", "--trusted-ca-file"]
    : ["--tls-cert", "--tls-key", "--tls-ca"];
  const [tlsCert, tlsKey, ca] = flags.map((flag) => options.get(flag));
  const tokens = options.get("--tokens");
  const checksTokens = options.offers("--tokens") ? tokens !== undefined : undefined;
  const behindProxy = options.has("--behind-proxy");
  try {
    const tlsFiles = tlsFilesOf({ ...(tlsCert && { tlsCert }), ...(tlsKey && { tlsKey }) }, ca);
    if (isService) checkServiceExposure({ address, checksTokens }, tlsFiles);
    else checkExposure({ host: address.host, tokens, tlsFiles, behindProxy });
  } catch (error) {
    throw error instanceof CommandError ? options.refuse(error.message) : error;
  }
}

/** Returns the gateway homes of a service in `directory`, or that directory itself if it is one. */
function gatewayHomesIn(directory: string): readonly string[] {
  const entries = existsSync(directory) ? readdirSync(directory).filter((entry) => /^gateway-\d+$/.test(entry)) : [];
  return [".", ...entries.sort((a, b) => a.localeCompare(b, "en", { numeric: true }))]
    .map((entry) => join(directory, entry))
    .filter((home) => existsSync(join(home, "gateway.key")));
}

async function serviceGateway(setting: Setting, options: JobOptions, index: number): Promise<Omit<Job, "name">> {
  const { flags, platform } = setting;
  const home = options.get("--home") ?? gatewayHomesIn(flags.dir)[index];
  if (home === undefined) throw options.refuse(`${flags.dir} has no home left for this gateway; add --home DIR`);
  const directory = resolve(options.setDefault("--home", home));
  const own = ["gateway.key", CLUSTER_FILE].map((name) => {
    const source = options.existing(join(home, name));
    return { name, source, path: platform === "systemd" ? source : `${JOB_STATE}/${name}` };
  });
  unlock(setting, options, join(home, "gateway.key"));
  // A gateway is named after its home, which has the same path in every container.
  if (platform !== "systemd")
    for (const flag of ["--name", "--node"]) if (options.offers(flag)) options.setDefault(flag, basename(directory));
  const { args, files } = render(setting, options);
  const cluster = await loadCluster(join(home, CLUSTER_FILE));
  const isLocal = cluster.replicas.every(({ addresses }) => addresses.every((own) => isLoopback(socketOf(own).host)));
  if (!isLocal && options.offers("--advertise") && !options.has("--advertise"))
    throw options.refuse("add --advertise with the IP address under which other hosts reach this gateway's host");
  return { directory, cluster, args: ["gateway", ...args], files: [...own, ...files] };
}

async function httpGateway(setting: Setting, options: JobOptions, index: number): Promise<Omit<Job, "name">> {
  const { flags, platform } = setting;
  const canSign = options.offers("--forward-only");
  const signs = canSign && !options.has("--forward-only");
  const cluster = await addAccess(setting, options, signs);
  // The first gateway takes over the state of one that was started by hand with the same --dir.
  const folder = `${canSign ? "gateway" : "statements"}${index === 0 ? "" : `-${index}`}`;
  const directory = resolve(options.setDefault("--state", join(flags.dir, folder)));
  const tokens = options.get("--tokens");
  const known = tokens === undefined ? undefined : readTokenFile(options.existing(tokens), { withKeys: canSign });
  if (known !== undefined && signs) requireUsers(known, (file) => resolve(file ?? options.get("--key") ?? ""));
  const keys = [...(known?.keyFiles ?? [])];
  for (const key of keys) unlock(setting, options, key);
  const { args, files } = render(setting, options);
  const tokenKeys = keys.map((source) => {
    const name = basename(source);
    if (platform === "systemd") return { name, source, path: source };
    const isBeside = dirname(source) === resolve(tokens ?? "", "..") && /^[\w.-]+\.key$/.test(name);
    if (isBeside && !readTokenText(tokens ?? "").includes(source))
      return { name, source, path: `${JOB_FILES}/${name}` };
    throw options.refuse(`a container would not find ${source}; keep it beside ${tokens}, and write it as NAME.key`);
  });
  const app = platform === "systemd" ? appOnHost(flags) : appInImage(flags);
  return { directory, cluster, args: ["serve", ...app, ...args], files: [...files, ...tokenKeys] };
}

export async function gatewaysOf(setting: Setting): Promise<readonly GatewayJob[]> {
  const { program, flags, platform } = setting;
  const service = commandIn(program, "gateway");
  const command = service ?? commandIn(program, "serve");
  if (command?.options.some(({ long }) => long === "--listen-metrics-urls") !== true) {
    if (flags.gateway === undefined) return [];
    throw usage(`${program.name()} has no gateway that \`deploy\` can run; leave out --gateway`, "gateway");
  }
  // A service is of no use without a gateway, and a gateway on loopback needs no options.
  const hasDefault = service !== undefined && platform === "systemd" && gatewayHomesIn(flags.dir).length > 0;
  const texts = flags.gateway ?? (hasDefault ? [String((service.getOptionValue("listen") as Address).port)] : []);
  const gateways: GatewayJob[] = [];
  for (const [index, text] of texts.entries()) {
    const options = new JobOptions("gateway", text, command);
    const listen = parseAddress(options.subject);
    if (listen === undefined || listen.port === 0) throw options.refuse("begin with HOST:PORT, such as 127.0.0.1:7070");
    checkGateway(options, listen, service !== undefined);
    const job = await (service ? serviceGateway : httpGateway)(setting, options, index);
    if (gateways.some(({ directory }) => directory === job.directory))
      throw options.refuse(`another gateway already uses ${job.directory}; give each its own directory`);
    const given = parseAddress(options.get("--dns-listen") ?? "");
    const dns = options.has("--no-dns") ? undefined : (given ?? (command.opts()["dnsListen"] as Address | undefined));
    if (dns !== undefined && !isLoopback(dns.host) && !options.has("--dns-public"))
      throw options.refuse("DNS has no tokens and no TLS; add --dns-public to serve it beyond loopback");
    const probePort = flags.adminPort + PROBE_PORT_OFFSET + index;
    gateways.push({ ...job, name: `gateway-${index}`, listen, dns, probePort });
  }
  return gateways;
}

/** Describes a job that runs `command DIRECTORY OPTIONS`. In a container, the directory is its volume. */
function backupJob(setting: Setting, options: JobOptions, command: readonly string[]): Omit<Job, "name" | "cluster"> {
  const { platform } = setting;
  const directory = platform === "kubernetes" ? options.subject : resolve(options.subject);
  const { args, files } = render(setting, options);
  const target = platform === "systemd" ? directory : JOB_STATE;
  return { directory, args: [...command, target, ...args], files };
}

export async function snapshotOf(setting: Setting): Promise<Job | undefined> {
  const { program, flags, homes } = setting;
  if (flags.snapshot === undefined) return undefined;
  const command = commandIn(commandIn(program, "snapshot"), "save");
  if (command === undefined) throw usage(`${program.name()} cannot save snapshots; leave out --snapshot`, "snapshot");
  const options = new JobOptions("snapshot", flags.snapshot, command);
  if (options.has("--home")) throw options.refuse("leave out --home, which works only for a stopped replica");
  const cluster = await addAccess(setting, options, false);
  options.setDefault("--keep", String(SNAPSHOTS_KEPT));
  // Only the replica that provides a snapshot reports it, and a party's alerts see only its own replicas.
  const [first] = homes;
  if (first !== undefined && homes.length < first.cluster.replicas.length)
    options.setDefault("--from-replica", String(first.self));
  return { name: "snapshot", cluster, ...backupJob(setting, options, ["snapshot", "save"]) };
}

export async function archiveOf(setting: Setting, others: readonly Job[]): Promise<Job | undefined> {
  const { program, flags } = setting;
  if (flags.archive === undefined) return undefined;
  const command = commandIn(program, "archive");
  if (command === undefined) throw usage(`${program.name()} cannot keep an archive; leave out --archive`, "archive");
  const options = new JobOptions("archive", flags.archive, command);
  const misfit = ["--restore", "--home"].find((flag) => options.has(flag));
  if (misfit !== undefined) throw options.refuse(`leave out ${misfit}, because the job only follows a running cluster`);
  const cluster = await addAccess(setting, options, false);
  if (!options.has("--follow")) options.given.push({ flag: "--follow", value: undefined, kind: undefined });
  const job = backupJob(setting, options, ["archive"]);
  // An archive does not begin among other files, and no other job may get its key.
  const other = others.find(
    ({ directory }) => isInside(directory, job.directory) || isInside(job.directory, directory),
  );
  if (other !== undefined)
    throw options.refuse(`${other.name} uses ${other.directory}; keep the archive apart from it`);
  return { name: "archive", cluster, ...job };
}
