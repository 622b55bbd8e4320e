/**
 * Counts the features that really occurred in a run, judging by what correct replicas did and by the configurations
 * that they reached. Each counter rises at most once, so the sum over a campaign is a number of runs.
 */
import { isSwitchedOn, type Digest, type Effect } from "@narses/core";
import type { Coverage } from "../coverage/coverage.ts";
import type { SimBlock } from "../engine/app.ts";
import type { EpochBook, EpochSettings } from "../epochs/book.ts";
import type { Oracle, Watched } from "../oracles/oracle.ts";
import { UPGRADED_EVENT } from "../replica/counter-app.ts";
import { FEATURES, isEverOn, isOn, ONE_SECOND_MS, SWITCH_OF, type Feature, type FeaturePlan } from "./features.ts";

export const MEASURES = ["drawn", "occurred", "combined", "switched on", "switched off"] as const;
export type Measure = (typeof MEASURES)[number];

export const featureId = (feature: Feature, measure: Measure): string => `feature: ${feature}, ${measure}`;

/** The conditions of the features that are in the configuration, but are not switches. */
const SETTINGS: Partial<Record<Feature, (settings: EpochSettings) => boolean>> = {
  rotation: ({ parameters }) => parameters.rotationCheckpoints > 0,
  "one-second precision": ({ parameters }) => parameters.timestampPrecisionMs === ONE_SECOND_MS,
  "restricted reading": ({ reads }) => reads !== undefined,
  upgrade: ({ appVersion = 1 }) => appVersion > 1,
  "old epoch": ({ parameters }) => !isSwitchedOn(parameters, "executionVersion"),
};

/** Returns whether the configuration of an epoch allows the feature. */
function isAllowed(feature: Feature, settings: EpochSettings): boolean {
  const name = SWITCH_OF[feature];
  return name === undefined ? (SETTINGS[feature]?.(settings) ?? true) : isSwitchedOn(settings.parameters, name);
}

export class FeatureWatch implements Oracle {
  readonly name: string = "features";
  private readonly coverage: Coverage;
  private readonly book: EpochBook;
  private readonly hasLeases: boolean;
  private readonly counted = new Set<string>();
  /** The features that have occurred, by epoch. */
  private readonly seen = new Map<number, Set<Feature>>();
  private lastBlock: { readonly seq: number; readonly stateRoot: Digest } | undefined;

  constructor(plan: FeaturePlan, coverage: Coverage, book: EpochBook) {
    this.coverage = coverage;
    this.book = book;
    this.hasLeases = isOn(plan, "leases", 0);
    for (const feature of FEATURES) if (isEverOn(plan, feature)) this.count(feature, "drawn");
  }

  /** Records the effect of a feature. It counts only if the configuration of that epoch allows the feature. */
  occurred(feature: Feature, settings: EpochSettings): void {
    const seen = this.seen.get(settings.number) ?? new Set<Feature>();
    if (seen.has(feature) || !isAllowed(feature, settings)) return;
    this.seen.set(settings.number, seen.add(feature));
    this.count(feature, "occurred");
    if (seen.size > 1) for (const each of seen) this.count(each, "combined");
    const before = this.book.of(settings.number - 1);
    if (before !== undefined && !isAllowed(feature, before)) this.count(feature, "switched on");
  }

  onEffect(replica: Watched, effect: Effect): void {
    const settings = this.book.ofNode(replica.epoch);
    if (effect.type === "view-left" && effect.code === "ROTATION") this.occurred("rotation", settings);
    if (effect.type === "view-left" && this.hasLeases) this.occurred("leases", settings);
    if (effect.type === "send" && effect.message.type === "prepared") this.occurred("linear mode", settings);
  }

  onExecuted(_replica: Watched, { header, results }: SimBlock): void {
    const { lastBlock } = this;
    if (header.seq <= (lastBlock?.seq ?? 0)) return;
    this.lastBlock = header;
    const hasRaisedCounter = results.some((line) => /:\d/.test(line));
    if (!hasRaisedCounter) return;
    const settings = this.book.at(header.seq);
    this.occurred("one-second precision", settings);
    this.occurred("old epoch", settings);
    if (header.stateRoot === lastBlock?.stateRoot) this.occurred("checkpoint roots", settings);
    if (results.some((line) => line.includes(UPGRADED_EVENT))) this.occurred("upgrade", settings);
    for (const feature of this.seen.get(settings.number - 1) ?? [])
      if (!isAllowed(feature, settings)) this.count(feature, "switched off");
  }

  private count(feature: Feature, measure: Measure): void {
    const id = featureId(feature, measure);
    if (!this.counted.has(id)) this.coverage.sometimes(id);
    this.counted.add(id);
  }
}
