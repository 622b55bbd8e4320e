/** The command line of the etcd service. */
import { serviceCommands } from "@narses/coordination/gateway";
import { lazily, runProgram, VERSION, type Exit, type Surroundings } from "@narses/cli";
import { ETCD } from "./etcd-service.ts";

const EPILOGUE = `
Exit status:
  0 done            1 defect              2 wrong usage          3 cluster file, key, port or data directory
  4 refused         5 cluster unreachable 6 does not verify      7 snapshot cannot be imported
  130 interrupted

Start here:
  $ narses-etcd dev &                      # one replica and a gateway, on 127.0.0.1:2379
  $ etcdctl put greeting hello

Run it for real:
  $ narses-etcd init ./etcd && export NARSES_DIR=./etcd
  $ for i in 0 1 2 3; do narses-etcd start --home ./etcd/replica-$i --log-file replica-$i.log & done
  $ narses-etcd gateway --home ./etcd/gateway-0`;

const COMMANDS = serviceCommands(ETCD, [
  lazily(
    "demo",
    "run etcdctl against four replicas, while one is killed and later one lies",
    async () => (await import("./demo/command.ts")).addDemo,
  ),
  lazily(
    "import <SNAPSHOT>",
    "fill an empty cluster from a file of `etcdctl snapshot save`, with its revisions, leases and users",
    async () => (await import("../import/command.ts")).addImport,
  ),
]);

/** Runs the command line `argv` (without node and script) and returns the exit status; never throws. */
export const runCommandLine = (argv: readonly string[], surroundings: Surroundings): Promise<Exit> =>
  runProgram(argv, surroundings, {
    name: ETCD.name,
    description: "A store for etcd v3 clients that stays correct while up to f of its 3f+1 replicas crash or lie.",
    version: VERSION,
    epilogue: EPILOGUE,
    commands: COMMANDS,
  });
