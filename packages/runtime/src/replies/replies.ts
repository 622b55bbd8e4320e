/**
 * Builds and sends replies to clients. A replica signs once per block, and each reply carries the Merkle path of its
 * bundle. A reply goes to every connection of its client. A missed reply is rebuilt from the block store.
 */
import {
  assert,
  describeError,
  HELD_ENTRY_BYTES,
  type BlockStore,
  type Bundle,
  type ClientConnection,
  type Digest,
  type Epoch,
  type Hasher,
  type Logger,
  type Outcome,
  type ReplicaId,
  type Reply,
  type SeqNum,
  type Signed,
  type Signer,
  type View,
} from "@narses/core";
import { merkleTree, type MerkleTree } from "@narses/crypto";
import { blockHash, resultTreeOf } from "@narses/wire";
import type { ExecutedSlot, KeptReply } from "@narses/execution";
import type { Codec } from "../base/port.ts";
import type { ClientConnections } from "./client-connections.ts";
import { ResendPace } from "./resend-pace.ts";
import type { Counters } from "../telemetry/counters.ts";
import { OUTCOMES_CACHED_MAX, REPLY_FRAMES_BYTES_MAX, RESENDS_MAX } from "../limits.ts";

export interface RepliesOptions {
  readonly self: ReplicaId;
  readonly epoch: Epoch;
  readonly signer: Signer;
  readonly codec: Pick<Codec, "encodeToClient">;
  readonly hasher: Hasher;
  readonly blocks: Pick<BlockStore, "get">;
  readonly connections: Pick<ClientConnections, "of">;
  readonly view: () => View;
  readonly nowMs: () => number;
  /** While this returns true, no reply is resent. */
  readonly stopped: () => boolean;
  readonly counters: Counters;
  readonly logger: Logger;
}

export interface Replies {
  /** Replies to the bundles of an executed slot, on every connection of their clients. */
  executed(slot: ExecutedSlot): void;
  /**
   * Answers a bundle that was executed earlier and has arrived again. A recent reply comes from the cache, and an older
   * reply is rebuilt from the block store.
   */
  resend(connection: ClientConnection, bundle: Bundle, record: KeptReply): void;
  refuse(connection: ClientConnection, bundleDigest: Digest, code: string, detail: string): void;
  /** Signs that this replica has block `seq` with this hash. */
  readonly outcomeOf: (seq: SeqNum, hash: Digest) => Signed<Outcome>;
}

interface ResultPosition {
  readonly header: ExecutedSlot["block"]["header"];
  readonly hash: Digest;
  readonly tree: MerkleTree;
  readonly leafIndex: number;
  readonly leafCount: number;
}

