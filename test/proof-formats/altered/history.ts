/** A made-up cluster with two epochs and a few blocks, whose keys and whose true history the test knows. */
import { createPrivateKey, createPublicKey, type KeyObject } from "node:crypto";
import { DEFAULT_PARAMETERS } from "@narses/core";
import { Random } from "../../../packages/wire/test/support/mutate.ts";
import { itemise, type Item } from "../itemised.ts";
import { joined, Pen, sha256, unsigned } from "./pen.ts";
import { packed, writeState, ZERO, type State } from "./state.ts";

/** The first epoch ends with this block. */
export const EPOCH_END = 3;
export const LAST_BLOCK = 5;
export const epochOf = (seq: number): number => (seq > EPOCH_END ? 1 : 0);

const PKCS8_PREFIX = Buffer.from("302e020100300506032b657004220420", "hex");

interface Key {
  readonly secret: KeyObject;
  readonly hex: string;
}

function keyOf(name: string): Key {
  const secret = createPrivateKey({ key: joined(PKCS8_PREFIX, sha256(name)), format: "der", type: "pkcs8" });
  const encoded = createPublicKey(secret).export({ format: "der", type: "spki" });
  return { secret, hex: encoded.subarray(-32).toString("hex") };
}

const CLIENT = keyOf("client");
const REPLICAS = [0, 1].map((epoch) => [0, 1, 2, 3].map((id) => keyOf(`replica ${id} of epoch ${epoch}`)));
const NETWORK_KEYS = [0, 1, 2, 3].map((id) => keyOf(`network ${id}`).hex);

const canonical = (value: object): string =>
  JSON.stringify(value, (_, member: unknown) =>
    typeof member === "object" && member !== null && !Array.isArray(member)
      ? Object.fromEntries(Object.entries(member).sort(([left], [right]) => (left < right ? -1 : 1)))
      : member,
  );

export function merkleRoot(leaves: readonly Buffer[]): Buffer {
  if (leaves.length <= 1) return leaves.length === 0 ? sha256() : sha256("\0", ...leaves);
  const split = 2 ** Math.floor(Math.log2(leaves.length - 1));
  return sha256("\x01", merkleRoot(leaves.slice(0, split)), merkleRoot(leaves.slice(split)));
}

export const hashOf = (header: Buffer): Buffer => sha256("narses/block\0", header);

/** What a receipt proves about one operation. */
export interface Execution {
  readonly rid: number;
  readonly kind: "apply" | "query";
  readonly operation: object;
  readonly result: Readonly<Record<string, unknown>>;
}

export interface Block {
  readonly header: Buffer;
  readonly batch: Buffer;
  readonly batchDigest: Buffer;
  readonly bundles: readonly Buffer[];
  readonly resultLists: readonly Buffer[];
  readonly resultLeaves: readonly Buffer[];
  /** The operations of each bundle that has an itemised leaf. */
  readonly itemised: readonly (readonly Item[] | undefined)[];
}

function writeResult(pen: Pen, { status, value, events, code, message, data }: Execution["result"]): Buffer {
  const write = (item: unknown): Buffer => pen.bytes(packed(item));
  if (status === "rejected") return joined(pen.unsigned(1, 2), write([code, message, data]));
  if (status === "not-executed") return joined(pen.unsigned(1, 3), write([code, message]));
  if (!Array.isArray(events)) return joined(pen.unsigned(1, 1), write(value));
  const emitted = events.map((event) => pen.sized(4, write(event)));
  return joined(pen.unsigned(1, 4), pen.counted(2, emitted), write(value));
}

function randomExecution(random: Random, rid: number): Execution {
  const result = random.pick([
    { status: "ok", value: { total: rid } },
    { status: "ok", value: rid, events: ["added", { rid }] },
    { status: "rejected", code: "TOO_LARGE", message: "é", data: { rid } },
    { status: "not-executed", code: "EXPIRED", message: "late" },
  ]);
  return { rid, kind: random.pick(["apply", "apply", "query"]), operation: { type: "add", amount: rid }, result };
}

/** Reads a table of lengths and what follows it, as far as an altered one allows. */
function partsOf(bytes: Buffer, start: number, entryBytes: number): readonly Buffer[] {
  const count = bytes.length < start + 2 ? 0 : bytes.readUInt16BE(start);
  let at = start + 2 + entryBytes * count;
  return Array.from({ length: at > bytes.length ? 0 : count }, (_, i) =>
    bytes.subarray(at, (at += bytes.readUInt32BE(start + 2 + entryBytes * (i + 1) - 4))),
  );
}

