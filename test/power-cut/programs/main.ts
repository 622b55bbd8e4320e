/** The programs that run under the recorder. The first argument chooses one, so that one bundle serves all. */
import { once } from "node:events";
import { silentLogger } from "@narses/runtime";
import { runCommandLine } from "../../../packages/cli/src/command-line.ts";
import { createServiceCluster } from "../../../packages/coordination/src/gateway/service-cluster.ts";
import { startSmallReplica } from "./app.ts";
import { openMirror, withLedgerGateway } from "./servers.ts";

const [name, ...args] = process.argv.slice(2);
const { stdout, stderr } = process;
const stopping = new AbortController();
const stopped = once(stopping.signal, "abort");
process.once("SIGTERM", () => stopping.abort());
// The test holds the other end of standard input, so this process dies when the test ends for any reason.
process.stdin.resume().once("end", () => process.exit(1));

async function serveUntilStopped(url = ""): Promise<void> {
  stdout.write(`ready ${url}\n`);
  await stopped;
}

const [directory = "", state = ""] = args;
if (name === "narses") {
  process.exitCode = await runCommandLine(args, { stdout, stderr, env: {}, signal: stopping.signal });
} else if (name === "service-init") {
  await createServiceCluster(directory, 2, { replicas: 1 });
} else if (name === "replica") {
  const replica = await startSmallReplica(directory, silentLogger);
  await serveUntilStopped();
  await replica.stop();
} else if (name === "mirror") {
  const mirror = await openMirror(directory, state, (seq) => stdout.write(`block ${seq}\n`));
  await serveUntilStopped();
  await mirror.close();
} else if (name === "ledger-gateway") {
  await withLedgerGateway(directory, state, serveUntilStopped);
} else {
  throw new RangeError(`there is no program ${name}`);
}
process.exit();
