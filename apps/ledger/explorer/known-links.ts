/**
 * The cluster id covers only the founding configuration. A gateway could therefore leave out links, or offer links
 * that retired keys forged, and those keys would count again. So the page remembers the links that it has verified.
 * Of a long chain it stores only the first links, and for each epoch a hash that any later file must match.
 */
import { clusterIdOf, Epochs, type ClusterConfig } from "narses/client";

interface Memory {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** A browser stores about five million characters for a site, which the links of an old cluster exceed. */
const STORED_LINKS_LENGTH_MAX = 1 << 20;

/** Returns the hash of the block after which each later epoch begins. That block fixes the epoch's configuration. */
const startsOf = (epochs: Epochs): readonly string[] =>
  Array.from({ length: epochs.count - 1 }, (_, index) => epochs.of(epochs.file.epoch + index + 1)?.start.root ?? "");

/** Returns the first links, as many as the browser should store. */
function storedText(links: readonly string[]): string {
  let length = 0;
  const end = links.findIndex((link) => {
    length += link.length + 1;
    return length > STORED_LINKS_LENGTH_MAX;
  });
  return links.slice(0, end < 0 ? undefined : end).join(" ");
}

/** Returns the gateway's cluster file with every link that this browser knows, or why the two cannot be merged. */
export function withRememberedLinks(given: ClusterConfig, memory: Memory): ClusterConfig | string {
  const key = `narses.links.${clusterIdOf(given)}`;
  const startsKey = `narses.starts.${clusterIdOf(given)}`;
  const listAt = (name: string): readonly string[] => (memory.getItem(name) ?? "").split(" ").filter(Boolean);
  const conflict = "the gateway's cluster file conflicts with the epochs that this browser has verified";
  let epochs: Epochs;
  try {
    epochs = new Epochs({ ...given, links: listAt(key) });
    for (const link of new Epochs(given).linksAfter(given.epoch)) epochs.adopt(link);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return `${conflict}: ${reason}`;
  }
  const starts = startsOf(epochs);
  const differing = listAt(startsKey).findIndex((start, index) => start !== starts[index]);
  if (differing >= 0) return `${conflict}: it lacks epoch ${given.epoch + differing + 1}, or has another one`;
  const { links } = epochs.file;
  if (links !== undefined) {
    memory.setItem(key, storedText(links));
    memory.setItem(startsKey, starts.join(" "));
  }
  return epochs.file;
}
