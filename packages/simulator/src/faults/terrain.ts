/** Gives a run with faults distances, narrow links and slow machines, so that the faults meet an uneven cluster. */
import type { Random } from "../base/random.ts";
import { delayMsOf, describeDistances, DRAWN_DISTANCES, type Distances } from "../links/distances.ts";
import type { Network } from "../links/network.ts";

/** The links heal with the faults, because the short timeouts of a run assume a local network. Machines stay slow. */
export interface Terrain {
  readonly distances: Distances;
  /** The bandwidth of each link. The messages of a run are small, so only a very narrow link makes them queue. */
  readonly bytesPerSecond: number;
  readonly slowReplicas: readonly number[];
}

interface Speed {
  readonly syncMeanUs: number;
  readonly executionMeanUs: number;
}

/** Distant replicas decide few slots in a short run, so most runs have no terrain. */
const TERRAIN_PROBABILITY = 0.25;
const SLOW_PROBABILITY = 0.3;
/** A plan may draw these times for all machines, so the budget of liveness allows for them. */
const SLOW: Speed = { syncMeanUs: 10_000, executionMeanUs: 20_000 };

export function drawTerrain(random: Random, n: number): Terrain | undefined {
  if (!random.chance(TERRAIN_PROBABILITY)) return undefined;
  return {
    distances: random.pick(DRAWN_DISTANCES),
    bytesPerSecond: random.pick([30_000, 125_000, 1_000_000]),
    slowReplicas: Array.from({ length: n }, (_, id) => id).filter(() => random.chance(SLOW_PROBABILITY)),
  };
}

/** Sets the links between a new node and all earlier ones. */
export function layLinks(network: Network, { distances, bytesPerSecond }: Terrain, node: number): void {
  const lay = (from: number, to: number): void => {
    network.setDistance(from, to, 1_000 * delayMsOf(distances, from, to));
    network.setBandwidth(from, to, bytesPerSecond);
  };
  for (let other = 0; other < node; other++) {
    lay(node, other);
    lay(other, node);
  }
}

export function speedOf(plan: Speed & { readonly terrain?: Terrain }, replica: number): Speed {
  const { terrain, syncMeanUs, executionMeanUs } = plan;
  return terrain?.slowReplicas.includes(replica) === true ? SLOW : { syncMeanUs, executionMeanUs };
}

export const describeTerrain = ({ distances, bytesPerSecond, slowReplicas }: Terrain): string =>
  `terrain: ${describeDistances(distances)}, links of ${bytesPerSecond} bytes a second, ` +
  `slow machines: ${slowReplicas.map((id) => `r${id}`).join(", ") || "none"}`;
