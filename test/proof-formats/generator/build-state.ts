/** Builds pages, state paths, state proofs and epoch links. */
import { canonicalJson, encodePayload } from "@narses/wire";
import { cat, H, NOTHING, sized, u16, u32, u8, ZERO, type Piece } from "./bytes.ts";
import {
  attestations,
  blockFacts,
  firstIds,
  header,
  prefix,
  quorumOf,
  TAG,
  type Attesting,
  type HeaderFields,
} from "./parts.ts";
import { configurationOf, successorOf, type Signers } from "./signers.ts";

export function bucketOf(stateKey: Piece, bits = 4): number {
  const x = H(stateKey).readUInt32BE(0);
  return cat(stateKey).toString().startsWith("s/") ? (2 << (bits - 2)) + (x >>> (34 - bits)) : x >>> (33 - bits);
}

export const entry = (key: Piece, value: Piece): Buffer =>
  cat(u16(cat(key).length), u32(cat(value).length), key, value);
export const page = (bucket: number, ...entries: readonly Buffer[]): Buffer =>
  cat(u32(bucket), u32(entries.length), ...entries);
export const leafOf = (top: Buffer): Buffer => (top.length === 0 ? ZERO : H(top));
export const stateRoot = (bits: number, top: Buffer): Buffer => H("narses/state-root/1", u8(bits), top);

export interface PathFields {
  readonly bits?: number;
  readonly levels?: readonly Buffer[];
  readonly subpages?: readonly Buffer[];
}

export interface Path {
  readonly bytes: Buffer;
  readonly root: Buffer;
}

/** Returns the path of a page, and the root that it leads to. By default, all siblings are zeros. */
export function statePath(bucket: number, top: Buffer, { bits = 4, subpages, ...given }: PathFields = {}): Path {
  const levels =
    given.levels ?? firstIds(Math.ceil(bits / 4)).map((i) => Buffer.alloc(32 * (2 ** Math.min(4, bits - 4 * i) - 1)));
  let node = leafOf(top);
  for (const [i, hashes] of levels.entries()) {
    const at = 32 * ((bucket >>> (4 * i)) % 16);
    node = H(hashes.subarray(0, at), node, hashes.subarray(at));
  }
  const tail = subpages === undefined ? NOTHING : cat(u8(subpages.length), ...subpages.map((each) => sized(u32, each)));
  const start = cat(u8(bits + (subpages === undefined ? 0 : 128)), u8(levels.length));
  return {
    bytes: cat(start, ...levels.map((hashes) => sized(u16, hashes)), sized(u32, top), tail),
    root: stateRoot(bits, node),
  };
}

/** Returns the path of a key that is alone in its page. */
export function pathOf(stateKey: Piece, value: Piece, given: PathFields = {}): Path {
  const bucket = bucketOf(stateKey, given.bits);
  return statePath(bucket, page(bucket, entry(stateKey, value)), given);
}

export interface Checkpointed extends Attesting {
  readonly header?: Partial<HeaderFields>;
}

export interface BuiltProof {
  readonly bytes: Buffer;
  readonly facts: object;
}

/** Builds a proof whose checkpoints attest `root`, and which goes on with `rest`. */
export function checkpointed(by: Signers, tag: number, root: Buffer, rest: Buffer, given: Checkpointed): BuiltProof {
  const head = header({ seq: 128, stateRoot: root, ...given.header });
  const bytes = cat(prefix(tag, by.epoch), head.bytes, attestations(by, TAG.checkpoint, head, given), rest);
  return { bytes, facts: blockFacts(by, head, given) };
}

export const stateProof = (by: Signers, key: Piece, path: Path, given: Checkpointed = {}): BuiltProof =>
  checkpointed(by, TAG.state, path.root, cat(sized(u16, key), path.bytes), given);

/** Builds the proof that "total" is 12. */
export function totalProof(by: Signers, given: Checkpointed = {}): BuiltProof {
  const { bytes, facts } = stateProof(by, "total", pathOf("a/total", encodePayload(12)), given);
  return { bytes, facts: { ...facts, key: "total", present: true, value: 12 } };
}

/** Returns the record of the epoch after that of `by`, which starts after block `from`. */
export const epochRecord = (by: Signers, from: number, more: object = {}): string =>
  canonicalJson({
    from,
    firstView: (by.epoch + 1) * 2 ** 20,
    config: canonicalJson(configurationOf(successorOf(by).fields)),
    ...more,
  });

export const recordPath = (by: Signers, from: number, more: object = {}): Path =>
  pathOf(`c/epoch/${by.epoch + 1}`, epochRecord(by, from, more));

export const link = (by: Signers, path: Path, given: Checkpointed = {}): Buffer =>
  checkpointed(by, TAG.link, path.root, path.bytes, { senders: firstIds(quorumOf(by)), ...given }).bytes;
