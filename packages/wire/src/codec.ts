/** Binds all encoders and decoders to one cluster and epoch. */
import {
  assertNever,
  FRAME_BYTES_MAX,
  NarsesError,
  type Batch,
  type Block,
  type Bundle,
  type ClientId,
  type ClientMessage,
  type Epoch,
  type Evidence,
  type Paxos,
  type Pbft,
  type Protocol,
  type Raft,
  type Receipt,
  type ReplicaToClientMessage,
  type Reply,
  type Signed,
  type SignedBody,
  type SnapshotHead,
  type StateMessage,
  type RangeReceipt,
  type StateReceipt,
} from "@narses/core";
import { makeBatch, readBatch } from "./stored/batch.ts";
import { decodeBlock, encodeBlock } from "./stored/block.ts";
import { decodeEpochLink, encodeEpochLink, type EpochLink } from "./stored/epoch-link.ts";
import { decodeEvidence, encodeEvidence } from "./pbft/evidence.ts";
import { makeBundle, readBundle, readExecutedBundle, type BundleParts } from "./client/bundle.ts";
import { decodeClient, decodeToClient, encodeClient, encodeToClient } from "./client/client-frames.ts";
import { encodeSingleReply } from "./client/single-reply.ts";
import { createContext, type CodecOptions, type Context } from "./binary/context.ts";
import { replicaSigningInput, seal, signedParts, type SignedParts } from "./binary/envelope.ts";
import { SIGNATURE_BYTES } from "./limits.ts";
import { decoding, type Decoded } from "./binary/malformed.ts";
import { decodeFrame, encodeFrame, framesOf } from "./peers/frame-table.ts";
import { decodePaxosRecord, encodePaxos, encodePaxosRecord, paxosFrames } from "./crash/paxos.ts";
import { encodePbft, pbftFrames } from "./pbft/peer.ts";
import { decodeRaftRecord, encodeRaft, encodeRaftRecord, raftFrames } from "./crash/raft.ts";
import { decodeReceipt, encodeReceipt } from "./stored/receipt.ts";
import { Reader } from "./binary/reader.ts";
import { decodeRecord, encodeRecord } from "./pbft/record.ts";
import { decodeRangeReceipt, encodeRangeReceipt } from "./stored/range-receipt.ts";
import { decodeSnapshotHead, encodeSnapshotHead } from "./stored/snapshot.ts";
import { decodeStateReceipt, encodeStateReceipt } from "./stored/state-receipt.ts";
import { writeNewView, writeViewChange } from "./pbft/view-change.ts";
import { writeCheckpoint, writeOutcome, writePrePrepare, writeVotes } from "./pbft/votes.ts";
import type { Writer } from "./binary/writer.ts";

/**
 * Converts between bytes and messages, for one cluster, epoch and replica count.
 *
 * Decoders take time and memory linear in the input, and accept exactly one encoding per value. They never throw,
 * except that the decoders of stored values throw NarsesError. They check structure, ranges and digests. The verifier
 * checks signatures, and the engine checks protocol rules. Decoded values hold views of the input, so the caller must
 * own the input and must not modify it.
 *
 * Encoders throw InvariantViolation for a number or digest that does not fit its field.
 */
export interface Codec<P extends Protocol = Pbft> {
  /** May return bytes that `m` holds already, not a copy. */
  encodePeer(m: P["message"] | StateMessage): Uint8Array;
  decodePeer(frame: Uint8Array): Decoded<P["message"] | StateMessage>;
  /** @throws RangeError for a method name out of bounds; NarsesError REQUEST_TOO_LARGE. */
  encodeClient(m: ClientMessage): Uint8Array;
  decodeClient(frame: Uint8Array): Decoded<ClientMessage>;
  /**
   * @throws RangeError for a refusal code that is not a short printable name.
   * @throws NarsesError REQUEST_TOO_LARGE above FRAME_BYTES_MAX.
   */
  encodeToClient(m: ReplicaToClientMessage): Uint8Array;
  /** Encodes a reply for a connection that `needsSingleReplies`. */
  encodeSingleReply(client: ClientId, reply: Reply): Uint8Array;
  decodeToClient(frame: Uint8Array): Decoded<ReplicaToClientMessage>;

