/** The vectors in which one of several epochs signs. */
import type { Input, Vector } from "../vector.ts";
import { block, chainFacts } from "./build-block.ts";
import { receipt, receiptDocument } from "./build-receipt.ts";
import { totalProof } from "./build-state.ts";
import { cat, H, hex } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { blockAt, BLOCKS, CLOSED, EPOCH_0, EPOCH_1, EPOCH_2, FOUNDERS, GROWN } from "./history.ts";
import { timeOf, type HeaderFields } from "./parts.ts";
import type { Signers } from "./signers.ts";

const cluster = EPOCH_0.text;
const receiptOf = (by: Signers, header: Partial<HeaderFields>): Input => ({
  form: "receipt",
  cluster,
  bytes: receipt(by, { header }).bytes,
});

function right(name: string, by: Signers, header: Partial<HeaderFields>, endedEpoch?: object): Vector {
  return accepted(name, receiptOf(by, header), { ...receipt(by, { header }).facts, endedEpoch });
}

export function epochVectors(): readonly Vector[] {
  const ended = { epoch: 1, keysToForge: 1 };
  const chain = (count: number): Input => ({
    form: "chain",
    cluster,
    blocks: BLOCKS.slice(0, count).map(({ bytes }) => bytes),
  });
  const parent = blockAt(1).header.hash;
  const signedAgain = receipt(EPOCH_1, { header: { seq: 2 } });
  const early = receipt(FOUNDERS, { header: { seq: 2 } }).bytes;
  return [
    right("receipt-of-latest-epoch", EPOCH_2, { seq: 7, parent: blockAt(6).header.hash }),
    right("receipt-of-ended-epoch", EPOCH_1, { seq: 5 }, ended),
    right("receipt-signed-by-later-epoch", EPOCH_2, { seq: 2 }),
    accepted(
      "receipt-of-last-block-of-epoch",
      receiptOf(EPOCH_1, blockAt(6).header),
      receipt(EPOCH_1, { header: blockAt(6).header }).facts,
    ),
    accepted(
      "receipt-from-before-the-clients-were-listed",
      { form: "receipt", cluster: CLOSED, bytes: signedAgain.bytes },
      signedAgain.facts,
    ),
    refused("U7-after-the-clients-were-listed", {
      form: "receipt",
      cluster: CLOSED,
      bytes: receipt(EPOCH_1, { header: { seq: 5 } }).bytes,
    }),
    accepted("chain-through-three-epochs", chain(8), chainFacts(BLOCKS)),
    accepted("chain-ending-in-ended-epoch", chain(5), { ...chainFacts(BLOCKS.slice(0, 5)), endedEpoch: ended }),
    refused("E1-after-the-end", receiptOf(EPOCH_0, { seq: 5, time: timeOf(2) })),
    refused("E2-checkpoint-before-the-start", {
      form: "state",
      cluster,
      bytes: totalProof(EPOCH_1, { header: { seq: 2 } }).bytes,
    }),
    refused("E2-block-before-the-start", {
      form: "chain",
      cluster,
      parent: hex(parent),
      blocks: [block(EPOCH_1, 2, parent).bytes],
    }),
    refused("E3-too-early", receiptOf(EPOCH_1, { seq: 5, time: timeOf(3) - 1 })),
    refused("E4-other-parent", receiptOf(EPOCH_1, { seq: 4, parent: H("other") })),
    refused("E5-too-late", receiptOf(EPOCH_1, { seq: 5, time: timeOf(6) + 1 })),
    refused("E5-signed-by-later-epoch", receiptOf(EPOCH_2, { seq: 2, time: timeOf(7) })),
    refused("E6-other-last-block", receiptOf(EPOCH_1, { seq: 6 })),
    refused("E7-receipt-of-the-founder", { form: "receipt", cluster: GROWN, bytes: early }),
    refused("E7-receipt-file-of-the-founder", {
      form: "receipt-file",
      cluster: GROWN,
      bytes: cat(receiptDocument(early)),
    }),
    refused("E7-state-of-the-founder", {
      form: "state",
      cluster: GROWN,
      bytes: totalProof(FOUNDERS, { header: { seq: 2 } }).bytes,
    }),
  ];
}
