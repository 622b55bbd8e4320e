/** Writes the Helm chart, with the values and the settings of the given homes. No key is written. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { originOf, quorums } from "@narses/core";
import { isLoopbackAddress, type HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import {
  addressesOf,
  settingsIn,
  shellWord,
  socketOf,
  TEMPLATES,
  type Deployment,
  type Written,
} from "./deployment.ts";
import { appInImage, imageFiles, imageWarnings } from "./image.ts";

const CHART = new URL("chart/", TEMPLATES);
const ALERTS = new URL("../../replica/monitoring/alerts.yml", TEMPLATES);
/** These settings of replica.json name paths and addresses of another machine, so the chart has its own. */
const REPLACED = ["cluster", "key", "data", "marker", "listen", "admin", "adminTls", "adminTokenFile"];

/** Refuses homes that cannot become the pods of one StatefulSet. */
function checkHomes({ homes, name, product }: Deployment): void {
  const [first] = homes;
  if (homes.some(({ self }, index) => self !== first.self + index))
    throw usage(
      `the replica ids ${homes.map(({ self }) => self).join(", ")} have a gap, but the pods are numbered without one`,
      "dir",
    );
  if (originOf(first.cluster) !== undefined)
    throw usage(
      "this cluster begins with a snapshot, which the chart cannot restore into its volumes; use systemd or compose",
      "dir",
    );
  for (const home of homes) {
    if (addressesOf(home).some(isLoopbackAddress)) {
      const hosts = homes.map(({ self }) => `${name}-${self}.${name}`).join(",");
      const advice = `create the cluster with the names of the pods: ${product.name} init DIR --name ${name} --host ${hosts}`;
      throw usage(`replica ${home.self} has a loopback address, at which no other pod reaches it; ${advice}`, "dir");
    }
    // A pod has new volumes, so it could not notice that its key has voted before.
    if (existsSync(join(home.markerDirectory, "replica.voted")))
      throw usage(
        `${home.home} has already run, and its key must not start again without its data; replace it by a new member`,
        "dir",
      );
  }
}

function settingsOf(home: HomeFiles): object {
  return {
    ...Object.fromEntries(Object.entries(settingsIn(home)).filter(([field]) => !REPLACED.includes(field))),
    key: "/secret/replica.key",
    data: "/data",
    marker: "/marker",
    listen: addressesOf(home).map((address) =>
      address.replace(/^\/[^/]+\/[^/]+/, address.startsWith("/ip6/") ? "/ip6/::" : "/ip4/0.0.0.0"),
    ),
  };
}

/** Fills the lines of values.yaml that depend on the cluster. JSON is valid YAML. */
function valuesOf({ homes, name, flags, product }: Deployment): string {
  const [{ cluster }] = homes;
  const { replicas, f } = cluster;
  const filled: Readonly<Record<string, unknown>> = {
    name,
    image: flags.image ?? `${name}:latest`,
    command: [product.name],
    extraArgs: appInImage(flags),
    replicas: homes.map((home) => ({
      id: home.self,
      ports: addressesOf(home).map((address) => socketOf(address).port),
    })),
    maxUnavailable: replicas.length - quorums(replicas.length, f).strong,
    passphraseSecret: flags.passphraseFile === undefined ? "" : `${name}-passphrase`,
    adminPort: flags.adminPort,
  };
  return readFileSync(new URL("values.yaml", CHART), "utf8").replace(/^(\w+): .*$/gm, (line, field: string) =>
    Object.hasOwn(filled, field) ? `${field}: ${JSON.stringify(filled[field])}` : line,
  );
}

export function kubernetesFiles(deployment: Deployment): Written {
  checkHomes(deployment);
  const { name, out, homes, flags } = deployment;
  const json = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;
  const copied = ["Chart.yaml", ...readdirSync(new URL("templates", CHART)).map((file) => `templates/${file}`)];
  const files = new Map([
    ...copied.map((path) => [`chart/${path}`, readFileSync(new URL(path, CHART), "utf8")] as const),
    ["chart/values.yaml", valuesOf(deployment)],
    ["chart/alerts.yml", readFileSync(ALERTS, "utf8")],
    ["chart/config/cluster.json", json(homes[0].epochs.file)],
    ...homes.map((home) => [`chart/config/${name}-${home.self}.json`, json(settingsOf(home))] as const),
    ...imageFiles(deployment),
  ]);
  // Unlike `create` alone, this also updates a Secret when the cluster grows.
  const apply = "--dry-run=client --output=yaml | kubectl apply --server-side --filename=-";
  const secret = (suffix: string, entries: readonly string[]): string =>
    `kubectl create secret generic ${name}-${suffix} ${entries.map((entry) => shellWord(`--from-file=${entry}`)).join(" ")} ${apply}`;
  const image = shellWord(flags.image ?? `${name}:latest`);
  const outside = homes.filter(
    (home) => !socketOf(addressesOf(home)[0] ?? "").host.startsWith(`${name}-${home.self}.${name}`),
  );
  return {
    files,
    commands: [
      `docker build --file ${shellWord(join(out, "Dockerfile"))} --tag ${image} . && docker push ${image}`,
      secret(
        "keys",
        homes.map(({ self, keyPath }) => `${name}-${self}.key=${keyPath}`),
      ),
      ...(flags.passphraseFile === undefined ? [] : [secret("passphrase", [`passphrase=${flags.passphraseFile}`])]),
      `helm upgrade --install ${name} ${shellWord(join(out, "chart"))}`,
    ],
    warnings: [
      ...imageWarnings(),
      ...(flags.image === undefined ? [`the image ${image} names no registry; pass --image REGISTRY/NAME:TAG`] : []),
      ...(homes.some(({ adminTls, adminTokenFile }) => (adminTls ?? adminTokenFile) !== undefined)
        ? ["the pods ignore adminTls and adminTokenFile of replica.json; set admin.tlsSecret and admin.tokenSecret"]
        : []),
      ...outside.map((home) => {
        const advice = `set expose.type in values.yaml, and lead that address to the Service ${name}-${home.self}`;
        return `replica ${home.self} is reached at ${addressesOf(home)[0]}; ${advice}`;
      }),
    ],
  };
}
