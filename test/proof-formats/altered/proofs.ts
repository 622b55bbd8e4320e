/** Writes a proof of each form for a made-up history, and says which statements about that history are true. */
import { isDeepStrictEqual } from "node:util";
import { crc32 } from "node:zlib";
import type { Random } from "../../../packages/wire/test/support/mutate.ts";
import { itemise, type Item } from "../itemised.ts";
import type { Input } from "../vector.ts";
import { EPOCH_END, epochOf, hashOf, LAST_BLOCK, merkleRoot, type History } from "./history.ts";
import { joined, Pen, unsigned } from "./pen.ts";
import { packed, writeIndex, writeState } from "./state.ts";

type Facts = Readonly<Record<string, unknown>>;

export interface Proof {
  readonly input: Input;
  /** Judges what a verifier has reported. It is meaningful only for the genuine proof. */
  isTrue(proves: Facts): boolean;
}

/** `shape` makes every choice, so that the same seed gives the same proof with another pen. */
export type Writer = (history: History, pen: Pen, shape: Random) => Proof;

const has = (facts: unknown, expected: object): boolean =>
  Object.entries(expected).every(([name, value]) => isDeepStrictEqual((facts as Facts)[name], value));

const blockFacts = (seq: number, header: Buffer): object => ({
  seq,
  block: hashOf(header).toString("hex"),
  timestampMs: 1_000 * seq,
});

function merklePath(leaves: readonly Buffer[], index: number): readonly Buffer[] {
  if (leaves.length <= 1) return [];
  const split = 2 ** Math.floor(Math.log2(leaves.length - 1));
  const [left, right] = [leaves.slice(0, split), leaves.slice(split)];
  return index < split
    ? [...merklePath(left, index), merkleRoot(right)]
    : [...merklePath(right, index - split), merkleRoot(left)];
}

function writeExcerpt(pen: Pen, signed: Buffer, items: readonly Item[], index: number): Buffer {
  const tree = itemise(signed, items);
  const { kind, payload, result } = items[index] as Item;
  return joined(
    pen.fixed(tree.leaf.subarray(0, -32)),
    pen.unsigned(2, index),
    pen.fixed(tree.saltOf(index)),
    pen.unsigned(1, kind),
    ...[payload, result].map((bytes) => pen.sized(4, pen.bytes(Buffer.from(bytes)))),
    ...pen.list(tree.groupsOf(index).map((group) => pen.fixed(group))),
  );
}

function writeReceipt(history: History, pen: Pen, shape: Random, seq = 1 + shape.next(LAST_BLOCK)) {
  const bundles = history.executions[seq] ?? [];
  const leaf = shape.next(bundles.length);
  const executions = bundles[leaf] ?? [];
  const index = shape.next(executions.length);
  const block = history.writeBlock(pen, seq);
  const signed = block.bundles[leaf] ?? joined();
  const items = block.itemised[leaf];
  const isExcerpt = shape.next(4) > 0 && items !== undefined;
  const bytes = joined(
    history.writeAttested(pen, isExcerpt ? 102 : 97, shape.pick([epochOf(seq), 1]), block.header),
    pen.unsigned(4, leaf),
    pen.unsigned(4, block.resultLeaves.length),
    pen.counted(1, merklePath(block.resultLeaves, leaf)),
    isExcerpt
      ? writeExcerpt(pen, signed, items, index % items.length)
      : joined(pen.bytes(block.resultLists[leaf] ?? ""), pen.unsigned(2, index), pen.bytes(signed)),
  );
  const isTrue = (proves: unknown): boolean =>
    has(proves, blockFacts(seq, block.header)) && bundles.flat().some((execution) => has(proves, execution));
  return { bytes, isTrue, seq, index, result: executions[index]?.result ?? {} };
}

const receipt: Writer = (history, pen, shape) => {
  const { bytes, isTrue } = writeReceipt(history, pen, shape);
  return { input: { form: "receipt", cluster: history.cluster, bytes }, isTrue };
};

