/**
 * Runs `bench ratios`, which relates PBFT to etcd, CometBFT and an earlier release. Each variant of Narses adds one
 * change to the one before it, so the report also shows what each change gains.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { NarsesError } from "@narses/core";
import { backends } from "@narses/crypto";
import { figure, median, type Metric, type Table, type Target } from "@narses/complexity/internal";
import { cometBft } from "./cometbft.ts";
import { ETCD } from "./etcd.ts";
import { versionOf, type Peer } from "./peer.ts";
import type { BenchOptions, Measured } from "./shapes.ts";
import { signatureChecks } from "./signature-checks.ts";
import { madeUpOrders, readOrders } from "./standing-orders.ts";
import {
  ALONE,
  BUNDLED,
  ledgerContender,
  narsesContender,
  peerContender,
  SINGLE,
  takeTurns,
  type NamedLoad,
  type OpenContender,
  type Rounds,
  type Turn,
  type TurnPlan,
} from "./turns.ts";
import { REPLICA_BUNDLE, type Variant } from "./variant.ts";

export interface RatioOptions extends BenchOptions {
  /** A checkout of the earlier release. */
  readonly baseline?: string;
  /** The Node program on which that release was shipped. */
  readonly baselineNode?: string;
}

interface Plan extends TurnPlan {
  readonly months: number;
  readonly largeN: number;
  readonly checks: number;
}

/** An import takes about this long before its first payment. */
const IMPORT_SECONDS = 11;
const RELEASE = "the earlier release";
const WITHOUT_ADDON = "with the parameters";
const WITH_ADDON = "with the addon";
const LEDGER = "the ledger";
const LARGE = "16 replicas, one at a time";
const COMET = "tuned CometBFT";
const PEERS: Readonly<Record<string, Peer>> = { etcd: ETCD, [COMET]: cometBft("tuned") };

interface Goal {
  readonly load: string;
  readonly of: keyof Turn;
  readonly baseline: string;
  readonly limit: number;
}

/** A rate must reach its limit, and every other figure must stay below it. */
const GOALS: readonly Goal[] = [
  { load: BUNDLED.name, of: "rate", baseline: "etcd", limit: 1.5 },
  { load: ALONE.name, of: "cpuUs", baseline: "etcd", limit: 2 },
  { load: ALONE.name, of: "rate", baseline: COMET, limit: 1.3 },
  { load: SINGLE.name, of: "p50", baseline: "etcd", limit: 4 },
  { load: LEDGER, of: "cpuUs", baseline: RELEASE, limit: 0.6 },
  { load: LARGE, of: "cpuUs", baseline: RELEASE, limit: 0.5 },
];

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { warmUpMs: 50, measureMs: 300, repeats: 1, months: 1, largeN: 4, checks: 100 };
  if (quick) return { warmUpMs: 3_000, measureMs: 1_500, repeats: 3, months: 1, largeN: 16, checks: 2_000 };
  return { warmUpMs: 8_000, measureMs: 2_000, repeats: 5, months: 4, largeN: 16, checks: 20_000 };
}

/** Estimates the duration with five variants and both peers. */
export function ratiosSeconds(options: Pick<BenchOptions, "quick" | "tiny">): number {
  const { warmUpMs, measureMs, repeats, months } = planOf(options);
  return (50 * warmUpMs + 24 * repeats * measureMs) / 1_000 + 5 * (repeats + 1) * (IMPORT_SECONDS + months) + 100;
}

/** `parameters` are the opt-in parameters that suit the load. */
function variantsOf(
  { baseline: checkout, baselineNode: node }: RatioOptions,
  parameters: Variant["parameters"] = {},
): Map<string, Variant> {
  const off = { NARSES_ADDON: "off" };
  const variants = new Map<string, Variant>();
  if (checkout !== undefined) variants.set(RELEASE, { checkout, node });
  if (checkout !== undefined && node !== undefined) variants.set(`on Node ${process.versions.node}`, { checkout });
  variants.set("this checkout", { env: off });
  variants.set(WITHOUT_ADDON, { env: off, parameters });
  if (backends()[0]?.name.includes("dalek") === true) variants.set(WITH_ADDON, { parameters });
  return variants;
}

const spread = (ratios: readonly number[]): string =>
  ratios.length === 0
    ? "–"
    : `${figure(median(ratios))} (${figure(Math.min(...ratios))} to ${figure(Math.max(...ratios))})`;

