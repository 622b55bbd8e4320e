/** `new` creates a small starter project. */
import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import type { Command } from "commander";
import { CommandError, EXIT, usage } from "../failure.ts";
import { examples } from "../options.ts";
import type { Product } from "../product.ts";
import { argument, type Args, type CommandContext, type Runner } from "../context.ts";

async function create({ output, env }: CommandContext, args: Args): Promise<undefined> {
  const directory = argument(args, 0);
  const name = basename(resolve(directory)).toLowerCase();
  if (!/^[a-z0-9][a-z0-9._-]{0,213}$/.test(name))
    throw usage(
      `${JSON.stringify(name)} is not a valid package name: use letters, digits, dots and dashes, ` +
        "and begin with a letter or digit",
      "DIR",
    );
  if (existsSync(directory) && readdirSync(directory).length > 0)
    throw new CommandError(
      "DIRECTORY_NOT_EMPTY",
      EXIT.setup,
      `${directory} is not empty, and nothing is ever overwritten; choose a new directory`,
      { field: "DIR", directory },
    );
  const [{ APP, GITIGNORE, manifest, PNPM_SETTINGS, readme, TEST, TSCONFIG }, { installable }] = await Promise.all([
    import("../new/files.ts"),
    import("../new/source.ts"),
  ]);
  const narses = installable();
  const agent = env["npm_config_user_agent"] ?? "";
  const manager = /^(pnpm|yarn)\//.exec(agent)?.[1] ?? "npm";
  const files = {
    "app.ts": APP,
    "app.test.ts": TEST,
    "package.json": manifest(name, narses, manager),
    "tsconfig.json": TSCONFIG,
    ".gitignore": GITIGNORE,
    "README.md": readme(name, manager),
    // From version 2 on, Yarn refuses a project inside another unless it has a lock file.
    ...(manager === "yarn" && !agent.startsWith("yarn/1.") && { "yarn.lock": "" }),
    // From version 11 on, pnpm fails unless the project decides about each install script.
    ...(Number(/^pnpm\/(\d+)/.exec(agent)?.[1]) >= 11 && { "pnpm-workspace.yaml": PNPM_SETTINGS }),
  };
  const { makeSyncedDirectory } = await import("@narses/storage");
  makeSyncedDirectory(directory);
  for (const [file, text] of Object.entries(files))
    writeFileSync(join(directory, file), text, { flag: "wx", flush: true });
  const text = [
    `${directory}/`,
    "  app.ts         the state machine, which defines what each operation does",
    "  app.test.ts    tests it under crashes, network faults and a Byzantine replica",
    "",
    `  cd ${directory} && ${manager} install`,
    `  ${manager} test`,
    `  ${manager} run dev`,
  ].join("\n");
  output.result({ directory, files: Object.keys(files), narses }, text);
  return undefined;
}

export function registerNew(program: Command, runner: Runner, { name }: Product): void {
  const command = program
    .command("new <DIR>")
    .description("create a starter project: a state machine, its test, and scripts to run both");
  runner.run(examples(command, [`${name} new my-app && cd my-app && npm install && npm run dev`]), create);
}