  /**
   * The envelope of a replica's body, without its signature.
   * @throws NarsesError FRAME_INVALID when it is too large to send.
   */
  unsigned(body: SignedBody): Uint8Array;
  /** Returns the bytes that the signature of `unsigned` covers. */
  signingInput(unsigned: Uint8Array): Uint8Array;
  /** The envelope with its signature. @throws RangeError unless the signature has 64 bytes. */
  seal<B extends SignedBody>(body: B, unsigned: Uint8Array, signature: Uint8Array): Signed<B>;
  /** Splits a replica's envelope, or a client's bundle, for a verifier. @throws RangeError for anything else. */
  signedParts(envelope: Uint8Array): SignedParts;

  /** @throws RangeError for parts out of range; NarsesError REQUEST_TOO_LARGE above `bundleBytesMax`. */
  makeBundle(parts: BundleParts): Bundle;
  decodeBundle(bytes: Uint8Array): Decoded<Bundle>;
  /** Decodes the bundle of a receipt. It may exceed this epoch's limits, if an earlier epoch executed it. */
  decodeExecutedBundle(bytes: Uint8Array): Decoded<Bundle>;
  makeBatch(epoch: Epoch, timestampMs: number, bundles: readonly Bundle[]): Batch;
  decodeBatch(bytes: Uint8Array): Decoded<Batch>;

  encodeRecord(record: P["record"]): Uint8Array;
  /** @throws NarsesError DATA_CORRUPT, DATA_VERSION. */
  decodeRecord(bytes: Uint8Array): P["record"];
  encodeBlock(block: Block): Uint8Array;
  /** @throws NarsesError DATA_CORRUPT, DATA_VERSION. */
  decodeBlock(bytes: Uint8Array): Block;
  encodeReceipt(receipt: Receipt): Uint8Array;
  decodeReceipt(bytes: Uint8Array): Decoded<Receipt>;
  encodeEvidence(evidence: Evidence): Uint8Array;
  decodeEvidence(bytes: Uint8Array): Decoded<Evidence>;
  encodeStateReceipt(receipt: StateReceipt): Uint8Array;
  decodeStateReceipt(bytes: Uint8Array): Decoded<StateReceipt>;
  encodeRangeReceipt(receipt: RangeReceipt): Uint8Array;
  decodeRangeReceipt(bytes: Uint8Array): Decoded<RangeReceipt>;
  encodeEpochLink(link: EpochLink): Uint8Array;
  decodeEpochLink(bytes: Uint8Array): Decoded<EpochLink>;
  encodeSnapshotHead(head: SnapshotHead): Uint8Array;
  decodeSnapshotHead(bytes: Uint8Array): Decoded<SnapshotHead>;
}

function writeBody(w: Writer, body: SignedBody): void {
  switch (body.type) {
    case "pre-prepare":
      return writePrePrepare(w, body);
    case "votes":
      return writeVotes(w, body);
    case "checkpoint":
      return writeCheckpoint(w, body);
    case "view-change":
      return writeViewChange(w, body);
    case "new-view":
      return writeNewView(w, body);
    case "outcome":
      return writeOutcome(w, body);
    default:
      return assertNever(body);
  }
}

function unsigned(c: Context, body: SignedBody): Uint8Array {
  const w = c.writer.begin();
  writeBody(w, body);
  const bytes = w.finishBrief();
  const total = bytes.length + SIGNATURE_BYTES;
  if (total <= FRAME_BYTES_MAX) return bytes;
  const problem = `own ${body.type} has ${total} bytes, peers accept at most ${FRAME_BYTES_MAX} (FRAME_BYTES_MAX)`;
  const data = { type: body.type, bytes: total, bytesMax: FRAME_BYTES_MAX };
  throw new NarsesError("FRAME_INVALID", `${problem}: the cluster needs a smaller parameters.logWindow`, data);
}

