/** Reads the value of `--gateway`, `--snapshot` or `--archive` with the options of the command that will run. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Command } from "commander";
import { usage, type CommandError } from "../failure.ts";

/** `deploy` sets these options itself, or the platform keeps the log. */
const RESERVED = ["--dir", "--app", "--listen", "--host", "--port", "--listen-metrics-urls", "--log-file"];

interface Given {
  readonly flag: string;
  readonly value: string | undefined;
  /** The name of the value in the command's help, such as FILE. */
  readonly kind: string | undefined;
}

/** Splits at spaces outside quotes. Returns undefined if a quote is not closed. */
function wordsOf(text: string): readonly string[] | undefined {
  const word = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;
  if (text.replace(word, "").trim() !== "") return undefined;
  return (text.match(word) ?? []).map((each) => each.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}

export class JobOptions {
  /** The word before the options, which is a gateway's address or the directory of a backup. */
  readonly subject: string;
  readonly given: Given[] = [];
  readonly refuse: (problem: string) => CommandError;
  readonly #command: Command;

  constructor(field: "gateway" | "snapshot" | "archive", text: string, command: Command) {
    this.#command = command;
    this.refuse = (problem) => usage(`--${field} ${JSON.stringify(text)}: ${problem}`, field);
    const words = wordsOf(text);
    if (words === undefined) throw this.refuse("a quote is not closed");
    const [subject = "", ...rest] = words;
    if (subject === "" || subject.startsWith("-"))
      throw this.refuse(`begin with ${field === "gateway" ? "the address, such as 127.0.0.1:7070" : "the directory"}`);
    this.subject = subject;
    const parser = new Command().configureOutput({ outputError: () => undefined }).exitOverride(({ message }) => {
      throw this.refuse(message.replace(/^error: /, ""));
    });
    for (const option of command.options) {
      const kind = /<([^<>]+)>/.exec(option.flags)?.[1];
      const record = (value?: string): void => void this.given.push({ flag: `--${option.name()}`, value, kind });
      parser.addOption(option).on(`option:${option.name()}`, record);
    }
    const { operands, unknown } = parser.parseOptions(rest);
    const [stray] = [...operands, ...unknown];
    if (stray !== undefined) throw this.refuse(`\`${command.name()}\` has no option ${stray}; see its --help`);
    const reserved = RESERVED.find((flag) => this.has(flag));
    if (reserved !== undefined) throw this.refuse(`leave out ${reserved}, because \`deploy\` decides it`);
  }

  /** Returns whether the command has this option. */
  offers(flag: string): boolean {
    return this.#command.options.some(({ long }) => long === flag);
  }

  has(flag: string): boolean {
    return this.given.some((each) => each.flag === flag);
  }

  get(flag: string): string | undefined {
    return this.given.findLast((each) => each.flag === flag)?.value;
  }

  /** Adds an option, unless the user has given it. Returns the value that applies. */
  setDefault(flag: string, value: string, kind?: string): string {
    if (!this.has(flag)) this.given.push({ flag, value, kind });
    return this.get(flag) ?? value;
  }

  /** Returns the absolute path of a file that must exist. */
  existing(path: string): string {
    if (!existsSync(path)) throw this.refuse(`${path} does not exist; create it, or correct the path`);
    return resolve(path);
  }
}
