/** Aims keys at one page, and moves a state with subpages from one store to another. */
import { NULL_DIGEST, seqNum } from "@narses/core";
import { expect } from "vitest";
import { bucketOf, FetchPlan, type AuthenticatedState, type StateCheckpoint } from "../src/index.ts";
import { readPage } from "../src/split/page-order.ts";
import { treeDepth } from "../src/state/tree.ts";
import { hasher, hex, utf8 } from "./helpers.ts";

/** Returns keys of the same bucket as `victim`, whose hashes also share its next `digits` hexadecimal digits. */
export function aimedKeys(victim: string, bits: number, count: number, digits = 0): string[] {
  const wayOf = (key: string) => `${bucketOf(hasher, key, bits)} ${hex(hasher.sha256(utf8(key))).slice(8, 8 + digits)}`;
  const way = wayOf(victim);
  const keys: string[] = [];
  for (let i = 0; keys.length < count; i++) if (wayOf(`a/${digits}/${i}`) === way) keys.push(`a/${digits}/${i}`);
  return keys;
}

export const newest = (state: AuthenticatedState): StateCheckpoint => state.checkpoints.at(-1) ?? expect.unreachable();

export function splitAll(state: AuthenticatedState, bytesMax: number): void {
  while (state.splitShare?.() !== 1) state.splitPages?.(bytesMax);
}

export function headerOf({ seq, root }: StateCheckpoint) {
  const digests = { parent: NULL_DIGEST, batchDigest: NULL_DIGEST, bundleRoot: NULL_DIGEST, resultRoot: NULL_DIGEST };
  return { ...digests, seq, timestampMs: 0, stateRoot: root };
}

/** Fetches and installs `source` as a replica does, or gives up after `requestsMax`. Returns the bytes fetched. */
export async function transfer(source: StateCheckpoint, state: AuthenticatedState, requestsMax = Infinity) {
  const staging = await state.stage();
  const { nodes, root } = source;
  const top = nodes.node(treeDepth(nodes.bits), 0);
  const plan = new FetchPlan({ hasher, root, bits: nodes.bits, top, live: staging.live, staged: staging.staged });
  let bytes = 0;
  for (let requests = 0; requests < requestsMax; requests++) {
    const piece = plan.next(16, 8);
    if (piece?.kind === "nodes") {
      for (const index of piece.indexes) plan.deliverNode(piece.level, index, nodes.children(piece.level, index));
    } else if (piece?.kind === "pages") {
      const pages = new Map<number | string, Uint8Array>();
      for (const id of piece.subpages ?? piece.indexes) {
        const page = await readPage(source, id);
        expect(plan.isPage(id, page)).toBe(true);
        pages.set(id, page);
        plan.deliverPage();
        bytes += page.length;
      }
      await staging.put(pages);
    } else {
      plan.wantSubpages((await staging.missingSubpages?.(plan.tree)) ?? []);
      if (!plan.done) continue;
      await staging.install(plan.tree, headerOf(source), seqNum(0));
      break;
    }
  }
  return bytes;
}
