/** An ordinary replica of the counter: `counter-program.ts HOME [--rejoin]`. It prints why it leaves each view. */
import type { Logger } from "@narses/core";
import { startReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { counter } from "./homes.ts";

const [home = "", flag] = process.argv.slice(2);
const warn: Logger["warn"] = ({ view, cause, reason }) => {
  if (view !== undefined && cause !== undefined) process.stdout.write(`${JSON.stringify({ view, cause, reason })}\n`);
};
const logger = { ...silentLogger, warn };
const replica = await startReplica({ home, app: counter, logger, rejoin: flag === "--rejoin" });
// The test holds the other end of standard input, so this process dies when the test ends for any reason.
process.stdin
  .resume()
  .once("end", () => process.kill(process.pid, "SIGKILL"))
  .unref();
process.stdout.write("ready\n");
const error = await replica.stopped;
process.stderr.write(`stopped: ${String(error?.message)}\n`);
