/** `bench forks` searches a sketch for a run in which honest replicas disagree. */
import {
  count,
  examples,
  EXIT,
  integerOption,
  plural,
  requireNewFile,
  usage,
  writeNewFile,
  type Command,
  type CommandContext,
  type Exit,
  type Runner,
} from "@narses/cli";
import { leavesOutText } from "../bench/runner.ts";
import { numbersOption } from "../bench/sizes.ts";
import type { Search } from "../bench/sketch/search.ts";
import { SKETCH_NAMES } from "../bench/sketch/shipped.ts";
import { playgroundPage } from "./scenario.ts";

interface Flags {
  readonly n: readonly number[];
  readonly seeds: number;
  readonly html?: string;
}

const LEAVES_OUT = [
  "The search does not test liveness.",
  "A scenario ends after a few views and decisions, and no honest replica restarts in it.",
  "A Byzantine replica invents no message, so a lie that the sketch does not give to mayLie stays untried.",
];

function describe(
  name: string,
  { scenarios, deciding, steps, firstFork = 0, fork }: Search,
  { n, html }: Flags,
): string[] {
  const tried = plural(scenarios, "scenario");
  if (fork !== undefined) {
    return [
      `${name} forks with ${fork.trace.n} replicas: ${fork.description}.`,
      `Scenario ${count(firstFork)} forked first. The search took the shortest fork of ${tried}, and cut it to ${plural(fork.trace.steps.length, "event")}.`,
      html === undefined ? "--html FILE writes it as a page to step through." : `Open ${html} to step through it.`,
    ];
  }
  if (deciding === 0) return [`${name} decided nothing in ${tried}, so the search says nothing about its safety.`];
  return [
    `The search found no fork of ${name} in ${tried} with n = ${n.join(", ")}. This is no proof.`,
    `They had ${count(steps)} events, and an honest replica decided in ${count(deciding)} of the scenarios.`,
    "The search chose the leaders, split the network, delayed and reordered messages, and fired timers early.",
    "Each Byzantine replica ran twice, copied the others' messages, and told the lies that the sketch gives to mayLie.",
    ...(html === undefined ? [] : [`Without a fork, ${html} was not written.`]),
  ];
}

async function forks({ output, signal }: CommandContext, name: string, flags: Flags): Promise<Exit> {
  const { n, seeds, html } = flags;
  if (n.some((size) => size < 4)) throw usage("a cluster needs 4 replicas to tolerate a liar; raise --n", "n");
  if (html !== undefined) requireNewFile(html);
  const { SketchFile } = await import("../bench/sketch/file.ts");
  const { searchForks } = await import("../bench/sketch/search.ts");
  const file = await SketchFile.load(name);
  output.progress(`The search tries up to ${plural(seeds, "scenario")}.`, true);
  const onProgress = (tried: number): void => output.progress(`${count(tried)} of ${count(seeds)} scenarios`, false);
  const search = await searchForks(file, { sizes: n, seeds, onProgress }, signal);
  const { scenarios, deciding, fork } = search;
  if (fork !== undefined && html !== undefined) {
    const { withFork } = await import("../playground/build.ts");
    writeNewFile(html, withFork(await playgroundPage(), file.bundle, { name, trace: fork.trace }));
  }
  const found = fork && { description: fork.description, n: fork.trace.n, events: fork.trace.steps.length, page: html };
  const text = [...describe(name, search, flags), "", ...leavesOutText(LEAVES_OUT, "What the search leaves out")];
  output.result({ sketch: name, scenarios, deciding, fork: found ?? null, leavesOut: LEAVES_OUT }, text.join("\n"));
  if (fork !== undefined) return EXIT.unverified;
  return deciding === 0 ? EXIT.unreachable : EXIT.ok;
}

export function addForkSearch(group: Command, runner: Runner): void {
  const command = group
    .command("forks")
    .description("search a sketch of a protocol for a run in which honest replicas disagree")
    .argument("<SKETCH>", SKETCH_NAMES)
    .option(
      "--n <SIZES>",
      "numbers of replicas from 4 to 7; most scenarios take the lowest",
      numbersOption(7),
      [4, 5, 7],
    )
    .option("--seeds <N>", "scenarios to try", integerOption(1, 100_000_000), 20_000)
    .option("--html <FILE>", "write a fork to this new file, as a page to step through");
  examples(command, ["narses bench forks hotstuff", "narses bench forks ./mine.ts --html fork.html"]);
  runner.run(command, (context, [name = ""], flags: Flags) => forks(context, name, flags));
}