const receiptFile: Writer = (history, pen, shape) => {
  const written = writeReceipt(history, pen, shape);
  const { seq, index, result } = written;
  const encoded = written.bytes.toString("base64");
  const plain = { type: "narses-receipt", version: 1, receipt: encoded };
  const answer =
    result["status"] === "ok"
      ? { result: result["value"], seq, receipt: encoded }
      : { error: { code: result["code"], seq, receipt: encoded } };
  const isPayment = history.executions[seq]?.flat().every(({ kind }) => kind === "apply") === true;
  const payments = isPayment ? { ...plain, payments: { P1: index } } : plain;
  const documents = shape.pick([[answer], [answer], [payments], [payments, answer]]);
  const bytes = joined(...documents.map((document) => pen.bytes(pen.json(document), "\n")));
  const isTrue = (proves: Facts): boolean =>
    (proves["documents"] as readonly { readonly receipt?: Facts; readonly payments?: Facts }[])
      .flatMap((document) => (document.receipt ? [document.receipt] : Object.values(document.payments ?? {})))
      .every(written.isTrue);
  return { input: { form: "receipt-file", cluster: history.cluster, bytes }, isTrue };
};

const KEYS = ["ant", "bat", "be", "bee", "cat", "é"];
const valueOf = (key: string): object => ({ name: key });

function writeCheckpoint(history: History, pen: Pen, shape: Random, tag: 99 | 100) {
  const values = KEYS.map((key) => [`a/${key}`, pen.bytes(packed(valueOf(key)))] as const);
  const entries = [...values, ...(tag === 100 ? writeIndex(pen, KEYS) : [])];
  const layout = { bits: 4 + shape.next(3), cellShift: shape.next(2) === 0 ? undefined : shape.next(4) };
  const state = writeState(pen, entries, layout);
  const seq = shape.pick([EPOCH_END - 1, EPOCH_END + 1]);
  const { header } = history.writeBlock(new Pen(), seq, { stateRoot: state.root });
  const start = history.writeAttested(pen, tag, epochOf(seq), header);
  return { start, state, keys: entries.map(([key]) => key), facts: blockFacts(seq, header) };
}

function writeStateProof(history: History, pen: Pen, shape: Random) {
  const { start, state, facts } = writeCheckpoint(history, pen, shape, 99);
  const key = shape.pick([...KEYS, "absent", "b"]);
  const isTrue = (proves: Facts): boolean => {
    const proven = String(proves["key"]);
    const present = KEYS.includes(proven);
    return has(proves, { ...facts, present, value: present ? valueOf(proven) : undefined });
  };
  return { bytes: joined(start, pen.sized(2, pen.bytes(key)), state.pathOf(`a/${key}`)), isTrue };
}

const stateProof: Writer = (history, pen, shape) => {
  const { bytes, isTrue } = writeStateProof(history, pen, shape);
  return { input: { form: "state", cluster: history.cluster, bytes }, isTrue };
};

const stateFile: Writer = (history, pen, shape) => {
  const { bytes, isTrue } = writeStateProof(history, pen, shape);
  const text = pen.json({ type: "narses-state-receipt", version: 1, receipt: bytes.toString("base64") });
  return { input: { form: "state-file", cluster: history.cluster, bytes: pen.bytes(text) }, isTrue };
};

interface Range {
  readonly prefix?: string;
  readonly from?: string;
  readonly to?: string;
  readonly reverse?: boolean;
  readonly limit: number;
}

function entriesIn({ prefix = "", from = "", to, reverse, limit }: Range): readonly object[] {
  const isBefore = (left: string, right: string): boolean => Buffer.compare(joined(left), joined(right)) < 0;
  const keys = KEYS.filter((key) => key.startsWith(prefix) && !isBefore(key, from) && (!to || isBefore(key, to)));
  return (reverse === true ? keys.toReversed() : keys).slice(0, limit).map((key) => ({ key, value: valueOf(key) }));
}

const rangeProof: Writer = (history, pen, shape) => {
  const { start, state, keys, facts } = writeCheckpoint(history, pen, shape, 100);
  const flags = shape.pick([0, 1, 2, 4, 6]) + shape.pick([0, 8]);
  const bounds = [1, 2, 4].filter((flag) => (flags & flag) > 0).map(() => shape.pick([...KEYS, "b", "d"]));
  const paths = keys.map((key) => joined(pen.sized(2, pen.bytes(key)), state.pathOf(key)));
  const bytes = joined(
    start,
    pen.unsigned(1, flags),
    ...bounds.map((bound) => pen.sized(2, pen.bytes(bound))),
    pen.unsigned(2, shape.pick([1, 3, 10])),
    pen.counted(2, paths),
  );
  const isTrue = (proves: Facts): boolean => has(proves, { ...facts, entries: entriesIn(proves["range"] as Range) });
  return { input: { form: "range", cluster: history.cluster, bytes }, isTrue };
};

