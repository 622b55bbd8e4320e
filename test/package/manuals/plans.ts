/** Says how the examples of each release are checked. A block that no list names is compiled, and run on a counter. */
import { CLIENT, CRYPTO, importing, NETWORK, RECEIPT, STORAGE } from "./context.ts";
import {
  auction,
  embeddedReplica,
  failingSimulation,
  fourCounters,
  ownCommands,
  parcels,
  replacement,
  simulation,
  subscriber,
  type Run,
} from "./runs.ts";

type ByFile<T> = Readonly<Record<string, T>>;

export interface Plan {
  /** The blocks that did not compile under their own release, each with the reason. */
  readonly leftOut?: ByFile<string>;
  /** The code that goes before a fragment, or into a file that a page assumes. */
  readonly context: ByFile<string>;
  /** The fragments that cannot run, because they need values or events that their page does not show. */
  readonly notRun: readonly string[];
  /** The examples that need a process of their own. */
  readonly programs: ByFile<Run>;
  /** What a block prints when it runs on the counter. */
  readonly prints: ByFile<RegExp>;
  /** An expression that must be true at the end of a block that prints nothing. */
  readonly holds?: ByFile<string>;
  /** The counter's total after all blocks. */
  readonly total: number;
  /** The number of tests in the examples that use `node:test`. */
  readonly tests: number;
}

const ELLIPSIS = "It has an ellipsis in place of code.";
const RETURN = "It has a return statement outside a function.";
const NETWORK_KEY = "It reads `networkKey` without checking the kind of the key, and only a replica's key has one.";
const SKETCH = "It sketches internal calls, and declares neither its functions nor its values.";

const sameAs = (file: string): string => `export * from "./${file}";`;
const GUARD = importing("defineStateMachine, guardDeterminism", "@narses/replica");
const ANY_QUESTION_COUNTER = `${importing("defineStateMachine", "@narses/replica")}
export const app = defineStateMachine<{ add: number }, number>({
  apply({ add }, { store }) {
    store.put("total", Number(store.get("total") ?? 0) + add);
    return Number(store.get("total"));
  },
  query: (_question, { store }) => store.get("total") ?? 0,
});`;
const SIMULATIONS = {
  "simulator/examples/counter.ts": simulation,
  "simulator/examples/not-deterministic.ts": failingSimulation,
};
const LATER_SIMULATIONS = { ...SIMULATIONS, "simulator/examples/leases.ts": simulation };

