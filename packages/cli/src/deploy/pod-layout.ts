/** Assigns the homes to pods, and refuses a layout that cannot work in Kubernetes. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { originOf } from "@narses/core";
import { isLoopbackAddress, type HomeFiles } from "@narses/host";
import { usage } from "../failure.ts";
import { addressesOf, backupJobsOf, socketOf, type Deployment } from "./deployment.ts";

/** Returns the StatefulSet of a replica. Each run of consecutive ids has one, and the first has the cluster's name. */
export function setOf({ homes, name }: Deployment, { self }: HomeFiles): string {
  const ids = new Set<number>(homes.map((home) => home.self));
  let start: number = self;
  while (ids.has(start - 1)) start--;
  return start === homes[0].self ? name : `${name}-from${start}`;
}

export const podOf = (deployment: Deployment, home: HomeFiles): string => `${setOf(deployment, home)}-${home.self}`;

/** Returns the pod that an address names, if its host has the form of a pod's name in this chart. */
export function podNamedBy({ name }: Deployment, address: string): string | undefined {
  const pattern = new RegExp(`^(${name}(?:-from\\d+)?-\\d+)\\.${name}(?:$|\\.[^.]+\\.svc\\b)`);
  return pattern.exec(socketOf(address).host)?.[1];
}

function checkAddress(deployment: Deployment, home: HomeFiles, address: string): void {
  const { homes, name, product, flags } = deployment;
  if (isLoopbackAddress(address)) {
    const hosts = homes.map((each) => `${podOf(deployment, each)}.${name}`).join(",");
    const advice = `create the cluster with the names of the pods: ${product.name} init DIR --name ${name} --host ${hosts}`;
    throw usage(`replica ${home.self} has a loopback address, at which no other pod reaches it; ${advice}`, "dir");
  }
  const pod = podOf(deployment, home);
  if ((podNamedBy(deployment, address) ?? pod) !== pod) {
    const advice = `give it the host ${pod}.${name}, or an address outside Kubernetes`;
    throw usage(`replica ${home.self} runs in the pod ${pod}, but ${address} names another pod; ${advice}`, "dir");
  }
  if (socketOf(address).port === flags.adminPort)
    throw usage(`replica ${home.self} listens on port ${flags.adminPort}; choose another --admin-port`, "admin-port");
}

export function checkPodLayout(deployment: Deployment): void {
  const { homes, gateways } = deployment;
  if (originOf(homes[0].cluster) !== undefined)
    throw usage(
      "this cluster begins with a snapshot, which the chart cannot restore into its volumes; use systemd or compose",
      "dir",
    );
  for (const home of homes) {
    for (const address of addressesOf(home)) checkAddress(deployment, home, address);
    // A pod has new volumes, so it could not notice that its key has voted before.
    if (existsSync(join(home.markerDirectory, "replica.voted")))
      throw usage(
        `${home.home} has already run, and its key must not start again without its data; replace it by a new member`,
        "dir",
      );
  }
  for (const { name, listen, probePort } of gateways)
    if (listen.port === probePort)
      throw usage(`${name} needs port ${probePort} for its probes; choose another port for its clients`, "gateway");
  for (const { name, directory } of backupJobsOf(deployment))
    if (!/^[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?$/.test(directory))
      throw usage(`${directory} cannot name a volume claim; use a name such as backups`, name);
}
