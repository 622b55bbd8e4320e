/** The command line `narses`: every command that needs no application of its own. */
import { VERSION } from "@narses/core";
import type { Exit } from "./failure.ts";
import { registerCluster } from "./change/register.ts";
import { registerArchive } from "./commands/archive.ts";
import { registerBuild } from "./commands/build.ts";
import { registerDeploy } from "./commands/deploy.ts";
import { registerDev } from "./commands/dev.ts";
import { registerDoctor } from "./commands/doctor.ts";
import { registerDrill } from "./commands/drill.ts";
import { registerEvents } from "./commands/events.ts";
import { registerInit } from "./commands/init.ts";
import { registerKey } from "./commands/key.ts";
import { registerLook } from "./commands/look.ts";
import { registerMember } from "./commands/member.ts";
import { registerNew } from "./commands/new.ts";
import { registerOperations } from "./commands/operations.ts";
import { registerRecover } from "./commands/recover.ts";
import { registerServe } from "./commands/serve.ts";
import { registerSnapshot } from "./commands/snapshot.ts";
import { registerStart } from "./commands/start.ts";
import { registerStatus } from "./commands/status.ts";
import { registerStop } from "./commands/stop.ts";
import { registerVerify } from "./commands/verify.ts";
import { registerWal } from "./commands/wal.ts";
import { registerWhy } from "./commands/why.ts";
import type { Product } from "./product.ts";
import { runProgram, type Register, type Surroundings } from "./program.ts";

const PRODUCT: Product = { name: "narses", operation: "operation", directory: "./cluster" };

const EPILOGUE = `
Exit status:
  0 done            1 defect              2 wrong usage          3 cluster file, key, port, application or data directory
  4 refused         5 cluster unreachable 6 does not verify      130 interrupted

Start here:
  $ narses new my-app && cd my-app && npm install
  $ npm run dev                            # runs four local replicas, which restart whenever you save app.ts

Run it for real:
  $ narses build                           # writes the rules of app.ts as one file into ./rules
  $ narses init ./cluster --app rules && export NARSES_DIR=./cluster
  $ for i in 0 1 2 3; do narses start --home ./cluster/replica-$i --app rules --log-file replica-$i.log & done
  $ narses submit '{"type": "add", "amount": 5}' --receipt first.receipt
  $ narses verify receipt first.receipt
  $ narses stop                            # stops the replicas; they resume when you start them again`;

/** The options of `runCommandLine`. */
export interface CommandLineOptions {
  /** Additional commands. The help lists them with those that use the application. */
  readonly commands?: readonly Register[];
}

/** Runs these commands and the additional ones on `argv`, as the program `narses`. It returns the exit status. */
export function runCommandLine(
  argv: readonly string[],
  surroundings: Surroundings,
  { commands = [] }: CommandLineOptions = {},
): Promise<Exit> {
  const own = [
    registerNew,
    registerDev,
    registerBuild,
    registerInit,
    registerMember,
    registerDoctor,
    registerDeploy,
    registerStart,
    registerStop,
    registerOperations,
    registerEvents,
    registerLook,
    registerServe,
    registerStatus,
    registerWhy,
    registerVerify,
    registerCluster,
    registerSnapshot,
    registerArchive,
    registerRecover,
    registerDrill,
    registerKey,
    registerWal,
  ];
  return runProgram(argv, surroundings, {
    name: PRODUCT.name,
    description:
      "Byzantine fault tolerant replication: runs a state machine on 3f+1 replicas, " +
      "and keeps working with f of them crashed or hacked.",
    version: VERSION,
    epilogue: EPILOGUE,
    commands: [
      ...own.map(
        (register): Register =>
          (program, runner) =>
            void register(program, runner, PRODUCT),
      ),
      ...commands,
    ],
  });
}
