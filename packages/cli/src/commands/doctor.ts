/** `doctor` checks a machine and a replica's home. */
import { Option, type Command } from "commander";
import type { Runner } from "../context.ts";
import type { DoctorFlags } from "../doctor/run.ts";
import { examples, integerOption } from "../options.ts";
import { addAppOption, appExample, type Product } from "../product.ts";

/**
 * Adds the `doctor` command, which checks the machine, a home and its peers. It works whether or not the replica runs.
 * @example
 * const commands: Register[] = [(program, runner) => registerDoctor(program, runner, product)];
 */
export function registerDoctor(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const command = program
    .command("doctor")
    .description("check this machine, a replica's home, its peers and its clock; a failure gives exit status 3")
    .option("--home <DIR>", "home directory of the replica; without it, only the machine is checked")
    .option("--passphrase-file <FILE>", "file with the passphrase of replica.key, if it is encrypted")
    .addOption(new Option("--clients <WHO>", "accept a cluster that is open to the whole network").choices(["open"]))
    .option("--timeout <SECONDS>", "how long to wait for a peer", integerOption(1, 600), 5);
  examples(addAppOption(command, product, false), [
    `${name} doctor`,
    `${name} doctor --home ${directory}/replica-0${appExample(product)}`,
  ]);
  runner.run(
    command,
    async (context, _args, flags: DoctorFlags) => (await import("../doctor/run.ts")).doctor(context, flags, product),
    { homes: ({ home }) => [home] },
  );
}
