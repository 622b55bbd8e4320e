/** `archive` keeps the whole block history, so that the replicas can prune theirs. */
import { Option, type Command } from "commander";
import type { RestoreFlags } from "../archive/restore.ts";
import type { ArchiveFlags } from "../archive/run.ts";
import { addClusterOptions, examples, integerOption } from "../options.ts";
import type { Product } from "../product.ts";
import { argument, type Runner } from "../context.ts";

/** Adds the `archive` command, which verifies every block and stores it in a directory. */
export function registerArchive(program: Command, runner: Runner, { name, directory }: Product): void {
  const command = program
    .command("archive <ARCHIVE>")
    .description("verify every block and store it in a directory; resumes after the last stored block")
    .option("--follow", "keep fetching new blocks until stopped, even through cluster outages")
    .option("--every <SECONDS>", "with --follow: interval between checks for new blocks", integerOption(1, 86_400), 10)
    .option(
      "--from <BLOCK>",
      "first block of a new archive, if the earlier blocks have been pruned (default: genesis)",
      integerOption(2, 2 ** 48 - 1),
    )
    .addOption(
      new Option(
        "--restore",
        "give the running replicas the blocks that they lack, from ARCHIVE or from the home of a stopped replica",
      ).conflicts(["follow", "from"]),
    )
    .option("--home <DIR>", "with --restore: home of the replica whose key signs (default: DIR, or the stopped home)");
  runner.run(
    examples(addClusterOptions(command, { signs: true }), [
      `${name} archive ./history --dir ${directory}`,
      `${name} archive ./history --cluster cluster.json --follow`,
      `${name} verify chain --archive ./history --cluster cluster.json`,
      `${name} archive ./history --restore --home acme`,
    ]),
    async (context, args, flags: ArchiveFlags & RestoreFlags & { readonly restore?: boolean }) =>
      flags.restore === true
        ? (await import("../archive/restore.ts")).restore(context, argument(args, 0), flags)
        : (await import("../archive/run.ts")).archive(context, argument(args, 0), flags),
    { isServer: true, homes: ({ restore }, [source]) => (restore === true ? [source] : []) },
  );
}
