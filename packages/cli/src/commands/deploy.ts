/** `deploy` writes the files with which systemd, Docker Compose or Kubernetes runs a cluster's replicas. */
import { Option, type Command } from "commander";
import { argument, type Runner } from "../context.ts";
import type { DeployFlags, Platform } from "../deploy/deployment.ts";
import { examples, integerOption } from "../options.ts";
import { addAppOption, appExample, type Product } from "../product.ts";

const repeated = (value: string, earlier: readonly string[] = []): readonly string[] => [...earlier, value];

/**
 * Adds the command group `deploy`, with the commands `systemd`, `compose` and `kubernetes`.
 * @example
 * const commands: Register[] = [(program, runner) => registerDeploy(program, runner, product)];
 */
export function registerDeploy(program: Command, runner: Runner, product: Product): void {
  const group = program
    .command("deploy")
    .description("write the files that run replicas under systemd, Docker Compose or Kubernetes");
  const add = (platform: Platform, description: string): Command => {
    const storage = platform === "kubernetes" ? "CLAIM" : "DIR";
    const command = group
      .command(`${platform} <OUT>`)
      .description(description)
      .addOption(
        new Option("--dir <DIR>", "the home of one replica, or the directory of `init` with several")
          .env("NARSES_DIR")
          .makeOptionMandatory(),
      )
      .option(
        "--admin-port <PORT>",
        "port for probes and metrics; on a shared host, replica N uses PORT + N",
        integerOption(1, 65_280),
        9_100,
      )
      .option("--passphrase-file <FILE>", "file with the passphrase of the keys, if they are encrypted")
      .option(
        "--gateway <'HOST:PORT OPTIONS'>",
        "also run a gateway at this address, with these options of its command; may be repeated",
        repeated,
      )
      .option(
        `--snapshot <'${storage} OPTIONS'>`,
        "save a snapshot there every day, with these options of `snapshot save`; it keeps 7 by default",
      )
      .option(`--archive <'${storage} OPTIONS'>`, "keep every block there, with these options of `archive --follow`")
      .option("--force", "overwrite the files in OUT that differ, even if you have edited them");
    if (platform !== "systemd") {
      command.option(
        "--include <PATH>",
        "a file or folder that the image needs besides the application and its imports; may be repeated",
        repeated,
      );
    }
    examples(addAppOption(command, product, true), [
      `${product.name} deploy ${platform} ./deploy --dir ${product.directory}${appExample(product)}`,
    ]);
    runner.run(command, async (context, args, flags: DeployFlags) =>
      (await import("../deploy/run.ts")).deploy(context, { platform, program, out: argument(args, 0), flags, product }),
    );
    return command;
  };
  add("systemd", "write a service unit for each home into OUT; run it on the machine that holds the homes").option(
    "--user <NAME>",
    "user that runs the replicas (default: the owner of each home)",
  );
  add("compose", "write compose.yaml and a Dockerfile for this project into OUT");
  add("kubernetes", "write a Helm chart and a Dockerfile for this project into OUT; no key is written").option(
    "--image <NAME:TAG>",
    "the image that the pods run (default: the cluster's name, with the tag latest)",
  );
}
