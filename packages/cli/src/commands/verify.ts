/** The `verify` commands, which check proofs against the cluster file without trusting any replica. */
import type { Command } from "commander";
import { addClusterOptions, examples, integerOption, type ClientFlags } from "../options.ts";
import { addAppOption, appExample, type Product } from "../product.ts";
import type { Runner } from "../context.ts";
import type { ChainFlags } from "./verify-chain.ts";
import type { ReceiptVocabulary } from "./verify-receipt.ts";

/** Describes the program to the `verify` commands, including how it displays the operations in its receipts. */
export interface VerifyOptions extends Product, ReceiptVocabulary {}

/** The help text of the `verify` group, for a program that creates the group itself and calls `addVerifyCommands`. */
export const VERIFY_DESCRIPTION = "check receipts and chains against the cluster file";

export function registerVerify(program: Command, runner: Runner, options: VerifyOptions): void {
  addVerifyCommands(program.command("verify").description(VERIFY_DESCRIPTION), runner, options);
}

/**
 * Adds `receipt`, `chain`, `evidence` and `state` to the command group `verify`. An application may add its own
 * subcommands to the same group.
 */
export function addVerifyCommands(verify: Command, runner: Runner, options: VerifyOptions): void {
  const { name, directory } = options;
  const offline = { signs: false, reaches: false };
  const receiptCommand = verify
    .command("receipt <FILE>")
    .description("verify a receipt, or all receipts of an import; needs no network");
  runner.run(
    examples(addClusterOptions(receiptCommand, offline), [
      `${name} verify receipt inv-7.receipt --cluster cluster.json`,
      `${name} verify receipt day.receipts --cluster cluster.json --json`,
    ]),
    async (context, args, flags: ClientFlags) =>
      (await import("./verify-receipt.ts")).receipt(context, args, flags, options),
  );
  const chainCommand = verify
    .command("chain")
    .description("verify every block from genesis and execute it again")
    .option("--from-replica <N>", "replica to fetch blocks from (default: any)", integerOption(0, 255))
    .option("--data <DIR>", "read the blocks of a stopped replica from its data directory; needs no network")
    .option("--archive <DIR>", "read the blocks that `archive` has stored; needs no network")
    .option("--snapshot <FILE>", "execute only the blocks after this snapshot, so that a pruned chain can be replayed")
    .option("--receipt <FILE>", "also check that this receipt belongs to the chain");
  runner.run(
    examples(addClusterOptions(addAppOption(chainCommand, options, false), { signs: true }), [
      `${name} verify chain${appExample(options)}`,
      `${name} verify chain --from-replica 2 --receipt inv-7.receipt`,
      `${name} verify chain --data ${directory}/replica-0/data --cluster ${directory}/cluster.json`,
      `${name} verify chain --archive ./history --cluster cluster.json${appExample(options)}`,
      `${name} verify chain --snapshot monday.snapshot${appExample(options)}`,
    ]),
    async (context, _args, flags: ChainFlags) => (await import("./verify-chain.ts")).chain(context, flags, options),
  );
  const evidenceCommand = verify
    .command("evidence <FILE>")
    .description(
      "verify a proof that a replica broke the protocol (DIR/replica-N/data/evidence/*.evidence); needs no network",
    );
  runner.run(
    examples(addClusterOptions(evidenceCommand, offline), [
      `${name} verify evidence replica-2-pair-votes-view-0-slot-7-1f3a5c7e9b0d2f48.evidence --cluster cluster.json`,
    ]),
    async (context, args, flags: ClientFlags) => (await import("./verify-proofs.ts")).evidence(context, args, flags),
  );
  const stateCommand = verify
    .command("state <FILE>")
    .description("verify the proof of an account or another key of the state; needs no network");
  runner.run(
    examples(addClusterOptions(stateCommand, offline), [`${name} verify state alice.proof --cluster cluster.json`]),
    async (context, args, flags: ClientFlags) =>
      (await import("./verify-proofs.ts")).state(context, args, flags, options),
  );
}
