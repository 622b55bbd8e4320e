/** The `snapshot` commands, which save, verify and restore the whole state as one file. */
import type { Command } from "commander";
import { REPLICAS_MAX } from "@narses/core";
import { addClusterOptions, examples, hostList, integerOption, list } from "../options.ts";
import type { Product } from "../product.ts";
import type { Runner, CommandContext } from "../context.ts";
import type { SnapshotFlags } from "../snapshot/flags.ts";

type Args = readonly (string | undefined)[];
type Action = "save" | "verify" | "restore";

const WHAT_FOR = `
A snapshot is a signed backup that can be verified offline. It holds no keys and no votes, so it is safe to restore.
A copy of a data directory is not: it lacks the replica's later votes, so the replica could contradict them.
A snapshot contains the whole state. Keep it as secret as the state itself.`;

export const addNewClusterOptions = (command: Command): Command =>
  command
    .option("--reason <TEXT>", "why the new cluster is needed; recorded permanently in its cluster file")
    .option(
      "--passphrase-file <FILE>",
      "encrypt the keys of the new cluster with the passphrase on the first line of FILE",
    )
    .option(
      "--replicas <N>",
      "number of replicas of the new cluster (default: as many as before)",
      integerOption(1, REPLICAS_MAX),
    )
    .option("--member <FILE>", "member.json of a party that keeps its own keys; repeat it for each new replica", list)
    .option("--host <HOST,…>", "addresses of the new replicas, as for `init` (default: 127.0.0.1)", hostList)
    .option("--port <PORT>", "port on each host, as for `init` (default: 7100)", integerOption(1, 65_535));

/** Adds `snapshot save`, `verify` and `restore`, which back up the whole state as one file. */
export function registerSnapshot(program: Command, runner: Runner, product: Product): void {
  const { name, directory } = product;
  const group = program
    .command("snapshot")
    .description("save the whole state to one file, verify that file, or restore it")
    .addHelpText("after", WHAT_FOR);
  const run = (action: Action) => async (context: CommandContext, args: Args, flags: SnapshotFlags) =>
    (await import("../snapshot/run.ts"))[action](context, args, flags, product);
  const save = group
    .command("save <FILE>")
    .description("make a checkpoint, and verify and save its state; or save the last checkpoint of a stopped replica")
    .option("--from-replica <N>", "replica to save from (default: any)", integerOption(0, 255))
    .option(
      "--keep <N>",
      "treat FILE as a directory: add a dated snapshot, and keep only the latest N",
      integerOption(1, 100_000),
    )
    .option("--home <DIR>", "read from the home directory of a stopped replica instead; needs no network");
  runner.run(
    examples(addClusterOptions(save, { signs: true }), [
      `${name} snapshot save monday.snapshot --dir ${directory}`,
      `${name} snapshot save monday.snapshot --home ${directory}/replica-2`,
    ]),
    run("save"),
    { homes: ({ home }) => [home] },
  );
  const verify = group
    .command("verify <FILE>")
    .description("check the certificate, the header and every page; needs the cluster file and no network");
  runner.run(
    examples(addClusterOptions(verify, { signs: false, reaches: false }), [
      `${name} snapshot verify monday.snapshot --cluster cluster.json`,
      `${name} snapshot verify monday.snapshot --json`,
    ]),
    run("verify"),
  );
  const restore = group
    .command("restore <FILE>")
    .description("restore the state into a replica that lost its disk, or as the initial state of a new cluster")
    .option(
      "--home <DIR>",
      "home of a stopped replica with an empty data directory, either in the snapshot's cluster (to shorten its " +
        "state transfer) or in a cluster restored from the snapshot",
    )
    .option(
      "--new-cluster <DIR>",
      "if the old cluster is lost: create a new cluster in DIR that has new keys and starts from this state",
    );
  runner.run(
    examples(addClusterOptions(addNewClusterOptions(restore), { signs: false, reaches: false }), [
      `${name} snapshot restore monday.snapshot --home ${directory}/replica-2`,
      `${name} snapshot restore monday.snapshot --cluster cluster.json --new-cluster ./again --reason "fire ` +
        `in both sites"`,
    ]),
    run("restore"),
    { homes: ({ home }) => [home] },
  );
}
