/** What `narses new` writes: the smallest project that is typed, tested and runs. */
import { PRIVATE_FILES } from "@narses/core";

export const APP = `/**
 * The application. Every replica applies the same operations in the same order, so the handlers must be deterministic:
 * what they do may depend only on their arguments.
 */
import { declareTypes, defineApplication } from "narses";
import { z } from "zod";

export const app = defineApplication({
  version: 1, // Increase this with any change after a cluster has run this version. Keep the old files in rules/.
  types: declareTypes<{ refusal: "TOO_LITTLE" }>(),
  operation: z.discriminatedUnion("type", [z.strictObject({ type: z.literal("add"), amount: z.int() })]),
  handlers: {
    add({ amount }, { store, refusal }) {
      const total = Number(store.get("total") ?? 0) + amount;
      if (total < 0) throw refusal("TOO_LITTLE", \`cannot subtract \${-amount}: the total is too small\`);
      store.put("total", total);
      return total;
    },
  },
  question: z.discriminatedUnion("type", [z.strictObject({ type: z.literal("total") })]),
  questions: {
    total: (_question, { store }) => Number(store.get("total") ?? 0),
  },
});

/** Generates the operations for the simulator and for \`narses bench\`. */
export const operation = (random: { int(min: number, max: number): number }) =>
  ({ type: "add", amount: random.int(-5, 10) }) as const;
`;

export const TEST = `import assert from "node:assert/strict";
import { test } from "node:test";
import { loadRules } from "narses";
import { assertSimulation, createTestBench } from "narses/testing";
import { app, operation } from "./app.ts";

// The tests run the built file, as a replica does. They can load it again, and so find what its variables remember.
const rules = await loadRules<typeof app>(\`rules/v\${app.version ?? 1}.cjs\`);

// The bench runs the real executor, without a cluster.
test("the total never falls below zero", async () => {
  const bench = await createTestBench(rules);
  assert.equal(bench.apply({ type: "add", amount: 5 }), 5);
  assert.throws(() => bench.apply({ type: "add", amount: -6 }), { code: "TOO_LITTLE" });
  assert.equal(bench.query({ type: "total" }), 5);
});

// The simulator runs four replicas with crashes, network faults and one Byzantine replica. A seed repeats its run.
test("the replicas agree under faults", async () => {
  await assertSimulation(rules, {
    seeds: 3,
    operation,
    invariant: (store) => Number(store.get("total") ?? 0) >= 0,
  });
});
`;

export const TSCONFIG = `{
  "compilerOptions": {
    "strict": true,
    "target": "esnext",
    "lib": ["esnext"],
    "module": "nodenext",
    "types": ["node"],
    "allowImportingTsExtensions": true,
    "erasableSyntaxOnly": true,
    "verbatimModuleSyntax": true,
    "noEmit": true,
    "skipLibCheck": true
  },
  "include": ["*.ts"]
}
`;

export const GITIGNORE: string = `node_modules/
.pnp.*
.yarn/install-state.gz
.yarn/unplugged/
.narses/

${PRIVATE_FILES}`;

export const PNPM_SETTINGS = `# These packages ship their binaries, so they need no install scripts.
allowBuilds:
  classic-level: false
  esbuild: false
`;

export function readme(name: string, manager: string): string {
  // Under Yarn, npx may not find the installed package, and would then ask the registry for a name that is not ours.
  const narses = `${manager === "npm" ? "npx" : manager} narses`;
  return `# ${name}

A replicated state machine, which is defined in [app.ts](app.ts).

    ${manager} install
    ${manager} run dev      # runs four local replicas, which restart whenever you save app.ts
    ${manager} test         # checks the types, builds and tests the rules, and simulates faults and a Byzantine replica

At the prompt of \`${manager} run dev\`, \`{"type": "add", "amount": 5}\` submits an operation, and
\`? {"type": "total"}\` asks a question.

\`${narses} build\` bundles each version of the rules into one file in \`rules/\`. Commit those files, and never edit
them. While no cluster has run a version, \`${narses} build --replace\` rebuilds it. After that, increase \`version\`.
To run on real machines, see \`${narses} init --help\`. There,
\`${narses} serve --dir cluster --app rules --mirror\` lets web pages read live, without writing blocks.
`;
}

/** Returns the project's package.json. `narses` is the dependency specifier: a version, a file or a repository. */
export const manifest = (name: string, narses: string, manager: string): string =>
  `${JSON.stringify(
    {
      name,
      version: "0.0.0",
      private: true,
      type: "module",
      engines: { node: ">=26" },
      scripts: {
        dev: "narses dev app.ts",
        build: "narses build",
        test: "tsc && narses build && node --test app.test.ts",
      },
      dependencies: { narses, zod: "^4.7.3" },
      devDependencies: {
        "@types/node": "^26.6.13",
        // TypeScript 7 cannot read the archives in which Yarn keeps packages.
        typescript: manager === "yarn" ? "^6.0.3" : "^7.1.2",
      },
    },
    undefined,
    2,
  )}\n`;
