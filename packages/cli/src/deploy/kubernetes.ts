/** Writes the Helm chart, with the values and the settings of the given homes. No key is written. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { quorums } from "@narses/core";
import { isLoopback } from "@narses/gateway";
import { jsonText, type HomeFiles } from "@narses/host";
import { CACHE_BYTES_DEFAULT } from "@narses/storage";
import {
  addressesOf,
  backupJobsOf,
  JOB_STATE,
  jobsOf,
  settingsIn,
  shellWord,
  socketOf,
  TEMPLATES,
  type Deployment,
  type GatewayJob,
  type Job,
  type Written,
} from "./deployment.ts";
import { appInImage, imageFiles, imageWarnings } from "./image.ts";
import { linkMapsOf } from "./link-maps.ts";
import { checkPodLayout, podNamedBy, podOf, setOf } from "./pod-layout.ts";

const CHART = new URL("chart/", TEMPLATES);
const ALERTS = new URL("../../host/monitoring/alerts.yml", TEMPLATES);
/** These settings of replica.json name paths and addresses of another machine, so the chart has its own. */
const REPLACED = ["cluster", "key", "data", "marker", "listen", "admin", "adminTls", "adminTokenFile"];
/** This is a quarter more than the peak of `bench state`, which has 1 GB of state and the default cache. */
const MEMORY_MIB = 1_280;
/** A cached page takes about this many times its size. */
const CACHE_OVERHEAD = 4;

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

function memoryOf({ homes }: Deployment): string {
  const moreCache = Math.max(0, ...homes.map(({ cacheBytes }) => cacheBytes - CACHE_BYTES_DEFAULT));
  return `${MEMORY_MIB + Math.ceil((CACHE_OVERHEAD * moreCache) / 2 ** 20)}Mi`;
}

/** A gateway on loopback may lack tokens and TLS, so it stays on loopback in its pod. */
function gatewayValues({ name, args, files, listen, dns, probePort }: GatewayJob): object {
  return {
    name,
    args,
    port: listen.port,
    probePort,
    ...(isLoopback(listen.host) && { loopback: listen.host.includes(":") ? `[${listen.host}]` : listen.host }),
    ...(dns !== undefined && !isLoopback(dns.host) && { dnsPort: dns.port }),
    homeFiles: files.filter(({ path }) => path.startsWith(`${JOB_STATE}/`)).map((file) => file.name),
  };
}

const backupValues = (job: Job | undefined): object =>
  job === undefined ? {} : { claim: job.directory, args: job.args };

