/** Builds blocks with their certificates, and says what a chain of them proves. */
import { cat, H, hex, merkleRoot, NOTHING, u16, u32, u64, u8, ZERO } from "./bytes.ts";
import {
  bundle,
  firstIds,
  header,
  prefix,
  quorumOf,
  result,
  resultLeaf,
  resultList,
  signedBy,
  TAG,
  timeOf,
  type Header,
  type HeaderFields,
} from "./parts.ts";
import type { Signers } from "./signers.ts";

export interface Vote {
  readonly phase: number;
  readonly view: number;
  readonly seq: number;
  readonly digest: Buffer;
}

const slotOf = ({ view, seq, digest }: Vote): Buffer => cat(u64(view), u64(seq), digest);

export const frame = (by: Signers, sender: number, votes: readonly Vote[], signer = sender): Buffer =>
  signedBy(
    by,
    signer,
    cat(
      prefix(TAG.votes, by.epoch),
      u16(sender),
      u8(votes.length),
      ...votes.map((vote) => cat(u8(vote.phase), slotOf(vote))),
    ),
  );

export const framesOf = (by: Signers, count: number, vote: Vote): readonly Buffer[] =>
  firstIds(count).map((id) => frame(by, id, [vote]));

export type Reference = readonly [frame: number, vote: number];

export function certificate(
  vote: Vote,
  frames: readonly Buffer[],
  references: readonly Reference[] = frames.map((_, i) => [i, 0]),
): Buffer {
  const listed = references.map(([position, index]) => cat(u32(position), u8(index)));
  return cat(u8(1), slotOf(vote), u32(frames.length), ...frames, u16(listed.length), ...listed);
}

export interface BlockFields {
  readonly header?: Partial<HeaderFields>;
  /** With null, the block has no batch. */
  readonly bundles?: readonly Buffer[] | null;
  readonly batchTime?: number;
  readonly results?: readonly (readonly Uint8Array[])[];
  /** Returns the byte `has certificate` and the certificate, given the right COMMIT vote. */
  readonly certificate?: (vote: Vote) => Buffer;
}

export interface Block {
  readonly bytes: Buffer;
  readonly header: Header;
  readonly bundles: readonly Buffer[];
}

/** A bundle's count follows its prefix, its key and three numbers. */
const countOf = (signed: Buffer): number => signed.readUInt16BE(62);

export function block(by: Signers, seq: number, parent: Buffer, given: BlockFields = {}): Block {
  const { batchTime = timeOf(seq) } = given;
  const bundles = given.bundles === null ? [] : (given.bundles ?? [bundle(by)]);
  const { results = bundles.map((signed) => firstIds(countOf(signed)).map(() => result(1, { total: 12 }))) } = given;
  const digests = bundles.map((signed) => H(signed));
  const start = cat(u64(batchTime), u16(bundles.length));
  const hasBatch = given.bundles !== null;
  const head = header({
    seq,
    parent,
    batch: hasBatch ? H("narses/batch\0", by.id, u32(by.epoch), start, ...digests) : ZERO,
    bundleRoot: merkleRoot(digests),
    resultRoot: merkleRoot(results.map((list, i) => resultLeaf(digests[i] ?? ZERO, list))),
    ...given.header,
  });
  const vote = { phase: 2, view: 3, seq, digest: head.batch };
  const certified =
    given.certificate?.(vote) ?? certificate(vote, framesOf(by, "engine" in by.fields ? 0 : quorumOf(by), vote));
  const batch = hasBatch
    ? cat(prefix(TAG.batch, by.epoch), start, ...bundles.map(({ length }) => u32(length)), ...bundles)
    : NOTHING;
  const bytes = cat(
    prefix(TAG.block, by.epoch),
    head.bytes,
    certified,
    u16(results.length),
    ...results.map(resultList),
    batch,
  );
  return { bytes, header: head, bundles };
}

export const genesis = (by: Signers, given: BlockFields = {}): Block =>
  block(by, 0, ZERO, { bundles: null, certificate: () => u8(0), ...given, header: { time: 0, ...given.header } });

export function chainFacts(blocks: readonly Block[]): object {
  const { seq, hash, stateRoot, time } = (blocks.at(-1) as Block).header;
  const bundles = blocks.flatMap((each) => each.bundles);
  return {
    blocks: blocks.length,
    bundles: bundles.length,
    operations: bundles.reduce((sum, signed) => sum + countOf(signed), 0),
    head: { seq, hash: hex(hash), stateRoot: hex(stateRoot), timestampMs: time },
  };
}
