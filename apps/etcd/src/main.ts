/** The entry point of the `narses-etcd` process. */
import { endWithParent } from "@narses/coordination/gateway";
import { runProcess } from "@narses/cli";
import { runCommandLine } from "./cli/program.ts";

await runProcess((argv, given) => runCommandLine(argv, { ...given, signal: endWithParent(given.signal) }));
