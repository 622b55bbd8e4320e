/**
 * Logs more than a pipe holds, reports on standard error that it has done so, and exits with status 3. With the
 * argument "exit" it calls `process.exit`, and otherwise it lets the event loop drain.
 */
import { createPinoLogger } from "@narses/host";

const logger = createPinoLogger();
for (let i = 0; i < 900; i++) logger.info({ text: "x".repeat(1_000) }, `line ${i}`);
logger.error({}, "last words");
process.stderr.write("logged\n");
process.exitCode = 3;
if (process.argv[2] === "exit") process.exit();
