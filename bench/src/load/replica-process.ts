/**
 * The child process that runs one replica of the benchmark's application. Its argument is the replica's home directory.
 */
import { createPinoLogger, startReplica, tuneProcess } from "@narses/host";
import { app } from "../app.ts";
import { serve } from "./ipc.ts";
import { sampleProcess } from "./sample.ts";

tuneProcess(); // A daemon applies the same tuning.
const [home = "."] = process.argv.slice(2);
const replica = await startReplica({
  home,
  app,
  logger: createPinoLogger({ level: "error" }),
});
void replica.stopped.then((error) => {
  if (error !== undefined) process.exit(1);
});
serve({
  sample: () => ({ ...sampleProcess(), status: replica.status() }),
  stop: () => replica.stop(),
});
