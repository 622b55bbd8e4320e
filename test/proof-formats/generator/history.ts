/** A cluster with three epochs. Epoch 0 ends with block 3, and epoch 1 with block 6. */
import { canonicalJson } from "@narses/wire";
import { block, genesis, type Block } from "./build-block.ts";
import { link, recordPath } from "./build-state.ts";
import {
  clusterOf,
  configurationOf,
  publicKeyOf,
  replicasOf,
  successorOf,
  withLinks,
  type Signers,
} from "./signers.ts";

export const FOUNDERS: Signers = clusterOf("history", 1, 0);
const middle = successorOf(FOUNDERS);
const last = successorOf(middle);

const blocks = [genesis(FOUNDERS)];
const links: Buffer[] = [];
for (const by of [FOUNDERS, FOUNDERS, FOUNDERS, middle, middle, middle, last]) {
  const seq = blocks.length;
  const path = seq % 3 === 0 ? recordPath(by, seq) : undefined;
  const next = block(by, seq, (blocks.at(-1) as Block).header.hash, {
    header: path === undefined ? {} : { stateRoot: path.root },
  });
  blocks.push(next);
  if (path !== undefined) links.push(link(by, path, { header: next.header }));
}

export const BLOCKS: readonly Block[] = blocks;
export const LINKS: readonly Buffer[] = links;
export const blockAt = (seq: number): Block => blocks[seq] as Block;

/** The signers of each epoch, for a verifier that knows all links. */
const text = withLinks(FOUNDERS, ...links);
export const EPOCH_0: Signers = { ...FOUNDERS, text };
export const EPOCH_1: Signers = { ...middle, text };
export const EPOCH_2: Signers = { ...last, text };

/** Another history of the same cluster, in which the one founder hands over to four replicas after block 3. */
const four = configurationOf({ ...middle.fields, f: 1, replicas: replicasOf(middle.keys, 4) });
const growth = recordPath(FOUNDERS, 3, { config: canonicalJson(four) });
const lastOfFounder = block(FOUNDERS, 3, blockAt(2).header.hash, { header: { stateRoot: growth.root } });
export const GROWN: string = withLinks(FOUNDERS, link(FOUNDERS, growth, { header: lastOfFounder.header }));
export const BLOCKS_BEFORE_GROWTH: readonly Block[] = [...blocks.slice(0, 3), lastOfFounder];

/** A third history, whose second epoch admits only a key that is not the client's. */
const closing = recordPath(FOUNDERS, 3, {
  config: canonicalJson(configurationOf({ ...middle.fields, clients: "listed", clientKeys: [publicKeyOf("bob")] })),
});
const lastWhileOpen = block(FOUNDERS, 3, blockAt(2).header.hash, { header: { stateRoot: closing.root } });
export const CLOSED: string = withLinks(FOUNDERS, link(FOUNDERS, closing, { header: lastWhileOpen.header }));
