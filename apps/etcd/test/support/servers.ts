/** Starts servers for the current test: `narses-etcd dev`, a whole cluster, or a real etcd to compare them with. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { reserveAddress } from "../../../../test/support/ports.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { Cluster, type Engine } from "../../../../test/support/services/cluster.ts";

export const NARSES_ETCD = fileURLToPath(new URL("../../bin/narses-etcd.js", import.meta.url));

export interface Server {
  /** The host and port for clients. */
  readonly address: string;
  readonly child: Child;
}

/** Starts a command of `narses-etcd` that keeps running, and waits until it is ready. */
export async function startCommand(...args: readonly string[]): Promise<Child> {
  const child = new Child(process.execPath, [NARSES_ETCD, ...args]).logOnFailure();
  await child.printed(/^ready/m);
  return child;
}

async function startNarses(...flags: readonly string[]): Promise<Server> {
  const address = await reserveAddress();
  const directory = join(temporaryDirectory(), "data");
  return { address, child: await startCommand("dev", "--listen", address, "--data-dir", directory, ...flags) };
}

export async function startEtcd(...flags: readonly string[]): Promise<Server> {
  const address = await reserveAddress();
  const clientUrl = `${flags.includes("--cert-file") ? "https" : "http"}://${address}`;
  const peerUrl = `http://${await reserveAddress()}`;
  const child = new Child("etcd", [
    `--data-dir=${temporaryDirectory()}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--initial-cluster=default=${peerUrl}`,
    "--bcrypt-cost=4",
    ...flags,
  ]);
  await eventually(() => {
    if (!child.stderr.includes("ready to serve client requests")) throw new RangeError("etcd is not ready");
  });
  return { address, child };
}

/** With NARSES_E2E_SERVER=etcd, the tests run against a real etcd. That shows whether a failing test is right. */
export const startServer = process.env["NARSES_E2E_SERVER"] === "etcd" ? startEtcd : startNarses;

/** `flags` go to `init`. */
export const startCluster = (engine: Engine, ...flags: readonly string[]): Promise<Cluster> =>
  Cluster.of({ script: NARSES_ETCD, liar: new URL("liar.ts", import.meta.url) }, engine, ...flags);
