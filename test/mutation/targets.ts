/** Lists the code that gets generated mutants, and the tests that must kill them. A path is a file or its beginning. */
import { existsSync, readdirSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { fileURLToPath } from "node:url";

export interface Target {
  readonly name: string;
  /** The sources in which every refusal gets a mutant. */
  readonly refusals?: readonly string[];
  /** The sources in which every restored field gets a mutant. So does each function named `restore…` in `refusals`. */
  readonly restarts?: readonly string[];
  /** These tests must run the code in their own process, and must not mock modules. */
  readonly tests: readonly string[];
}

const inside = (folder: string, names: string): readonly string[] => names.split(" ").map((name) => folder + name);

const EPOCH_TESTS = [
  "packages/client/test/cluster-file",
  ...inside("packages/execution/test/", "change plan-expiry"),
  ...inside("packages/runtime/test/", "abandonment epoch-links retired-keys"),
];

export const TARGETS: readonly Target[] = [
  {
    name: "pbft",
    refusals: ["packages/pbft/src/"],
    restarts: ["packages/pbft/src/restart/recover.ts"],
    tests: [
      "packages/pbft/test/",
      ...inside("test/", "papers/ protocol/golden protocol/compact protocol/linear reads/fast"),
    ],
  },
  {
    name: "membership",
    refusals: ["packages/membership/src/"],
    tests: ["packages/membership/test/", "packages/cli/test/route", ...EPOCH_TESTS],
  },
  {
    name: "client",
    refusals: inside(
      "packages/client/src/",
      "verify/ epochs/abandon-rule epochs/bounds epochs/check-link epochs/epochs",
    ),
    tests: [
      ...inside(
        "packages/client/test/",
        "abandon-rule block check-link epoch evidence proven-epochs range-receipt receipt verify",
      ),
      ...inside("packages/runtime/test/", "control signed-contents"),
      ...EPOCH_TESTS,
    ],
  },
  {
    name: "answers",
    refusals: inside("packages/client/src/submit/", "tally reply heard-outcomes presumed-primary"),
    tests: inside("packages/client/test/", "attested-answers byzantine-replies parts reply-quorum tally"),
  },
  {
    name: "crypto",
    refusals: inside("packages/crypto/src/", "merkle state-proof state-pages"),
    tests: [...inside("packages/crypto/test/", "merkle state-proof"), "packages/storage/test/proof"],
  },
  {
    name: "execution",
    refusals: ["packages/execution/src/executor/abandoned-in-chain"],
    tests: ["packages/execution/test/abandoned-in-chain", "packages/runtime/test/abandonment"],
  },
  { name: "runtime", refusals: ["packages/runtime/src/intake/verify"], tests: ["packages/runtime/test/verify"] },
  {
    name: "mirror",
    refusals: inside("packages/mirror/src/", "verify/ replay/ fetch/agreed-block"),
    tests: inside("packages/mirror/test/", "chain replay agreed"),
  },
  { name: "host", refusals: ["packages/host/src/backup/verify"], tests: ["packages/host/test/verify"] },
  {
    name: "crash",
    restarts: inside("packages/", "crash/src/recover raft/src/recover paxos/src/multi/recover"),
    tests: inside("packages/", "crash/test/ raft/test/ paxos/test/engine/"),
  },
];

/** The sources only describe the state. The tests search many runs or compile mutants, which takes too long here. */
const LEFT_OUT =
  /\/src\/(?:describe|invariants)\.ts$|(?:\.long|\/mutations|\/boundary|\/worlds?|rules-table)\.test\.ts$/;

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

export function filesOf(beginnings: readonly string[] | undefined, ending: string): readonly string[] {
  return (beginnings ?? []).flatMap((beginning) => {
    const folder = posix.dirname(`${beginning}.`);
    const names = existsSync(join(ROOT, folder))
      ? readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" }).sort()
      : [];
    return names
      .map((name) => `${folder}/${name.replaceAll(sep, "/")}`)
      .filter((path) => path.startsWith(beginning) && path.endsWith(ending) && !LEFT_OUT.test(path));
  });
}