function tableOf(load: string, rounds: Rounds): Table {
  const names = [...rounds.turns.keys()];
  const failures = [...rounds.failures].map(([name, failure]) => ` ${name} failed: ${failure}`);
  return {
    title: load,
    columns: [
      "system",
      "op/s",
      "p50 ms",
      "CPU µs",
      "CPU, relative to the line above",
      "busiest main thread, µs",
      "RSS MB",
    ],
    rows: names.map((name, i) => {
      const of = (what: keyof Turn): number => rounds.median(name, what);
      const step = name in PEERS ? [] : rounds.ratios(name, names[i - 1] ?? "", "cpuUs");
      return [name, of("rate"), of("p50"), of("cpuUs"), spread(step), of("mainThreadUs"), of("rssMb")];
    }),
    note: `Each figure is the median of the rounds, and a ratio also has its range.${failures.join("")}`,
  };
}

function targetsOf({ load, of, baseline, limit }: Goal, rounds: Rounds | undefined): readonly Target[] {
  return [WITHOUT_ADDON, WITH_ADDON].map((variant) => {
    const ratios = rounds?.ratios(variant, baseline, of) ?? [];
    const isMet = of === "rate" ? median(ratios) >= limit : median(ratios) <= limit;
    return {
      name: `${load}, ${of === "cpuUs" ? "CPU" : of}, ${variant === WITH_ADDON ? "with" : "without"} the addon`,
      target: `${of === "rate" ? "at least" : "at most"} ${limit} times ${baseline}`,
      measured: ratios.length === 0 ? "not measured" : spread(ratios),
      met: ratios.length === 0 ? undefined : isMet,
    };
  });
}

function systemsOf(options: RatioOptions, plan: Plan): Map<string, Map<string, OpenContender>> {
  const { program } = options;
  const each = (
    variants: Map<string, Variant>,
    open: (variant: Variant) => OpenContender,
  ): Map<string, OpenContender> => new Map([...variants].map(([name, variant]) => [name, open(variant)]));
  const small = variantsOf(options, { checkpointRoots: true });
  const systems = new Map<string, Map<string, OpenContender>>();
  for (const load of [BUNDLED, ALONE, SINGLE]) {
    const contenders = each(small, (variant) => narsesContender(program, load, plan, variant));
    for (const [name, peer] of Object.entries(PEERS)) {
      const isNeeded = GOALS.some((goal) => goal.load === load.name && goal.baseline === name);
      if (isNeeded && "version" in versionOf(peer)) contenders.set(name, peerContender(program, load, plan, peer));
    }
    systems.set(load.name, contenders);
  }
  const orders = options.orders === undefined ? madeUpOrders() : readOrders(options.orders);
  systems.set(
    LEDGER,
    each(small, (variant) => ledgerContender(orders, plan.months, variant)),
  );
  const large: NamedLoad = { ...SINGLE, shape: { ...SINGLE.shape, n: plan.largeN, inFlight: 1 } };
  const linear = variantsOf(options, { checkpointRoots: true, linear: true });
  systems.set(
    LARGE,
    each(linear, (variant) => narsesContender(program, large, plan, variant)),
  );
  return systems;
}

export async function ratios(options: RatioOptions): Promise<Measured> {
  const { baseline, progress } = options;
  if (baseline !== undefined && !existsSync(join(baseline, REPLICA_BUNDLE)))
    throw new NarsesError(
      "CONFIG_INVALID",
      `${baseline} has no ${REPLICA_BUNDLE}; run \`pnpm bench latency --tiny\` there`,
    );
  const plan = planOf(options);
  const measured = new Map<string, Rounds>();
  const metrics: Record<string, Metric> = {};
  for (const [load, systems] of systemsOf(options, plan)) {
    progress(load);
    const rounds = await takeTurns(systems, plan.repeats, progress);
    measured.set(load, rounds);
    for (const row of tableOf(load, rounds).rows)
      progress(`  ${row.map((cell) => (typeof cell === "number" ? figure(cell) : cell)).join(" | ")}`);
    for (const name of rounds.turns.keys())
      metrics[`${load}, ${name}, CPU`] = {
        value: rounds.median(name, "cpuUs"),
        unit: "µs",
        kind: "cpu",
        better: "lower",
      };
  }
  return {
    summary: [...[...measured].map(([load, rounds]) => tableOf(load, rounds)), signatureChecks(plan.checks)],
    sections: [],
    targets: GOALS.flatMap((goal) => targetsOf(goal, measured.get(goal.load))),
    metrics,
  };
}