/** Returns undefined if the bundle has a plain leaf. */
function itemsIn(bundle: Buffer, resultList: Buffer): readonly Item[] | undefined {
  const results = partsOf(resultList, 0, 4);
  const items = partsOf(bundle, 62, 5).map((payload, i) => ({
    kind: bundle[64 + 5 * i] ?? 0,
    payload,
    result: results[i] ?? joined(),
  }));
  return items.length > 1 ? items : undefined;
}

export class History {
  readonly isPbft: boolean;
  readonly id: Buffer;
  /** The cluster file without its link. */
  readonly firstFile: object;
  /** The cluster file with its link. */
  readonly cluster: string;
  /** The operations by block, bundle and position. */
  readonly executions: readonly (readonly (readonly Execution[])[])[];
  readonly blocks: Block[] = [];
  readonly #engine: string;
  readonly #seed: number;

  constructor(seed: number) {
    const random = new Random(seed);
    const some = <T>(least: number, make: (index: number) => T): T[] =>
      Array.from({ length: least + random.next(3) }, (_, index) => make(index));
    this.#seed = random.next(1_000);
    this.#engine = random.pick(["pbft", "pbft", "raft", "paxos"]);
    this.isPbft = this.#engine === "pbft";
    this.firstFile = { ...this.#configuration(0), genesis: null };
    this.id = sha256("narses/cluster\0", canonical(this.firstFile));
    this.executions = Array.from({ length: LAST_BLOCK + 1 }, (_, seq) =>
      seq === 0 ? [] : some(1, (bundle) => some(1, (i) => randomExecution(random, 100 * seq + 10 * bundle + i))),
    );
    for (let seq = 0; seq <= LAST_BLOCK; seq++) this.blocks.push(this.writeBlock(new Pen(), seq));
    this.cluster = JSON.stringify({ ...this.firstFile, links: [this.writeLink(new Pen()).toString("base64")] });
  }

  keysOf(epoch: number): readonly Key[] {
    return REPLICAS[epoch]?.slice(0, this.isPbft ? 4 : 3) ?? [];
  }

  hashOfBlock(seq: number): Buffer {
    const block = this.blocks[seq];
    return block === undefined ? ZERO : hashOf(block.header);
  }

  /** A history has excerpts in both epochs, in the second one, or in none. */
  #itemises(epoch: number): boolean {
    return epoch >= Math.floor((this.#seed % 5) / 2);
  }

  #configuration(epoch: number, number = epoch): object {
    const replicas = this.keysOf(epoch).map(({ hex }, id) => ({
      id,
      publicKey: hex,
      networkKey: NETWORK_KEYS[id],
      addresses: [`/ip4/127.0.0.1/tcp/${7100 + id}`],
    }));
    // The blocks come close to these limits, so that an alteration can pass them.
    const limits = { bundleBytesMax: 320, bundleOperationsMax: 3, batchOperationsMax: 9, batchBytesMax: 960 };
    return {
      ...{ version: 1, name: "altered", epoch: number, signatureSuite: "ed25519-strict", replicas },
      ...(this.isPbft ? { f: 1 } : { f: 0, engine: this.#engine }),
      ...(this.#seed % 2 === 0 ? { clients: "open", clientKeys: [] } : { clients: "listed", clientKeys: [CLIENT.hex] }),
      parameters: {
        ...DEFAULT_PARAMETERS,
        ...limits,
        orderedKeys: true,
        ...(this.#itemises(epoch) && { executionVersion: 3 }),
      },
    };
  }

  #writeBundle(pen: Pen, executions: readonly Execution[]): Buffer {
    const first = executions[0]?.rid ?? 1;
    const payloads = executions.map(({ kind, operation, rid }) => {
      const hasIdempotencyKey = kind === "apply" && rid % 3 === 0;
      return pen.bytes(hasIdempotencyKey ? Buffer.alloc(33, 0xc1) : "", packed(operation));
    });
    const table = executions.map(({ kind }, i) =>
      joined(pen.unsigned(1, kind === "apply" ? 1 : 2), pen.unsigned(4, payloads[i]?.length ?? 0)),
    );
    return pen.signed(
      CLIENT.secret,
      joined("narses/client-bundle\0", this.id),
      pen.prefix(16, 0),
      pen.fixed(Buffer.from(CLIENT.hex, "hex")),
      pen.fixed(unsigned(8, 7)),
      pen.unsigned(8, first),
      pen.unsigned(8, first - 1),
      pen.counted(2, table),
      ...payloads,
    );
  }

  /** The last block of the first epoch has this state. */
  #writeRecord(pen: Pen): State & { readonly key: string } {
    const key = this.#seed % 3 === 0 ? "s/epoch/1" : "c/epoch/1";
    const config = canonical(this.#configuration(1, pen.number(1)));
    const record = canonical({ config, firstView: pen.number(0), from: pen.number(EPOCH_END) });
    return { key, ...writeState(pen, [[key, Buffer.from(record)]], { bits: 5, cellShift: undefined }) };
  }

  writeBlock(pen: Pen, seq: number, given: { readonly parent?: Buffer; readonly stateRoot?: Buffer } = {}): Block {
    const executions = this.executions[seq] ?? [];
    const stateRoot = given.stateRoot ?? (seq === EPOCH_END ? this.#writeRecord(new Pen()).root : sha256("state"));
    const bundles = pen.list(executions.map((each) => this.#writeBundle(pen, each)));
    const digests = bundles.map((bundle) => sha256(bundle));
    const timers = seq % 3 === 2 ? [[{ result: { status: "ok", value: 0 } }]] : [];
    const resultLists = pen.list(
      [...executions, ...timers].map((each) => pen.table(pen.list(each.map(({ result }) => writeResult(pen, result))))),
    );
    const itemised = bundles.map((bundle, index) =>
      this.#itemises(epochOf(seq)) ? itemsIn(bundle, resultLists[index] ?? joined()) : undefined,
    );
    const resultLeaves = resultLists.map((list, index) => {
      const [bundle, items] = [bundles[index], itemised[index]];
      return bundle && items ? itemise(bundle, items).leaf : joined(digests[index] ?? ZERO, sha256(list));
    });
    const time = pen.unsigned(8, 1_000 * seq);
    const batch = seq === 0 ? joined() : joined(pen.prefix(17, epochOf(seq)), time, pen.table(bundles));
    const covered = [unsigned(4, epochOf(seq)), time, unsigned(2, bundles.length), ...digests];
    const batchDigest = pen.fixed(seq === 0 ? ZERO : sha256("narses/batch\0", this.id, ...covered));
    const header = joined(
      pen.unsigned(8, seq),
      pen.fixed(given.parent ?? this.hashOfBlock(seq - 1)),
      pen.unsigned(8, 1_000 * seq),
      batchDigest,
      ...[merkleRoot(digests), merkleRoot(resultLeaves), stateRoot].map((root) => pen.fixed(root)),
    );
    return { header, batch, batchDigest, bundles, resultLists, resultLeaves, itemised };
  }

  #signedByReplica(pen: Pen, key: Key, ...pieces: readonly Buffer[]): Buffer {
    return pen.signed(key.secret, joined("narses/replica-message\0", this.id), ...pieces);
  }

  /** Writes the prefix, the header and the attestations of a receipt, a proof or a link. */
  writeAttested(pen: Pen, tag: 97 | 99 | 100 | 101 | 102, epoch: number, header: Buffer): Buffer {
    const count = (this.isPbft ? 2 : 1) + (tag === 101 ? 1 : 0);
    const attestations = this.keysOf(epoch)
      .slice(0, count)
      .map((key, id) => {
        const fields = [pen.unsigned(2, id), pen.fixed(header.subarray(0, 8)), pen.fixed(hashOf(header))];
        return this.#signedByReplica(pen, key, pen.prefix(tag === 97 || tag === 102 ? 6 : 3, epoch), ...fields);
      });
    return joined(pen.prefix(tag, epoch), header, pen.counted(2, attestations));
  }

  writeLink(pen: Pen): Buffer {
    const state = this.#writeRecord(pen);
    const { header } = this.writeBlock(new Pen(), EPOCH_END, { stateRoot: state.root });
    return joined(this.writeAttested(pen, 101, 0, header), state.pathOf(state.key));
  }

  /** Writes a block as a replica stores it, with its certificate. */
  writeStored(pen: Pen, seq: number, { header, batch, batchDigest, resultLists }: Block): Buffer {
    const slot = (): Buffer => joined(pen.unsigned(8, 2), pen.unsigned(8, seq), pen.fixed(batchDigest));
    const voters = this.isPbft && seq > 0 ? this.keysOf(epochOf(seq)).slice(0, 3) : [];
    const frames = pen.list(
      voters.map((key, id) => {
        const votes = [1, 2].map((phase) => joined(pen.unsigned(1, phase), slot()));
        return this.#signedByReplica(pen, key, pen.prefix(2, epochOf(seq)), pen.unsigned(2, id), pen.counted(1, votes));
      }),
    );
    const references = frames.map((_, position) => joined(pen.unsigned(4, position), pen.unsigned(1, 1)));
    const certificate = seq === 0 ? "" : joined(slot(), pen.counted(4, frames), pen.counted(2, references));
    const start = joined(pen.prefix(96, epochOf(seq)), header, pen.unsigned(1, Math.min(seq, 1)), certificate);
    return joined(start, pen.counted(2, resultLists), batch);
  }
}
