/** Generates one page for each program from the help of its commands. */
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

/** The default number of workers is that of the machine's cores. */
const portable = (help: string): string => help.replace(/(worker processes[^(]*\(default:\s+)\d+\)/, "$1one per core)");

/** Returns the file name and the text of each page. */
export function commandPages(helps: CommandHelps): readonly (readonly [file: string, text: string])[] {
  const programs = Object.entries(PAGES).map(([program, file]) => `[\`${program}\`](${file})`);
  return Object.entries(PAGES).map(([program, file]) => {
    const sections = Object.entries(helps)
      .filter(([command]) => command.split(" ")[0] === program)
      .map(([command, help]) => `## ${command}\n\n\`\`\`text\n${portable(help).trimEnd()}\n\`\`\``);
    const intro = `The package has the programs ${programs.join(", ")}. \`--help\` prints the same text for each command.`;
    return [file, page(`Commands of ${program}`, intro, ...sections)];
  });
}
