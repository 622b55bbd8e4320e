/** Gives an input to the verifiers of Narses. Files go through `narses verify`, and bytes through the library. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { addVerifyCommands, EXIT, failureOf, readReceiptFile, runProgram, toJson } from "@narses/cli";
import { Epochs, verifyRangeReceipt, bundleVerifier, verifyReceiptBytes, verifyStateReceipt } from "@narses/client";
import { digest, NarsesError, type ClusterConfig } from "@narses/core";
import { backends, type Backend } from "@narses/crypto";
import { loadCluster } from "@narses/host";
import { verifyChain, type ChainReport } from "@narses/mirror";
import { decodePayload } from "@narses/wire";
import type { Input } from "./vector.ts";

/** `proves` has the form that the manual gives for the vectors. `code` is the error code that a command would print. */
export type Verdict =
  | { readonly valid: true; readonly proves: unknown }
  | { readonly valid: false; readonly code: string; readonly message: string };

const valid = (proves: unknown): Verdict => ({ valid: true, proves: JSON.parse(toJson(proves)) });

/** Runs `narses verify` in this process. If it succeeds, `proves` is what it prints. */
export async function runVerify(...args: readonly string[]): Promise<Verdict> {
  let out = "";
  let err = "";
  const product = { name: "narses", operation: "operation", directory: "." };
  const exit = await runProgram(
    ["verify", ...args, "--json"],
    {
      stdout: { write: (text) => (out += text) },
      stderr: { write: (text) => (err += text) },
      env: {},
      signal: new AbortController().signal,
    },
    {
      name: "narses",
      description: "",
      version: "",
      epilogue: "",
      commands: [(program, runner) => addVerifyCommands(program.command("verify"), runner, product)],
    },
  );
  // The genuine receipt of a refusal is printed too, but fails the command.
  if (exit === EXIT.ok || exit === EXIT.refused) return { valid: true, proves: JSON.parse(out) };
  const { code, message } = (JSON.parse(err) as { readonly error: { code: string; message: string } }).error;
  return { valid: false, code, message };
}

function accepts(backend: Backend, { publicKey, message, signature }: Extract<Input, { form: "signature" }>): boolean {
  try {
    return backend.verifyingKey(publicKey).verify(message, signature);
  } catch (error) {
    if (error instanceof NarsesError) return false;
    throw error;
  }
}

function epochFacts(cluster: ClusterConfig): unknown {
  const known = new Epochs(cluster);
  const epochs = Array.from({ length: known.count }, (_, i) => {
    const {
      cluster: { epoch, f, replicas },
      start,
    } = known.of(cluster.epoch + i) ?? known.first;
    const publicKeys = replicas.map(({ publicKey }) => publicKey);
    return { epoch, f, publicKeys, ...(start.root !== undefined && { start: { seq: start.seq, block: start.root } }) };
  });
  return { clusterId: known.clusterId, epochs };
}

/** The command prints only totals for a file of several receipts, so this collects what each one proves. */
function documentFacts(file: string, cluster: ClusterConfig): unknown {
  let cutOff: true | undefined;
  const documents = readReceiptFile(file, () => void (cutOff = true)).map(({ line, bytes, payments }) => {
    if (payments === undefined) return { line, receipt: verifyReceiptBytes(bytes, cluster) };
    const all = bundleVerifier(cluster)(bytes).all();
    return { line, payments: Object.fromEntries(Object.entries(payments).map(([id, at]) => [id, all.get(at)])) };
  });
  return { documents, cutOff };
}

const chainFacts = ({ blocks, bundles, operations, head, endedEpoch }: ChainReport): unknown => ({
  blocks,
  bundles,
  operations,
  head,
  endedEpoch,
});

async function* oneByOne(blocks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* blocks;
}

/** Replaces a folder by one with exactly these files. */
function fill(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
}

/** Judges one input at a time, and keeps the files that it needs in `directory`. */
export class OurVerifier {
  readonly #directory: string;
  readonly #clusterFile: string;
  #loaded: { readonly text: string; readonly cluster: ClusterConfig } | undefined;

  constructor(directory: string) {
    this.#directory = directory;
    this.#clusterFile = join(directory, "trusted", "cluster.json");
  }

  /** Never throws. A crash of a verifier is a refusal with the code INTERNAL or INVARIANT. */
  async verdictOn(input: Input): Promise<Verdict> {
    try {
      return await this.#judge(input);
    } catch (error) {
      const { code, message } = failureOf(error);
      return { valid: false, code, message };
    }
  }

  async #judge(input: Input): Promise<Verdict> {
    if (input.form === "signature") {
      const verdicts = backends().map((backend) => accepts(backend, input));
      if (!verdicts.includes(true))
        return { valid: false, code: "SIGNATURE_INVALID", message: "no backend accepts it" };
      // A disagreement fails a valid vector by its facts, and an invalid one by its verdict.
      return valid(verdicts.includes(false) ? { backendsDisagree: verdicts } : {});
    }
    if (input.form === "value") {
      const decoded = decodePayload(input.bytes);
      if (decoded.ok) return valid({ value: decoded.value });
      return { valid: false, code: decoded.rejection.code, message: decoded.rejection.detail };
    }
    const cluster = await this.#trust(input.cluster, input.form === "cluster" ? input.linkFiles : undefined);
    switch (input.form) {
      case "cluster":
        return valid(epochFacts(cluster));
      case "receipt":
        return valid(verifyReceiptBytes(input.bytes, cluster));
      case "state":
        return valid(verifyStateReceipt(input.bytes, cluster));
      case "range":
        return valid(verifyRangeReceipt(input.bytes, cluster));
      case "chain": {
        const options = input.parent === undefined ? {} : { parent: digest(input.parent) };
        return valid(chainFacts(await verifyChain(oneByOne(input.blocks), cluster, undefined, options)));
      }
      case "receipt-file": {
        const file = this.#saved(input.bytes);
        return this.#run(["receipt", file], () => documentFacts(file, cluster));
      }
      case "state-file":
        return this.#run(["state", this.#saved(input.bytes)], (printed) => ({ ...printed, valid: undefined }));
      case "archive": {
        const archive = join(this.#directory, "archive");
        fill(archive, input.files);
        const receipt = input.receiptFile === undefined ? [] : ["--receipt", this.#saved(input.receiptFile)];
        return this.#run(["chain", "--archive", archive, ...receipt], (printed) => chainFacts(printed as ChainReport));
      }
    }
  }

  async #trust(text: string, linkFiles: readonly string[] = []): Promise<ClusterConfig> {
    const all = [text, ...linkFiles].join("\0");
    if (this.#loaded?.text === all) return this.#loaded.cluster;
    this.#loaded = undefined;
    const numbered = linkFiles.map((content, i) => [`cluster.json.links.${i + 1}`, content] as const);
    fill(join(this.#directory, "trusted"), { "cluster.json": text, ...Object.fromEntries(numbered) });
    this.#loaded = { text: all, cluster: await loadCluster(this.#clusterFile) };
    return this.#loaded.cluster;
  }

  #saved(bytes: Uint8Array): string {
    const file = join(this.#directory, "proof");
    writeFileSync(file, bytes);
    return file;
  }

  async #run(args: readonly string[], factsOf: (printed: object) => unknown): Promise<Verdict> {
    const verdict = await runVerify(...args, "--cluster", this.#clusterFile);
    return verdict.valid ? valid(factsOf(verdict.proves as object)) : verdict;
  }
}
