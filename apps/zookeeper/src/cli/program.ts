/** The command line of the ZooKeeper service. */
import { serviceCommands } from "@narses/coordination/gateway";
import { lazily, runProgram, VERSION, type Exit, type Surroundings } from "@narses/cli";
import { ZOOKEEPER } from "./zookeeper-service.ts";

const EPILOGUE = `
Exit status:
  0 done            1 defect              2 wrong usage          3 cluster file, key, port or data directory
  4 refused         5 cluster unreachable 6 does not verify      7 the copy may be incomplete
  130 interrupted

Start here:
  $ narses-zookeeper dev &                 # one replica and a gateway, on 127.0.0.1:2181
  $ zkCli.sh create /greeting hello

Run it for real:
  $ narses-zookeeper init ./zookeeper && export NARSES_DIR=./zookeeper
  $ for i in 0 1 2 3; do narses-zookeeper start --home ./zookeeper/replica-$i --log-file replica-$i.log & done
  $ narses-zookeeper gateway --home ./zookeeper/gateway-0`;

const COMMANDS = serviceCommands(ZOOKEEPER, [
  lazily(
    "import <HOST:PORT>",
    "fill an empty cluster from a running ZooKeeper, with its versions, ACLs and sequence counters",
    async () => (await import("../import/command.ts")).addImport,
  ),
  lazily(
    "export <DIR>",
    "write the tree into a new data directory for ZooKeeper",
    async () => (await import("../export/command.ts")).addExport,
  ),
]);

/** Runs the command line `argv` (without node and script) and returns the exit status; never throws. */
export const runCommandLine = (argv: readonly string[], surroundings: Surroundings): Promise<Exit> =>
  runProgram(argv, surroundings, {
    name: ZOOKEEPER.name,
    description: "A store for ZooKeeper clients that stays correct while up to f of its 3f+1 replicas crash or lie.",
    version: VERSION,
    epilogue: EPILOGUE,
    commands: COMMANDS,
  });
