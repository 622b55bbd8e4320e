/** The reference verifier accepts the proofs that the releases have stored, and reports the same facts as our own. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { OurVerifier } from "./our-verdict.ts";
import { HAS_PYTHON, startReferenceVerifier } from "./reference-verifier.ts";
import type { Input } from "./vector.ts";

const STORED = fileURLToPath(new URL("../stored/", import.meta.url));

type Form = "receipt-file" | "state-file" | "state" | "range" | "archive";
/** A proof's path, its form, the folder of its cluster file, and a pattern for the JSON of what it proves. */
type Stored = readonly [path: string, form: Form, cluster: string, proves?: RegExp];

const ENDED = /"endedEpoch":\{"epoch":0,/;
const SAMPLES: Readonly<Record<string, readonly Stored[]>> = {
  "clusters-0.1.tar.xz": [
    ["first.receipt", "receipt-file", "bank"],
    ["import.receipts", "receipt-file", "bank", /"payments"/],
    ["alice.state", "state-file", "bank", /"present":true/],
  ],
  "clusters-0.2.tar.xz": [
    ["first.receipt", "receipt-file", "bank", ENDED],
    ["epoch1.receipt", "receipt-file", "bank"],
    ["import.receipts", "receipt-file", "bank", /"payments"/],
    ["raft.receipt", "receipt-file", "raft", /"faults":"crash"/],
    ["paxos.receipt", "receipt-file", "paxos", /"faults":"crash"/],
    ["history", "archive", "bank"],
  ],
  "clusters-0.3.tar.xz": [
    ["first.receipt", "receipt-file", "bank"],
    ["late.receipt", "receipt-file", "bank"],
    ["message.receipt", "receipt-file", "log"],
  ],
  "clusters-0.4.tar.xz": [
    ["first.receipt", "receipt-file", "bank"],
    ["late.receipt", "receipt-file", "bank"],
    ["archive", "archive", "bank"],
  ],
  "clusters-0.5.tar.xz": [
    ["first.receipt", "receipt-file", "bank/acme"],
    ["archive", "archive", "bank/acme"],
    ["present.proof", "state", "shop", /"present":true/],
    ["absent.proof", "state", "shop", /"present":false/],
    ["range.proof", "range", "shop", /"entries":\[\{/],
  ],
  "clusters-0.6.tar.xz": [
    ["first.receipt", "receipt-file", "bank/acme"],
    ["shop-archive", "archive", "shop", /"seq":220/],
  ],
  "clusters-0.7.tar.xz": [
    ["plain.receipt", "receipt-file", "plain"],
    ["bank.receipt", "receipt-file", "bank/acme"],
    ["bank-archive", "archive", "bank/acme"],
    ["raft.receipt", "receipt-file", "raft", /"faults":"crash"/],
    ["paxos.receipt", "receipt-file", "paxos", /"faults":"crash"/],
  ],
  "split-pages-1.tar.gz": [["large.proof", "state-file", "cluster", /"present":true/]],
  "release-0.2.tar.gz": [["range.receipt", "range", "cluster", /"entries":\[\{/]],
  "recovery-1.tar.gz": [["history", "archive", "."]],
};

function inputOf(directory: string, [path, form, home]: Stored): Input {
  const cluster = readFileSync(join(directory, home, "cluster.json"), "utf8");
  if (form !== "archive") return { form, cluster, bytes: readFileSync(join(directory, path)) };
  const names = readdirSync(join(directory, path)).filter((name) => name !== ".lock");
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, path, name))]));
  return { form, cluster, files };
}

/** Returns a function that expects both verifiers to accept an input alike, and returns the JSON of what it proves. */
function startBoth(): (name: string, input: Input) => Promise<string> {
  const reference = startReferenceVerifier();
  const ours = new OurVerifier(temporaryDirectory());
  return async (name, input) => {
    const verdict = await reference(input);
    expect(verdict, name).toEqual({ ...(await ours.verdictOn(input)), valid: true });
    return JSON.stringify(verdict.proves);
  };
}

describe.runIf(HAS_PYTHON)("the reference verifier accepts", () => {
  const releases = readdirSync(STORED).filter((name) => /^clusters-[\d.]+\.tar\.xz$/.test(name));

  test.each([...new Set([...releases, ...Object.keys(SAMPLES)])])(
    "the proofs and cluster files of %s",
    async (name) => {
      const directory = temporaryDirectory();
      execFileSync("tar", ["xf", join(STORED, name), "-C", directory]);
      const accept = startBoth();
      expect(Object.keys(SAMPLES), "list the proofs of a new release").toContain(name);
      for (const stored of SAMPLES[name] ?? []) {
        const [path, , , proves] = stored;
        const facts = await accept(path, inputOf(directory, stored));
        if (proves !== undefined) expect(facts, path).toMatch(proves);
      }
      const paths = readdirSync(directory, { recursive: true, encoding: "utf8" });
      for (const path of paths.filter((each) => each.endsWith("cluster.json")))
        await accept(path, { form: "cluster", cluster: readFileSync(join(directory, path), "utf8") });
    },
  );

  const read = (path: string): string => readFileSync(join(STORED, path), "utf8");

  test("links that continue in link files", async () => {
    const accept = startBoth();
    const cluster = read("link-files-1/cluster.json");
    const linkFiles = [1, 2].map((number) => read(`link-files-1/cluster.json.links.${number}`));
    const epochsIn = (facts: string): number => (JSON.parse(facts) as { epochs: unknown[] }).epochs.length;
    const without = epochsIn(await accept("without link files", { form: "cluster", cluster }));
    expect(epochsIn(await accept("link-files-1", { form: "cluster", cluster, linkFiles }))).toBeGreaterThan(without);
  });

  test("the link of a cluster that restricts reading", async () => {
    const input: Input = { form: "cluster", cluster: read("restricted-reads-1.json") };
    expect(await startBoth()("restricted-reads-1", input)).toContain('"epoch":1,');
  });
});
