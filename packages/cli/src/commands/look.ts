/** The commands `block` and `timers`, which show what an application has done and will do. */
import type { Command } from "commander";
import { argument, type Args, type CommandContext, type Runner } from "../context.ts";
import { usage } from "../failure.ts";
import { FAILURES_BLOCKS, type LookFlags, type Wanted } from "../look/flags.ts";
import { addClusterOptions, examples, integerOption } from "../options.ts";
import { addAppOption, appExample, type Product } from "../product.ts";

function wantedIn(text: string): Wanted {
  if (text === "latest") return text;
  if (/^[1-9]\d{0,14}$/.test(text)) return Number(text);
  throw usage(`a block is a number from 1, or "latest", but got ${JSON.stringify(text)}`, "BLOCK");
}

async function block(context: CommandContext, args: Args, flags: LookFlags, product: Product): Promise<undefined> {
  const range = [wantedIn(argument(args, 0)), args[1] === undefined ? undefined : wantedIn(args[1])] as const;
  const { printBlocks } = await import("../look/blocks.ts");
  await printBlocks(context, range, flags, product);
  return undefined;
}

async function timers(context: CommandContext, flags: LookFlags, product: Product): Promise<undefined> {
  if (flags.failed === true) {
    const { printFailedTimers } = await import("../look/blocks.ts");
    await printFailedTimers(context, flags, product);
    return undefined;
  }
  if (flags.from !== undefined) throw usage("--from limits the search for failed timers, so add --failed", "from");
  const { printPendingTimers } = await import("../look/state.ts");
  await printPendingTimers(context, flags, product);
  return undefined;
}

const addSourceOptions = (command: Command, product: Product): Command =>
  addAppOption(addClusterOptions(command, { signs: true }), product, false)
    .option("--archive <DIR>", "read the blocks from this archive instead; needs no network")
    .option("--snapshot <FILE>", "with --app, execute only the blocks after this snapshot");

export function registerLook(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const app = appExample(product);
  const blockCommand = program
    .command("block <BLOCK> [LAST]")
    .description("print the operations of verified blocks, with their signers, results and events; --app adds parties")
    .option("--save <DIR>", "with --app, save the block and the state before it, for the test bench to repeat");
  runner.run(
    examples(addSourceOptions(blockCommand, product), [
      `${name} block latest --dir ${directory}`,
      `${name} block 1 latest | grep claim-17`,
      `${name} block 812${app} --save block-812`,
      `${name} block 812 --archive history --cluster cluster.json --json`,
    ]),
    (context, args, flags: LookFlags) => block(context, args, flags, product),
  );
  const timersCommand = program
    .command("timers")
    .description("list the pending timers, which needs --app, or the timers that have failed")
    .option("--failed", "list the timers whose operations were refused or have thrown; --app adds their ids")
    .option(
      "--from <BLOCK>",
      `with --failed, search from this block (default: the last ${FAILURES_BLOCKS} blocks)`,
      integerOption(1, Number.MAX_SAFE_INTEGER),
    );
  runner.run(
    examples(addSourceOptions(timersCommand, product), [
      `${name} timers --dir ${directory}${app}`,
      `${name} timers --failed --from 800 --json`,
    ]),
    (context, _args, flags: LookFlags) => timers(context, flags, product),
  );
}
