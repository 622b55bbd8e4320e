/** Groups the commands in a program's help by what the user wants to do. */
import { Command, Help, type Option } from "commander";

/** Every command that no group lists belongs to the application. */
const APPLICATION = "Commands to use the application:";

const GROUPS: Readonly<Record<string, readonly string[]>> = {
  "Commands to get started:": ["demo", "new", "dev", "build"],
  "Commands to set up a cluster:": ["init", "member", "key", "doctor", "deploy"],
  "Commands to run and change a cluster:": ["start", "stop", "serve", "gateway", "cluster"],
  [APPLICATION]: [],
  "Commands to check a cluster:": ["status", "why", "verify", "wal"],
  "Commands to back up and recover:": ["snapshot", "archive", "recover", "drill"],
  "Commands to learn more:": ["scenario", "bench", "help"],
};

/** A command can choose its own heading with commander's `helpGroup`. */
const headingOf = (command: Command): string =>
  command.helpGroup() ||
  (Object.keys(GROUPS).find((heading) => GROUPS[heading]?.includes(command.name())) ?? APPLICATION);

/** Replaces commander's `groupItems`. Options and the commands within a group, such as `cluster`, stay as they are. */
export function groupItems<T extends Command | Option>(
  all: T[],
  shown: T[],
  groupOf: (item: T) => string,
): Map<string, T[]> {
  const [first] = all;
  if (!(first instanceof Command) || first.parent?.parent !== null) return new Help().groupItems(all, shown, groupOf);
  const groups = new Help().groupItems([], shown, (command) => headingOf(command as Command));
  return new Map([...Object.keys(GROUPS).map((heading): [string, T[]] => [heading, []]), ...groups]);
}
