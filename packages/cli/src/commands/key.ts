/** `key new | show`: keys of clients. */
import type { Command } from "commander";
import { examples, readPassphrase } from "../options.ts";
import type { Product } from "../product.ts";
import { argument, type Runner, type CommandContext } from "../context.ts";

type Args = readonly (string | undefined)[];
interface KeyFlags {
  readonly passphraseFile?: string;
}

async function create({ output }: CommandContext, args: Args, flags: KeyFlags): Promise<undefined> {
  const file = argument(args, 0);
  const passphrase = readPassphrase(flags.passphraseFile);
  const { createKeyFile } = await import("@narses/crypto");
  const { publicKey } = createKeyFile(file, { kind: "client", ...(passphrase !== undefined && { passphrase }) });
  output.result({ file, publicKey }, `${file}: public key ${publicKey}`);
  return undefined;
}

async function show({ output }: CommandContext, args: Args, flags: KeyFlags): Promise<undefined> {
  const file = argument(args, 0);
  const passphrase = readPassphrase(flags.passphraseFile);
  const { loadKeyFile } = await import("@narses/crypto");
  const { kind, publicKey } = loadKeyFile(file, passphrase === undefined ? {} : { passphrase });
  output.result({ file, kind, publicKey }, `${file}: ${kind} key, public key ${publicKey}`);
  return undefined;
}

/**
 * Adds the command group `key`, which creates and inspects the keys of clients.
 * @example
 * const commands: Register[] = [(program, runner) => registerKey(program, runner, product)];
 */
export function registerKey(program: Command, runner: Runner, { name }: Product): void {
  const key = program.command("key").description("create and inspect client keys");
  const option = ["--passphrase-file <FILE>", "file with the passphrase that encrypts the key"] as const;
  runner.run(
    examples(
      key
        .command("new <FILE>")
        .description("create a key file that only its owner can read")
        .option(...option),
      [`${name} key new alice.key`],
    ),
    create,
  );
  runner.run(
    examples(
      key
        .command("show <FILE>")
        .description("check a key file, and print its public key")
        .option(...option),
      [`${name} key show alice.key`],
    ),
    show,
  );
}
