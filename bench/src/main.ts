/** The benchmarks of a checkout. `pnpm bench --help` lists them. */
import { cpSync, rmSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { REPLICAS_MAX } from "@narses/core";
import { Command, InvalidArgumentError, Option } from "commander";
import { BENCHMARKS, RESULTS, runAll, runBenchmark, WHOLE, type Flags, type RunOptions } from "./benchmarks.ts";
import { compare } from "./compare.ts";
import { readOrders } from "./load/standing-orders.ts";
import { isInterrupted } from "./presets.ts";
import { REFERENCE, writeReadme, writeTargets } from "./reference.ts";
import { REPLAYS } from "./replay/replay.ts";
import { SUBJECTS } from "./worst/worst-requests.ts";

const program = new Command("bench")
  .description(
    "Runs the Narses benchmarks. Counts are checked against theory, and timings are compared with baselines.",
  )
  .showHelpAfterError();
const lengths = (command: Command): Command =>
  command
    .option("--quick", "measure fewer points with shorter runs (one to two minutes per benchmark)", false)
    .option("--tiny", "run for a few seconds as a smoke test; the figures are meaningless", false);

/** Validates the orders file while the arguments are parsed, so a bad file does not fail minutes into the run. */
function ordersFile(file: string): string {
  try {
    readOrders(file);
    return file;
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? error.message : String(error));
  }
}

function clusterSizes(text: string): readonly number[] {
  const sizes = text.split(",").map(Number);
  if (sizes.every((n) => Number.isInteger(n) && n >= 4 && n <= REPLICAS_MAX)) return [...new Set(sizes)];
  throw new InvalidArgumentError(`Give numbers from 4 to ${REPLICAS_MAX}, such as 4,16,64.`);
}

function positive(text: string): number {
  if (/^[1-9]\d{0,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Give a whole number of at least 1.");
}

for (const benchmark of BENCHMARKS) {
  const command = lengths(program.command(benchmark.name).description(benchmark.title))
    .option("--out <directory>", "the directory for the report (default: bench/results/<time>-<name>)")
    .action(async ({ readme, ...options }: RunOptions & { readonly readme?: true }) => {
      const result = await runBenchmark(benchmark, options);
      if (readme === true) process.stdout.write(`written: ${relative(process.cwd(), writeTargets(result))}\n`);
    });
  if (["targets", "ratios", "ledger"].includes(benchmark.name))
    command.option(
      "--orders <file>",
      "a CSV file with one month of standing orders (default: synthetic orders)",
      ordersFile,
    );
  if (benchmark.name === "ratios")
    command
      .option("--baseline <directory>", "a checkout of the release to compare with", (path) => resolve(path))
      .option("--baseline-node <program>", "the Node program for that release (default: this one)");
  if (benchmark.name === "replay")
    command
      .option("--baseline <directory>", "a checkout of the release to compare with", (path) => resolve(path))
      .option("--variant <settings...>", "further variants, each like stateBits=20,cacheMib=256,checkout=DIR")
      .addOption(new Option("--only <loads...>", "replay only these").choices(Object.keys(REPLAYS)))
      .option("--operations <count>", "the operations of each load, of which the last third is measured", positive)
      .option("--cache-mib <size>", "the cache of all variants (default: each release's own)", positive);
  if (benchmark.name === "worst")
    command.addOption(
      new Option("--only <products...>", "measure only these").choices(SUBJECTS.map(({ name }) => name)),
    );
  if (benchmark.name === "sizes")
    command.option("--n <sizes>", "the numbers of replicas (default: 4,7,16,31,64)", clusterSizes);
  if (benchmark.name === "targets") command.option("--readme", "write the result tables into bench/results/README.md");
}
lengths(program.command("all").description(`Runs ${WHOLE.map(({ name }) => name).join(", ")} in sequence`))
  .option("--out <directory>", "the parent directory for the reports (default: bench/results/<time>-all)")
  .action(async ({ out, ...flags }: Flags & { readonly out?: string }) => {
    await runAll(
      WHOLE,
      out ?? join(RESULTS, `${new Date().toISOString().slice(0, 19).replaceAll(":", "-")}-all`),
      "all",
      flags,
    );
  });
program
  .command("reference")
  .description("Runs `bench all`, stores the results in results/reference, and updates bench/results/README.md")
  .option("--from <directory>", "use the results of an earlier `bench all` instead of running it")
  .option("--tables-only", "only update the tables, from the existing results/reference", false)
  .action(async ({ from, tablesOnly }: { readonly from?: string; readonly tablesOnly: boolean }) => {
    if (!tablesOnly) {
      const out = from ?? join(RESULTS, "reference-run");
      if (from === undefined) await runAll(WHOLE, out, "reference", { quick: false, tiny: false });
      // An unfinished run must not replace the reference.
      if (isInterrupted()) return;
      rmSync(REFERENCE, { recursive: true, force: true });
      // The PNG files are left out, because the reports use the SVG versions.
      cpSync(out, REFERENCE, { recursive: true, filter: (file) => !file.endsWith(".png") });
      if (from === undefined) rmSync(out, { recursive: true, force: true });
    }
    process.stdout.write(`written: ${relative(process.cwd(), writeReadme())}\n`);
  });
program
  .command("compare")
  .description("Compares the results of two runs")
  .argument("<A>", "the directory or result.json of the earlier run")
  .argument("<B>", "the directory or result.json of the later run")
  .option("--threshold <percent>", "hide differences smaller than this", "5")
  .action((a: string, b: string, { threshold }: { threshold: string }) => {
    process.stdout.write(compare(a, b, Number(threshold)));
  });
await program.parseAsync();
