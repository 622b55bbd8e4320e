/** The floods that a Byzantine replica or any client can send. */
import { setImmediate as turn } from "node:timers/promises";
import {
  claimsOf,
  compactContents,
  epoch,
  seqNum,
  toHex,
  view,
  type Digest,
  type PreparedCertificate,
  type Vote,
} from "@narses/core";
import { CORRECT, BYZANTINE, OPERATIONS, seedOf, type Flood, type Scene } from "./flood-scene.ts";
import { until } from "./seats.ts";

export type Start = (scene: Scene) => Promise<Flood>;

/** The most bytes queued per connection. A flood therefore runs only as fast as the replicas read it. */
const QUEUED_BYTES_MAX = 1 << 20;
/** The vote frames sent per operation of the steady client, which makes 2,000 a second. */
const VOTE_FRAMES = 10;
const author = { epoch: epoch(0), sender: BYZANTINE };
const digestOf = (i: number): Digest => toHex(seedOf(`digest ${i}`)) as Digest;

/** Sends each frame to every correct replica, spread evenly over the steady client's operations. */
function sendFrames(scene: Scene, frames: readonly Uint8Array[]): Flood {
  const { transport } = scene;
  let due = 0;
  let sent = 0;
  let going = Promise.resolve();
  const go = async (): Promise<void> => {
    for (; sent < due; sent++) {
      while (transport.peers().some(({ queuedBytes }) => queuedBytes > QUEUED_BYTES_MAX)) await turn();
      for (const id of CORRECT) transport.send(id, frames[sent] ?? new Uint8Array());
    }
  };
  return {
    more() {
      due += frames.length / OPERATIONS;
      going = going.then(go);
    },
    async end() {
      await going;
      await until("the replicas to read the whole flood", () =>
        transport.peers().every(({ queuedBytes }) => queuedBytes === 0),
      );
    },
  };
}

/** Returns frames of `count` votes each, for slots that are not decided yet. */
function votes(scene: Scene, count: number, vote: (frame: number) => Pick<Vote, "view" | "digest">): Uint8Array[] {
  const first = scene.seq + 20;
  return Array.from({ length: VOTE_FRAMES * OPERATIONS }, (_, frame) => {
    const all = Array.from(
      { length: count },
      (_, at): Vote => ({ phase: "commit", seq: seqNum(first + at), ...vote(frame) }),
    );
    return scene.sign({ type: "votes", ...author, votes: all }).bytes;
  });
}

/** Every second frame contradicts all 32 votes of the previous one. Each pair is for another view. */
export const contradictions: Start = async (scene) =>
  sendFrames(
    scene,
    votes(scene, 32, (i) => ({ view: view(i >>> 1), digest: digestOf(i & 1) })),
  );

/** Sends valid votes for ever higher views. */
export const votesWithoutEnd: Start = async (scene) =>
  sendFrames(
    scene,
    votes(scene, 2, (i) => ({ view: view(i), digest: digestOf(0) })),
  );

export const forgedVotes: Start = async (scene) =>
  sendFrames(
    scene,
    votes(scene, 1, (i) => ({ view: view(i), digest: digestOf(0) })).map((bytes) => {
      const forged = bytes.slice();
      forged.set([(bytes.at(-1) ?? 0) ^ 1], bytes.length - 1);
      return forged;
    }),
  );

/**
 * Sends VIEW-CHANGEs for ever higher views. Each has a certificate for every slot of the window, and each certificate
 * holds a vote frame that no replica has seen before.
 */
export const viewChanges: Start = async (scene) => {
  const certificates = Array.from({ length: 40 }, (_, round) =>
    [...scene.proposals]
      .sort(([a], [b]) => a - b)
      .flatMap(([seq, prePrepare]): PreparedCertificate[] => {
        const received = scene.prepares.get(seq);
        if (received === undefined) return [];
        const own: Vote = { phase: "prepare", view: view(0), seq: seqNum(seq), digest: prePrepare.body.digest };
        const unseen: Vote = { ...own, seq: seqNum(1_000_000 + round) };
        return [
          {
            prePrepare,
            prepares: [received, { frame: scene.sign({ type: "votes", ...author, votes: [own, unseen] }), index: 0 }],
          },
        ];
      }),
  );
  // This makes 50 messages of 100 kB a second, which is more than a replica can verify. Replica 0 leads all these views.
  const frames = Array.from({ length: OPERATIONS / 4 }, (_, i) => {
    const attached = certificates[i % certificates.length] ?? [];
    const contents = compactContents({ done: seqNum(0), claims: claimsOf(attached) });
    const signed = scene.sign({ type: "view-change", ...author, view: view(1_000 + 4 * i), ...contents });
    return scene.codec.encodePeer({ type: "view-change", signed, certificates: attached });
  });
  return sendFrames(scene, frames);
};

/** One connection asks each replica again as soon as it has answered. */
export const calls =
  (method: string, params?: unknown): Start =>
  async (scene) => {
    const client = await scene.connect(`caller of ${method}`);
    let ended = false;
    const asking = CORRECT.flatMap((id) =>
      Array.from({ length: 8 }, async () => {
        while (!ended) await client.call(id, method, params).catch(turn);
      }),
    );
    return {
      more: () => undefined,
      async end() {
        ended = true;
        await client.close();
        await Promise.all(asking);
      },
    };
  };

/** Submits a bundle of 256 operations with every twentieth operation of the steady client. */
export const bundlesOf =
  (operation: unknown): Start =>
  async (scene) => {
    const client = await scene.connect("bundler");
    const waiting: Promise<unknown>[] = [];
    let operations = 0;
    return {
      more() {
        if (operations++ % 20 === 0)
          waiting.push(Promise.allSettled(Array.from({ length: 256 }, () => client.submit(operation))));
      },
      async end() {
        await Promise.all(waiting);
        await client.close();
      },
    };
  };
