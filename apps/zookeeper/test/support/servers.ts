/**
 * Starts servers in processes of their own. `.ci/programs` installs two launchers of Java: `zookeeper-java` has Debian's
 * ZooKeeper on its class path, and `kafka-java` has the libraries in applications/pom.xml.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { reservePorts } from "../../../../test/support/ports.ts";
import { Cluster, type Engine } from "../../../../test/support/services/cluster.ts";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { dial } from "./client.ts";

export const SCRIPT = fileURLToPath(new URL("../../bin/narses-zookeeper.js", import.meta.url));

export const IS_FULL = process.env["NARSES_E2E"] === "full";
/** With these options, a Java program that runs only briefly takes a fraction of the CPU time. */
export const LEAN_JAVA = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx384m"];

export function writeProperties(directory: string, properties: Readonly<Record<string, unknown>>): string {
  const file = join(directory, "server.properties");
  const lines = Object.entries(properties).map(([name, value]) => `${name}=${String(value)}\n`);
  writeFileSync(file, lines.join(""));
  return file;
}

/** Starts a real ZooKeeper, and returns its port. */
export async function startZooKeeper(dataDir = temporaryDirectory(), ...flags: readonly string[]): Promise<number> {
  const [clientPort = 0] = await reservePorts(1);
  const settings = { dataDir, clientPort, clientPortAddress: "127.0.0.1", tickTime: 2_000 };
  const switches = { "admin.enableServer": false, extendedTypesEnabled: true, forceSync: "no" };
  const file = writeProperties(dataDir, { ...settings, ...switches });
  new Child("zookeeper-java", [
    ...LEAN_JAVA,
    ...flags,
    "org.apache.zookeeper.server.ZooKeeperServerMain",
    file,
  ]).logOnFailure();
  await eventually(async () => {
    // ZooKeeper may never answer a word that arrives while it starts.
    const socket = dial(clientPort).setTimeout(2_000, () => socket.destroy());
    expect(await text(socket.end("srvr"))).toContain("Mode: standalone");
  });
  return clientPort;
}

/** Runs `narses-zookeeper dev`, and returns the port in its `ready` line. */
export async function startDev(): Promise<number> {
  const flags = ["--listen", "127.0.0.1:0", "--data-dir", join(temporaryDirectory(), "data")];
  const child = new Child(process.execPath, [SCRIPT, "dev", ...flags]).logOnFailure();
  const ready = /^ready 127\.0\.0\.1:(\d+) pid/m;
  await child.printed(ready);
  return Number(ready.exec(child.stdout)?.[1]);
}

/** Starts replicas and two gateways, and returns the gateways' ports too. */
export async function startCluster(engine: Engine): Promise<{ cluster: Cluster; ports: readonly [number, number] }> {
  const cluster = await Cluster.of({ script: SCRIPT, liar: new URL("liar.ts", import.meta.url) }, engine);
  const portOf = (index: number): number => Number(cluster.addressOfGateway(index).split(":")[1]);
  return { cluster, ports: [portOf(0), portOf(1)] };
}
