/**
 * Dispatches frames between replicas by tag, for every engine. It also adds the state transfer frames, which the
 * replica runtime handles.
 */
import { isStateMessage, type Bundle, type EpochEnd, type StateMessage } from "@narses/core";
import { readBundle } from "../client/bundle.ts";
import { checkSize, readHeader, type Context } from "../binary/context.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { Reader } from "../binary/reader.ts";
import {
  readBlockPart,
  readFetchBlock,
  readFetchState,
  readStateGone,
  readStateHeader,
  readStateNodes,
  readStatePages,
  writeState,
} from "./state-transfer.ts";
import { BLOCK_REPORT_BYTES_MAX, readBlockReport } from "./block-report.ts";
import { TAG } from "../binary/tags.ts";
import { readCheckpoint } from "../pbft/votes.ts";

type Read<M> = (r: Reader, c: Context) => M;

export type FrameRow<M> = readonly [tag: number, what: string, bytesMax: number, read: Read<M>];

/** The accepted frames, by tag. */
export type Frames<M> = ReadonlyMap<
  number,
  { readonly what: string; readonly bytesMax: number; readonly read: Read<M> }
>;

/** Returns a reader that checks the frame's header before it calls `read`. */
export const wrapped =
  <M>(tag: number, what: string, read: Read<M>): Read<M> =>
  (r, c) => {
    readHeader(r, c, tag, what);
    return read(r, c);
  };

/** Reads a forwarded bundle, which has no wrapper. */
export const readForward = (r: Reader, c: Context): { readonly type: "forward"; readonly bundle: Bundle } => ({
  type: "forward",
  bundle: readBundle(r, c),
});

/**
 * Reads the CHECKPOINT that ends an epoch in a crash cluster. The bytes are copied, because they are kept until a
 * majority has signed the same checkpoint.
 */
export function readEpochEnd(r: Reader, c: Context): EpochEnd {
  const { body, bytes } = readCheckpoint(r, c);
  return { type: "checkpoint", signed: { body, bytes: bytes.slice() } };
}

const stateFrames = ({ limits }: Context): readonly FrameRow<StateMessage>[] => [
  [TAG.FETCH_STATE, "fetch-state", limits.fetchState, wrapped(TAG.FETCH_STATE, "fetch-state", readFetchState)],
  [TAG.STATE_HEADER, "state-header", limits.stateHeader, wrapped(TAG.STATE_HEADER, "state-header", readStateHeader)],
  [TAG.STATE_NODES, "state-nodes", limits.stateNodes, wrapped(TAG.STATE_NODES, "state-nodes", readStateNodes)],
  [TAG.STATE_PAGES, "state-pages", limits.statePages, wrapped(TAG.STATE_PAGES, "state-pages", readStatePages)],
  [TAG.STATE_GONE, "state-gone", limits.stateGone, wrapped(TAG.STATE_GONE, "state-gone", readStateGone)],
  [TAG.FETCH_BLOCK, "fetch-block", limits.fetchBlock, wrapped(TAG.FETCH_BLOCK, "fetch-block", readFetchBlock)],
  [TAG.BLOCK_PART, "block-part", limits.blockPart, wrapped(TAG.BLOCK_PART, "block-part", readBlockPart)],
  [
    TAG.BLOCK_REPORT,
    "block-report",
    BLOCK_REPORT_BYTES_MAX,
    wrapped(TAG.BLOCK_REPORT, "block-report", readBlockReport),
  ],
];

/** Builds the table of accepted frames from the engine's own frames and those of state transfer. */
export function framesOf<M>(c: Context, own: readonly FrameRow<M>[]): Frames<M | StateMessage> {
  const rows: readonly FrameRow<M | StateMessage>[] = [...own, ...stateFrames(c)];
  return new Map(rows.map(([tag, what, bytesMax, read]) => [tag, { what, bytesMax, read }]));
}

/** Encodes a state transfer message, or passes an engine message to `encode`. */
export function encodeFrame<M extends { readonly type: string }>(
  c: Context,
  m: M | StateMessage,
  encode: (c: Context, m: M) => Uint8Array,
): Uint8Array {
  if (!isStateMessage(m)) return encode(c, m);
  const w = c.writer.begin();
  writeState(w, c, m);
  return w.finish();
}

const frameCode = { [TAG.BUNDLE]: "REQUEST_INVALID", [TAG.BATCH]: "BATCH_INVALID" } as const;

/**
 * Decodes a frame and checks its structure, ranges, canonical form and digests, but not signatures or protocol rules.
 */
export function decodeFrame<M>(c: Context, frames: Frames<M>, frame: Uint8Array): Decoded<M> {
  return decoding(() => {
    const tag = frame[1] ?? 0;
    const r: Reader = new Reader(frame, frameCode[tag as keyof typeof frameCode]);
    const kind = frames.get(tag);
    if (kind === undefined)
      r.fail("peer frame", `type tag ${tag} of ${frame.length} bytes is not one between replicas`);
    checkSize(r, kind.what, kind.bytesMax, "FRAME_TOO_LARGE");
    const message = kind.read(r, c);
    r.finish(kind.what);
    return message;
  });
}
