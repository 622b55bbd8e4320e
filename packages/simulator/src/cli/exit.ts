/** The exit codes of the command line. Each names a class of outcome. */
export const EXIT = {
  ok: 0,
  /** An exception or a broken invariant in a correct replica. */
  crash: 1,
  safety: 2,
  liveness: 3,
  /** Nothing failed, but the run did not test what it should. A rule or fault never happened. */
  coverage: 4,
  usage: 64,
  /** An internal error of the simulator. */
  tool: 70,
  /** A campaign received SIGINT or SIGTERM. The finished work is saved. */
  interrupted: 130,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];
