/** Names the releases of Narses, and compares them. */

/** The releases, from the oldest to the one that this program belongs to. */
export const RELEASES = ["0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7", "0.8"] as const;
export type Release = (typeof RELEASES)[number];

/** The release that this program belongs to. */
export const RELEASE: Release = RELEASES.at(-1) ?? RELEASES[0];

/** The oldest release whose replicas and clients this program works with. */
export const OLDEST_PEER: Release = "0.7";

function rankOf(release: string): number {
  const [major = 0, minor = 0] = release.split(".").map(Number);
  return major * 10_000 + minor;
}

/** Compares only the first two numbers, so it also takes a version such as "0.8.1". */
export const isAfter = (release: string, other: string): boolean => rankOf(release) > rankOf(other);
