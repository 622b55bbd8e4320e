/** Says how the examples of each release are checked. A block that no list names is compiled, and run on a counter. */
import {
  auction,
  embeddedReplica,
  fourCounters,
  ownCommands,
  parcels,
  replacement,
  simulation,
  type Run,
} from "./runs.ts";

type ByFile<T> = Readonly<Record<string, T>>;

export interface Plan {
  /** The blocks that were no valid code under their own release. */
  readonly leftOut: readonly string[];
  /** The code that goes before a fragment, or into a file that a page assumes. */
  readonly context: ByFile<string>;
  /** The fragments that cannot run, because they need values or events that their page does not show. */
  readonly notRun: readonly string[];
  /** The examples that need a process of their own. */
  readonly programs: ByFile<Run>;
  /** What a block prints when it runs on the counter. */
  readonly prints: ByFile<RegExp>;
  /** An expression that must be true at the end of a block that prints nothing. */
  readonly holds: ByFile<string>;
  /** The counter's total after all blocks. */
  readonly total: number;
  /** The number of tests in the examples that use `node:test`. */
  readonly tests: number;
}

export const PLANS: Readonly<Record<string, Plan>> = {
  "0.7": {
    leftOut: ["operate/parties.md/9.js"],
    context: {
      "README.md/app.ts": 'export * from "./59.ts";',
      "build/database.md/6.ts": "Object.assign(globalThis, { loadPosition() {}, saveInOneTransaction() {} });",
    },
    notRun: [
      "build/browsers.md/16.ts",
      "build/http-events.md/45.js",
      "build/live.md/13.ts",
      "build/timers-and-events.md/64.ts",
      "build/work.md/42.ts",
      "operate/from-a-program.md/44.js",
    ],
    programs: {
      "README.md/78.ts": fourCounters,
      "build/own-program.md/6.ts": ownCommands,
      "build/own-program.md/83.ts": embeddedReplica(5),
      "examples/admin/replace.ts": replacement,
      "examples/auction/bid.ts": auction,
      "examples/auction/simulation.ts": simulation,
      "examples/parcels/demo.ts": parcels,
    },
    prints: {
      "build/clients.md/68.ts": /^6\n8$/m,
      "build/mirrors.md/92.ts": /^100 \[/m,
      "build/proofs.md/5.ts": / } 15 /,
      "build/proofs.md/46.ts": /blocks lead to the state root \w{64}/,
      "build/proofs.md/182.ts": /^10 \w{64} 1$/m,
      "build/reads.md/5.ts": /^15 15 /m,
      "build/work.md/16.ts": /^[1-9]\d*$/m,
      "operate/tracing.md/18.ts": /narses.slot=\d/,
    },
    holds: { "build/mirrors.md/3.ts": "result === 10", "build/mirrors.md/35.ts": "total === 10" },
    total: 25,
    tests: 6,
  },
};
