/** Builds the parts that proofs share. Each option replaces one field, and everything that covers it is made afresh. */
import { encodePayload } from "@narses/wire";
import { cat, H, hex, NOTHING, u16, u32, u64, u8, ZERO, type Piece } from "./bytes.ts";
import { keyOf, type Signers } from "./signers.ts";

export const TAG = {
  votes: 2,
  checkpoint: 3,
  outcome: 6,
  bundle: 16,
  batch: 17,
  block: 96,
  receipt: 97,
  state: 99,
  range: 100,
  link: 101,
  excerpt: 102,
} as const;

export const prefix = (tag: number, epoch: number, version = 1): Buffer => cat(u8(version), u8(tag), u32(epoch));
export const firstIds = (count: number): readonly number[] => Array.from({ length: count }, (_, id) => id);
export const quorumOf = ({ n, f }: Signers): number => Math.floor((n + f) / 2) + 1;
export const timeOf = (seq: number): number => 1_700_000_000_000 + 1_000 * seq;

export interface HeaderFields {
  readonly seq: number;
  readonly parent: Buffer;
  readonly time: number;
  readonly batch: Buffer;
  readonly bundleRoot: Buffer;
  readonly resultRoot: Buffer;
  readonly stateRoot: Buffer;
}

export interface Header extends HeaderFields {
  readonly bytes: Buffer;
  readonly hash: Buffer;
}

export function header(given: Partial<HeaderFields>): Header {
  const { seq = 5, parent = H("parent"), time = timeOf(seq), batch = ZERO } = given;
  const { bundleRoot = H(), resultRoot = H(), stateRoot = H("state") } = given;
  const bytes = cat(u64(seq), parent, u64(time), batch, bundleRoot, resultRoot, stateRoot);
  return { seq, parent, time, batch, bundleRoot, resultRoot, stateRoot, bytes, hash: H("narses/block\0", bytes) };
}

/** Appends the signature of replica `signer`. */
export const signedBy = (by: Signers, signer: number, message: Buffer): Buffer =>
  cat(message, keyOf(`${by.keys}-${signer}`).sign(cat("narses/replica-message\0", by.id, message)));

export interface Attesting {
  readonly senders?: readonly number[];
  /** Replaces fields of the last attestation. */
  readonly last?: { readonly prefix?: Buffer; readonly seq?: number; readonly hash?: Buffer; readonly signer?: number };
}

export function attestations(
  by: Signers,
  tag: number,
  of: Header,
  { senders = firstIds(by.f + 1), last }: Attesting,
): Buffer {
  const each = senders.map((sender, i) => {
    const own = i === senders.length - 1 ? last : undefined;
    const message = cat(
      own?.prefix ?? prefix(tag, by.epoch),
      u16(sender),
      u64(own?.seq ?? of.seq),
      own?.hash ?? of.hash,
    );
    return signedBy(by, own?.signer ?? sender, message);
  });
  return cat(u16(senders.length), ...each);
}

export const blockFacts = (by: Signers, of: Header, { senders = firstIds(by.f + 1) }: Attesting): object => ({
  seq: of.seq,
  block: hex(of.hash),
  timestampMs: of.time,
  signers: senders,
});

export interface BundleFields {
  readonly prefix?: Buffer;
  readonly client?: string;
  readonly signer?: string;
  readonly session?: bigint;
  readonly first?: number;
  readonly acknowledged?: number;
  readonly kinds?: readonly number[];
  readonly payloads?: readonly Uint8Array[];
  readonly after?: Piece;
}

export const OPERATION = { type: "add", amount: 5 } as const;

export function bundle(by: Signers, given: BundleFields = {}): Buffer {
  const { client = "alice", signer = client, session = 9n, first = 7, acknowledged = 6, kinds = [] } = given;
  const { payloads = [encodePayload(OPERATION)], after = NOTHING } = given;
  const table = payloads.map(({ length }, i) => cat(u8(kinds[i] ?? 1), u32(length)));
  const ids = cat(u64(session), u64(first), u64(acknowledged));
  const message = cat(
    given.prefix ?? prefix(TAG.bundle, 0),
    keyOf(client).publicKey,
    ids,
    u16(payloads.length),
    ...table,
    ...payloads,
    after,
  );
  return cat(message, keyOf(signer).sign(cat("narses/client-bundle\0", by.id, message)));
}

export const result = (status: number, value: unknown): Buffer => cat(u8(status), encodePayload(value));
export const resultList = (results: readonly Uint8Array[]): Buffer =>
  cat(u16(results.length), ...results.map(({ length }) => u32(length)), ...results);
export const resultLeaf = (bundleDigest: Buffer, results: readonly Uint8Array[]): Buffer =>
  cat(bundleDigest, H(resultList(results)));
