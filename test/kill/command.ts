/**
 * `pnpm sim:kill` runs the mutation tests. The simulator must detect every mutant. The command first checks that
 * the unmutated code passes, prints a Markdown table, and keeps a state file for resuming.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { hunt, type HuntResult } from "./hunt.ts";
import { type Control, NEGATIVE_CONTROLS } from "./controls.ts";
import { MUTATIONS } from "./mutations.ts";
import type { Mutation } from "./mutation.ts";
import { killPage, KILLS_PAGE, killTable, recordedSeeds } from "./table.ts";
import { ORACLE_NAMES } from "../../packages/simulator/src/oracles/index.ts";
import { createSandbox, type Sandbox } from "./sandbox.ts";
import { ROOT } from "../gate/checkout.ts";
import { fingerprint } from "../../packages/simulator/src/cli/fingerprint.ts";
import { EXIT, type ExitCode } from "../../packages/simulator/src/cli/exit.ts";
import { defaultWorkers } from "../../packages/simulator/src/cli/pool.ts";
import { createProgress } from "../../packages/simulator/src/cli/progress.ts";
import { writeWhole } from "../../packages/simulator/src/cli/files.ts";

/** The seeds that the unmutated copy must pass at both depths. If it fails them, the table means nothing. */
const UNMUTATED: readonly Mutation[] = [
  { name: "unmutated code (engine)", edits: [], seedsMax: 20 },
  { name: "unmutated code (replica)", edits: [], seedsMax: 4, depth: "replica" },
];

/** On these signals a run removes its sandboxes. After a SIGKILL, the next run removes them. */
const SIGNALS: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];

export interface Part {
  /** From 1 to `of`. */
  readonly index: number;
  readonly of: number;
}

/** Parses "3/8". @throws RangeError for anything else. */
export function parsePart(text: string): Part {
  const [, index = 0, of = 0] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (index >= 1 && index <= of && of <= MUTATIONS.length) return { index, of };
  throw new RangeError(`--part must be K/N with K from 1 to N and N up to ${MUTATIONS.length}, got ${text}`);
}

export interface KillFlags {
  readonly only: string | undefined;
  /** Hunts every `of`-th mutant and control, beginning with number `index`. */
  readonly part: Part | undefined;
  readonly workers: number | undefined;
  readonly out: string | undefined;
  readonly state: string | undefined;
  readonly print: (line: string) => void;
}

interface State {
  readonly fingerprint: string;
  readonly results: readonly HuntResult[];
}

function load(path: string, print: string): State {
  try {
    const saved = JSON.parse(readFileSync(path, "utf8")) as State;
    if (saved.fingerprint === print) return saved;
  } catch {
    // The state file is missing or unreadable, so start over.
  }
  return { fingerprint: print, results: [] };
}

export async function kill({ only, part, workers, out, state, print }: KillFlags): Promise<ExitCode> {
  const statePath = state ?? join(ROOT, "node_modules/.cache/narses-sim/kill.json");
  let saved = load(statePath, fingerprint(ROOT, ["test/kill"]));
  const isWanted = ({ name }: Mutation, i: number): boolean =>
    (only === undefined || name.toLowerCase().includes(only.toLowerCase())) &&
    (part === undefined || i % part.of === part.index - 1);
  const wanted = MUTATIONS.filter(isWanted);
  const controls = NEGATIVE_CONTROLS.filter(isWanted);
  if (wanted.length + controls.length === 0) {
    throw new RangeError(
      `--only ${String(only)} matches no mutant and no control; there are: ${[...MUTATIONS, ...NEGATIVE_CONTROLS].map(({ name }) => name).join("; ")}`,
    );
  }
  const results = new Map(saved.results.map((result) => [result.name, result]));
  const queue = [...UNMUTATED, ...controls, ...wanted].filter(({ name }) => !results.has(name));
  const pagePath = join(ROOT, KILLS_PAGE);
  const recorded = recordedSeeds(existsSync(pagePath) ? readFileSync(pagePath, "utf8") : "");
  const total = queue.length;
  const progress = createProgress(total, "mutants");
  const sandboxes = new Set<Sandbox>();
  const stop = (signal: NodeJS.Signals): void => {
    for (const sandbox of sandboxes) sandbox.dispose();
    process.exit(128 + constants.signals[signal]);
  };
  for (const signal of SIGNALS) process.once(signal, stop);
  let done = 0;
  const work = async (): Promise<void> => {
    const sandbox = createSandbox(ROOT);
    sandboxes.add(sandbox);
    try {
      for (let mutation = queue.shift(); mutation !== undefined; mutation = queue.shift()) {
        const result = await hunt(sandbox, mutation, recorded.get(mutation.name));
        results.set(result.name, result);
        saved = { ...saved, results: [...results.values()] };
        writeWhole(statePath, JSON.stringify(saved));
        const { kill: found, name, seeds, unsound } = result;
        for (const seed of unsound)
          progress.print(`the unmutated code also fails on seed ${seed} of "${name}", so this is no kill`);
        progress.print(
          found === undefined
            ? `survived ${name}: ${seeds} seeds`
            : `killed ${name}: ${found.kind} (${found.oracle}), seed ${found.seed}`,
        );
        progress.update(++done, "");
      }
    } finally {
      sandbox.dispose();
      sandboxes.delete(sandbox);
    }
  };
  await Promise.all(Array.from({ length: Math.min(Math.max(1, total), workers ?? defaultWorkers()) }, work));
  for (const signal of SIGNALS) process.off(signal, stop);
  progress.end();
  const resultsOf = (hunted: readonly Mutation[]): readonly HuntResult[] =>
    hunted.flatMap(({ name }) => results.get(name) ?? []);
  print(killTable(resultsOf(wanted)));
  if (controls.length > 0) print(`\n${killTable(resultsOf(controls), "control")}`);
  if (out !== undefined) writeFileSync(out, killPage(resultsOf(wanted), resultsOf(controls)));
  return verdict(results, wanted, controls, only === undefined && part === undefined, print);
}

function verdict(
  results: ReadonlyMap<string, HuntResult>,
  bugs: readonly Mutation[],
  controls: readonly Control[],
  complete: boolean,
  print: (line: string) => void,
): ExitCode {
  const broken = UNMUTATED.flatMap(({ name }) => results.get(name) ?? []).filter((result) => result.kill !== undefined);
  for (const { name, kill: found } of broken)
    print(`the unmutated code failed: ${name}, seed ${found?.seed}: ${found?.detail}`);
  const alive = bugs.filter(({ name }) => results.get(name)?.kill === undefined);
  const undetected = controls.filter(({ name, oracle }) => results.get(name)?.kill?.oracle !== oracle);
  for (const { name, oracle } of undetected) print(`${oracle} reported no violation: ${name}`);
  const reported = new Set([...results.values()].map((result) => result.kill?.oracle));
  const silent = complete ? ORACLE_NAMES.filter((name) => !reported.has(name)) : [];
  if (silent.length > 0) print(`these oracles detected no mutant and no control: ${silent.join(", ")}`);
  print(
    `${bugs.length - alive.length} of ${bugs.length} mutants killed, ${controls.length - undetected.length} of ${controls.length} negative controls detected` +
      `${broken.length > 0 ? "; the UNMUTATED CODE FAILED, so these results mean nothing" : ""}`,
  );
  return broken.length > 0
    ? EXIT.crash
    : alive.length + undetected.length + silent.length > 0
      ? EXIT.coverage
      : EXIT.ok;
}
