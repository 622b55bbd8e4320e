/** `demo`: a client writes, reads and watches a key, while one replica is killed and later one lies. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { examples, forkReplica, freePorts, type Command, type CommandContext, type Runner } from "@narses/cli";
import { createServiceCluster, openListener, startServiceGateway } from "@narses/coordination/gateway";
import { silentLogger, startReplica } from "narses";
import { ETCD } from "../etcd-service.ts";
import { demoFailed, openClient, type DemoClient } from "./clients.ts";
import { Forger } from "./forger.ts";

const REPLICAS = 4;
const KEY = "/owner";
const TRUTH = "dorothy";
const LIE = "mallory";

/** The running cluster and its gateway. */
interface Stage {
  readonly port: number;
  readonly forger: Forger;
  killPrimary(): Promise<void>;
  restartPrimary(): Promise<void>;
}

type CleanUps = (() => unknown)[];

/** The primary runs in a process of its own, so that it can be killed. The other replicas run in this one. */
async function setUp(cleanUps: CleanUps, signal: AbortSignal): Promise<Stage> {
  const directory = mkdtempSync(join(tmpdir(), "narses-etcd-demo-"));
  cleanUps.unshift(() => rmSync(directory, { recursive: true, force: true }));
  const options = { name: "demo", replicas: REPLICAS, port: await freePorts(REPLICAS), genesis: ETCD.genesisOf({}) };
  const { homes, gateways } = await createServiceCluster(directory, 1, options);
  const [primaryHome = "", ...otherHomes] = homes;
  const primary = forkReplica(ETCD.script, primaryHome);
  cleanUps.unshift(() => primary.kill());
  const createApp = await ETCD.loadApp();
  const forger = new Forger(TRUTH, LIE);
  const startHere = async (home: string): Promise<void> => {
    const transport = forger.transport.bind(forger);
    const replica = await startReplica({ home, app: createApp(), logger: silentLogger, transport });
    cleanUps.unshift(() => replica.stop());
  };
  for (const home of otherHomes) await startHere(home);
  await primary.ready;

  const logger = silentLogger;
  const address = { host: "127.0.0.1", port: 0 };
  const listener = await openListener({ address, tls: {}, protocols: ETCD.protocols, logger });
  cleanUps.unshift(() => listener.close());
  const gateway = await startServiceGateway(ETCD, { home: gateways[0] ?? "", listener, flags: {}, logger, signal });
  cleanUps.unshift(() => gateway.stop());
  return {
    port: listener.address.port,
    forger,
    killPrimary: () => primary.kill(),
    restartPrimary: () => startHere(primaryHome),
  };
}

/** Returns the values that the watch has delivered. Every read and every event is checked. */
async function perform(stage: Stage, client: DemoClient, say: (line: string) => void): Promise<readonly string[]> {
  const watched: string[] = [];
  const watch = client.watch(KEY);
  const write = async (value: string): Promise<void> => {
    const [event] = await Promise.all([watch.next(), client.put(KEY, value)]);
    if (event.done === true) throw demoFailed("the watch ended");
    say(`   watch: ${KEY} = ${event.value}`);
    watched.push(event.value);
    const read = await client.get(KEY);
    if (event.value !== value || read !== value)
      throw demoFailed(`the client wrote ${value}, but watched ${event.value} and read ${read}`);
  };

  say(`\n1. Four replicas and a gateway run on this machine. The client is ${client.name}.`);
  await client.status();
  await write("alice");

  say("\n2. Replica 0, the primary, is killed with SIGKILL. The others choose a new one.");
  await stage.killPrimary();
  await write("bob");

  say("\n3. Replica 0 starts again from its disk.");
  await stage.restartPrimary();
  await write("carol");

  say(`\n4. The replica that sends blocks to the gateway starts to lie. It replaces ${TRUTH} with ${LIE}.`);
  await write(TRUTH);
  if (stage.forger.liar === undefined) throw demoFailed("no replica got to send the forged block");
  say(`   Replica ${stage.forger.liar} sent the forged block. The gateway took the true one from another replica.`);
  await client.status();
  return watched;
}

async function demo({ output, env, signal }: CommandContext): Promise<undefined> {
  const cleanUps: CleanUps = [];
  const ending = new AbortController();
  signal.addEventListener("abort", () => ending.abort());
  try {
    const stage = await setUp(cleanUps, signal);
    const show = (text: string): void => output.note(text.replace(/^/gm, "   "));
    const client = await openClient({ port: stage.port, env, show, signal: ending.signal });
    const watched = await perform(stage, client, output.note);
    const summary = `\nOne watch saw every write, once and in order: ${watched.join(", ")}. No client saw ${LIE}.`;
    output.result({ client: client.name, watched, killed: 0, liar: stage.forger.liar }, summary);
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    ending.abort();
    for (const cleanUp of cleanUps) await cleanUp();
  }
  return undefined;
}

export function addDemo(command: Command, runner: Runner): void {
  runner.run(examples(command, ["narses-etcd demo"]), demo);
}
