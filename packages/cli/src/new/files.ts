/** What `narses new` writes: the smallest project that is typed, tested and runs. */

export const APP = `/**
 * The state machine. Every replica applies the same operations in the same order, so \`apply\` must be deterministic:
 * what it does may depend only on its arguments.
 */
import { AppRejection, defineStateMachine } from "narses";

export interface Add {
  readonly add: number;
}

export const app = defineStateMachine<Add, number, "total", number>({
  version: 1, // Increase this if you change the behaviour after a cluster has run this version.
  apply({ add }, { store }) {
    if (!Number.isSafeInteger(add)) throw new AppRejection("NO_INTEGER", "add must be an integer");
    const total = Number(store.get("total") ?? 0) + add;
    if (total < 0) throw new AppRejection("TOO_LITTLE", \`cannot subtract \${-add}: the total is too small\`);
    store.put("total", total);
    return total;
  },
  query: (_question, { store }) => Number(store.get("total") ?? 0),
});

/** Generates the operations for the simulator and for \`narses bench\`. */
export const operation = (random: { int(min: number, max: number): number }): Add => ({ add: random.int(-5, 10) });
`;

export const TEST = `import assert from "node:assert/strict";
import { test } from "node:test";
import { assertSimulation, createTestBench } from "narses/testing";
import { app, operation } from "./app.ts";

// The bench runs the real executor, without a cluster.
test("the total never falls below zero", async () => {
  const bench = await createTestBench(app);
  assert.equal(bench.apply({ add: 5 }), 5);
  assert.throws(() => bench.apply({ add: -6 }), { code: "TOO_LITTLE" });
  assert.equal(bench.query("total"), 5);
});

// The simulator runs four replicas with crashes, network faults and one Byzantine replica. A seed repeats its run.
test("the replicas agree under faults", async () => {
  await assertSimulation(app, {
    seeds: 3,
    operation,
    invariant: (store) => Number(store.get("total") ?? 0) >= 0,
  });
});
`;

export const TSCONFIG = `{
  "compilerOptions": {
    "strict": true,
    "target": "es2022",
    "lib": ["es2023"],
    "module": "nodenext",
    "types": ["node"],
    "allowImportingTsExtensions": true,
    "noEmit": true,
    "skipLibCheck": true
  },
  "include": ["*.ts"]
}
`;

export const GITIGNORE = `node_modules/
.narses/
*.key
`;

export const readme = (name: string): string => `# ${name}

A replicated state machine, which is defined in [app.ts](app.ts).

    npm install
    npm run dev      # runs four local replicas, which restart whenever you save app.ts
    npm test         # checks the types, tests the rules, and simulates crashes, network faults and a Byzantine replica

At the prompt of \`npm run dev\`, \`{"add": 5}\` submits an operation and \`? "total"\` sends a query.
To run on real machines, see \`npx narses init --help\`.
`;

/** Returns the project's package.json. `narses` is the dependency specifier: a version, a file or a repository. */
export const manifest = (name: string, narses: string): string =>
  `${JSON.stringify(
    {
      name,
      version: "0.0.0",
      private: true,
      type: "module",
      scripts: { dev: "narses dev app.ts", test: "tsc && node --import tsx --test app.test.ts" },
      dependencies: { narses },
      devDependencies: { "@types/node": "^20.19.9", tsx: "^4.23.15", typescript: "^6.0.3" },
    },
    undefined,
    2,
  )}\n`;
