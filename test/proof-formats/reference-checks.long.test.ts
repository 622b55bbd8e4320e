/** Lints the reference verifier, checks its types, and deletes each of its checks in turn. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { HAS_PYTHON, runPython } from "./reference-verifier.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const FOLDERS = [at("../../apps/docs/examples/verify"), at("./python")];

/** Without one of these checks, a later step still refuses the input or ends in an exception. */
const NOT_ISOLATED = [
  "A1 the directory has no segment",
  "A6 the archive starts after its last block",
  "C7 a string has a lone surrogate",
  "F11 the document has no proof in base64",
  "F2 the document is not an object",
  "F5 the payments are not positions of operations",
  "F6 the receipt does not show a payment",
  "G1 a value is cut off",
  "G1 the {self.name} is cut off",
  "L1 the state has no record of the next epoch",
  "R2 the operation index has no result",
  "W2 the cluster has no replica {sender}",
  "X2 the operation index is not in the bundle",
];

describe.runIf(HAS_PYTHON)("the reference verifier", () => {
  test.each([
    ["ruff", "check", "--no-cache", `--config=${at("./python/ruff.toml")}`],
    ["ruff", "format", "--diff", "--no-cache", `--config=${at("./python/ruff.toml")}`],
    ["mypy", "--strict"],
  ])("passes %s %s", async (...command) => {
    const { status, stdout, stderr } = await runPython(["-m", ...command, ...FOLDERS], { cwd: temporaryDirectory() });
    expect(status, stdout + stderr).toBe(0);
  });

  test("has every check of the manual, and fails a vector if any but F1 is deleted", async () => {
    const { status, stdout, stderr } = await runPython([at("./python/deletions.py")]);
    expect(status, stderr).toBe(0);
    const checks = JSON.parse(stdout) as readonly { label: string; reason: string; effect: string }[];
    const withEffect = (wanted: string): readonly string[] =>
      checks.flatMap(({ label, reason, effect }) => (effect === wanted ? [`${label} ${reason}`] : [])).sort();
    // `reference-command.long.test.ts` gives the command a file that fails F1.
    expect(new Set(withEffect("unnoticed"))).toEqual(new Set(["F1 the file has more than 512 MiB"]));
    expect(withEffect("refused otherwise")).toEqual(NOT_ISOLATED);

    // libsodium makes K1 to K6, and Python's parser makes J1. None of these can be deleted on its own.
    const page = readFileSync(at("../../apps/docs/reference/proof-formats.md"), "utf8");
    const labels = [...page.matchAll(/^- \*\*([A-Z]\d+)\*\*/gm)].map(([, label]) => label);
    const expected = [...labels.filter((label) => !/^(?:K\d|J1)$/.test(label ?? "")), "K1-K3", "K4-K6"];
    expect(new Set(checks.map(({ label }) => label))).toEqual(new Set(expected));
  });
});
