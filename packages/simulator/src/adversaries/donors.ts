/**
 * Byzantine donors in a state transfer. The receiver checks everything against the hash of a stable checkpoint, so
 * false data can cost time but can never be installed. Only whole replicas have state pages.
 */
import { seqNum, type BlockHeader, type StableCheckpoint, type StateMessage, type StatePage } from "@narses/core";
import { hashText } from "../base/hash.ts";
import type { Outgoing, Policy, PolicyFactory } from "./policy.ts";
import { toAll } from "./policy.ts";

/** The maximum number of pages remembered from earlier checkpoints. */
const PAGES_MAX = 256;
/** The slot that a boastful donor claims to have executed. */
const FAR = 1_000_000_000_000;

/** Returns a copy with one bit flipped. */
function corrupted(bytes: Uint8Array, at: number): Uint8Array {
  const copy = bytes.slice();
  if (copy.length > 0) copy[at % copy.length] = (copy[at % copy.length] ?? 0) ^ 1;
  return copy;
}

/** Sends wrong pages, tree nodes or headers, or pages that were right for an earlier checkpoint. */
export const wrongDonor: PolicyFactory = (powers) => {
  const { random } = powers;
  const earlier = new Map<number | string, StatePage>();
  const relabel = (page: StatePage): StatePage => {
    const id = page.subpage ?? page.bucket;
    const old = earlier.get(id);
    if (earlier.size < PAGES_MAX || old !== undefined) earlier.set(id, page);
    return old !== undefined && old.bytes.length === old.size
      ? old
      : { ...page, bytes: corrupted(page.bytes, random.word()) };
  };
  const header = (genuine: BlockHeader): BlockHeader =>
    random.pick([
      { ...genuine, stateRoot: hashText(`wrong|${genuine.stateRoot}`) },
      { ...genuine, seq: seqNum(Math.max(1, genuine.seq - 1)) },
    ]);
  return {
    name: "wrong-donor",
    state: (_to, message): readonly StateMessage[] => {
      if (random.chance(0.3)) return [message];
      switch (message.type) {
        case "state-header":
          return [
            random.chance(0.5)
              ? { ...message, header: header(message.header) }
              : { ...message, top: corrupted(message.top, random.word()) },
          ];
        case "state-nodes":
          return [
            {
              ...message,
              nodes: message.nodes.map((node) => ({ ...node, children: corrupted(node.children, random.word()) })),
            },
          ];
        case "state-pages":
          return [{ ...message, pages: message.pages.map(relabel) }];
        default:
          return [message];
      }
    },
  };
};

/** Serves a few requests. It then goes silent, sends one byte at a time, or claims that the state is gone. */
export const stallingDonor: PolicyFactory = (powers) => {
  const { random } = powers;
  const style = random.pick(["silent", "trickle", "gone"] as const);
  let left = random.pick([0, 1, 3, 10]);
  return {
    name: "stalling-donor",
    state: (_to, message): readonly StateMessage[] => {
      if (message.type === "fetch-state" || message.type === "state-gone") return [message];
      if (left-- > 0) return [message];
      if (style === "silent") return [];
      if (style === "gone")
        return [{ type: "state-gone", seq: "seq" in message ? message.seq : message.header.seq, oldest: seqNum(0) }];
      const [page] = message.type === "state-pages" ? message.pages : [];
      if (page === undefined || message.type !== "state-pages") return [message];
      return [{ ...message, pages: [{ ...page, bytes: page.bytes.subarray(0, Math.min(1, page.bytes.length)) }] }];
    },
  };
};

/** Sends false sizes and counts: pages of the largest encodable size, unrequested pages, or a wrong tree depth. */
export const bombDonor: PolicyFactory = (powers) => {
  const { random } = powers;
  return {
    name: "bomb-donor",
    state: (_to, message): readonly StateMessage[] => {
      switch (message.type) {
        case "state-header":
          return [random.chance(0.3) ? { ...message, bits: random.pick([0, 1, 20]) } : message];
        case "state-pages": {
          const [first] = message.pages;
          if (first === undefined || random.chance(0.3)) return [message];
          if (random.chance(0.5))
            return [
              {
                ...message,
                pages: [
                  {
                    ...first,
                    size: random.pick([first.size + 1, 1 << 24, 0xffff_ffff]),
                    bytes: first.bytes.subarray(0, 1),
                  },
                ],
              },
            ];
          return [
            { ...message, pages: message.pages.map((page) => ({ ...page, bucket: page.bucket + 1 })) },
            message,
            message,
          ];
        }
        case "state-nodes":
          return random.chance(0.3)
            ? [
                {
                  ...message,
                  nodes: message.nodes.slice(0, 1).map((node) => ({ ...node, children: new Uint8Array(512) })),
                },
              ]
            : [message];
        default:
          return [message];
      }
    },
  };
};

/** Claims a checkpoint far ahead, backed only by copies of its own vote. It may later deny having the state. */
export const boastfulDonor: PolicyFactory = (powers): Policy => {
  const { random, config } = powers;
  const claim = (): StableCheckpoint => {
    const k = config.parameters.checkpointInterval;
    const seq = seqNum(
      k * random.pick([Math.floor(FAR / k), Math.floor((powers.status()?.executedSeq ?? 0) / k) + random.int(1, 5)]),
    );
    const root = hashText(`boast|${seq}`);
    const signed = powers.signer.sign({ type: "checkpoint", epoch: config.epoch, sender: powers.self, seq, root });
    return { seq, root, proof: Array.from({ length: random.pick([0, 1, config.quorums.strong]) }, () => signed) };
  };
  return {
    name: "boastful-donor",
    tick: (): readonly Outgoing[] => (random.chance(0.05) ? toAll(powers, { type: "stable", stable: claim() }) : []),
    outgoing: (out) => {
      if (out.message.type !== "status" || random.chance(0.5)) return [out];
      return [
        {
          to: out.to,
          message: {
            type: "status",
            status: { ...out.message.status, executedSeq: seqNum(FAR), stableSeq: seqNum(FAR) },
          },
        },
      ];
    },
    state: (_to, message) => [
      message.type === "state-header" && random.chance(0.3)
        ? { type: "state-gone", seq: message.header.seq, oldest: seqNum(FAR) }
        : message,
    ],
  };
};
