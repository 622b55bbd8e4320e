/** The `member` commands, with which a party founds or joins a cluster while its keys stay on its own machine. */
import type { Command } from "commander";
import { REPLICAS_MAX } from "@narses/core";
import { argument, type Runner } from "../context.ts";
import type { PartyFlags } from "../founding/party.ts";
import { examples, integerOption } from "../options.ts";
import type { Product } from "../product.ts";

/**
 * Adds `new`, `review` and `join` to a command group. Use it if your program already has a group `member`.
 * @example
 * addMemberCommands(program.command("member"), runner, product);
 */
export function addMemberCommands(group: Command, runner: Runner, product: Product): void {
  const add = (
    name: string,
    action: "create" | "review" | "join",
    description: string,
    lines: readonly string[],
  ): Command => {
    const command = group.command(`${name} <HOME>`).description(description);
    examples(
      command,
      lines.map((line) => `${product.name} member ${name} ./acme ${line}`),
    );
    runner.run(
      command,
      async (context, args, flags: PartyFlags) =>
        (await import("../founding/party.ts"))[action](context, argument(args, 0), flags, product),
      { homes: (_flags, args) => (action === "join" ? args : []) },
    );
    return command;
  };
  add("new", "create", "create this party's keys, and the public member.json that it sends to the others", [
    "--host acme.example:7100",
    "--host acme.example:7100 --cluster cluster.json --as 4",
  ])
    .requiredOption(
      "--host <HOST:PORT>",
      "address at which the others reach this party's replica; the default port is 7100",
    )
    .option("--websocket-port <PORT>", "also listen for browsers on this port", integerOption(1, 65_535))
    .option("--name <NAME>", "name of the party (default: the name of the directory)")
    .option("--passphrase-file <FILE>", "encrypt the keys with the passphrase on the first line of FILE")
    .option("--cluster <FILE>", "file of a running cluster, which the party joins by a reconfiguration")
    .option(
      "--as <N>",
      "with --cluster: the next free replica id, or the id of the replica to replace",
      integerOption(0, REPLICAS_MAX - 1),
    );
  const assembled = ["--cluster <FILE>", "the cluster file that was assembled from the member files"] as const;
  add("review", "review", "check that a new cluster file has this party's keys, and show it with its fingerprint", [
    "--cluster cluster.json",
  ]).requiredOption(...assembled);
  add("join", "join", "make HOME the home of this party's replica in the cluster that all parties have reviewed", [
    "--cluster cluster.json --fingerprint 3f9c1-…",
  ])
    .requiredOption(...assembled)
    .requiredOption("--fingerprint <DIGITS>", "the fingerprint that you have compared with the other parties")
    .option("--snapshot <FILE>", "for a recovered or restored cluster: the snapshot with which it begins");
}

/**
 * Adds the command group `member`, with which parties that do not trust each other found a cluster.
 * @example
 * const commands: Register[] = [(program, runner) => registerMember(program, runner, product)];
 */
export function registerMember(program: Command, runner: Runner, product: Product): void {
  const group = program
    .command("member")
    .description("found or join a cluster, with keys that never leave this machine");
  addMemberCommands(group, runner, product);
}
