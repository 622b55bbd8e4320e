/** The vectors of itemised leaves: in excerpts, in receipts with the whole bundle, and in blocks. */
import { encodePayload } from "@narses/wire";
import { itemise, type Item } from "../itemised.ts";
import type { Input, Vector } from "../vector.ts";
import { block, chainFacts, genesis } from "./build-block.ts";
import { receipt, receiptDocument } from "./build-receipt.ts";
import { cat, fromHex, H, merklePath, merkleRoot, sized, u16, u32, u64, u8 } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { attestations, bundle, firstIds, header, prefix, result, TAG } from "./parts.ts";
import { clusterOf, SOLO, type Signers } from "./signers.ts";

const ITEMISING = clusterOf("itemising", 1, 0, { parameters: { executionVersion: 3 } });

const itemsOf = (count: number): readonly Item[] =>
  firstIds(count).map((amount) => ({ kind: 1, payload: encodePayload({ amount }), result: result(1, amount) }));
const fieldsOf = (items: readonly Item[]) => ({
  payloads: items.map(({ payload }) => payload),
  kinds: items.map(({ kind }) => kind),
});

interface Fields {
  readonly by?: Signers;
  readonly count?: number;
  readonly index?: number;
  /** The replicas have signed these. */
  readonly first?: number;
  readonly item?: Partial<Item>;
  /** A liar has replaced these afterwards. */
  readonly shown?: Partial<Item> & { readonly index?: number; readonly key?: Buffer };
  readonly after?: string;
}

function excerpt({ by = ITEMISING, count = 3, index = 1, first = 7, item, shown, after = "" }: Fields = {}) {
  const items = itemsOf(count).map((each, i) => (i === index ? { ...each, ...item } : each));
  const signed = bundle(by, fieldsOf(items));
  const tree = itemise(signed, items, u64(first));
  const leaves = ["before", tree.leaf];
  const head = header({ resultRoot: merkleRoot(leaves) });
  const own = { index, key: signed.subarray(6, 38), ...(items[index] as Item), ...shown };
  const bytes = cat(
    cat(prefix(TAG.excerpt, by.epoch), head.bytes, attestations(by, TAG.outcome, head, {})),
    cat(u32(1), u32(2), u8(1), ...merklePath(leaves, 1)),
    cat(H(signed), own.key, u64(first), u16(count), u16(own.index), tree.saltOf(index), u8(own.kind)),
    cat(sized(u32, own.payload), sized(u32, own.result), ...tree.groupsOf(index), after),
  );
  const facts = {
    ...receipt(by, { header: head, operation: index }).facts,
    operation: { amount: index },
    result: { status: "ok", value: index },
    isExcerpt: true,
  };
  return { input: { form: "receipt", cluster: by.text, bytes } satisfies Input, facts };
}

const right = (name: string, given: Fields, more: object = {}): Vector =>
  accepted(name, excerpt(given).input, { ...excerpt(given).facts, ...more });
const wrong = (name: string, given: Fields, redundant?: string): Vector =>
  refused(name, excerpt(given).input, redundant);

function withWholeBundle(): readonly Vector[] {
  const items = itemsOf(9);
  const signed = bundle(ITEMISING, fieldsOf(items));
  const results = items.map((item) => item.result);
  const { leaf } = itemise(signed, items);
  const whole = receipt(ITEMISING, { bundle: fieldsOf(items), results, leaf });
  const first = genesis(ITEMISING);
  const next = (fields: object) =>
    block(ITEMISING, 1, first.header.hash, { bundles: [signed], results: [results], ...fields });
  const itemised = next({ header: { resultRoot: merkleRoot([leaf]) } });
  const cluster = ITEMISING.text;
  return [
    accepted(
      "receipt-with-itemised-bundle",
      { form: "receipt", cluster, bytes: whole.bytes },
      { ...whole.facts, operation: { amount: 0 }, result: { status: "ok", value: 0 } },
    ),
    accepted(
      "chain-with-itemised-bundle",
      { form: "chain", cluster, blocks: [first.bytes, itemised.bytes] },
      chainFacts([first, itemised]),
    ),
    refused("B11-plain-leaf-in-version-3", { form: "chain", cluster, blocks: [first.bytes, next({}).bytes] }),
  ];
}

function inFiles(): readonly Vector[] {
  const { input, facts } = excerpt();
  const file = (payments: object): Input => ({
    ...input,
    form: "receipt-file",
    bytes: cat(receiptDocument(input.bytes, { payments })),
  });
  return [
    accepted("file-with-excerpt", file({ P1: 1 }), { documents: [{ line: 1, payments: { P1: facts } }] }),
    refused("F6-beside-the-excerpt", file({ P1: 0 })),
  ];
}

const MIB = 1 << 20;
const PAYLOAD = encodePayload({ amount: 1 });

export const excerptVectors = (): readonly Vector[] => [
  right("excerpt", {}),
  right("excerpt-of-full-group", { count: 8, index: 7 }),
  right("excerpt-of-lone-last-operation", { count: 65, index: 64 }),
  right("excerpt-of-three-levels", { count: 100, index: 42 }),
  right("excerpt-of-query-with-flags", { item: { kind: 50 } }, { kind: "query" }),
  right("excerpt-with-idempotency-key", { item: { payload: cat(fromHex("c1"), H("key"), PAYLOAD) } }),
  right("excerpt-with-largest-id", { first: 2 ** 53 - 3 }, { rid: 2 ** 53 - 2 }),
  wrong("G2-excerpt", { after: "x" }),
  wrong("X1-earlier-version", { by: SOLO }),
  wrong("X2-index", { shown: { index: 3 } }, "The group has no hash at that place."),
  wrong("X3-id-0", { first: 0 }),
  wrong("X3-last-id", { first: 2 ** 53 - 2, index: 0 }),
  wrong("X4-kind", { item: { kind: 4 } }),
  wrong("X5-result-too-large", {
    item: {
      result: cat(
        fromHex("04 0001"),
        sized(u32, cat(fromHex("c6"), u32(MIB - 16), Buffer.alloc(MIB - 16))),
        fromHex("c4 08"),
        Buffer.alloc(8),
      ),
    },
  }),
  wrong("X6-moved", { shown: { index: 2 } }),
  wrong("X6-foreign-operation", { shown: { payload: encodePayload({ amount: 1_000 }) } }),
  wrong("X6-result-of-neighbour", { shown: { result: result(1, 2) } }),
  wrong("R4-other-signer", { shown: { key: H("other") } }),
  ...withWholeBundle(),
  ...inFiles(),
];