/** Fills the lines of values.yaml that depend on the cluster. JSON is valid YAML. */
function valuesOf(deployment: Deployment, linkFiles: readonly string[]): string {
  const { homes, name, flags, product, gateways, snapshot, archive } = deployment;
  const filled: Readonly<Record<string, unknown>> = {
    name,
    image: flags.image ?? `${name}:latest`,
    command: [product.name],
    extraArgs: appInImage(flags),
    replicas: homes.map((home) => ({
      id: home.self,
      ...(setOf(deployment, home) !== name && { set: setOf(deployment, home) }),
      ports: addressesOf(home).map((address) => socketOf(address).port),
    })),
    passphraseSecret: flags.passphraseFile === undefined ? "" : `${name}-passphrase`,
    adminPort: flags.adminPort,
    ipv6: homes.flatMap(addressesOf).every((address) => /^\/(?:ip6|dns6)\//.test(address)),
    resources: { requests: { cpu: "500m", memory: memoryOf(deployment) } },
    linkFiles: linkFiles.map((path) => basename(path)),
    gateways: gateways.map(gatewayValues),
    snapshotJob: backupValues(snapshot),
    archiveJob: backupValues(archive),
  };
  return readFileSync(new URL("values.yaml", CHART), "utf8").replace(/^(\w+): .*$/gm, (line, field: string) =>
    Object.hasOwn(filled, field) ? `${field}: ${JSON.stringify(filled[field])}` : line,
  );
}

function warningsOf(deployment: Deployment): readonly string[] {
  const { name, homes, flags, gateways } = deployment;
  const { replicas, f } = homes[0].cluster;
  const warnings: string[] = [];
  if (flags.image === undefined)
    warnings.push(`the image ${name}:latest names no registry; pass --image REGISTRY/NAME:TAG`);
  if (homes.some(({ adminTls, adminTokenFile }) => (adminTls ?? adminTokenFile) !== undefined))
    warnings.push(
      "the pods ignore adminTls and adminTokenFile of replica.json; set admin.tlsSecret and admin.tokenSecret",
    );
  if (quorums(replicas.length, f).strong === replicas.length && !homes.some(({ joins }) => joins))
    warnings.push("this cluster can spare no replica, so updates and drains wait until you delete a pod yourself");
  for (const home of homes) {
    const [address = ""] = addressesOf(home);
    if (socketOf(address).host.startsWith(`${podOf(deployment, home)}.${name}`)) continue;
    const advice = `set expose.type in values.yaml, and lead that address to the Service ${name}-${home.self}`;
    warnings.push(`replica ${home.self} is reached at ${address}; ${advice}`);
  }
  for (const { id, addresses } of replicas) {
    const [address = ""] = addresses;
    const isLocal = socketOf(address).host === `${podNamedBy(deployment, address)}.${name}`;
    if (isLocal && !homes.some(({ self }) => self === id))
      warnings.push(`replica ${id} has the name of a pod that this chart lacks; if it is still a member, add its home`);
  }
  for (const gateway of gateways.filter(({ listen }) => isLoopback(listen.host)))
    warnings.push(`${gateway.name} listens on loopback, so only \`kubectl port-forward\` reaches it; use 0.0.0.0:PORT`);
  for (const job of backupJobsOf(deployment))
    warnings.push(`the ${job.name} job needs the volume claim ${job.directory}; create it, if it does not exist yet`);
  return warnings;
}

export function kubernetesFiles(given: Deployment): Written {
  checkPodLayout(given);
  const { deployment, clusterText, linkFiles, files: ofLinks } = linkMapsOf(given);
  const { name, out, homes, flags } = deployment;
  const filesIn = (folder: string): string[] => readdirSync(new URL(folder, CHART)).map((file) => `${folder}/${file}`);
  const copied = ["Chart.yaml", ...filesIn("templates"), ...filesIn("guard")];
  const files = new Map([
    ...copied.map((path) => [`chart/${path}`, readFileSync(new URL(path, CHART), "utf8")] as const),
    ["chart/values.yaml", valuesOf(deployment, linkFiles)],
    ["chart/alerts.yml", readFileSync(ALERTS, "utf8")],
    ["chart/config/cluster.json", clusterText],
    ...homes.map((home) => [`chart/config/${podOf(deployment, home)}.json`, jsonText(settingsOf(home))] as const),
    ...ofLinks,
    ...imageFiles(deployment),
  ]);
  // Unlike `create` alone, this also updates a Secret when the cluster grows.
  const apply = "--dry-run=client --output=yaml | kubectl apply --server-side --filename=-";
  const secret = (suffix: string, entries: readonly string[]): string =>
    `kubectl create secret generic ${name}-${suffix} ${entries.map((entry) => shellWord(`--from-file=${entry}`)).join(" ")} ${apply}`;
  const image = shellWord(flags.image ?? `${name}:latest`);
  return {
    files,
    commands: [
      `docker build --file ${shellWord(join(out, "Dockerfile"))} --tag ${image} . && docker push ${image}`,
      secret(
        "keys",
        homes.map((home) => `${podOf(deployment, home)}.key=${home.keyPath}`),
      ),
      ...(flags.passphraseFile === undefined ? [] : [secret("passphrase", [`passphrase=${flags.passphraseFile}`])]),
      ...jobsOf(deployment).map((job) =>
        secret(
          job.name,
          job.files.map((file) => `${file.name}=${file.source}`),
        ),
      ),
      ...linkFiles.map(
        (path, index) =>
          `kubectl create configmap ${name}-links-${index + 1} ${shellWord(`--from-file=${join(out, path)}`)} ${apply}`,
      ),
      `helm upgrade --install ${name} ${shellWord(join(out, "chart"))}`,
    ],
    warnings: [...imageWarnings(), ...warningsOf(deployment)],
    archiveLog: `kubectl logs statefulset/${name}-archive`,
  };
}
