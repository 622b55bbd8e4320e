/**
 * Checks that states are equal. All correct replicas have the same block hash after each slot, their checkpoints sign
 * that hash, and none reports that it has diverged.
 */
import type { Digest } from "@narses/core";
import type { SimBlock } from "../engine/app.ts";
import { fail, type Oracle, type Watched } from "./oracle.ts";

/** `base` is the slot after which an aged run begins. Its block is invented, so no replica has executed it. */
export function stateOracle(base?: number): Oracle {
  const rootAt = new Map<number, { readonly root: Digest; readonly by: string }>();
  const blockAt = new Map<number, { readonly block: SimBlock; readonly by: string }>();
  const check = (replica: Watched, seq: number, root: Digest, how: string): void => {
    const held = rootAt.get(seq);
    if (held === undefined) rootAt.set(seq, { root, by: replica.name });
    else if (held.root !== root)
      fail(
        "state",
        `the states after slot ${seq} differ: ${root.slice(0, 6)} ${how} ${replica.name}, ` +
          `but ${held.root.slice(0, 6)} at ${held.by}`,
      );
  };
  return {
    name: "state",
    onExecuted: (replica, block) => {
      const { seq } = block.header;
      const first = blockAt.get(seq);
      if (first === undefined) blockAt.set(seq, { block, by: replica.name });
      else if (first.block.hash !== block.hash && first.block.header.batchDigest === block.header.batchDigest) {
        const other = replica.name === first.by ? `the restarted ${replica.name}` : replica.name;
        fail(
          "state",
          `two replicas executed the same operations at slot ${seq} with different results: ` +
            `${difference(first.block, first.by, block, other)}. Is the application deterministic?`,
        );
      }
      check(replica, block.header.seq, block.hash, "executed by");
    },
    onEffect: (replica, effect) => {
      if (effect.type === "diverged")
        fail("state", `${replica.name} found that its state diverged at slot ${effect.seq}`);
      if (effect.type === "checkpoint") check(replica, effect.seq, effect.root, "signed by");
      if (effect.type === "truncate") {
        if (!rootAt.has(effect.seq) && effect.seq !== base)
          fail("state", `${replica.name} truncates its log at slot ${effect.seq}, which no correct replica executed`);
      }
    },
  };
}

/** Describes how the blocks that two replicas built from the same batch differ. */
function difference(a: SimBlock, by: string, b: SimBlock, other: string): string {
  if (a.header.parent !== b.header.parent) return `${by} and ${other} already had different states before this slot`;
  for (const [i, line] of a.results.entries()) {
    const words = (b.results[i] ?? "").split(" ");
    const at = line.split(" ").findIndex((word, j) => word !== words[j]);
    if (at >= 0)
      return `${by} answers request ${line.split(" ")[at]?.slice(0, 80)}, ${other} answers ${words[at]?.slice(0, 80)}`;
  }
  return `the answers of ${by} and ${other} are equal, but they wrote different values`;
}
