/** Writes a Docker Compose file, in which each home is mounted into a container of its own. */
import { existsSync, statSync } from "node:fs";
import { isIP } from "node:net";
import { join, relative, resolve } from "node:path";
import { isLoopbackAddress, type HomeFiles } from "@narses/replica";
import { usage } from "../failure.ts";
import {
  addressesOf,
  appInImage,
  imageFiles,
  imageWarnings,
  shellWord,
  socketOf,
  type Deployment,
  type Written,
} from "./deployment.ts";

const HOME = "/replica";
const PASSPHRASE = "/run/secrets/passphrase";

/** JSON is valid YAML. Compose expands what follows a dollar sign, even in quotes. */
const yaml = (value: unknown): string => JSON.stringify(value).replaceAll("$", () => "$$");

const bind = (source: string, target: string, isReadOnly = false): string =>
  `      - { type: bind, source: ${yaml(resolve(source))}, target: ${target}${isReadOnly ? ", read_only: true" : ""} }`;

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

function serviceOf(deployment: Deployment, home: HomeFiles): readonly string[] {
  const { name, flags, product } = deployment;
  const outside = [home.keyPath, home.dataDirectory, home.markerDirectory].find((path) =>
    relative(home.home, path).startsWith(".."),
  );
  if (outside !== undefined)
    throw usage(`${home.home} keeps ${outside} outside itself, but only the home is mounted`, "dir");
  const isOnHost = usesHostNetwork(deployment);
  const adminPort = flags.adminPort + (isOnHost ? home.self : 0);
  const unlock = flags.passphraseFile === undefined ? [] : ["--passphrase-file", PASSPHRASE];
  const start = [
    "start",
    "--home",
    HOME,
    ...appInImage(flags),
    "--admin",
    `127.0.0.1:${adminPort}`,
    "--idle-when-retired",
  ];
  // The check runs on loopback inside the container, where the certificate names another host.
  const [scheme, options] = home.adminTls === undefined ? ["http", "{}"] : ["https", "{ rejectUnauthorized: false }"];
  const probe = `require('${scheme}').get('${scheme}://127.0.0.1:${adminPort}/ready', ${options}, (r) => process.exit(r.statusCode === 200 ? 0 : 1))`;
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
  ];
}

export function composeFiles(deployment: Deployment): Written {
  const { name, out, homes, product } = deployment;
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
  return {
    files: new Map([["compose.yaml", `${lines.join("\n")}\n`], ...imageFiles(deployment)]),
    commands: [`${compose} up --build --detach`, `${compose} run --rm client status`],
    warnings: imageWarnings(),
  };
}