/**
 * @throws RangeError for a cluster id, epoch or replica count out of range; NarsesError CONFIG_INVALID for a parameter.
 */
export function createCodec(options: CodecOptions): Codec {
  const c = createContext(options);
  const frames = framesOf(c, pbftFrames(c));
  return {
    encodePeer: (m) => encodeFrame(c, m, encodePbft),
    decodePeer: (frame) => decodeFrame(c, frames, frame),
    encodeRecord: (record) => encodeRecord(c, record),
    decodeRecord: (bytes) => decodeRecord(c, bytes),
    ...commonCodec(c),
  };
}

/** Like {@link createCodec}, for a cluster that runs Raft. */
export function createRaftCodec(options: CodecOptions): Codec<Raft> {
  const c = createContext(options);
  const frames = framesOf(c, raftFrames(c));
  return {
    encodePeer: (m) => encodeFrame(c, m, encodeRaft),
    decodePeer: (frame) => decodeFrame(c, frames, frame),
    encodeRecord: (record) => encodeRaftRecord(c, record),
    decodeRecord: (bytes) => decodeRaftRecord(c, bytes),
    ...commonCodec(c),
  };
}

/** Like {@link createCodec}, for a cluster that runs Multi-Paxos. */
export function createPaxosCodec(options: CodecOptions): Codec<Paxos> {
  const c = createContext(options);
  const frames = framesOf(c, paxosFrames(c));
  return {
    encodePeer: (m) => encodeFrame(c, m, encodePaxos),
    decodePeer: (frame) => decodeFrame(c, frames, frame),
    encodeRecord: (record) => encodePaxosRecord(c, record),
    decodeRecord: (bytes) => decodePaxosRecord(c, bytes),
    ...commonCodec(c),
  };
}

function commonCodec(c: Context): Omit<Codec, "encodePeer" | "decodePeer" | "encodeRecord" | "decodeRecord"> {
  return {
    encodeClient: (m) => encodeClient(c, m),
    decodeClient: (frame) => decodeClient(c, frame),
    encodeToClient: (m) => encodeToClient(c, m),
    encodeSingleReply: (client, reply) => encodeSingleReply(c, client, reply),
    decodeToClient: (frame) => decodeToClient(c, frame),
    unsigned: (body) => unsigned(c, body),
    signingInput: (bytes) => replicaSigningInput(c, bytes),
    seal,
    signedParts: (envelope) => signedParts(c, envelope),
    makeBundle: (parts) => makeBundle(c, parts),
    decodeBundle: (bytes) => decoding(() => readBundle(new Reader(bytes, "REQUEST_INVALID"), c)),
    decodeExecutedBundle: (bytes) => decoding(() => readExecutedBundle(new Reader(bytes, "REQUEST_INVALID"), c)),
    makeBatch: (epoch, timestampMs, bundles) => makeBatch(c, epoch, timestampMs, bundles),
    decodeBatch: (bytes) => decoding(() => readBatch(new Reader(bytes, "BATCH_INVALID"), c)),
    encodeBlock: (block) => encodeBlock(c, block),
    decodeBlock: (bytes) => decodeBlock(c, bytes),
    encodeReceipt: (receipt) => encodeReceipt(c, receipt),
    decodeReceipt: (bytes) => decodeReceipt(c, bytes),
    encodeEvidence: (evidence) => encodeEvidence(c, evidence),
    decodeEvidence: (bytes) => decodeEvidence(c, bytes),
    encodeStateReceipt: (receipt) => encodeStateReceipt(c, receipt),
    decodeStateReceipt: (bytes) => decodeStateReceipt(c, bytes),
    encodeRangeReceipt: (receipt) => encodeRangeReceipt(c, receipt),
    decodeRangeReceipt: (bytes) => decodeRangeReceipt(c, bytes),
    encodeEpochLink: (link) => encodeEpochLink(c, link),
    decodeEpochLink: (bytes) => decodeEpochLink(c, bytes),
    encodeSnapshotHead: (head) => encodeSnapshotHead(c, head),
    decodeSnapshotHead: (bytes) => decodeSnapshotHead(c, bytes),
  };
}
