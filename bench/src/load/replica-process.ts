/**
 * The child process that runs one replica of the benchmark's application. Its argument is the replica's home directory.
 */
import "./not-durable.ts";
import { createPinoLogger, startReplica, tuneProcess } from "@narses/host";
import { benchApp } from "../app.ts";
import { serve } from "./ipc.ts";
import { sampleProcess } from "./sample.ts";
import { slowTimeDown } from "./slow-time.ts";
import { SLOWDOWN } from "./variant.ts";

tuneProcess(); // A daemon applies the same tuning.
const [home = "."] = process.argv.slice(2);
const replica = await startReplica({
  home,
  app: benchApp,
  logger: createPinoLogger({ level: "error" }),
  ...slowTimeDown(Number(process.env[SLOWDOWN] ?? 1)),
});
void replica.stopped.then((error) => {
  if (error !== undefined) process.exit(1);
});
serve({
  sample: () => ({ ...sampleProcess(), status: replica.status() }),
  stop: () => replica.stop(),
});
