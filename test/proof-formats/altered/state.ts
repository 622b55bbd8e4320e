/** Writes a small state, with split pages and an index, and the paths of its keys. */
import { joined, sha256, unsigned, type Pen } from "./pen.ts";

export const ZERO: Buffer = Buffer.alloc(32);
const STUB_LENGTH = 0x80000020;

export type Entry = readonly [key: string, value: Buffer];

export interface Layout {
  readonly bits: number;
  /** If this is given, every page is a branch, and its cells are shifted by so many bits. */
  readonly cellShift: number | undefined;
}

export interface State {
  readonly root: Buffer;
  pathOf(key: string): Buffer;
}

interface Page {
  readonly bytes: Buffer;
  subpagesOf(key: string): readonly Buffer[];
}

/** Encodes the few kinds of values that these proofs have. */
export function packed(value: unknown): Buffer {
  if (typeof value === "number") return joined(unsigned(1, 0xcd), unsigned(2, value));
  if (typeof value === "string") return joined(unsigned(1, 0xa0 + Buffer.byteLength(value)), value);
  if (Array.isArray(value)) return joined(unsigned(1, 0x90 + value.length), ...value.map(packed));
  const entries = Object.entries(value as object);
  return joined(unsigned(1, 0x80 + entries.length), ...entries.flat().map(packed));
}

function bucketOf(key: string, bits: number): number {
  const x = sha256(key).readUInt32BE();
  return key.startsWith("s/") ? (2 << (bits - 2)) + (x >>> (34 - bits)) : x >>> (33 - bits);
}

function plainPage(pen: Pen, bucket: number, entries: readonly Entry[], hasStubs: boolean): Page {
  const stubbed = new Map<string, Buffer>();
  const written = entries.map(([key, value]) => {
    const name = pen.bytes(key);
    const nameLength = pen.unsigned(2, name.length);
    if (!hasStubs) return joined(nameLength, pen.unsigned(4, value.length), name, value);
    const subpage = joined(pen.unsigned(8, bucket), value);
    stubbed.set(key, subpage);
    return joined(nameLength, pen.unsigned(4, STUB_LENGTH), name, sha256(subpage));
  });
  return {
    bytes: joined(pen.unsigned(4, bucket), pen.counted(4, written)),
    subpagesOf: (key) => [stubbed.get(key)].filter((subpage) => subpage !== undefined),
  };
}

function branch(pen: Pen, bucket: number, entries: readonly Entry[], shift: number): Page {
  const cellOf = (key: string): number => (16 + (sha256(key).readUInt8(4) >> 4)) >> shift;
  const children = new Map(
    [...new Set(entries.map(([key]) => cellOf(key)))].map((cell) => {
      const own = entries.filter(([key]) => cellOf(key) === cell);
      return [cell, plainPage(pen, bucket, own, cell % 2 === 0)];
    }),
  );
  const cells = [...children].map(([cell, { bytes }]) => joined(pen.unsigned(1, cell), unsigned(2, 1), sha256(bytes)));
  return {
    bytes: joined(pen.unsigned(4, bucket), pen.unsigned(4, 0), ...pen.list(cells)),
    subpagesOf(key) {
      const child = children.get(cellOf(key));
      return child === undefined ? [] : [child.bytes, ...child.subpagesOf(key)];
    },
  };
}

export function writeState(pen: Pen, entries: readonly Entry[], { bits, cellShift }: Layout): State {
  const sorted = entries.toSorted(([left], [right]) => Buffer.compare(Buffer.from(left), Buffer.from(right)));
  const buckets = sorted.map(([key]) => bucketOf(key, bits));
  const pages = Array.from({ length: 2 ** bits }, (_, bucket) => {
    const own = sorted.filter((_entry, index) => buckets[index] === bucket);
    if (own.length === 0) return undefined;
    return cellShift === undefined ? plainPage(pen, bucket, own, false) : branch(pen, bucket, own, cellShift);
  });

  const levels: Buffer[][] = [];
  let nodes = pages.map((page) => (page === undefined || page.bytes.length === 0 ? ZERO : sha256(page.bytes)));
  while (nodes.length > 1) {
    const below = nodes;
    levels.push(below);
    nodes = Array.from({ length: Math.ceil(below.length / 16) }, (_, i) => sha256(...below.slice(16 * i, 16 * i + 16)));
  }
  const writtenBits = pen.number(bits);

  function pathOf(key: string): Buffer {
    const bucket = bucketOf(key, bits);
    const siblings = levels.map((level, depth) => {
      const index = bucket >> (4 * depth);
      return pen.sized(2, pen.bytes(...level.filter((_, other) => other >> 4 === index >> 4 && other !== index)));
    });
    const page = pages[bucket];
    const subpages = pen.list(page?.subpagesOf(key) ?? []).map((subpage) => pen.sized(4, pen.bytes(subpage)));
    return joined(
      pen.unsigned(1, writtenBits + (subpages.length > 0 ? 128 : 0)),
      pen.counted(1, siblings),
      pen.sized(4, pen.bytes(page?.bytes ?? "")),
      subpages.length > 0 ? pen.counted(1, subpages) : "",
    );
  }
  return { root: sha256("narses/state-root/1", unsigned(1, writtenBits), ...nodes), pathOf };
}

/** Writes a root with two leaves. The keys must be sorted. */
export function writeIndex(pen: Pen, keys: readonly string[]): readonly Entry[] {
  const text = (key: string): Buffer => pen.sized(2, pen.bytes(key));
  const node = (id: number, kind: number, items: readonly Buffer[]): Entry => [
    `i/a/${id}`,
    joined(pen.unsigned(1, kind), pen.unsigned(4, 3), pen.counted(2, items)),
  ];
  const half = keys.length >> 1;
  const children = ["", keys[half] ?? ""].map((key, position) => joined(text(key), pen.unsigned(4, position + 1)));
  return [node(0, 2, children), node(1, 1, keys.slice(0, half).map(text)), node(2, 1, keys.slice(half).map(text))];
}
