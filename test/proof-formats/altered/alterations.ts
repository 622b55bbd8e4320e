/** Alters bytes, numbers and JSON at random, with a preference for the values at which a check changes its verdict. */
import { DEFAULT_PARAMETERS, PARAMETER_DEFAULTS } from "@narses/core";
import { mutate, type Random } from "../../../packages/wire/test/support/mutate.ts";
import type { Input } from "../vector.ts";

export function alteredBytes(random: Random, bytes: Uint8Array): Buffer {
  const copy = new Uint8Array(bytes);
  return Buffer.from(copy.length === 0 ? random.bytes(1) : mutate(random, copy, copy));
}

export function alteredNumber(random: Random, value: number): number {
  const limit = random.pick([2, 16, 32, 57, 128, 256, 512, 1_000, 2_000, 4_096, 65_536, 2 ** 32, 2 ** 53]);
  const near = [value - 1, value + 1, value - 1, value + 1, 2 * value, value ^ (1 << random.next(8))];
  return random.pick([...near, 0, random.next(8), limit - 1, limit, limit + 1]);
}

const NAMES = [
  ..."type version receipt result error seq code payments links after".split(" "),
  ..."engine epoch f clients clientKeys reads admins appVersion appHash genesis moved name 0 00 1".split(" "),
];
const PARAMETER_NAMES = [...Object.keys(PARAMETER_DEFAULTS), "later", "criticalLater", "Linear", "constructor"];
const LIMITS = [...Object.values(DEFAULT_PARAMETERS).map(Number), 20, 64, 100, 10_000, 131_072, 1_000_000, 2 ** 40];
const VALUES: readonly unknown[] = [
  ...[null, true, false, 0, 1, 2, -1, 0.5, 1e21, 1.5e-7, 2 ** 53, [], [0], ["a"], [""], {}, { 0: [] }, { 0: ["a"] }],
  ...["", " ", "1", "é😀\n\u007f", "\ud800", "AA==", "AA", "raft", "paxos", "pbft", "listed", "application", "open"],
];

/** Returns a copy of parsed JSON in which one value is replaced, removed or added. */
export function alteredJson(random: Random, value: unknown): unknown {
  if (typeof value === "number" && random.next(3) > 0) return alteredNumber(random, value);
  if (typeof value === "string" && random.next(2) > 0) return alteredBytes(random, Buffer.from(value)).toString();
  if (typeof value !== "object" || value === null || random.next(20) === 0) return random.pick(VALUES);

  const entries: [string, unknown][] = Object.entries(value);
  const position = random.next(entries.length + 1);
  const entry = entries[position];
  const step = random.next(6);
  if (entry === undefined || step === 0) entries.push([random.pick(NAMES), random.pick(VALUES)]);
  else if (step === 1) entries.splice(position, 1);
  else if (step === 2) entries.push([random.pick(NAMES), entry[1]]);
  else entry[1] = alteredJson(random, entry[1]);
  return Array.isArray(value) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

function withAlteredParameters(random: Random, file: { readonly parameters?: object }): object {
  const some = Array.from({ length: 1 + random.next(2) }, () => [
    random.pick(PARAMETER_NAMES),
    random.pick([true, random.pick(VALUES), random.next(24), random.pick(LIMITS) + random.next(3) - 1]),
  ]);
  return { ...file, parameters: { ...file.parameters, ...Object.fromEntries(some) } };
}

/** Alters the structure of a text that is JSON, or else its bytes. */
function alteredText(random: Random, bytes: Uint8Array, alter = alteredJson): Buffer {
  if (random.next(4) === 0) return alteredBytes(random, bytes);
  try {
    return Buffer.from(JSON.stringify(alter(random, JSON.parse(Buffer.from(bytes).toString()))));
  } catch {
    return alteredBytes(random, bytes);
  }
}

function withOneAltered<T>(random: Random, items: readonly T[], alter: (item: T) => T): T[] {
  const position = random.next(items.length);
  if (items.length > 1 && random.next(8) === 0) return items.filter((_, index) => index !== position);
  return items.map((item, index) => (index === position ? alter(item) : item));
}

/** Alters a finished input, and repairs nothing. Only the form `cluster` has its trusted file altered. */
export function damaged(random: Random, input: Input): Input {
  const text = (given: string, alter = alteredJson): string =>
    alteredText(random, Buffer.from(given), alter).toString();
  switch (input.form) {
    case "signature": {
      const name = random.pick(["publicKey", "message", "signature"] as const);
      return { ...input, [name]: alteredBytes(random, input[name]) };
    }
    case "cluster":
      if (input.linkFiles !== undefined)
        return { ...input, linkFiles: withOneAltered(random, input.linkFiles, (file) => text(file)) };
      if (random.next(2) === 0) return { ...input, cluster: text(input.cluster) };
      return { ...input, cluster: text(input.cluster, (_, file) => withAlteredParameters(random, file as object)) };
    case "chain":
      return { ...input, blocks: withOneAltered(random, input.blocks, (block) => alteredBytes(random, block)) };
    case "archive": {
      const entries = Object.entries(input.files);
      const files = withOneAltered<[string, Uint8Array]>(random, entries, ([name, bytes]) => [
        name,
        alteredText(random, bytes),
      ]);
      return { ...input, files: Object.fromEntries(files) };
    }
    case "receipt-file":
    case "state-file":
      return { ...input, bytes: alteredText(random, input.bytes) };
    case "value":
    case "receipt":
    case "state":
    case "range":
      return { ...input, bytes: alteredBytes(random, input.bytes) };
  }
}
