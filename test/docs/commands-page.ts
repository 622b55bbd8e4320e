/** Generates one page for each program from the help of its commands. A shared command is shown only once. */
import type { CommandHelps } from "../package/command-flags.ts";
import { page } from "./markdown.ts";

const PAGES = {
  narses: "commands.md",
  "narses-ledger": "commands-ledger.md",
  "narses-etcd": "commands-etcd.md",
  "narses-zookeeper": "commands-zookeeper.md",
  "narses-consul": "commands-consul.md",
  "narses-sim": "commands-simulator.md",
};

const SHARED = `These commands work as in the program that their link leads to. The application is built in, so none of them takes
\`--app\`.`;

/** The default number of workers is that of the machine's cores. */
const portable = (help: string): string => help.replace(/(worker processes[^(]*\(default:\s+)\d+\)/, "$1one per core)");

/** Two programs share a command if its help differs only in the program's name, the examples and `--app`. */
const essenceOf = (help: string): string =>
  help
    .replace(/^ {2}\$ .*$/gm, "")
    .replace(/^ {2}--app <FILE>.*(?:\n {3}.*)*/m, "")
    .replace(/narses-(?:ledger|etcd|zookeeper|consul)/g, "narses")
    .replace(/\s+/g, " ");

/** Returns the file name and the text of each page. */
export function commandPages(helps: CommandHelps): readonly (readonly [file: string, text: string])[] {
  const programs = Object.entries(PAGES).map(([program, file]) => `[\`${program}\`](${file})`);
  const intro = `The package has the programs ${programs.join(", ")}. \`--help\` prints the same text for each command.`;
  const linkByEssence = new Map<string, string>();
  return Object.entries(PAGES).map(([program, file]) => {
    const sections: string[] = [];
    const shared: string[] = [];
    for (const [command, help] of Object.entries(helps)) {
      const [name, ...words] = command.split(" ");
      if (name !== program) continue;
      const link = linkByEssence.get(essenceOf(help));
      if (link !== undefined) {
        shared.push(link);
        continue;
      }
      linkByEssence.set(essenceOf(help), `[\`${words.join(" ")}\`](${file}#${command.replaceAll(" ", "-")})`);
      sections.push(`## ${command}\n\n\`\`\`text\n${portable(help).trimEnd()}\n\`\`\``);
    }
    if (shared.length > 0) sections.splice(1, 0, "## Shared commands", SHARED, shared.join(",\n"));
    return [file, page(`Commands of ${program}`, intro, ...sections)];
  });
}
