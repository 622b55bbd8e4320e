/** Lints the reference verifier, checks its types, and deletes each of its checks in turn. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { crc32 } from "node:zlib";
import { describe, expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { OurVerifier } from "./our-verdict.ts";
import { HAS_PYTHON, inputText, runPython, startReferenceVerifier } from "./reference-verifier.ts";
import type { Input } from "./vector.ts";
import { readVectors } from "./vectors-file.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const FOLDERS = [at("../../apps/docs/examples/verify"), at("./python")];

function inputOf<Form extends Input["form"]>(form: Form, name: string): Input & { readonly form: Form } {
  const input = readVectors().find((vector) => vector.name === name)?.input;
  if (input?.form !== form) throw new RangeError(`no vector of the form ${form} is named ${name}`);
  return input as Input & { readonly form: Form };
}

/** The vectors cover these labels, but not these parts of them. */
function furtherRefusals(): readonly (readonly [label: string, Input])[] {
  const { cluster } = inputOf("cluster", "pbft");
  const withField = (field: string): Input => ({ form: "cluster", cluster: cluster.replace(/\}\s*$/, `,${field}}`) });
  const answer = inputOf("receipt-file", "answer");
  const withCode = Buffer.from(answer.bytes).toString().replace("{", '{"code":"REFUSED",');
  const archive = inputOf("archive", "archive-that-starts-late");
  const startingTooLate = Object.entries(archive.files).map(([name, bytes]) => {
    const segment = Buffer.from(bytes);
    segment.writeUIntBE(1_000, 16, 6);
    segment.writeUInt32BE(crc32(segment.subarray(0, 22)), 22);
    return [name, segment] as const;
  });
  return [
    ["G2", { form: "value", bytes: Uint8Array.of(1, 1) }],
    ["C6", withField('"parameters":{"pipelineDepth":129}')],
    ["C7", withField('"genesis":1e999')],
    ["F2", { ...answer, bytes: Buffer.from("[]") }],
    ["F9", { ...answer, bytes: Buffer.from(withCode) }],
    ["A6", { ...archive, files: Object.fromEntries(startingTooLate) }],
  ];
}

/** Without one of these checks, a later step still refuses the input or ends in an exception. */
const NOT_ISOLATED = [
  "A1 the directory has no segment",
  "A6 the archive starts after its last block",
  "C7 a string has a lone surrogate",
  "F11 the document has no proof in base64",
  "F2 the document is not an object",
  "F5 the payments are not positions of operations",
  "F6 a payment is not in the bundle",
  "G1 a value is cut off",
  "G1 the {self.name} is cut off",
  "L1 the state has no record of the next epoch",
  "R2 the operation index has no result",
  "W2 the cluster has no replica {sender}",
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

  test("refuses the further inputs, as our verifiers do", async () => {
    const reference = startReferenceVerifier();
    const ours = new OurVerifier(temporaryDirectory());
    for (const [label, input] of furtherRefusals()) {
      expect(await reference(input)).toMatchObject({ valid: false, refusedBy: label });
      const code = expect.not.stringMatching(/^(?:INTERNAL|INVARIANT)$/);
      expect(await ours.verdictOn(input), label).toMatchObject({ valid: false, code });
    }
  });

  test("has every check of the manual, and fails a vector if any but F1 is deleted", async () => {
    const further = furtherRefusals().map(([, input]) => inputText(input));
    const { status, stdout, stderr } = await runPython([at("./python/deletions.py"), ...further]);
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
