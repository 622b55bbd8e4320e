/** Finds the two chains of a sketch's fork, in the replicas' decisions and in the blocks that their messages hold. */
import type { SketchMessage } from "@narses/core";
import type { SketchNode, SketchStage } from "@narses/scenarios";
import type { ChainBlock, Chains, Side } from "./frame.ts";

type Log = SketchNode["log"];

interface Linked {
  readonly value: string;
  readonly parent?: unknown;
}

const isLinked = (part: unknown): part is Linked => typeof (part as Partial<Linked> | undefined)?.value === "string";

/** Returns a replica's decisions from this one on. They end where it begins to decide its slots anew. */
function decidedFrom(log: Log, slot: number, value: string): Log {
  const later = log.slice(log.findIndex((entry) => entry.slot === slot && entry.value === value));
  const end = later.findIndex((entry, i) => entry.slot <= (later[i - 1]?.slot ?? -1));
  return end < 0 ? later : later.slice(0, end);
}

/** Returns the values from a child of `ancestor` to `block`, or none if the block does not build on it. */
function pathFrom(ancestor: string, block: unknown): string[] {
  const path = new Set<Linked>();
  for (let link = block; isLinked(link) && !path.has(link); link = link.parent) {
    if (link.value === ancestor) return Array.from(path, ({ value }) => value).reverse();
    path.add(link);
  }
  return [];
}

/** Returns the longest line of blocks that a replica has seen on top of a value. A chained protocol decides by them. */
function descendantsOf({ holders }: SketchStage, replica: number, value: string): string[] {
  const seen = [...holders].filter(([, nodes]) => nodes.has(replica));
  const paths = seen.flatMap(([message]) => [message, ...Object.values(message)].map((part) => pathFrom(value, part)));
  return paths.reduce((longest, path) => (path.length > longest.length ? path : longest), []);
}

export function chainsOf(stage: SketchStage, slot: number, sides: readonly Side[]): Chains {
  const proposes =
    (value: string) =>
    ([message]: readonly [SketchMessage, unknown]) =>
      message.hasBatch === true && message.value === value;
  const blockOf = (entry: Pick<ChainBlock, "slot" | "value">): ChainBlock => {
    const [message, [from] = []] = [...stage.holders].find(proposes(entry.value)) ?? [];
    return {
      ...entry,
      proposal: message === undefined || from === undefined ? undefined : { view: message.view, from },
    };
  };
  const logOf = (replica: number): Log => stage.twins.nodes[replica]?.log ?? [];
  const branches = sides.map(({ value, replicas: [replica = 0] }) => {
    const decided = decidedFrom(logOf(replica), slot, value);
    const proposed = descendantsOf(stage, replica, decided.at(-1)?.value ?? value);
    return {
      replica,
      blocks: [...decided, ...proposed.map((each) => ({ value: each, slot: undefined }))].map(blockOf),
    };
  });
  // The fork is in the lowest slot with two values, so the replicas agree on all that they have decided before it.
  const earlier = branches.flatMap(({ replica }) => logOf(replica).filter((entry) => entry.slot < slot));
  const trunk = [...new Map(earlier.map((entry) => [entry.slot, entry])).values()].sort((a, b) => a.slot - b.slot);
  return { trunk: trunk.map(blockOf), branches };
}