export function createReplies(options: RepliesOptions): Replies {
  const { codec, connections, counters, logger } = options;
  const outcomes = createOutcomes(options);
  const frames = new FrameCache();
  const pace = new ResendPace(options.nowMs);
  let resends = 0;

  function send(connection: ClientConnection, bundle: Bundle, seq: SeqNum, frame: Uint8Array): boolean {
    const isTaken = connection.send(frame);
    if (isTaken) pace.sent(connection, bundle.digest, seq, frame.length);
    return isTaken;
  }

  function encodeReply(
    bundle: Bundle,
    results: readonly Uint8Array[],
    { header, hash, tree, leafIndex, leafCount }: ResultPosition,
  ): Uint8Array {
    const reply: Reply = {
      client: bundle.client,
      bundleDigest: bundle.digest,
      view: options.view(),
      header,
      outcome: outcomes(header.seq, hash),
      leafIndex,
      leafCount,
      path: tree.path(leafIndex),
      results,
    };
    const frame = codec.encodeToClient({ type: "reply", reply });
    frames.add(bundle.digest, { seq: header.seq, frame }, reply.view);
    return frame;
  }

  async function rebuild(connection: ClientConnection, bundle: Bundle, record: KeptReply): Promise<void> {
    const block = await options.blocks.get(record.seq);
    if (options.stopped()) return;
    const bundles = block?.batch?.bundles ?? [];
    const results = block?.results[record.leafIndex];
    if (block === undefined || bundles[record.leafIndex]?.digest !== bundle.digest || results === undefined) {
      // The state includes the bundle, but this replica lacks the block, for example after a state transfer.
      connection.send(
        codec.encodeToClient({
          type: "executed",
          bundleDigest: bundle.digest,
          seq: record.seq,
          leafIndex: record.leafIndex,
        }),
      );
      return;
    }
    pace.read(
      connection,
      block.results.flat().reduce((sum, { length }) => sum + length, 0),
    );
    const tree = resultTreeOf(options.hasher, block, merkleTree);
    assert(tree !== undefined, "a stored block has the results that its header names");
    const { header } = block;
    const position: ResultPosition = {
      header,
      hash: blockHash(options.hasher, header),
      tree,
      leafIndex: record.leafIndex,
      leafCount: block.results.length,
    };
    if (send(connection, bundle, header.seq, encodeReply(bundle, results, position))) counters.repliesResent++;
  }

  return {
    outcomeOf: outcomes,
    executed(slot) {
      slot.bundles.forEach(({ bundle, results, repeated }, leafIndex) => {
        // Only the block that first executed a bundle answers it. Replies from two blocks would split the client's
        // count of matching replies.
        if (repeated) return;
        // A backup that never saw the request knows the connection from the control call `session`.
        const receivers = connections.of(bundle.client);
        if (receivers.length === 0) return;
        const position: ResultPosition = {
          header: slot.block.header,
          hash: slot.hash,
          tree: slot.resultTree,
          leafIndex,
          leafCount: slot.block.results.length,
        };
        const frame = encodeReply(bundle, results, position);
        for (const connection of receivers)
          if (send(connection, bundle, position.header.seq, frame)) counters.repliesSent++;
      });
    },
    resend(connection, bundle, record) {
      if (options.stopped() || pace.isOnItsWay(connection, bundle.digest, record.seq)) return;
      const made = frames.get(bundle.digest, record.seq, options.view());
      if (made !== undefined) {
        if (send(connection, bundle, record.seq, made)) counters.repliesResent++;
        return;
      }
      if (resends >= RESENDS_MAX || !pace.mayRead(connection)) return;
      resends++;
      rebuild(connection, bundle, record)
        .catch((error: unknown) =>
          logger.error({ seq: record.seq, error: describeError(error) }, "a kept reply could not be sent again"),
        )
        .finally(() => resends--);
    },
    refuse(connection, bundleDigest, code, detail) {
      connection.send(codec.encodeToClient({ type: "refused", bundleDigest, code, detail }));
    },
  };
}

/** An encoded reply and its slot. The slot matters because a refused bundle can be ordered again and then executed. */
interface CachedReply {
  readonly seq: SeqNum;
  readonly frame: Uint8Array;
}

/**
 * Caches recent replies by bundle digest. In a slow cluster most retransmissions cross their reply in flight, so
 * answering them must be cheap.
 *
 * The cache has two generations, each with half of the byte budget. Evicting from the front of a single `Map` would be
 * slow, because finding the first entry walks over all the deleted ones.
 */
export class FrameCache {
  #young = new Map<Digest, CachedReply>();
  #old: ReadonlyMap<Digest, CachedReply> = new Map();
  /** The memory of the entries in `#young`. */
  #bytes = 0;
  #view: View | undefined;

  add(bundle: Digest, made: CachedReply, view: View): void {
    this.#enter(view);
    const bytes = HELD_ENTRY_BYTES + made.frame.buffer.byteLength;
    if (bytes > REPLY_FRAMES_BYTES_MAX / 2) return;
    if (this.#bytes + bytes > REPLY_FRAMES_BYTES_MAX / 2) {
      this.#old = this.#young;
      this.#young = new Map();
      this.#bytes = 0;
    }
    this.#young.set(bundle, made);
    this.#bytes += bytes;
  }

  get(bundle: Digest, seq: SeqNum, view: View): Uint8Array | undefined {
    this.#enter(view);
    const made = this.#young.get(bundle) ?? this.#old.get(bundle);
    return made?.seq === seq ? made.frame : undefined;
  }

  /**
   * Empties the cache when the view changes. A reply names its view, so an old reply would point to a former primary.
   */
  #enter(view: View): void {
    if (view === this.#view) return;
    this.#view = view;
    this.#young = new Map();
    this.#old = new Map();
    this.#bytes = 0;
  }
}

/** Returns a function that signs a block's outcome on first use and caches the signature. */
function createOutcomes({ self, epoch, signer }: RepliesOptions): (seq: SeqNum, hash: Digest) => Signed<Outcome> {
  const made = new Map<SeqNum, Signed<Outcome>>();
  return (seq, block) => {
    const known = made.get(seq);
    if (known?.body.block === block) return known;
    const signed = signer.sign<Outcome>({ type: "outcome", epoch, sender: self, seq, block });
    made.set(seq, signed);
    if (made.size > OUTCOMES_CACHED_MAX) {
      for (const oldest of made.keys()) {
        made.delete(oldest);
        break;
      }
    }
    return signed;
  };
}
