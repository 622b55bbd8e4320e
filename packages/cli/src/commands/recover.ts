/** The `recover` commands, which build a new cluster from the remains of a lost one and collect approvals for it. */
import type { Command } from "commander";
import { addClusterOptions, examples, integerOption, list } from "../options.ts";
import { addAppOption, appExample, type Product } from "../product.ts";
import { argument, type Runner } from "../context.ts";
import type { RecoverFlags } from "../snapshot/recover.ts";
import { addNewClusterOptions } from "./snapshot.ts";

const WHAT_FOR = `
Use these commands only if the lost replicas will never come back. They need no network.
--cluster or --dir names the OLD cluster, and NEW is the directory of the new cluster.
For sign, merge and verify, NEW needs to contain only cluster.json and recovery.json.`;

/** Adds `recover plan`, `sign`, `merge` and `verify`, which build a new cluster from the remaining data of a lost one. */
export function registerRecover(program: Command, runner: Runner, product: Product): void {
  const group = program
    .command("recover")
    .description("build a new cluster from the remaining data after too many replicas are permanently lost")
    .addHelpText("after", WHAT_FOR);
  const add = (
    action: "plan" | "sign" | "merge" | "verify",
    description: string,
    lines: readonly string[],
  ): Command => {
    const command = addClusterOptions(group.command(`${action} <NEW>`).description(description), {
      signs: false,
      reaches: false,
    }).addHelpText("after", WHAT_FOR);
    examples(
      command,
      lines.map((line) => `${product.name} recover ${action} ./again --cluster old/cluster.json${line}`),
    );
    runner.run(
      command,
      async (context, args, flags: RecoverFlags) =>
        (await import("../snapshot/recover.ts"))[action](context, argument(args, 0), flags, product),
      { homes: ({ survivor = [] }) => survivor },
    );
    return command;
  };
  const plan = add(
    "plan",
    "create the new cluster from the last provably decided block, and report what may have been lost",
    [
      ` --survivor old/replica-0 --survivor old/replica-3 --reason "fire"${appExample(product)}`,
      ` --snapshot monday.snapshot --archive ./history --reason "fire"${appExample(product)}`,
    ],
  )
    .option(
      "--survivor <HOME>",
      "home directory of a stopped replica, or a copy of it; repeat for each one that you have",
      list,
    )
    .option("--snapshot <FILE>", "a snapshot of the old cluster; repeat for each one that you have", list)
    .option("--archive <DIR>", "an archive of the old cluster; repeat for each one that you have", list)
    .option(
      "--receipt <FILE>",
      "receipts of the old cluster, preferably recent ones; they confirm the results of the replay",
      list,
    )
    .option(
      "--trust-log",
      "for Raft and Multi-Paxos: also execute the last entries of the survivors' logs, even if they may be undecided",
    )
    .option("--until <BLOCK>", "discard everything after this block", integerOption(0, Number.MAX_SAFE_INTEGER))
    .option("--trust-state", "start from a survivor's newest state, even if no quorum has signed it");
  addAppOption(addNewClusterOptions(plan), product, true);
  add("sign", "approve the new cluster as the successor of the old one", [" --key alice.key", " --home old/replica-0"])
    .option("--key <FILE>", "key of an administrator of the old cluster")
    .option("--home <DIR>", "home directory of one of the old replicas, if the old cluster had no administrators")
    .option("--second-successor", "sign although this key has signed for another successor, which must never run")
    .option("--passphrase-file <FILE>", "file with the passphrase of the key, if it is encrypted");
  add("merge", "add the signatures that other approvers have made on their own copies of recovery.json", [
    " --from birch/recovery.json --from cobalt/recovery.json",
  ]).requiredOption("--from <FILE>", "a signed copy of recovery.json; may be repeated", list);
  add(
    "verify",
    "show the new cluster, and check that the keys that could reconfigure the old cluster have signed for it",
    ["", " --accept 2"],
  ).option(
    "--accept <N>",
    "accept N signatures as enough, if you know that the other keys are lost",
    integerOption(1, 65_535),
  );
}
