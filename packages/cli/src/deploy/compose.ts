/** Writes a Docker Compose file, in which each home is mounted into a container of its own. */
import { existsSync, statSync } from "node:fs";
import { isIP } from "node:net";
import { isAbsolute, join, posix, relative, resolve, sep } from "node:path";
import { isLoopbackAddress, type HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import { addressesOf, isInside, settingsIn, shellWord, socketOf, type Deployment, type Written } from "./deployment.ts";
import { foreignSecretsIn } from "./image-contents.ts";
import { appInImage, imageFiles, imageWarnings } from "./image.ts";

const HOME = "/replica";
const PASSPHRASE = "/run/secrets/passphrase";

/** JSON is valid YAML. Compose expands what follows a dollar sign, even in quotes. */
const yaml = (value: unknown): string => JSON.stringify(value).replaceAll("$", () => "$$");

const bind = (source: string, target: string, isReadOnly = false): string =>
  `      - { type: bind, source: ${yaml(resolve(source))}, target: ${target}${isReadOnly ? ", read_only: true" : ""} }`;

/** The replica replaces its vote marker within the home, so it needs the folder itself. This covers one file in it. */
const hide = (file: string): string =>
  `      - { type: bind, source: /dev/null, target: ${yaml(posix.join(HOME, ...file.split(sep)))}, read_only: true }`;

/**
 * Containers find each other by the host names of the cluster file, if each replica has its own name. In every other
 * case the replicas keep their addresses only on the network of the host.
 */
function usesHostNetwork({ homes }: Deployment): boolean {
  const addresses = homes.map((home) => addressesOf(home)[0] ?? "");
  const hosts = addresses.map((address) => socketOf(address).host);
  const hasNames = new Set(hosts).size === homes.length && hosts.every((host) => isIP(host) === 0);
  return homes.length === 1 || !hasNames || addresses.some(isLoopbackAddress);
}

/** Only the home is mounted, and at another path than on the host. */
function requireSelfContained(home: HomeFiles): void {
  const { cluster, key, data, marker, adminTokenFile, adminTls = {} } = settingsIn(home);
  const lost = [cluster, key, data, marker, adminTokenFile, ...Object.values(adminTls as Record<string, unknown>)]
    .filter((path) => typeof path === "string")
    .find((path) => isAbsolute(path) || !isInside(HOME, join(HOME, path)));
  if (lost === undefined) return;
  const problem = `${join(home.home, "replica.json")} names ${lost}, which the container would not find`;
  throw usage(`${problem}; keep it inside the home, and name it by a relative path`, "dir");
}

function serviceOf(deployment: Deployment, home: HomeFiles): readonly string[] {
  const { name, flags, product } = deployment;
  requireSelfContained(home);
  const isOnHost = usesHostNetwork(deployment);
  // A network of Compose publishes no port, so only its own containers, such as Prometheus, reach the endpoint.
  const { host, port } =
    home.admin ??
    (isOnHost ? { host: "127.0.0.1", port: flags.adminPort + home.self } : { host: "0.0.0.0", port: flags.adminPort });
  const admin = `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
  const unlock = flags.passphraseFile === undefined ? [] : ["--passphrase-file", PASSPHRASE];
  const start = ["start", "--home", HOME, ...appInImage(flags), "--admin", admin, "--idle-when-retired"];
  // The check runs inside the container, where the certificate names another host.
  const [scheme, options] = home.adminTls === undefined ? ["http", "{}"] : ["https", "{ rejectUnauthorized: false }"];
  const probe = `require('${scheme}').get('${scheme}://${admin}/ready', ${options}, (r) => process.exit(r.statusCode === 200 ? 0 : 1))`;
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
    ...foreignSecretsIn(home).map((file) => hide(relative(home.home, file))),
    ...(flags.passphraseFile === undefined ? [] : [bind(flags.passphraseFile, PASSPHRASE, true)]),
    `    healthcheck: { test: ${yaml(["CMD", "node", "-e", probe])}, interval: 10s, timeout: 5s, start_period: 1m }`,
  ];
}

/** A service that runs only on request, because the host may not resolve the names of the containers. */
function clientOf(deployment: Deployment): readonly string[] {
  const { flags, product } = deployment;
  const { uid, gid } = statSync(flags.dir);
  return [
    "  client:",
    "    build: *build",
    "    profiles: [client]",
    `    entrypoint: ${yaml([product.name])}`,
    `    user: "${uid}:${gid}"`,
    "    environment: { NARSES_DIR: /cluster }",
    ...(usesHostNetwork(deployment) ? ["    network_mode: host"] : []),
    "    volumes:",
    ...["cluster.json", "admin.key"]
      .filter((file) => existsSync(join(flags.dir, file)))
      .map((file) => bind(join(flags.dir, file), `/cluster/${file}`, true)),
    ...(flags.passphraseFile === undefined ? [] : [bind(flags.passphraseFile, PASSPHRASE, true)]),
  ];
}

export function composeFiles(deployment: Deployment): Written {
  const { name, out, homes, flags, product } = deployment;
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
    ...clientOf(deployment),
  ];
  const compose = `docker compose --file ${shellWord(join(out, "compose.yaml"))}`;
  const unlock = flags.passphraseFile === undefined ? "" : ` --passphrase-file ${PASSPHRASE}`;
  const isRoot = homes.some(({ home }) => statSync(home).uid === 0);
  const asRoot = "the containers would run as root; give the homes to another user, and run this command again";
  return {
    files: new Map([["compose.yaml", `${lines.join("\n")}\n`], ...imageFiles(deployment)]),
    commands: [`${compose} up --build --detach`, `${compose} run --rm client status${unlock}`],
    warnings: [...imageWarnings(), ...(isRoot ? [asRoot] : [])],
  };
}
