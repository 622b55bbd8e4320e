/** Writes a Docker Compose file, in which each home is mounted into a container of its own. */
import { existsSync, statSync } from "node:fs";
import { isIP } from "node:net";
import { basename, isAbsolute, join, posix, relative, resolve, sep } from "node:path";
import { formatAddress, isLoopback, type Address } from "@narses/gateway";
import { isLoopbackAddress, linkFilesBeside, type HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import {
  addressesOf,
  backupJobsOf,
  CLUSTER_FILE,
  gatewayArgs,
  isInside,
  JOB_STATE,
  jobsOf,
  pathsOf,
  settingsIn,
  shellWord,
  socketOf,
} from "./deployment.ts";
import type { GatewayJob, HostDeployment, Job, Written } from "./deployment.ts";
import { foreignSecretsIn } from "./image-contents.ts";
import { appInImage, imageFiles, imageWarnings } from "./image.ts";
import {
  adminOnHost,
  checkPorts,
  directoryCommands,
  hasPrivilegedPort,
  isWildcard,
  jobWarnings,
  ownerOf,
} from "./layout.ts";
import { monitoringFiles, targetsOnHost, type Targets } from "./monitoring.ts";

const HOME = "/replica";
const PASSPHRASE = "/run/secrets/passphrase";
const ANY = "0.0.0.0";
const CLIENT_FILES = [CLUSTER_FILE, "admin.key"];
/** Compose has no scheduler. This loop goes by the age of the files, so a restart neither skips a day nor adds one. */
const DAILY = `while :; do [ -n "$(find ${JOB_STATE} -maxdepth 1 -name '*Z.snapshot' -mmin -1430)" ] || timeout 12h "$@"; sleep 600; done`;

/** JSON is valid YAML. Compose expands what follows a dollar sign, even in quotes. */
const yaml = (value: unknown): string => JSON.stringify(value).replaceAll("$", () => "$$");

const bind = (source: string, target: string, isReadOnly = false): string =>
  `      - { type: bind, source: ${yaml(resolve(source))}, target: ${target}${isReadOnly ? ", read_only: true" : ""} }`;

/** The replica replaces its vote marker within the home, so it needs the folder itself. This covers one file in it. */
const hide = (file: string): string =>
  `      - { type: bind, source: /dev/null, target: ${yaml(posix.join(HOME, ...file.split(sep)))}, read_only: true }`;

/**
 * Containers find each other by the host names of the cluster file, if all replicas are here and each has its own name.
 * In every other case the replicas keep their addresses only on the network of the host.
 */
function usesHostNetwork({ homes }: HostDeployment): boolean {
  const isWhole = homes.every(({ cluster }) =>
    cluster.replicas.every(({ id }) => homes.some(({ self }) => self === id)),
  );
  const addresses = homes.map((home) => addressesOf(home)[0] ?? "");
  const hosts = addresses.map((address) => socketOf(address).host);
  const hasNames = new Set(hosts).size === homes.length && hosts.every((host) => isIP(host) === 0);
  return homes.length <= 1 || !isWhole || !hasNames || addresses.some(isLoopbackAddress);
}

/** Only the home is mounted, and at another path than on the host. */
function requireSelfContained(home: HomeFiles): void {
  const { cluster, key, data, marker, adminTokenFile, adminTls = {} } = settingsIn(home);
  const lost = [cluster, key, data, marker, adminTokenFile, ...Object.values(adminTls as Record<string, unknown>)]
    .filter((path) => typeof path === "string")
    .find((path) => isAbsolute(path) || !isInside(HOME, join(HOME, path)));
  if (lost === undefined) return;
  const problem = `replica ${home.self}: ${join(home.home, "replica.json")} names ${lost}, which the container would not find`;
  throw usage(`${problem}; keep it inside the home, and name it by a relative path`, "dir");
}

/** The private network publishes no admin port, so only its own containers, such as Prometheus, reach it. */
const adminOf = (deployment: HostDeployment, home: HomeFiles): Address =>
  usesHostNetwork(deployment)
    ? adminOnHost(deployment, home)
    : (home.admin ?? { host: ANY, port: deployment.flags.adminPort });

function healthcheck(scheme: "http" | "https", address: string): string {
  // The check runs inside the container, where the certificate names another host.
  const options = scheme === "http" ? "{}" : "{ rejectUnauthorized: false }";
  const probe = `require('${scheme}').get('${scheme}://${address}/ready', ${options}, (r) => process.exit(r.statusCode === 200 ? 0 : 1))`;
  return `    healthcheck: { test: ${yaml(["CMD", "node", "-e", probe])}, interval: 10s, timeout: 5s, start_period: 1m }`;
}

/** A job's tokens and passphrase can have any file name, so only its options reveal them. */
function hiddenIn(deployment: HostDeployment, home: HomeFiles): readonly string[] {
  const ofJobs = jobsOf(deployment)
    .flatMap(({ files }) => files.filter(({ name }) => /^(tokens|passphrase)/.test(name)).map(({ source }) => source))
    .filter((file) => isInside(home.home, file) && !pathsOf(home).includes(file));
  return [...new Set([...foreignSecretsIn(home), ...ofJobs])];
}

function serviceOf(deployment: HostDeployment, home: HomeFiles): readonly string[] {
  const { name, flags, product } = deployment;
  requireSelfContained(home);
  const isOnHost = usesHostNetwork(deployment);
  const admin = formatAddress(adminOf(deployment, home));
  const unlock = flags.passphraseFile === undefined ? [] : ["--passphrase-file", PASSPHRASE];
  const start = ["start", "--home", HOME, ...appInImage(flags), "--admin", admin, "--idle-when-retired"];
  const { uid, gid } = statSync(home.home);
  return [
    `  ${name}-${home.self}:`,
    "    <<: *replica",
    `    command: ${yaml([product.name, ...start, ...unlock])}`,
    `    user: "${uid}:${gid}"`,
    isOnHost
      ? "    network_mode: host"
      : `    networks: { default: { aliases: ${yaml([socketOf(addressesOf(home)[0] ?? "").host])} } }`,
    "    volumes:",
    bind(home.home, HOME),
    ...hiddenIn(deployment, home).map((file) => hide(relative(home.home, file))),
    ...(flags.passphraseFile === undefined ? [] : [bind(flags.passphraseFile, PASSPHRASE, true)]),
    healthcheck(home.adminTls === undefined ? "http" : "https", admin),
  ];
}

function jobOf(deployment: HostDeployment, job: Job, command: readonly string[]): readonly string[] {
  const { uid, gid } = ownerOf(deployment, job);
  // The files in a gateway's home come with the home.
  const files = job.files.filter(({ path }) => !path.startsWith(`${JOB_STATE}/`));
  return [
    `  ${deployment.name}-${job.name}:`,
    "    <<: *replica",
    `    command: ${yaml(command)}`,
    `    user: "${uid}:${gid}"`,
    // Process 1 ignores a signal for which it has no handler, as a shell has none for SIGTERM.
    "    init: true",
    ...(usesHostNetwork(deployment) ? ["    network_mode: host"] : []),
    "    volumes:",
    bind(job.directory, JOB_STATE),
    ...files.map(({ source, path }) => bind(source, path, true)),
  ];
}

function publishedPorts({ name, listen, dns }: GatewayJob): readonly string[] {
  const problem = `${name} runs in the private network of the replicas`;
  if (isLoopback(listen.host) || isIP(listen.host) === 0) {
    const advice = `give it an IP address beyond loopback, such as 0.0.0.0:${listen.port}`;
    throw usage(`${problem}, so no client would reach it at ${listen.host}; ${advice}`, "gateway");
  }
  if (dns !== undefined && !isWildcard(dns.host))
    throw usage(`${problem}; add --no-dns, or --dns-public --dns-listen 0.0.0.0:${dns.port}`, "gateway");
  const publish = (port: number): string => `${formatAddress({ ...listen, port })}:${port}`;
  return [publish(listen.port), ...(dns === undefined ? [] : [publish(dns.port), `${publish(dns.port)}/udp`])];
}

function gatewayOf(deployment: HostDeployment, gateway: GatewayJob): readonly string[] {
  const isOnHost = usesHostNetwork(deployment);
  const hosts = isOnHost ? { clients: gateway.listen.host, probes: "127.0.0.1" } : { clients: ANY, probes: ANY };
  return [
    ...jobOf(deployment, gateway, [deployment.product.name, ...gatewayArgs(gateway, hosts)]),
    ...(isOnHost ? [] : [`    ports: ${yaml(publishedPorts(gateway))}`]),
    healthcheck("http", `127.0.0.1:${gateway.probePort}`),
  ];
}

/** A container sees everything in the folder that it mounts. */
function requireSeparateMounts(deployment: HostDeployment): void {
  for (const job of jobsOf(deployment)) {
    const isShared = ({ home }: HomeFiles): boolean =>
      isInside(job.directory, home) || (backupJobsOf(deployment).includes(job) && isInside(home, job.directory));
    const home = deployment.homes.find(isShared);
    if (home === undefined) continue;
    const problem = `${job.name} would share ${job.directory} with replica ${home.self}`;
    throw usage(`${problem}; give it a directory of its own, outside the home`, "dir");
  }
}

function targetsOf(deployment: HostDeployment): Targets {
  if (usesHostNetwork(deployment)) return targetsOnHost(deployment);
  return {
    replica: (home) => ({ ...adminOf(deployment, home), host: `${deployment.name}-${home.self}` }),
    gateway: ({ name, probePort }) => ({ host: `${deployment.name}-${name}`, port: probePort }),
  };
}

/** Without an admin key, only a replica's own key may be able to read the status. */
function statusCommand({ name, product, flags, homes: [first] }: HostDeployment): string {
  if (first === undefined) return "ps";
  const unlock = flags.passphraseFile === undefined ? "" : ` --passphrase-file ${PASSPHRASE}`;
  const hasClient = CLIENT_FILES.every((file) => existsSync(join(flags.dir, file)));
  if (hasClient && first.cluster.parameters.admitsByParty !== true) return `run --rm client status${unlock}`;
  const key = shellWord(posix.join(HOME, ...relative(first.home, first.keyPath).split(sep)));
  return `exec ${name}-${first.self} ${product.name} status --dir ${HOME} --key ${key}${unlock}`;
}

/** A service that runs only on request, because the host may not resolve the names of the containers. */
function clientOf(deployment: HostDeployment): readonly string[] {
  const { flags, product } = deployment;
  const { uid, gid } = statSync(flags.dir);
  const files = [
    ...CLIENT_FILES.map((file) => join(flags.dir, file)).filter((file) => existsSync(file)),
    ...linkFilesBeside(join(flags.dir, CLUSTER_FILE)),
  ];
  const first = deployment.homes[0]?.self ?? jobsOf(deployment)[0]?.name;
  return [
    "  client:",
    // `up --build` skips a service with a profile, so this one uses the image that Compose builds for the first service.
    `    image: \${COMPOSE_PROJECT_NAME}-${deployment.name}-${first}`,
    "    pull_policy: never",
    "    build: *build",
    "    profiles: [client]",
    `    entrypoint: ${yaml([product.name])}`,
    `    user: "${uid}:${gid}"`,
    "    environment: { NARSES_DIR: /cluster }",
    ...(usesHostNetwork(deployment) ? ["    network_mode: host"] : []),
    "    volumes:",
    ...files.map((file) => bind(file, `/cluster/${basename(file)}`, true)),
    ...(flags.passphraseFile === undefined ? [] : [bind(flags.passphraseFile, PASSPHRASE, true)]),
  ];
}

export function composeFiles(deployment: HostDeployment): Written {
  const { name, out, homes, gateways, snapshot, archive, product } = deployment;
  checkPorts(usesHostNetwork(deployment) ? deployment : { ...deployment, homes: [] }, false);
  requireSeparateMounts(deployment);
  const lines = [
    `# Written by \`${product.name} deploy compose\`. Never scale a service: two processes with one key can vote twice.`,
    `name: ${name}`,
    "x-replica: &replica",
    `  build: &build { context: ${yaml(resolve("."))}, dockerfile: ${yaml(resolve(out, "Dockerfile"))} }`,
    "  restart: unless-stopped",
    "  stop_grace_period: 1m",
    "  cap_drop: [ALL]",
    "  ulimits: { nofile: 65536 }",
    "services:",
    ...homes.flatMap((home) => serviceOf(deployment, home)),
    ...gateways.flatMap((gateway) => gatewayOf(deployment, gateway)),
    ...(snapshot === undefined
      ? []
      : jobOf(deployment, snapshot, ["sh", "-c", DAILY, "daily", product.name, ...snapshot.args])),
    ...(archive === undefined ? [] : jobOf(deployment, archive, [product.name, ...archive.args])),
    ...clientOf(deployment),
  ];
  const compose = `docker compose --file ${shellWord(join(out, "compose.yaml"))}`;
  const lowPorts = (usesHostNetwork(deployment) ? gateways.filter(hasPrivilegedPort) : []).map(
    (gateway) =>
      `${gateway.name} has a port below 1024; choose a higher one, or lower net.ipv4.ip_unprivileged_port_start`,
  );
  const isRoot = homes.some(({ home }) => statSync(home).uid === 0);
  const asRoot = "the containers would run as root; give the homes to another user, and run this command again";
  return {
    files: new Map([
      ["compose.yaml", `${lines.join("\n")}\n`],
      ...imageFiles(deployment),
      ...monitoringFiles(deployment, targetsOf(deployment)),
    ]),
    commands: [
      ...directoryCommands(deployment),
      `${compose} up --build --detach`,
      `${compose} ${statusCommand(deployment)}`,
    ],
    warnings: [...imageWarnings(), ...(isRoot ? [asRoot] : []), ...jobWarnings(deployment), ...lowPorts],
    archiveLog: `${compose} logs ${name}-archive`,
  };
}
