/** Reads and writes the JSON file of the vectors, which ships in the package. */
import { readFileSync } from "node:fs";
import type { Input, Vector } from "./vector.ts";

export const VECTORS_FILE = new URL("../../apps/docs/examples/verify/vectors.json", import.meta.url);

type Part = string | readonly [base64: string, times: number];
type Bytes = string | readonly Part[];

/** The lengths of the patterns that vectors repeat: a byte, an event and an unused state path. */
const PERIODS = [1, 5, 9];
const RUN_BYTES_MIN = 128;

/** Returns how often the `period` bytes at `start` follow each other. */
function repeatsAt(bytes: Uint8Array, start: number, period: number): number {
  let end = start + period;
  while (end < bytes.length && bytes[end] === bytes[end - period]) end++;
  return Math.floor((end - start) / period);
}

function packed(bytes: Uint8Array): Bytes {
  const base64 = (start: number, end: number): string => Buffer.from(bytes.subarray(start, end)).toString("base64");
  const parts: Part[] = [];
  let written = 0;
  let at = 0;
  while (at < bytes.length) {
    const period = PERIODS.find((each) => each * repeatsAt(bytes, at, each) >= RUN_BYTES_MIN);
    if (period === undefined) {
      at++;
      continue;
    }
    const times = repeatsAt(bytes, at, period);
    if (at > written) parts.push(base64(written, at));
    parts.push([base64(at, at + period), times]);
    at += period * times;
    written = at;
  }
  const rest = base64(written, bytes.length);
  return parts.length === 0 ? rest : [...parts, rest];
}

function unpacked(bytes: Bytes): Uint8Array {
  const parts = (typeof bytes === "string" ? [bytes] : bytes).map((part) => {
    if (typeof part === "string") return Buffer.from(part, "base64");
    const pattern = Buffer.from(part[0], "base64");
    return Buffer.alloc(pattern.length * part[1], pattern);
  });
  return new Uint8Array(Buffer.concat(parts));
}

const BYTE_FIELDS = ["bytes", "publicKey", "message", "signature", "receiptFile"];

/** Returns a copy of an input, in which all bytes and the cluster are converted. */
export function converted<From>(
  input: object,
  ofBytes: (bytes: From) => unknown,
  ofCluster: (cluster: string) => unknown,
): object {
  const convert = (name: string, value: unknown): unknown => {
    if (name === "cluster") return ofCluster(value as string);
    if (name === "blocks") return (value as From[]).map(ofBytes);
    if (name === "files")
      return Object.fromEntries(
        Object.entries(value as Record<string, From>).map(([file, bytes]) => [file, ofBytes(bytes)]),
      );
    return BYTE_FIELDS.includes(name) ? ofBytes(value as From) : value;
  };
  return Object.fromEntries(Object.entries(input).map(([name, value]) => [name, convert(name, value)]));
}

/** Returns the text of the file, with one vector on each line. A cluster is named after the first vector that has it. */
export function vectorsText(vectors: readonly Vector[]): string {
  const names = new Map<string, string>();
  const lines = vectors.map(({ name, input, ...expected }) => {
    const nameOf = (cluster: string): unknown => names.set(cluster, names.get(cluster) ?? name).get(cluster);
    return JSON.stringify({ name, ...expected, input: converted(input, packed, nameOf) });
  });
  const clusters = [...names].map(([text, name]) => `${JSON.stringify(name)}: ${JSON.stringify(text)}`);
  return `{\n"clusters": {\n${clusters.join(",\n")}\n},\n"vectors": [\n${lines.join(",\n")}\n]\n}\n`;
}

/** Returns the committed vectors. Each input is unpacked when it is used, because a few have many megabytes. */
export function readVectors(): readonly Vector[] {
  const { clusters, vectors } = JSON.parse(readFileSync(VECTORS_FILE, "utf8")) as {
    readonly clusters: Readonly<Record<string, string>>;
    readonly vectors: readonly Vector[];
  };
  return vectors.map(({ input, ...rest }) => ({
    ...rest,
    get input() {
      return converted(input, unpacked, (name) => clusters[name]) as Input;
    },
  }));
}