export const PLANS: Readonly<Record<string, Plan>> = {
  "0.1": {
    leftOut: { "crypto/README.md/9.ts": NETWORK_KEY, "pbft/README.md/9.ts": ELLIPSIS, "wire/README.md/13.ts": RETURN },
    context: {
      "new/app.ts": ANY_QUESTION_COUNTER,
      "client/README.md/14.ts": CLIENT,
      "network/README.md/12.ts": NETWORK,
      "replica/README.md/61.ts": GUARD,
      "storage/README.md/9.ts": STORAGE,
    },
    notRun: ["network/README.md/12.ts", "storage/README.md/9.ts"],
    programs: {
      ...SIMULATIONS,
      "README.md/42.ts": embeddedReplica(5),
      "replica/README.md/18.ts": embeddedReplica(3, { add: 3 }),
    },
    prints: {},
    holds: { "client/README.md/14.ts": "value === 5", "simulator/README.md/29.ts": 'result.outcome === "ok"' },
    total: 8,
    tests: 0,
  },
  "0.2": {
    leftOut: {
      "crypto/README.md/9.ts": NETWORK_KEY,
      "pbft/README.md/9.ts": ELLIPSIS,
      "wire/README.md/13.ts": RETURN,
      "paxos/README.md/14.ts": SKETCH,
    },
    context: {
      "client/README.md/app.ts": ANY_QUESTION_COUNTER,
      "client/README.md/75.ts": "type Change = { key: string };",
      "network/README.md/12.ts": NETWORK,
      "replica/README.md/109.ts": GUARD,
      "simulator/README.md/my-app.ts": sameAs("34.ts"),
      "storage/README.md/9.ts": STORAGE,
    },
    notRun: ["client/README.md/75.ts", "network/README.md/12.ts", "storage/README.md/9.ts"],
    programs: {
      ...LATER_SIMULATIONS,
      "README.md/22.js": fourCounters,
      "replica/README.md/25.ts": embeddedReplica(null),
    },
    prints: {},
    holds: { "client/README.md/14.ts": "value === 5", "simulator/README.md/51.ts": 'result.outcome === "ok"' },
    total: 8,
    tests: 3,
  },
  "0.3": {
    leftOut: {
      "internals/engines.md/6.ts": SKETCH,
      "internals/multi-paxos.md/19.ts": SKETCH,
      "internals/storage.md/31.ts": SKETCH,
      "internals/wire-format.md/12.ts": RETURN,
    },
    context: {
      "build/clients.md/34.ts": importing("connect"),
      "build/determinism.md/57.ts": `${GUARD} ${importing("app as counter", "./app.ts")} const createApp = () => counter;`,
      "build/errors.md/76.ts": importing("AppRejection, defineStateMachine"),
      "build/mirrors.md/51.ts": importing("follow"),
      "build/proofs.md/38.ts": RECEIPT,
      "build/proofs.md/49.ts": importing("verifyStateReceipt"),
      "build/state-machines.md/104.ts": `${importing("allEntries")} const { store } = context;`,
      "build/test-bench.md/38.ts": importing("logApp as app"),
      "build/testing.md/app.ts": sameAs("9.ts"),
      "build/types.md/app.ts": sameAs("6.ts"),
      "contributing/add-an-engine.md/9.ts":
        'import type { Effect, EngineStatus, Input, Protocol, Rejection } from "@narses/core";',
      "internals/cryptography.md/7.ts": CRYPTO,
      "internals/network.md/9.ts": NETWORK,
      "internals/storage.md/12.ts": STORAGE,
    },
    notRun: [
      "build/state-machines.md/104.ts",
      "build/subscriptions.md/6.ts",
      "build/subscriptions.md/32.ts",
      "internals/network.md/9.ts",
      "internals/storage.md/12.ts",
    ],
    programs: {
      ...LATER_SIMULATIONS,
      "README.md/22.js": fourCounters,
      "applications/key-value-store.md/85.js": subscriber("applications/key-value-store.md/11.ts", (put) => ({
        put,
        value: 1,
      })),
      "build/own-program.md/7.ts": ownCommands,
      "build/own-program.md/90.ts": embeddedReplica(5),
      "build/types.md/46.ts": subscriber("build/types.md/6.ts", (id) => ({ type: "open", id })),
      "examples/auction/bid.ts": auction,
    },
    prints: {
      "build/clients.md/50.ts": /^6\n8$/m,
      "build/mirrors.md/51.ts": /^100 \[\]/m,
      "build/mirrors.md/71.ts": /^100 \[/m,
      "build/proofs.md/6.ts": /add: 5 } 9 /,
      "build/proofs.md/63.ts": /blocks lead to the state root \w{64}/,
      "build/proofs.md/106.ts": /^10 \w{64} 1$/m,
      "build/reads.md/6.ts": /^9 9 /m,
      "operate/tracing.md/18.ts": /narses.slot=\d/,
    },
    holds: { "build/mirrors.md/3.ts": "result === 4", "build/mirrors.md/35.ts": "total === 4" },
    total: 19,
    tests: 6,
  },
  "0.4": {
    context: {
      "README.md/app.ts": sameAs("45.ts"),
      "build/database.md/6.ts": "Object.assign(globalThis, { loadPosition() {}, saveInOneTransaction() {} });",
    },
    notRun: ["build/http-events.md/44.js", "build/timers-and-events.md/67.ts", "build/work.md/30.ts"],
    programs: {
      ...LATER_SIMULATIONS,
      "README.md/64.ts": fourCounters,
      "build/own-program.md/6.ts": ownCommands,
      "build/own-program.md/85.ts": embeddedReplica(5),
      "examples/admin/replace.ts": replacement,
      "examples/auction/bid.ts": auction,
      "examples/parcels/demo.ts": parcels,
    },
    prints: {
      "build/clients.md/68.ts": /^6\n8$/m,
      "build/mirrors.md/83.ts": /^100 \[/m,
      "build/proofs.md/6.ts": / } 15 /,
      "build/proofs.md/52.ts": /blocks lead to the state root \w{64}/,
      "build/proofs.md/98.ts": /^10 \w{64} 1$/m,
      "build/reads.md/5.ts": /^15 15 /m,
      "internals/multi-paxos.md/11.ts": /\bA\b/,
      "operate/tracing.md/18.ts": /narses.slot=\d/,
    },
    holds: { "build/mirrors.md/3.ts": "result === 10", "build/mirrors.md/35.ts": "total === 10" },
    total: 25,
    tests: 6,
  },
  "0.5": {
    context: {
      "README.md/app.ts": sameAs("58.ts"),
      "build/database.md/6.ts": "Object.assign(globalThis, { loadPosition() {}, saveInOneTransaction() {} });",
    },
    notRun: [
      "build/browsers.md/15.ts",
      "build/http-events.md/43.js",
      "build/timers-and-events.md/66.ts",
      "build/work.md/30.ts",
    ],
    programs: {
      ...LATER_SIMULATIONS,
      "README.md/77.ts": fourCounters,
      "build/own-program.md/6.ts": ownCommands,
      "build/own-program.md/84.ts": embeddedReplica(5),
      "examples/admin/replace.ts": replacement,
      "examples/auction/bid.ts": auction,
      "examples/parcels/demo.ts": parcels,
    },
    prints: {
      "build/clients.md/68.ts": /^6\n8$/m,
      "build/mirrors.md/87.ts": /^100 \[/m,
      "build/proofs.md/5.ts": / } 15 /,
      "build/proofs.md/45.ts": /blocks lead to the state root \w{64}/,
      "build/proofs.md/90.ts": /^10 \w{64} 1$/m,
      "build/reads.md/5.ts": /^15 15 /m,
      "paxos/README.md/18.ts": /\bA\b/,
      "operate/tracing.md/18.ts": /narses.slot=\d/,
    },
    holds: { "build/mirrors.md/3.ts": "result === 10", "build/mirrors.md/35.ts": "total === 10" },
    total: 25,
    tests: 6,
  },
  "0.6": {
    context: {
      "README.md/app.ts": sameAs("58.ts"),
      "build/database.md/6.ts": "Object.assign(globalThis, { loadPosition() {}, saveInOneTransaction() {} });",
    },
    notRun: [
      "build/browsers.md/15.ts",
      "build/http-events.md/43.js",
      "build/live.md/10.ts",
      "build/timers-and-events.md/65.ts",
      "build/work.md/30.ts",
    ],
    programs: {
      ...LATER_SIMULATIONS,
      "README.md/77.ts": fourCounters,
      "build/own-program.md/6.ts": ownCommands,
      "build/own-program.md/83.ts": embeddedReplica(5),
      "examples/admin/replace.ts": replacement,
      "examples/auction/bid.ts": auction,
      "examples/parcels/demo.ts": parcels,
    },
    prints: {
      "build/clients.md/68.ts": /^6\n8$/m,
      "build/mirrors.md/87.ts": /^100 \[/m,
      "build/proofs.md/5.ts": / } 15 /,
      "build/proofs.md/45.ts": /blocks lead to the state root \w{64}/,
      "build/proofs.md/90.ts": /^10 \w{64} 1$/m,
      "build/reads.md/5.ts": /^15 15 /m,
      "paxos/README.md/18.ts": /\bA\b/,
      "operate/tracing.md/18.ts": /narses.slot=\d/,
    },
    holds: { "build/mirrors.md/3.ts": "result === 10", "build/mirrors.md/35.ts": "total === 10" },
    total: 25,
    tests: 6,
  },
};
