/**
 * Answers clients. For each block, a replica signs one outcome and sends each connection one frame with it. That frame
 * also has the results of the connection's clients, unless the client can be expected to get them from the primary. A
 * missed reply is rebuilt from the block store.
 */
import {
  assert,
  describeError,
  type BlockStore,
  type Bundle,
  type ClientConnection,
  type ClientId,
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
import { merkleTree } from "@narses/crypto";
import { blockHash, isNotExecuted, needsSingleReplies, resultTreeOf } from "@narses/wire";
import type { ExecutedSlot, KeptReply } from "@narses/execution";
import type { Codec } from "../base/port.ts";
import { RecentResults, type BlockResults } from "./recent-results.ts";
import { ResendPace } from "./resend-pace.ts";
import type { Counters } from "../telemetry/counters.ts";
import { ANSWERS_FRAME_BYTES_MAX, OUTCOMES_CACHED_MAX, RESENDS_MAX } from "../limits.ts";

export interface RepliesOptions {
  readonly self: ReplicaId;
  readonly epoch: Epoch;
  readonly signer: Signer;
  readonly codec: Pick<Codec, "encodeToClient" | "encodeSingleReply">;
  readonly hasher: Hasher;
  readonly blocks: Pick<BlockStore, "get">;
  /** Returns the connections that get this client's answers. */
  readonly receiversOf: (client: ClientId) => readonly ClientConnection[];
  /** Returns the connections that get the outcome of every block. */
  readonly gateways: () => readonly ClientConnection[];
  /** Returns whether the client waits for this replica's results, because it leads or was sent the bundle. */
  readonly isAsked: (bundle: Digest) => boolean;
  readonly view: () => View;
  readonly nowMs: () => number;
  /** While this returns true, no reply is resent. */
  readonly stopped: () => boolean;
  readonly counters: Counters;
  readonly logger: Logger;
}

export interface Replies {
  /** Answers the connections of a slot's clients, and the gateways. Call it while the slot's bundles are still pending. */
  executed(slot: ExecutedSlot): void;
  /** Answers a bundle that was executed earlier and has arrived again. */
  resend(connection: ClientConnection, bundle: Bundle, record: KeptReply): void;
  refuse(connection: ClientConnection, bundleDigest: Digest, code: string, detail: string): void;
  /** Forgets the recent results after the state was replaced, because their execution may have been wrong. */
  reset(): void;
  /** Signs that this replica has block `seq` with this hash. */
  outcomeOf(seq: SeqNum, hash: Digest): Signed<Outcome>;
}

/** A bundle of a block, whose results a connection gets. */
interface Owed {
  readonly client: ClientId;
  readonly leafIndex: number;
}

/** A reply has a digest, a path of up to 16 hashes and a few numbers beside its results. */
const REPLY_OVERHEAD_BYTES = 600;

const bytesOf = (results: readonly Uint8Array[]): number => results.reduce((sum, { length }) => sum + 4 + length, 0);

function inFrames(replies: readonly Reply[]): readonly (readonly Reply[])[] {
  const frames: Reply[][] = [[]];
  let bytes = 0;
  for (const reply of replies) {
    const size = REPLY_OVERHEAD_BYTES + bytesOf(reply.results);
    if (bytes > 0 && bytes + size > ANSWERS_FRAME_BYTES_MAX) {
      frames.push([]);
      bytes = 0;
    }
    frames.at(-1)?.push(reply);
    bytes += size;
  }
  return frames;
}

export const createReplies = (options: RepliesOptions): Replies => new Replier(options);

class Replier implements Replies {
  readonly outcomeOf: Replies["outcomeOf"];
  readonly #options: RepliesOptions;
  readonly #recent = new RecentResults();
  readonly #pace: ResendPace;
  #rebuilding = 0;

  constructor(options: RepliesOptions) {
    this.#options = options;
    this.#pace = new ResendPace(options.nowMs);
    this.outcomeOf = createOutcomes(options);
  }

  executed({ block: { header, results }, hash, resultTree: tree, bundles }: ExecutedSlot): void {
    const { receiversOf, gateways, isAsked, counters } = this.#options;
    if (bundles.length === 0) return;
    // A Byzantine replica could show repeated results as the execution, so nobody attests a block that has any.
    const isAttested = bundles.every(({ repeated }) => !repeated);
    const owed = new Map<ClientConnection, Owed[]>(gateways().map((connection) => [connection, []]));
    for (const [leafIndex, { bundle, results: own, repeated }] of bundles.entries()) {
      // Only the block that first executed a bundle answers it. Replies from two blocks would split the client's
      // count of matching replies.
      if (repeated) continue;
      for (const connection of receiversOf(bundle.client)) {
        const list = owed.getOrInsert(connection, []);
        // A refusal counts only with f + 1 replies, because another block may have executed the bundle.
        if (isAsked(bundle.digest) || !isAttested || needsSingleReplies(connection) || own.some(isNotExecuted))
          list.push({ client: bundle.client, leafIndex });
      }
    }
    if (owed.size === 0) return;
    const block = { header, hash, tree, results, digests: bundles.map(({ bundle }) => bundle.digest) };
    this.#recent.add(block);
    for (const [connection, list] of owed) counters.repliesSent += this.#send(connection, block, list, isAttested);
  }

  resend(connection: ClientConnection, bundle: Bundle, record: KeptReply): void {
    const { stopped, logger } = this.#options;
    if (stopped() || this.#pace.isOnItsWay(connection, bundle.digest, record.seq)) return;
    const recent = this.#recent.get(record.seq);
    if (recent !== undefined) return this.#sendAgain(connection, bundle, record, recent);
    if (this.#rebuilding >= RESENDS_MAX || !this.#pace.mayRead(connection)) return;
    this.#rebuilding++;
    this.#rebuild(connection, record.seq)
      .then((block) => stopped() || this.#sendAgain(connection, bundle, record, block))
      .catch((error: unknown) =>
        logger.error({ seq: record.seq, error: describeError(error) }, "a kept reply could not be sent again"),
      )
      .finally(() => this.#rebuilding--);
  }

  refuse(connection: ClientConnection, bundleDigest: Digest, code: string, detail: string): void {
    connection.send(this.#options.codec.encodeToClient({ type: "refused", bundleDigest, code, detail }));
  }

  reset(): void {
    this.#recent.clear();
  }

  async #rebuild(connection: ClientConnection, seq: SeqNum): Promise<BlockResults | undefined> {
    const { blocks, hasher } = this.#options;
    const block = await blocks.get(seq);
    if (block === undefined) return undefined;
    const { header, batch, results } = block;
    this.#pace.read(connection, bytesOf(results.flat()));
    const tree = resultTreeOf(hasher, block, merkleTree);
    assert(tree !== undefined, "a stored block has the results that its header names");
    const digests = batch?.bundles.map(({ digest }) => digest) ?? [];
    return { header, hash: blockHash(hasher, header), tree, digests, results };
  }

  #sendAgain(
    connection: ClientConnection,
    { client, digest: bundleDigest }: Bundle,
    { seq, leafIndex }: KeptReply,
    block: BlockResults | undefined,
  ): void {
    const { codec, counters } = this.#options;
    if (block?.digests[leafIndex] === bundleDigest) {
      counters.repliesResent += this.#send(connection, block, [{ client, leafIndex }], false);
      return;
    }
    // The state includes the bundle, but this replica lacks the block, for example after a state transfer.
    connection.send(codec.encodeToClient({ type: "executed", bundleDigest, seq, leafIndex }));
  }

  /** Returns the number of frames that the connection has taken. */
  #send(connection: ClientConnection, block: BlockResults, owed: readonly Owed[], isAttested: boolean): number {
    const { codec } = this.#options;
    const { header, hash, tree, digests, results } = block;
    const view = this.#options.view();
    const outcome = this.outcomeOf(header.seq, hash);
    const replies = owed.map(
      ({ leafIndex }): Reply => ({
        bundleDigest: digests[leafIndex] as Digest,
        view,
        header,
        outcome,
        leafIndex,
        leafCount: results.length,
        path: tree.path(leafIndex),
        results: results[leafIndex] ?? [],
      }),
    );
    const isSingle = needsSingleReplies(connection);
    const attestedLeaves = isAttested ? results.length : undefined;
    let taken = 0;
    for (const [i, part] of (isSingle ? replies.map((reply) => [reply]) : inFrames(replies)).entries()) {
      const frame = isSingle
        ? codec.encodeSingleReply((owed[i] as Owed).client, part[0] as Reply)
        : codec.encodeToClient({ type: "answers", answers: { view, outcome, attestedLeaves, replies: part } });
      if (!connection.send(frame)) continue;
      taken++;
      for (const { bundleDigest } of part) this.#pace.sent(connection, bundleDigest, header.seq, frame.length);
    }
    return taken;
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
