/** Starts single servers for the current test: `narses-etcd dev`, or a real etcd to compare it with. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { reservePorts } from "../../../../test/ports.ts";
import { Child, eventually, temporaryDirectory } from "./processes.ts";

export const NARSES_ETCD = fileURLToPath(new URL("../../bin/narses-etcd.js", import.meta.url));

export interface Server {
  /** The host and port for clients. */
  readonly address: string;
  readonly child: Child;
}

export async function reserveAddress(): Promise<string> {
  const [port] = await reservePorts(1);
  return `127.0.0.1:${String(port)}`;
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
