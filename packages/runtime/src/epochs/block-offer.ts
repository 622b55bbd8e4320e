/** Reads a leaving replica's blocks, and packs them into calls for the members that ask for them. */
import { seqNum, type Parameters, type ReplicaId } from "@narses/core";
import { CALL_PARAMS_BYTES_MAX, HAND_OVER_CALLS_MAX } from "../limits.ts";
import type { ReplicaParts } from "../parts.ts";
import type { BlockPart, BlockRequest } from "../transfer/block-donors.ts";
import type { Holdings } from "../transfer/holdings.ts";
import type { Pruner } from "../transfer/pruner.ts";
import { handOverSigningInput } from "./hand-over-call.ts";

/** A call must fit into the frame of a bundle. */
type CallLimits = Pick<Parameters, "bundleBytesMax">;

export interface BlockOffer {
  readonly replica: ReplicaId;
  holdings(): Holdings;
  /** Signs the greeting for the member with this network key. */
  sign(networkKey: string): Uint8Array;
  pack(requests: readonly BlockRequest[], parameters: CallLimits): Promise<readonly (readonly BlockPart[])[]>;
}

/** The most bytes that a part adds to a call, beside its content. */
const PART_HEADER_BYTES = 80;

export function createBlockOffer(
  parts: Pick<ReplicaParts, "self" | "clusterId" | "signingKey" | "blocks" | "codec">,
  pruner: Pick<Pruner, "holdings">,
): BlockOffer {
  /** A block that cannot be read counts as missing. The store reports the damage itself. */
  async function read(seq: number): Promise<Uint8Array> {
    const block = await parts.blocks.get(seqNum(seq)).catch(() => undefined);
    return block?.certificate === undefined ? new Uint8Array() : parts.codec.encodeBlock(block);
  }

  return {
    replica: parts.self,
    holdings: () => pruner.holdings,
    sign: (networkKey) => parts.signingKey.sign(handOverSigningInput(parts.clusterId, networkKey)),
    pack: (requests, parameters) => packBlocks(read, requests, parameters),
  };
}

/** Returns the parts of each call. They cover as many of the requests as fit, in order. A missing block has no bytes. */
export async function packBlocks(
  read: (seq: number) => Promise<Uint8Array>,
  requests: readonly BlockRequest[],
  { bundleBytesMax }: CallLimits,
): Promise<readonly (readonly BlockPart[])[]> {
  const calls: BlockPart[][] = [];
  let room = 0;
  for (const request of requests) {
    const block = await read(request.seq);
    let { offset } = request;
    do {
      if (room <= PART_HEADER_BYTES) {
        if (calls.length === HAND_OVER_CALLS_MAX) return calls;
        calls.push([]);
        room = Math.min(CALL_PARAMS_BYTES_MAX, bundleBytesMax);
      }
      const bytes = block.subarray(offset, offset + room - PART_HEADER_BYTES);
      calls.at(-1)?.push({ seq: request.seq, size: block.length, offset, bytes });
      room -= PART_HEADER_BYTES + bytes.length;
      offset += bytes.length;
    } while (offset < block.length);
  }
  return calls;
}
