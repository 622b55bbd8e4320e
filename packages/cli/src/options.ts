/** Options that several commands share, and the reading of their values. */
import { join } from "node:path";
import { readInputFile } from "@narses/storage/input-file";
import { InvalidArgumentError, Option, type Command } from "commander";
import { CommandError, EXIT } from "./failure.ts";

/** The values of the options that `addClusterOptions` adds. Pass them to `withConnection`. */
export interface ClientFlags {
  /** The directory that `init` created. It provides the defaults for `cluster` and `key`. */
  readonly dir?: string;
  /** The path of the cluster file. */
  readonly cluster?: string;
  /** The path of the client's key file. */
  readonly key?: string;
  /** The path of a file whose first line decrypts the key. */
  readonly passphraseFile?: string;
  /** How long to wait for a connection or an answer, in seconds. */
  readonly timeout: number;
  /** True if the user has chosen `timeout`. A command then waits that long for slow connections. */
  readonly isTimeoutGiven?: boolean;
}

/** Returns an option parser that accepts a non-negative integer from `min` to `max`, inclusive. */
export function integerOption(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || !Number.isSafeInteger(value) || value < min || value > max)
      throw new InvalidArgumentError(`It must be an integer from ${min} to ${max}.`);
    return value;
  };
}

/** A commander parser for comma-separated hosts. The option may be repeated. */
export const hostList = (value: string, before: readonly string[] = []): readonly string[] => [
  ...before,
  ...value
    .split(",")
    .map((host) => host.trim())
    .filter((host) => host !== ""),
];

/** A commander parser for an option that may be repeated. */
export const list = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** A commander parser for the origin of a page. The option may be repeated. */
export function originList(value: string, before: readonly string[] = []): readonly string[] {
  const url = URL.canParse(value) ? new URL(value) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/` || value.includes("*"))
    throw new InvalidArgumentError("It must be one origin without a path, such as http://localhost:5173.");
  return [...before, url.origin];
}

/**
 * Adds the options that locate a cluster, `--dir` and `--cluster`, and returns the command. With `signs`, it also adds
 * `--key` and `--passphrase-file`. It adds `--timeout` unless `reaches` is false, which suits an offline command.
 */
export function addClusterOptions(
  command: Command,
  options: { readonly signs: boolean; readonly reaches?: boolean },
): Command {
  command
    .addOption(new Option("--dir <DIR>", "directory created by `init`, or a party's home").env("NARSES_DIR"))
    .option("--cluster <FILE>", "cluster file (default: DIR/cluster.json)");
  if (options.signs) {
    command
      .option("--key <FILE>", "key file that signs requests or grants read access (default: DIR/admin.key)")
      .option("--passphrase-file <FILE>", "file with the passphrase of the key, if it is encrypted");
  }
  if (options.reaches !== false)
    command
      .option("--timeout <SECONDS>", "give up after this long without an answer", integerOption(1, 86_400), 30)
      .on("option:timeout", () => command.setOptionValue("isTimeoutGiven", true));
  return command;
}

/** Returns the path of the cluster file: `--cluster`, or else cluster.json in `--dir` or the working directory. */
export const clusterPath = (flags: Pick<ClientFlags, "dir" | "cluster">): string =>
  flags.cluster ?? join(flags.dir ?? ".", "cluster.json");

/** Returns the path of the client's key file: `--key`, or else admin.key in `--dir` or the working directory. */
export const keyPath = (flags: Pick<ClientFlags, "dir" | "key">): string =>
  flags.key ?? join(flags.dir ?? ".", "admin.key");

/** A larger file is not taken for that of a passphrase. */
const PASSPHRASE_FILE_BYTES_MAX = 1 << 20;

/**
 * Reads the passphrase from the file's first line. Returns undefined if no file is given.
 * @throws CommandError when the file cannot be read or the line is empty.
 */
export function readPassphrase(file: string | undefined): string | undefined {
  if (file === undefined) return undefined;
  let text: string;
  try {
    text = readInputFile(file, PASSPHRASE_FILE_BYTES_MAX).toString();
  } catch (error) {
    throw new CommandError(
      "PASSPHRASE_FILE",
      EXIT.setup,
      `--passphrase-file ${file}: ${error instanceof Error ? error.message : String(error)}`,
      {
        field: "passphrase-file",
        file,
      },
    );
  }
  const passphrase = text.split(/\r?\n/, 1)[0] ?? "";
  if (passphrase === "")
    throw new CommandError(
      "PASSPHRASE_FILE",
      EXIT.setup,
      `--passphrase-file: the first line of ${file} is empty; it must be the passphrase`,
      { field: "passphrase-file", file },
    );
  return passphrase;
}

/** Adds example command lines below a command's help, and returns the command. */
export function examples(command: Command, lines: readonly string[]): Command {
  return command.addHelpText("after", `\nExamples:\n${lines.map((line) => `  $ ${line}`).join("\n")}`);
}