const link: Writer = (history, pen, shape) => {
  const links = pen.list([history.writeLink(pen).toString("base64")]);
  const linkFile = { version: 1, clusterId: history.id.toString("hex"), after: 0, links };
  // The user trusts the cluster file, so only a link file may be damaged afterwards.
  const input: Input = {
    form: "cluster",
    cluster: shape.next(4) === 0 ? history.cluster : JSON.stringify(history.firstFile),
    linkFiles: [pen.json(linkFile)],
  };
  const isTrue = (proves: Facts): boolean =>
    (proves["epochs"] as readonly Facts[]).every((facts, epoch) =>
      has(facts, {
        publicKeys: history.keysOf(epoch).map(({ hex }) => hex),
        start: epoch === 0 ? undefined : { seq: EPOCH_END, block: history.hashOfBlock(EPOCH_END).toString("hex") },
      }),
    );
  return { input, isTrue };
};

function writeBlocks(history: History, pen: Pen, shape: Random) {
  const first = shape.next(LAST_BLOCK);
  const last = Math.min(LAST_BLOCK, first + 1 + shape.next(2));
  const blocks: Buffer[] = [];
  let parent = history.hashOfBlock(first - 1);
  for (let seq = first; seq <= last; seq++) {
    const block = history.writeBlock(pen, seq, { parent });
    blocks.push(history.writeStored(pen, seq, block));
    parent = hashOf(block.header);
  }
  return { first, last, blocks: pen.list(blocks) };
}

/** Checks the totals of a chain. Votes prove these, but neither the results nor the hashes of the blocks. */
function hasTrueTotals(history: History, proves: Facts): boolean {
  const end = (proves["head"] as { readonly seq: number }).seq + 1;
  const bundles = history.executions.slice(end - Number(proves["blocks"]), end).flat();
  return end <= LAST_BLOCK + 1 && has(proves, { bundles: bundles.length, operations: bundles.flat().length });
}

const chain: Writer = (history, pen, shape) => {
  const { first, blocks } = writeBlocks(history, pen, shape);
  const parent = history.hashOfBlock(first - 1).toString("hex");
  // Without votes, a chain that no receipt confirms proves nothing.
  const isTrue = (proves: Facts): boolean => !history.isPbft || hasTrueTotals(history, proves);
  return { input: { form: "chain", cluster: history.cluster, blocks, parent }, isTrue };
};

function writeSegment(pen: Pen, start: number, first: number, blocks: readonly Buffer[]): [string, Buffer] {
  const name = Math.abs(pen.number(first)) % 1_000;
  const head = joined(pen.fixed(joined("NARSES ARCHIVE\n")), pen.unsigned(1, 1), pen.unsigned(6, start));
  const records = blocks.map((block, index) =>
    joined(pen.unsigned(4, block.length), unsigned(4, crc32(joined(String(name + index), block))), block),
  );
  return [`${String(name).padStart(15, "0")}.blocks`, joined(head, pen.unsigned(4, crc32(head)), ...records)];
}

const archive: Writer = (history, pen, shape) => {
  const { first, last, blocks } = writeBlocks(history, pen, shape);
  const segments = shape.pick([[blocks], [blocks.slice(0, 1), blocks.slice(1)]]);
  const files = Object.fromEntries(segments.map((some, index) => writeSegment(pen, first, first + index, some)));
  const confirming = writeReceipt(history, new Pen(), shape, last).bytes.toString("base64");
  const input: Input = {
    form: "archive",
    cluster: JSON.stringify(history.firstFile),
    files: { ...files, "cluster.json": joined(history.cluster) },
    receiptFile: joined(JSON.stringify({ type: "narses-receipt", version: 1, receipt: confirming })),
  };
  const head = { seq: last, hash: history.hashOfBlock(last).toString("hex") };
  return { input, isTrue: (proves) => hasTrueTotals(history, proves) && has(proves["head"], head) };
};

export const WRITERS: readonly Writer[] = [
  receipt,
  receiptFile,
  stateProof,
  stateFile,
  rangeProof,
  chain,
  archive,
  link,
];
