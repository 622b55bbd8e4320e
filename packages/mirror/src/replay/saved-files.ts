/** The files of the folder that `narses block --save` writes, and that a test bench opens. */
export const SAVED_BLOCK_FILES = {
  /** The state before the block, as a snapshot that nobody has signed. */
  state: "state",
  block: "block",
  /** The cluster file, whose parameters and members the execution needs. */
  cluster: "cluster.json",
} as const;
