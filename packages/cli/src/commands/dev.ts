/** `dev` runs an application on local replicas during development. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { Option, type Command } from "commander";
import { REPLICAS_MAX, type EngineName } from "@narses/core";
import { CLUSTER_FOLDER, type Clients } from "../dev/messages.ts";
import { CommandError, EXIT, type Exit } from "../failure.ts";
import { examples, integerOption, originList } from "../options.ts";
import type { Product } from "../product.ts";
import { argument, type Args, type CommandContext, type Runner } from "../context.ts";

interface DevFlags {
  readonly clients: Clients;
  readonly engine: "pbft" | EngineName;
  readonly replicas?: number;
  readonly port?: number;
  readonly allowOrigin?: readonly string[];
  readonly data: string;
  readonly fresh?: boolean;
}

async function dev(context: CommandContext, args: Args, flags: DevFlags): Promise<Exit> {
  const name = argument(args, 0);
  const { appPath } = await import("@narses/rules/sources");
  const app = appPath(name);
  const advice = "pass the file that exports your state machine, or create one with: narses new my-app";
  if (!existsSync(app))
    throw new CommandError("APP_INVALID", EXIT.setup, `there is no ${name}; ${advice}`, { field: "FILE", file: app });
  if (statSync(app).isDirectory()) {
    const inside = ["app.ts", "app.js"].find((file) => existsSync(join(app, file)));
    const file = inside === undefined ? "" : `, for example ${join(name, inside)}`;
    throw new CommandError(
      "APP_INVALID",
      EXIT.setup,
      `${name} is a directory; pass the file in it that exports your state machine${file}`,
      { field: "FILE", file: app },
    );
  }
  const { runDev } = await import("../dev/run.ts");
  return runDev(context, {
    ...flags,
    replicas: flags.replicas ?? (flags.engine === "pbft" ? 4 : 3),
    app,
    name,
    fresh: flags.fresh === true,
  });
}

interface HostFlags {
  readonly clients: Clients;
  readonly app: string;
  readonly directory: string;
  readonly log: string;
  readonly engine: "pbft" | EngineName;
  readonly replicas: number;
  readonly websockets?: boolean;
}

export function registerDev(program: Command, runner: Runner, { name }: Product): void {
  const command = program
    .command("dev <FILE>")
    .description(
      "run your state machine on local replicas that restart whenever you save it; " +
        "submit operations at a prompt or over HTTP",
    )
    .addOption(
      new Option("--engine <NAME>", "consensus engine that orders the operations")
        .choices(["pbft", "raft", "paxos"])
        .default("pbft"),
    )
    .option(
      "--replicas <N>",
      "number of replicas (default: 4, and 3 with raft or paxos)",
      integerOption(1, REPLICAS_MAX),
    )
    .addOption(
      new Option("--clients <WHO>", "who may submit and read: any key, or those to which `partyOf` gives a party")
        .choices(["open", "application"])
        .default("open"),
    )
    .option(
      "--port <PORT>",
      "HTTP port on 127.0.0.1 (default: the first free port from 7070)",
      integerOption(1, 65_535),
    )
    .option(
      "--allow-origin <ORIGIN>",
      "let the pages of this origin use the gateway, and open WebSockets on the replicas",
      originList,
    )
    .option("--data <DIR>", "directory for the replicas' data and the history of operations", ".narses")
    .option("--fresh", "discard the operations of earlier sessions");
  runner.run(
    examples(command, [
      `${name} dev ./app.ts`,
      `echo '{"type": "add", "amount": 5}' | ${name} dev ./app.ts`,
      `curl -H 'content-type: application/json' -d '{"type": "add", "amount": 5}' http://127.0.0.1:7070/submit`,
    ]),
    dev,
  );
  // `dev` starts this hidden command as the child process that hosts the replicas.
  const host = program
    .command("dev-replicas", { hidden: true })
    .requiredOption("--app <FILE>")
    .requiredOption("--directory <DIR>")
    .requiredOption("--log <FILE>")
    .requiredOption("--engine <NAME>")
    .requiredOption("--clients <WHO>")
    .option("--websockets")
    .requiredOption("--replicas <N>", "", integerOption(1, REPLICAS_MAX));
  runner.run(host, async ({ output, signal }, _args, flags: HostFlags) => {
    process.setSourceMapsEnabled(true);
    const [{ loadRules }, { buildRules, loadAppModule }, { reportFailure }] = await Promise.all([
      import("@narses/rules"),
      import("@narses/rules/sources"),
      import("../dev/report-to-parent.ts"),
    ]);
    try {
      // Load the application before the replica code, so that an error in it is reported at once.
      const module = await loadAppModule(flags.app);
      const built = await buildRules(flags.app, join(flags.directory, "rules"));
      for (const warning of built.warnings) output.note(`warning: ${warning}`);
      const rules = await loadRules(built.file);
      const { hostCluster } = await import("../dev/host.ts");
      return await hostCluster({ ...flags, directory: join(flags.directory, CLUSTER_FOLDER), module, rules }, signal);
    } catch (error) {
      return reportFailure(error);
    }
  });
}
