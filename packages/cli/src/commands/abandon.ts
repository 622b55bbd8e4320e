/** The `cluster abandon` commands, which free a cluster from an operation that does not end. */
import type { Command } from "commander";
import type * as Commands from "../abandon/run.ts";
import type { SigningKey } from "@narses/core";
import type { AbandonFlags } from "../abandon/run.ts";
import { argument, type Runner } from "../context.ts";
import { addClusterOptions, examples } from "../options.ts";
import type { Product } from "../product.ts";

export function addAbandonCommands(
  cluster: Command,
  runner: Runner,
  product: Product,
  keyOf: (flags: AbandonFlags) => Promise<SigningKey>,
): void {
  const { name, directory } = product;
  const load = (): Promise<typeof Commands> => import("../abandon/run.ts");
  const group = cluster
    .command("abandon")
    .description("make an operation count as failed, because it never ends or kills the replicas");
  const plan = group
    .command("plan <FILE>")
    .description("find the operation at which the replicas are stuck, and write the decision to abandon it to FILE")
    .option("--rest", "also abandon the later operations of the same block")
    .option(
      "--override <IDS>",
      "do without the pledges of these replicas, although that may undo an acknowledged operation",
    );
  runner.run(
    examples(addClusterOptions(plan, { signs: true }), [`${name} cluster abandon plan stuck.json --dir ${directory}`]),
    async (context, args, flags: AbandonFlags) => (await load()).plan(context, argument(args, 0), flags, product),
  );
  const sign = group
    .command("sign <FILE>")
    .description("sign the decision; it needs the same approvers as a reconfiguration")
    .option("--home <DIR>", "home directory of the replica whose key signs")
    .option("--override <IDS>", "also sign the override in FILE, which must name exactly these replicas");
  runner.run(
    examples(addClusterOptions(sign, { signs: true }), [`${name} cluster abandon sign stuck.json --home replica-0`]),
    async (context, args, flags: AbandonFlags) =>
      (await load()).sign(context, argument(args, 0), { flags, key: await keyOf(flags) }, product),
  );
  const apply = group
    .command("apply <FILE>")
    .description("collect the replicas' pledges, give them the signed decision, and record it in the chain");
  runner.run(
    examples(addClusterOptions(apply, { signs: true }), [
      `${name} cluster abandon apply stuck.json --dir ${directory}`,
    ]),
    async (context, args, flags: AbandonFlags) => (await load()).apply(context, argument(args, 0), flags),
  );
}
