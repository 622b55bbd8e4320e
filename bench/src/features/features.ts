/** Runs the scenes of `bench features`, each at two sizes. The releases take turns, so a busy machine slows them alike. */
import { median } from "@narses/lab";
import type { Feature, Scene } from "./feature.ts";
import { clients, commands, distance, state, tables } from "./scenes/application.ts";
import { development } from "./scenes/development.ts";
import { ledger } from "./scenes/ledger.ts";
import { services } from "./scenes/services.ts";
import { Stage, type Usage } from "./stage.ts";

export const SCENES: readonly Scene[] = [commands, clients, distance, tables, state, ledger, services, development];

/** A feature is faulty if ten times the input costs more than this many times as much. */
export const GROWTH_MAX = 15;
/** Linux counts CPU time in steps of 10 ms, so a smaller figure would make a ratio mere noise. */
const DIVISOR_MS_MIN = 20;

export interface FeatureOptions {
  /** The folder of the package to measure, and that of the release to compare it with. */
  readonly release: string;
  readonly baseline?: string | undefined;
  readonly seed: number;
  /** Multiplies every size. */
  readonly scale: number;
  /** The names of the scenes and features to measure. */
  readonly only?: readonly string[] | undefined;
  readonly progress: (text: string) => void;
}

export interface FeatureRow {
  readonly scene: string;
  readonly feature: string;
  readonly via: Feature["via"];
  /** The large size. */
  readonly size: number;
  readonly small: Usage;
  readonly large: Usage;
  readonly growth: number;
  readonly floor: Usage & { readonly name: string; readonly ratio: number };
  /** The other release at the large size. It is absent if that release fails at this feature. */
  readonly baseline?: Usage | undefined;
}

/** Returns the selected features, their floors, and those that they may need. */
function featuresOf({ name, features }: Scene, only: FeatureOptions["only"]): readonly Feature[] {
  const wanted = features.filter((each) => only === undefined || only.includes(name) || only.includes(each.name));
  const last = features.findLastIndex((each) => wanted.includes(each));
  const needed = features.filter((each, i) => wanted.includes(each) || (each.isNeeded === true && i < last));
  const withFloor = (each?: Feature): readonly Feature[] =>
    each === undefined ? [] : [each, ...withFloor(features.find((other) => other.name === each.floor))];
  return features.filter((each) => needed.flatMap(withFloor).includes(each));
}

const medianOf = (runs: readonly Usage[]): Usage => ({
  cpuMs: median(runs.map(({ cpuMs }) => cpuMs)),
  commandCpuMs: median(runs.map(({ commandCpuMs }) => commandCpuMs)),
  wallMs: median(runs.map(({ wallMs }) => wallMs)),
  mb: median(runs.map(({ mb }) => mb)),
});

/** Returns the usage of each feature by its name, for the release and for the baseline. */
async function play(
  scene: Scene,
  size: number,
  options: FeatureOptions,
): Promise<readonly [ReadonlyMap<string, Usage>, ReadonlyMap<string, Usage>]> {
  const { release, baseline, seed, only, progress } = options;
  await using stage = new Stage(release, seed);
  await using other = baseline === undefined ? undefined : new Stage(baseline, seed);
  progress(`${scene.name}: setting up ${size} ${scene.input}`);
  await scene.setUp(stage, size);
  if (other !== undefined) await scene.setUp(other, size);
  const [own, others] = [new Map<string, Usage>(), new Map<string, Usage>()];
  for (const { name, via, runs = 1, prepare, run } of featuresOf(scene, only)) {
    const measure = async (where: Stage): Promise<Usage> => {
      await prepare?.(where, size);
      return where.measure(() => run(where, size));
    };
    const [ownRuns, otherRuns]: [Usage[], Usage[]] = [[], []];
    for (let i = 0; i < runs; i++) {
      ownRuns.push(await measure(stage));
      if (other === undefined || via === "floor") continue;
      await measure(other).then(
        (usage) => otherRuns.push(usage),
        (error: unknown) => progress(`the baseline fails at ${name}: ${String(error)}`),
      );
    }
    own.set(name, medianOf(ownRuns));
    if (otherRuns.length === runs) others.set(name, medianOf(otherRuns));
    progress(`  ${name}: ${own.get(name)?.cpuMs} ms of CPU`);
  }
  return [own, others];
}

async function rowsOf(scene: Scene, options: FeatureOptions): Promise<readonly FeatureRow[]> {
  const features = featuresOf(scene, options.only).filter(({ via }) => via !== "floor");
  if (features.length === 0) return [];
  const smallSize = Math.ceil((scene.size * options.scale) / 10);
  const size = 10 * smallSize;
  const [smalls] = await play(scene, smallSize, { ...options, baseline: undefined });
  const [larges, baselines] = await play(scene, size, options);
  return features.map(({ name, via, floor: floorName = "", waits }) => {
    const [small, large, floor] = [smalls.get(name), larges.get(name), larges.get(floorName)];
    if (small === undefined || large === undefined || floor === undefined) throw new TypeError(`${name} has no floor`);
    const cost = waits ? "wallMs" : "cpuMs";
    const over = (usage: Usage): number => large[cost] / Math.max(DIVISOR_MS_MIN, usage[cost]);
    const compared = { growth: over(small), floor: { name: floorName, ...floor, ratio: over(floor) } };
    return { scene: scene.name, feature: name, via, size, small, large, ...compared, baseline: baselines.get(name) };
  });
}

/** Yields the rows of each selected scene as soon as it has run. */
export async function* measureFeatures(options: FeatureOptions): AsyncGenerator<FeatureRow> {
  for (const scene of SCENES) yield* await rowsOf(scene, options);
}
