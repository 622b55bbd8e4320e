/** The vectors of range proofs. */
import { encodePayload } from "@narses/wire";
import type { Input, Vector } from "../vector.ts";
import { bucketOf, checkpointed, entry, leafOf, page, statePath, stateRoot, type BuiltProof } from "./build-state.ts";
import { cat, fromHex, H, NOTHING, sized, u16, u32, u8, type Piece } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { firstIds, TAG } from "./parts.ts";
import { PBFT, SOLO, type Signers } from "./signers.ts";

type State = Readonly<Record<string, Piece>>;

const leaf = (...keys: readonly Piece[]): Buffer =>
  cat(u8(1), u32(0), u16(keys.length), ...keys.map((key) => sized(u16, key)));
const inner = (...children: readonly (readonly [from: Piece, id: number])[]): Buffer =>
  cat(u8(2), u32(0), u16(children.length), ...children.map(([from, id]) => cat(sized(u16, from), u32(id))));

const VALUES: Readonly<Record<string, number>> = { ant: 1, bat: 2, bee: 3, cat: 4 };
const STATE: State = {
  ...Object.fromEntries(Object.entries(VALUES).map(([key, value]) => [`a/${key}`, encodePayload(value)])),
  "i/a/0": inner(["", 1], ["bee", 2]),
  "i/a/1": leaf("ant", "bat"),
  "i/a/2": leaf("bee", "cat"),
};

interface Range {
  readonly prefix?: string;
  readonly from?: string;
  readonly to?: string;
  readonly reverse?: true;
  readonly limit: number;
}

interface RangeFields {
  readonly by?: Signers;
  readonly state?: State;
  readonly range?: Range;
  readonly moreFlags?: number;
  /** The state keys that get a path. */
  readonly listed?: readonly string[];
  /** Further state keys with their paths, which come first. */
  readonly unused?: readonly Buffer[];
}

function pageAt(state: State, bucket: number): Buffer {
  const keys = Object.keys(state).filter((key) => bucketOf(key) === bucket);
  return keys.length === 0 ? NOTHING : page(bucket, ...keys.sort().map((key) => entry(key, state[key] ?? "")));
}

function rangeProof(given: RangeFields): BuiltProof {
  const { by = PBFT, state = {}, range = { limit: 10 }, listed = ["i/a/0"], unused = [], moreFlags = 0 } = given;
  const leaves = firstIds(16).map((bucket) => leafOf(pageAt(state, bucket)));
  const paths = listed.map((key) => {
    const bucket = bucketOf(key);
    return cat(
      sized(u16, key),
      statePath(bucket, pageAt(state, bucket), { levels: [cat(...leaves.toSpliced(bucket, 1))] }).bytes,
    );
  });
  const texts = [range.prefix, range.from, range.to];
  const flags = [...texts, range.reverse].reduce<number>(
    (sum, each, i) => sum + (each === undefined ? 0 : 1 << i),
    moreFlags,
  );
  const bounds = cat(
    u8(flags),
    ...texts.map((text) => (text === undefined ? NOTHING : sized(u16, text))),
    u16(range.limit),
  );
  return checkpointed(
    by,
    TAG.range,
    stateRoot(4, H(...leaves)),
    cat(bounds, u16(unused.length + paths.length), ...unused, ...paths),
    {},
  );
}

const input = (bytes: Buffer, by = PBFT): Input => ({ form: "range", cluster: by.text, bytes });
const wrong = (name: string, given: RangeFields): Vector => refused(name, input(rangeProof(given).bytes, given.by));

function right(
  name: string,
  range: Range,
  nodes: readonly number[],
  keys: readonly string[],
  more: RangeFields = {},
): Vector {
  const listed = [...nodes.map((id) => `i/a/${id}`), ...keys.map((key) => `a/${key}`)];
  const { bytes, facts } = rangeProof({ state: STATE, range, listed, ...more });
  return accepted(name, input(bytes), { ...facts, range, entries: keys.map((key) => ({ key, value: VALUES[key] })) });
}

/** Builds a path that passes only P1, and that only if the levels and the page are small enough. */
const junk = (key: Piece, levels: readonly Buffer[] = [], top = NOTHING): Buffer =>
  cat(sized(u16, key), u8(0), u8(levels.length), ...levels.map((each) => sized(u16, each)), sized(u32, top));
const rooted = (root: Buffer, more: State = {}): RangeFields => ({
  state: { "i/a/0": root, ...more },
  listed: ["i/a/0", ...Object.keys(more)],
});

export const rangeVectors = (): readonly Vector[] => [
  right("range-by-prefix", { prefix: "b", limit: 10 }, [0, 1, 2], ["bat", "bee"]),
  right("range-from-to", { from: "bee", to: "cat", limit: 1_000 }, [0, 2], ["bee"]),
  right("range-reversed-with-limit", { reverse: true, limit: 2 }, [0, 2], ["cat", "bee"]),
  right("range-without-entries", { to: "a", limit: 10 }, [0, 1], []),
  right("range-of-empty-state", { limit: 10 }, [0], [], { state: {} }),
  right("range-with-unused-paths", { limit: 10 }, [0], [], { state: {}, unused: [junk("x"), junk("i/a/0")] }),
  refused("G2-range", input(cat(rangeProof({}).bytes, "x"))),
  wrong("P1-six-levels", {
    unused: [
      junk(
        "x",
        firstIds(6).map(() => NOTHING),
      ),
    ],
  }),
  wrong("P1-long-level", { unused: [junk("x", [Buffer.alloc(481)])] }),
  wrong("P1-large-page", { unused: [junk("x", [], Buffer.alloc((16 << 20) + 1))] }),
  wrong("Q1-cluster-without-index", { by: SOLO, state: { "a/ant": encodePayload(1) } }),
  wrong("Q2-flags", { moreFlags: 16 }),
  wrong("Q3-long-text", { range: { from: "k".repeat(513), limit: 10 } }),
  wrong("Q3-not-utf8", { unused: [junk(fromHex("ff"))] }),
  wrong("Q4-too-many-paths", { unused: firstIds(2_000).map(() => junk("x")) }),
  wrong("Q5-prefix-and-from", { range: { prefix: "a", from: "a", limit: 10 } }),
  wrong("Q6-limit-0", { range: { limit: 0 } }),
  wrong("Q6-limit-1001", { range: { limit: 1_001 } }),
  wrong("Q7-root-not-listed", { state: STATE, listed: [] }),
  wrong("Q8-shared-child", rooted(inner(["", 1], ["b", 1]), { "i/a/1": leaf() })),
  wrong("Q9-absent-child", { ...rooted(inner(["", 1])), listed: ["i/a/0", "i/a/1"] }),
  wrong("Q10-kind", rooted(cat(u8(3), u32(0), u16(0)))),
  wrong("Q10-spare-byte", rooted(cat(leaf(), "x"))),
  wrong("Q11-not-utf8", rooted(inner(["", 1], [fromHex("ff"), 2]), { "i/a/1": leaf(), "i/a/2": leaf() })),
  wrong("Q12-absent-entry", { ...rooted(leaf("ant")), listed: ["i/a/0", "a/ant"] }),
];
