/** The entry point of the `narses-ledger` process. */
import { runProcess } from "@narses/cli";
import { runCommandLine } from "./cli/program.ts";

await runProcess(runCommandLine);
