/** Reports how often each feature occurred in a campaign, and finds those that should have occurred and did not. */
import type { Depth } from "../base/depth.ts";
import type { Counts } from "../coverage/coverage.ts";
import { featuresOf, type FeatureOptions } from "./draw.ts";
import { canSwitchOff, canSwitchOn, type Feature } from "./features.ts";
import { featureId, MEASURES, type Measure } from "./watch.ts";

export interface FeatureCampaign {
  readonly seeds: number;
  readonly depth: Depth;
  readonly options: Omit<FeatureOptions, "seed">;
}

/**
 * The number of seeds from which a count of 0 fails a campaign. Each feature occurs in more than 4% of the runs, and
 * each combination or switch in more than 1%. A count then stays at 0 by chance less than once in 100,000 campaigns.
 */
const SEEDS_MIN: Readonly<Record<Measure, number>> = {
  drawn: 300,
  occurred: 300,
  combined: 2_000,
  "switched on": 2_000,
  "switched off": 2_000,
};

function isPossible(feature: Feature, measure: Measure): boolean {
  if (measure === "switched on") return canSwitchOn(feature);
  return measure !== "switched off" || canSwitchOff(feature);
}

/** Returns the counters that must not be 0 but are. Any option but the engine may make a feature rare or impossible. */
export function missingFeatures(counts: Counts, { seeds, depth, options }: FeatureCampaign): readonly string[] {
  const { drawsFeatures, engine, ...others } = options;
  if (drawsFeatures !== true || Object.values(others).some((choice) => choice !== undefined)) return [];
  return featuresOf(depth, engine).flatMap((feature) =>
    MEASURES.filter((measure) => isPossible(feature, measure) && seeds >= SEEDS_MIN[measure])
      .map((measure) => featureId(feature, measure))
      .filter((id) => (counts[id] ?? 0) === 0),
  );
}

/** Returns the lines of a table with one row for each feature. It is empty if the campaign draws no features. */
export function featureTable(counts: Counts, { depth, options }: FeatureCampaign): readonly string[] {
  if (options.drawsFeatures !== true) return [];
  const row = (name: string, cell: (measure: Measure) => string): string =>
    name.padEnd(22) + MEASURES.map((measure) => cell(measure).padStart(measure.length + 3)).join("");
  const rows = featuresOf(depth, options.engine).map((feature) =>
    row(`  ${feature}`, (measure) =>
      isPossible(feature, measure) ? (counts[featureId(feature, measure)] ?? 0).toLocaleString("en") : "-",
    ),
  );
  return [row("runs with a feature", (measure) => measure), ...rows];
}
