/**
 * Replaces the wire format in the minimal runtime. Each signed body becomes one canonical line of text, which is then
 * hashed and signed.
 */
import {
  toHex,
  type BlockHeader,
  type Digest,
  type PreparedCertificate,
  type Report,
  type Signed,
  type SignedBody,
  type StableCheckpoint,
  type VoteRef,
} from "@narses/core";
import { hashText } from "../base/hash.ts";

const names = new WeakMap<Uint8Array, string>();

/** Returns a signed envelope as hex, cached per byte array. */
export function envelopeName(bytes: Uint8Array): string {
  let name = names.get(bytes);
  if (name === undefined) names.set(bytes, (name = toHex(bytes)));
  return name;
}

const nested = (signed: Signed<unknown>): string => envelopeName(signed.bytes);
const voteRef = (ref: VoteRef): string => `${nested(ref.frame)}@${ref.index}`;
const stableText = (s: StableCheckpoint): string => `${s.seq}:${s.root}(${s.proof.map(nested).join(",")})`;
const preparedText = (p: PreparedCertificate): string =>
  `${nested(p.prePrepare)}(${p.prepares.map(voteRef).join(",")})`;
const reportText = ({ done, claims }: Report): string =>
  `done ${done}|${claims.map(({ seq, view }) => `${seq}.${view}`).join(",")}`;

/** Returns the canonical text of a body. Two bodies have the same text exactly when their content is equal. */
export function bodyText(body: SignedBody): string {
  const head = `${body.type}|${body.epoch}|${body.sender}|`;
  switch (body.type) {
    case "pre-prepare":
      return `${head}${body.view}|${body.seq}|${body.digest}`;
    case "votes":
      return head + body.votes.map((v) => `${v.phase}.${v.view}.${v.seq}.${v.digest}`).join(",");
    case "checkpoint":
      return `${head}${body.seq}|${body.root}`;
    case "view-change":
      if (body.report !== undefined) return `${head}${body.view}|${reportText(body.report)}`;
      return `${head}${body.view}|${stableText(body.stable)}|${body.prepared.map(preparedText).join(",")}`;
    case "new-view": {
      const lists = [body.viewChanges.map(nested), body.prePrepares.map(nested)];
      if (body.certificates !== undefined) lists.push(body.certificates.map(preparedText));
      return `${head}${body.view}|${lists.map((list) => list.join(",")).join("|")}`;
    }
    case "outcome":
      return `${head}${body.seq}|${body.block}`;
  }
}

/** Returns the hash of a block header, which is also the checkpoint root. */
export const headerHash = (h: BlockHeader): Digest =>
  hashText(
    `block|${h.seq}|${h.parent}|${h.timestampMs}|${h.batchDigest}|${h.bundleRoot}|${h.resultRoot}|${h.stateRoot}`,
  );

/** Hashes the epoch, timestamp and ordered bundles. View and slot are omitted, so the digest survives a view change. */
export const batchDigest = (
  epoch: number,
  timestampMs: number,
  bundles: readonly { readonly digest: Digest }[],
): Digest => hashText(`batch|${epoch}|${timestampMs}|${bundles.map((b) => b.digest).join(",")}`);
