/** Runs the reference verifier as a command, on every test vector and on hostile files. */
import { mkdirSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import type { Ended } from "../support/processes.ts";
import { HAS_PYTHON, runPython, VERIFIER, type ReferenceVerdict } from "./reference-verifier.ts";
import type { Input } from "./vector.ts";
import { readVectors } from "./vectors-file.ts";

const vectors = readVectors();

/** Writes the input into files, and returns the arguments that name them. */
function argumentsFor(input: Input, directory: string): readonly string[] {
  const saved = (name: string, content: string | Uint8Array): string => {
    writeFileSync(join(directory, name), content);
    return join(directory, name);
  };
  if (input.form === "signature")
    return ["signature", saved("key", input.publicKey), saved("text", input.message), saved("sig", input.signature)];
  if (input.form === "value") return ["value", saved("proof", input.bytes)];
  const cluster = `--cluster=${saved("cluster.json", input.cluster)}`;
  switch (input.form) {
    case "cluster":
      for (const [index, text] of (input.linkFiles ?? []).entries()) saved(`cluster.json.links.${index + 1}`, text);
      return ["cluster", cluster];
    case "receipt":
    case "state":
      return [input.form, cluster, "--binary", saved("proof", input.bytes)];
    case "receipt-file":
    case "state-file":
    case "range":
      return [input.form.replace("-file", ""), cluster, saved("proof", input.bytes)];
    case "chain": {
      const parent = input.parent === undefined ? [] : [`--parent=${input.parent}`];
      return ["chain", cluster, ...parent, ...input.blocks.map((block, index) => saved(`block-${index}`, block))];
    }
    case "archive": {
      mkdirSync(join(directory, "archive"));
      for (const [name, content] of Object.entries(input.files)) saved(`archive/${name}`, content);
      const receipt = input.receiptFile === undefined ? [] : [`--receipt=${saved("proof", input.receiptFile)}`];
      return ["archive", cluster, ...receipt, join(directory, "archive")];
    }
  }
}

const verify = (input: Input, ...flags: readonly string[]): Promise<Ended> =>
  runPython([VERIFIER, ...argumentsFor(input, temporaryDirectory()), ...flags]);

function inputOf(name: string): Input & { readonly cluster: string; readonly bytes: Uint8Array } {
  return vectors.find((vector) => vector.name === name)?.input as ReturnType<typeof inputOf>;
}

/** libsodium does not say which of three checks has failed. */
const reportedLabel = (label = ""): string => label.replace(/K[123]/, "K1-K3").replace(/^K[456]/, "K4-K6");

describe.runIf(HAS_PYTHON)("the reference verifier", () => {
  for (const vector of vectors) {
    test(`${vector.valid ? "accepts" : "refuses"} [${vector.name}]`, async () => {
      const { status, stdout, stderr } = await verify(vector.input, "--json");
      expect({ status, stderr }).toEqual({ status: vector.valid ? 0 : 1, stderr: "" });
      // The test keeps only the end of a very large output.
      if (vector.valid && vector.proves === undefined) return;
      const { valid, proves, refusedBy } = JSON.parse(stdout) as ReferenceVerdict;
      const label = vector.valid ? undefined : reportedLabel(vector.refusedBy);
      expect({ valid, proves, refusedBy }).toEqual({ valid: vector.valid, proves: vector.proves, refusedBy: label });
    });
  }

  test("prints the operation and its result for a reader", async () => {
    const { stdout } = await verify(inputOf("receipt-file"));
    expect(stdout.split("\n").slice(0, 4)).toEqual([
      "valid",
      "line 1:",
      '  operation    {"type": "add", "amount": 5}',
      '  result       {"status": "ok", "value": {"total": 12}}',
    ]);
    expect(stdout).not.toContain("warning");
  });

  test.each([
    ["receipt-raft", "only that replica's word"],
    ["receipt-of-ended-epoch", "Epoch 1 has ended."],
    ["receipt-file-cut-off", "The last line is cut off"],
    ["import-file", "Nobody has signed the ids"],
    ["range-reversed-with-limit", "more may follow"],
    ["chain-pbft", "No receipt confirms these blocks. Their results and state roots may"],
    ["chain-raft", "Their order, results and state roots may"],
  ])("warns of what [%s] does not prove", async (name, warning) => {
    expect((await verify(inputOf(name))).stdout).toContain(warning);
  });

  test("sends the holder of an old receipt to the old cluster's file only after a restore", async () => {
    const input = inputOf("receipt-file");
    const against = (genesis: object): Promise<Ended> =>
      verify({ ...input, cluster: JSON.stringify({ ...JSON.parse(input.cluster), genesis }) } as Input);
    expect((await against({ "narses/restored": {} })).stderr).toContain("the old cluster's last file");
    expect((await against({ other: {} })).stderr).toMatch(/^refused by (?!.*old cluster)/);
  });

  test("does not call an archive unconfirmed if a receipt confirms its last block", async () => {
    const { stdout } = await verify(inputOf("archive-confirmed-by-receipt"));
    expect(stdout.match(/^warning.*/gm)).toEqual(["warning: Later blocks may have been withheld."]);
  });

  test("prints no control character from a value, an id, a file's name or an argument", async () => {
    const hostile = "\u001b[2J\u009b\u202e\u007f\r";
    const text = Buffer.from(hostile);
    const genuine = inputOf("receipt-file");
    const document = { ...(JSON.parse(Buffer.from(genuine.bytes).toString()) as object), payments: { [hostile]: 0 } };
    const endings = [
      await verify({ form: "value", bytes: Buffer.concat([Uint8Array.of(0xa0 + text.length), text]) }),
      await verify({ ...genuine, form: "receipt-file", bytes: Buffer.from(JSON.stringify(document)) }),
      await runPython([VERIFIER, "value", join(temporaryDirectory(), hostile)]),
      await runPython([VERIFIER, "value", "file", hostile]),
    ];
    expect(endings.map(({ status }) => status)).toEqual([0, 0, 2, 2]);
    for (const { stdout, stderr } of endings) {
      expect(stdout + stderr).toContain("[2J");
      expect(stdout + stderr).toMatch(/^[ -~\n]*$/);
    }
  });

  const { cluster, bytes } = inputOf("receipt-pbft");
  const deep = "[".repeat(1_000_000);
  test.each<[string, string, Input]>([
    ["a truncated receipt", "G1", { form: "receipt", cluster, bytes: bytes.subarray(0, 200) }],
    ["a deep value", "M10", { form: "value", bytes: Buffer.alloc(1_000_000, 0x91) }],
    ["a deep receipt file", "J2", { form: "receipt-file", cluster, bytes: Buffer.from(deep) }],
    ["a deep state file", "J2", { form: "state-file", cluster, bytes: Buffer.from(deep) }],
    ["a deep cluster file", "C1", { form: "cluster", cluster: deep }],
    ["a deep link file", "L5", { form: "cluster", cluster, linkFiles: [deep] }],
    ["a number of a million digits", "J3", { form: "receipt-file", cluster, bytes: Buffer.alloc(1_000_000, "9") }],
  ])("refuses %s in one line that names %s", async (_, label, input) => {
    const stderr = expect.stringMatching(new RegExp(`^refused by ${label}: .+\\n$`));
    expect(await verify(input)).toEqual({ status: 1, stdout: "", stderr });
  });

  test.each([
    ["receipt-file", "proof", "F1"],
    ["receipt-pbft", "proof", "F1"],
    ["receipt-pbft", "cluster.json", "F1"],
    ["state-file", "proof", "F10"],
    ["value-of-each-type", "proof", "M1"],
    ["archive-with-later-epochs", "archive/000000000000000.blocks", "A2"],
  ])("refuses [%s] if its %s has a terabyte, by %s", async (name, file, label) => {
    const directory = temporaryDirectory();
    const args = argumentsFor(inputOf(name), directory);
    // The file is sparse, so it takes no room.
    truncateSync(join(directory, file), 2 ** 40);
    const stderr = expect.stringContaining(`refused by ${label}: `);
    expect(await runPython([VERIFIER, ...args])).toMatchObject({ status: 1, stderr });
  });

  test("explains its forms and exit codes", async () => {
    const stdout = expect.stringMatching(/archive[^]*examples:[^]*exit codes:/);
    expect(await runPython([VERIFIER, "--help"])).toMatchObject({ status: 0, stdout });
  });
});
