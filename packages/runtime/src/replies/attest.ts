/**
 * Serves the control call `attest`, with which any reader gets a receipt for any operation or event of a stored block.
 * Any other admitted key gets those of its own operations.
 *
 * The answer is a receipt with the whole bundle and with this replica's signature alone. The client combines f + 1 of
 * them, and cuts out the operation.
 */
import { assert, seqNum, type Block, type BlockStore, type ClientId, type Hasher } from "@narses/core";
import { merkleTree } from "@narses/crypto";
import { blockHash, eventsOf, resultTreeOf } from "@narses/wire";
import * as z from "zod";
import { CallError } from "../base/call-error.ts";
import type { Codec } from "../base/port.ts";
import type { Replies } from "./replies.ts";

const params = z.strictObject({ seq: z.int().min(1), of: z.enum(["event", "operation"]), index: z.int().min(0) });
type Wanted = z.infer<typeof params>;

export interface AttestOptions {
  readonly blocks: Pick<BlockStore, "get">;
  readonly codec: Pick<Codec, "encodeReceipt">;
  readonly hasher: Hasher;
  readonly outcomeOf: Replies["outcomeOf"];
  /** Returns the last executed slot. */
  readonly head: () => number;
  /** Returns the error that explains why this replica does not have a block. */
  readonly missing: (seq: number) => Error;
}

/** Returns why the caller may not see what this client has signed. Without a client, it asks about all of the block. */
type RefusalFor = (signer: ClientId | undefined) => CallError | undefined;

export type Attest = (asked: unknown, refusalFor: RefusalFor) => Promise<Uint8Array>;

/** Finds the bundle and the operation. Events are counted as subscribers count them, with those of the timers first. */
function locate({ batch, results }: Block, { seq, of, index }: Wanted): { leafIndex: number; operation: number } {
  const bundles = batch?.bundles.length ?? 0;
  let left = index;
  if (of === "event") left -= (results[bundles] ?? []).flatMap((result) => eventsOf(result)).length;
  if (left < 0) {
    const why = "a timer emitted it, and only operations that a client signed have receipts";
    throw new CallError("NOT_IN_BLOCK", `event ${seq}:${index} has no receipt, because ${why}`);
  }
  for (const [leafIndex, own] of results.slice(0, bundles).entries()) {
    for (const [operation, result] of own.entries()) {
      left -= of === "event" ? eventsOf(result).length : 1;
      if (left < 0) return { leafIndex, operation };
    }
  }
  throw new CallError("NOT_IN_BLOCK", `block ${seq} has no ${of} with the index ${index}`);
}

/** A key that may not read gets one refusal for every position but its own, so it cannot count the events of others. */
function locateFor(block: Block, wanted: Wanted, refusalFor: RefusalFor): ReturnType<typeof locate> {
  let position: ReturnType<typeof locate>;
  try {
    position = locate(block, wanted);
  } catch (error) {
    throw refusalFor(undefined) ?? error;
  }
  const refusal = refusalFor(block.batch?.bundles[position.leafIndex]?.client);
  if (refusal !== undefined) throw refusal;
  return position;
}

export function attestCall(options: AttestOptions): Attest {
  const { blocks, codec, hasher, outcomeOf, head, missing } = options;
  return async (asked, refusalFor) => {
    const wanted = params.parse(asked);
    const { seq } = wanted;
    if (seq > head()) throw new CallError("NOT_FOUND", `block ${seq} is not there yet: the last one is ${head()}`);
    const block = await blocks.get(seqNum(seq));
    if (block === undefined) throw missing(seq);
    const { header, batch, results } = block;
    const { leafIndex, operation } = locateFor(block, wanted, refusalFor);
    const tree = resultTreeOf(hasher, block, merkleTree);
    assert(tree !== undefined, "a stored block has the results that its header names");
    return codec.encodeReceipt({
      version: 1,
      header,
      outcomes: [outcomeOf(header.seq, blockHash(hasher, header))],
      leafIndex,
      leafCount: results.length,
      path: tree.path(leafIndex),
      bundle: batch?.bundles[leafIndex]?.bytes ?? new Uint8Array(0),
      results: results[leafIndex] ?? [],
      operation,
    });
  };
}
