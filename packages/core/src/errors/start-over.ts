/** The advice for stores that no repair can open. No replica can know that its peers still have the same data. */
export const START_OVER: string =
  "move state and blocks (not votes) out of the data directory, and start once with --rejoin, which fetches them from " +
  "the other replicas. Keep the moved files until then, because they may be the only copy. Without other replicas, " +
  "leave the directory as it is and restore a snapshot elsewhere";
