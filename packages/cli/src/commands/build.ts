/** `build` bundles one version of an application's rules into one file. */
import type { Command } from "commander";
import type { Args, CommandContext, Runner } from "../context.ts";
import { examples } from "../options.ts";
import type { Product } from "../product.ts";
import { fields } from "../table.ts";

interface BuildFlags {
  readonly out: string;
  readonly replace?: boolean;
}

async function build({ output }: CommandContext, [source = "app.ts"]: Args, flags: BuildFlags): Promise<undefined> {
  const { appPath, buildRules } = await import("@narses/rules/sources");
  const built = await buildRules(appPath(source), appPath(flags.out), { replace: flags.replace === true });
  for (const warning of built.warnings) output.note(`warning: ${warning}`);
  const { file, version, hash, packages, isNew } = built;
  output.result(
    built,
    fields([
      ["file", `${file}${isNew ? "" : " (unchanged)"}`],
      ["version", String(version)],
      ["hash", hash],
      ["packages", packages.join(", ") || "none"],
    ]),
  );
  return undefined;
}

export function registerBuild(program: Command, runner: Runner, { name }: Product): void {
  const command = program
    .command("build [FILE]")
    .description("bundle the application in FILE (default: app.ts) into the rules file of its version")
    .option("--out <DIR>", "folder that keeps the rules files of all versions", "rules")
    .option("--replace", "overwrite a different file of this version; you assert that no cluster has run it");
  runner.run(examples(command, [`${name} build`, `${name} build src/app.ts --replace`]), build);
}
