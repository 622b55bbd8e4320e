/** Lists everything that the gate can run after `npm test`. */
import manifest from "../../package.json" with { type: "json" };
import { MUTATIONS } from "../../packages/simulator/src/kill/mutations.ts";
import type { Tree } from "./checkout.ts";
import type { Options } from "./options.ts";
import slow from "./slow.json" with { type: "json" };
import type { Stage } from "./stages.ts";

export interface Check extends Stage {
  /** A check of the core runs in every gate. */
  readonly isCore?: boolean;
  /** The check needs the fixed ports of the stored clusters. A second such check would only wait for them. */
  readonly hasStoredPorts?: boolean;
  /** The starts of the paths that concern the check by their nature. The table of risks may add more. */
  readonly when?: readonly string[];
}

const CORE = new Set([
  "apps/ledger/test/recommended.long.test.ts",
  "test/package/install.long.test.ts",
  // Any source can change the public names or the counted costs, or gain a slow regular expression.
  "bench (slow tests)",
  "test/package (slow tests)",
  "test/gate (slow tests)",
]);
const MUTANT_PARTS = 12;
const ALL_MUTANTS = "sim kill";
const GENERATED_MAX = 100;
/** Only the addon's own check and the installed package use it, so the others show that Narses works without it. */
const NO_ADDON = { NARSES_ADDON: "off" };
const PNPM = `npx --yes ${manifest.packageManager} run`;
/** The checks of one run share their compiled modules. Each run empties the folder, so nothing in it can be stale. */
export const COMPILED = "node_modules/.cache/narses-gate";
const SHARING = ["--fsModuleCache", `--fsModuleCachePath=${COMPILED}`] as const;
const VITEST = ["node", "node_modules/vitest/vitest.mjs", "run", ...SHARING] as const;

export const script = (name: string, line = name): Stage => ({ name, command: ["sh", "-c", `${PNPM} ${line}`] });

export const variablesOf = ({ seed }: Options): NodeJS.ProcessEnv =>
  seed === undefined ? NO_ADDON : { ...NO_ADDON, NARSES_FUZZ_SEED: String(seed) };

/** The slow files of a package share their workers, because loading the sources takes as long as such a file. */
function slowTests(options: Options): readonly Check[] {
  const homeOf = (file: string): string => /^(?:bench|[^/]+\/[^/]+)/.exec(file)?.[0] ?? "";
  return [...new Set(slow.map(homeOf))].map((home) => {
    const tests = slow.filter((file) => homeOf(file) === home);
    const when = home.startsWith("test/") ? {} : { when: [`${home}/src/`] };
    const variables = variablesOf(options);
    return { name: `${home} (slow tests)`, command: [...VITEST, ...tests], tests, variables, ...when };
  });
}

function longTests(tree: Tree, { seed }: Options): readonly Check[] {
  const variables = seed === undefined ? NO_ADDON : { ...NO_ADDON, NARSES_E2E: "full", NARSES_E2E_SEED: String(seed) };
  return tree.paths
    .filter((path) => path.endsWith(".long.test.ts"))
    .map((name) => ({
      name,
      command: [...VITEST, "--mode=long", name],
      tests: [name],
      variables,
      hasStoredPorts: tree.text(name).includes("reserveStoredPorts"),
    }));
}

/** Each hunt begins with an empty state file of its own. It would otherwise reuse or overwrite another's results. */
function hunt(name: string, line: string, number: number): Stage {
  const state = `node_modules/.cache/narses-sim/gate-${number}.json`;
  return { name, command: ["sh", "-c", `rm -f ${state} && ${PNPM} ${line} --state ${state}`] };
}

/** A part is due when a file changes in which one of its mutants lives. */
function chosenMutants(): readonly Check[] {
  return Array.from({ length: MUTANT_PARTS }, (_, part) => {
    const mutants = MUTATIONS.filter((_mutant, index) => index % MUTANT_PARTS === part);
    const name = `sim kill --part ${part + 1}/${MUTANT_PARTS}`;
    const when = mutants.flatMap(({ edits }) => edits.map(({ file }) => `packages/${file}`));
    return { ...hunt(name, `${name} --workers 1`, part + 1), when };
  });
}

function addon(): readonly Check[] {
  const crate = "--manifest-path=packages/crypto/addon/Cargo.toml";
  // Other compiler flags would replace the compiled crates, which packing reuses.
  const target = "--target-dir=packages/crypto/addon/target/test";
  return [
    { name: "the addon's own tests", command: ["cargo", "test", "--quiet", "--release", "--locked", crate, target] },
    {
      ...script("tests with the addon", `addon && ${VITEST.join(" ")} packages/crypto`),
      variables: { NARSES_ADDON: "required" },
      tests: ["packages/crypto/test/addon.test.ts"],
    },
  ];
}

function freshSeeds(seed: number): readonly Check[] {
  return [
    script("fresh seeds", `sim run ${seed} --seeds 300`),
    script("fresh seeds of the engine", `sim run ${seed} --seeds 2000 --depth engine`),
    script("fresh seeds of the current profile", `sim run ${seed} --seeds 100 --profile current`),
    script("fresh seeds of an aged cluster", `sim run ${seed} --seeds 100 --aged`),
    script("fresh seeds of Raft and Multi-Paxos", `sim:crash ${seed} 2000`),
  ].map((stage) => ({ ...stage, when: [] }));
}

export const GENERATED = "generated mutants";

/** `base` is the commit since which a changed source gets generated mutants. Without it, any source may. */
export function checksOf(tree: Tree, options: Options, base?: string): readonly Check[] {
  const sample = `--max ${GENERATED_MAX}${base === undefined ? "" : ` --since ${base}`}`;
  const generated =
    options.seed === undefined
      ? { ...script(GENERATED, `mutate --fresh ${sample}`), isCore: true }
      : { ...script(GENERATED, "mutate --fresh"), when: [] };
  const tests = [...slowTests(options), ...longTests(tree, options)];
  return [
    { ...script("a few seeds", "sim run 1 --seeds 10 --profile current --workers 1"), isCore: true },
    generated,
    ...tests.map((check) => (CORE.has(check.name) ? { ...check, isCore: true } : check)),
    ...["docs:check", "prove", "sim:ci"].map((name) => script(name)),
    ...addon(),
    // Only the whole hunt shows that every oracle detects something.
    ...(options.seed === undefined
      ? chosenMutants()
      : [hunt(ALL_MUTANTS, ALL_MUTANTS, 0), ...freshSeeds(options.seed)]),
  ];
}
