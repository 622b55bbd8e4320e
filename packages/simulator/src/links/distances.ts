/** The distances between the sites at which machines stand. */

/** The one-way delays in milliseconds between four sites. "world" is roughly Virginia, Frankfurt, Oregon and Tokyo. */
export const LAYOUTS = {
  remote: [
    [0, 0, 0, 60],
    [0, 0, 0, 60],
    [0, 0, 0, 60],
    [60, 60, 60, 0],
  ],
  europe: [
    [0, 8, 12, 15],
    [8, 0, 14, 13],
    [12, 14, 0, 25],
    [15, 13, 25, 0],
  ],
  world: [
    [0, 45, 35, 75],
    [45, 0, 75, 115],
    [35, 75, 0, 50],
    [75, 115, 50, 0],
  ],
} as const;

/** A layout of sites, or the one-way delay in milliseconds between any two machines. */
export type Distances = keyof typeof LAYOUTS | number;

export const DRAWN_DISTANCES: readonly Distances[] = [2, "remote", "europe", "world"];

/** Returns the one-way delay between two machines. They fill the sites in turn, by their numbers. */
export function delayMsOf(distances: Distances, from: number, to: number): number {
  if (typeof distances === "number") return distances;
  const sites = LAYOUTS[distances];
  return sites[from % sites.length]?.[to % sites.length] ?? 0;
}

export const longestDelayMsOf = (distances: Distances): number =>
  typeof distances === "number" ? distances : Math.max(...LAYOUTS[distances].flat());

export const describeDistances = (distances: Distances): string =>
  typeof distances === "number" ? `delays of ${distances} ms` : `the layout "${distances}"`;
