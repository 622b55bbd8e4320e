/** Lists every command of the programs with its flags, as their help shows them. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import manifest from "../../package.json" with { type: "json" };

/** The flags by command: "narses cluster plan". */
export type CommandFlags = Readonly<Record<string, readonly string[]>>;

/** Returns the first column of the sections whose heading begins with `section`. */
function termsOf(help: string, section: string): readonly string[] {
  const sections = `${help}\n`.matchAll(new RegExp(`^${section}.*:\\n((?:  .*\\n)+)`, "gm"));
  const body = [...sections].map(([, lines]) => lines).join("");
  return [...body.matchAll(/^ {2}(\S.*?)(?: {2}|$)/gm)].map(([, term = ""]) => term);
}

/** Returns the help of a command, or undefined if only a process of the program can give it. */
export type HelpOf = (program: string, words: readonly string[]) => Promise<string | undefined>;

/** The help text by command: "narses cluster plan". */
export type CommandHelps = Readonly<Record<string, string>>;

/** `helpOf` saves starting a process for each of about a hundred commands. */
export async function commandHelps(root: string, helpOf?: HelpOf): Promise<CommandHelps> {
  const found: Record<string, string> = {};

  async function visit(name: string, script: string, words: readonly string[]): Promise<void> {
    const run = promisify(execFile);
    const help = (await helpOf?.(name, words)) ?? (await run(process.execPath, [script, ...words, "--help"])).stdout;
    found[[name, ...words].join(" ")] = help;
    const commands = termsOf(help, "Commands").map((term) => term.split(/[ |]/)[0] ?? "");
    for (const command of commands) if (command !== "help") await visit(name, script, [...words, command]);
  }

  for (const [name, script] of Object.entries(manifest.bin)) await visit(name, join(root, script), []);
  return found;
}

function flagsIn(help: string): readonly string[] {
  const flags = termsOf(help, "Options").flatMap((term) => term.match(/(?<![\w-])--?[\w-]+/g) ?? []);
  return flags.filter((flag) => flag !== "-h" && flag !== "--help").sort();
}

export async function commandFlags(root: string, helpOf?: HelpOf): Promise<CommandFlags> {
  const helps = Object.entries(await commandHelps(root, helpOf));
  return Object.fromEntries(helps.map(([command, help]) => [command, flagsIn(help)]));
}
