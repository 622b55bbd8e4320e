/** The vectors of blocks and their certificates. */
import type { Input, Vector } from "../vector.ts";
import {
  block,
  certificate,
  chainFacts,
  frame,
  framesOf,
  genesis,
  type Block,
  type BlockFields,
  type Reference,
  type Vote,
} from "./build-block.ts";
import { cat, fromHex, H, hex, sized, u16, u8, withByte, ZERO } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { bundle, firstIds, result, TAG, timeOf } from "./parts.ts";
import { PAXOS, PBFT, RAFT, SOLO, STRICT, type Signers } from "./signers.ts";

const PARENT = H("parent");
const NIL = fromHex("c0");
const DONE = result(1, null);

const fromGenesis = (by: Signers, ...blocks: readonly Pick<Block, "bytes">[]): Input => ({
  form: "chain",
  cluster: by.text,
  blocks: blocks.map(({ bytes }) => bytes),
});
const afterParent = (by: Signers, ...blocks: readonly Pick<Block, "bytes">[]): Input => ({
  form: "chain",
  cluster: by.text,
  parent: hex(PARENT),
  blocks: blocks.map(({ bytes }) => bytes),
});
const wrong = (name: string, given: BlockFields, by = SOLO): Vector =>
  refused(name, afterParent(by, block(by, 5, PARENT, given)));
const wrongGenesis = (name: string, given: BlockFields, by = SOLO): Vector =>
  refused(name, fromGenesis(by, genesis(by, given)));

function right(name: string, given: BlockFields, by = SOLO): Vector {
  const only = block(by, 5, PARENT, given);
  return accepted(name, afterParent(by, only), chainFacts([only]));
}

/** The chain has a block with three bundles, one without a batch, and one with an empty, late batch and timers. */
function wholeChain(by: Signers): Vector {
  const zero = genesis(by);
  const one = block(by, 1, zero.header.hash, {
    bundles: [bundle(by), bundle(by, { client: "bob", payloads: [NIL, NIL] }), bundle(by, { first: 8 })],
  });
  const two = block(by, 2, one.header.hash, { bundles: null, header: { time: timeOf(1) } });
  const three = block(by, 3, two.header.hash, {
    bundles: [],
    results: [[DONE]],
    batchTime: 1,
    header: { time: timeOf(1) },
  });
  return accepted(`chain-${by.keys}`, fromGenesis(by, zero, one, two, three), chainFacts([zero, one, two, three]));
}

function blockFaults(): readonly Vector[] {
  const first = block(SOLO, 5, PARENT);
  const empty = block(SOLO, 5, PARENT, { bundles: null });
  const next = (seq: number, given: BlockFields = {}): Input =>
    afterParent(SOLO, first, block(SOLO, seq, first.header.hash, given));
  const padded = (size: number): Buffer =>
    bundle(STRICT, { payloads: [cat(u8(0xc5), sized(u16, Buffer.alloc(size - 136)))] });
  const pair = bundle(STRICT, { payloads: [NIL, NIL] });
  return [
    refused("G2-block", afterParent(SOLO, { bytes: cat(empty.bytes, "x") })),
    refused("G2-batch", afterParent(SOLO, { bytes: cat(first.bytes, "x") })),
    refused("G4-block", afterParent(SOLO, { bytes: withByte(empty.bytes, 0, 2) })),
    refused("G5-block", afterParent(SOLO, { bytes: withByte(empty.bytes, 1, TAG.receipt) })),
    right("block-at-its-limits", { bundles: [padded(256), padded(256)] }, STRICT),
    wrong("U1-bundle-too-large", { bundles: [padded(257)] }, STRICT),
    wrong("U4-no-operations", { bundles: [bundle(SOLO, { payloads: [] })], results: [[]] }),
    wrong("U8-in-block", { bundles: [bundle(SOLO, { signer: "mallory" })] }),
    wrong("T1-too-many-timers", { bundles: [], results: [[DONE, DONE, DONE]] }, STRICT),
    wrongGenesis("B1-flag", { certificate: () => u8(2) }),
    wrong("B2-bytes", { bundles: [padded(171), padded(171), padded(171)] }, STRICT),
    wrong("B2-operations", { bundles: [pair, pair, bundle(STRICT)] }, STRICT),
    wrong("B3-other-batch", { header: { batch: H("other") } }),
    refused("B4-other-parent", afterParent(SOLO, first, block(SOLO, 6, H("other")))),
    refused("B5-gap", next(7)),
    refused("B5-start-without-genesis", fromGenesis(SOLO, block(SOLO, 1, ZERO))),
    wrong("B6-no-certificate", { bundles: null, header: { time: 0 }, certificate: () => u8(0) }),
    wrongGenesis("B6-genesis-with-certificate", { certificate: (vote) => certificate({ ...vote, seq: 1 }, []) }, RAFT),
    wrongGenesis("B7-time", { header: { time: 1 } }),
    wrongGenesis("B7-batch", { bundles: [] }),
    wrongGenesis("B7-results", { results: [[DONE]], header: { resultRoot: H() } }),
    wrongGenesis("B7-bundle-root", { header: { bundleRoot: ZERO } }),
    wrongGenesis("B7-result-root", { header: { resultRoot: ZERO } }),
    wrong("B8-before-its-batch", { header: { time: timeOf(5) - 1 } }),
    refused("B8-too-late", next(6, { header: { time: timeOf(6) + 1 } })),
    refused("B8-before-its-parent", next(6, { batchTime: 1, header: { time: 1 } })),
    wrong("B9-counts-differ", { results: [[DONE, DONE]] }),
    wrong("B9-empty-timers", { results: [[DONE], []] }),
    wrong("B9-two-timer-lists", { results: [[DONE], [DONE], [DONE]] }),
    wrong("B10-bundle-root", { header: { bundleRoot: H("other") } }),
    wrong("B11-result-root", { header: { resultRoot: H("other") } }),
  ];
}

function certificateVectors(): readonly Vector[] {
  const certified = (make: (vote: Vote) => Buffer): BlockFields => ({ bundles: null, certificate: make });
  /** Replicas 0 and 1 vote rightly, and this makes the third frame. */
  const third = (make: (vote: Vote) => Buffer, index = 0): BlockFields =>
    certified((vote) =>
      certificate(
        vote,
        [...framesOf(PBFT, 2, vote), make(vote)],
        [
          [0, 0],
          [1, 0],
          [2, index],
        ],
      ),
    );
  const thirdVote = (more: Partial<Vote>): BlockFields => third((vote) => frame(PBFT, 2, [{ ...vote, ...more }]));
  const secondVote = (more: Partial<Vote>): BlockFields =>
    third((vote) => frame(PBFT, 2, [vote, { ...vote, ...more }]));
  const referring = (count: number, ...references: readonly Reference[]): BlockFields =>
    certified((vote) => certificate(vote, framesOf(RAFT, count, vote), references));
  const allVoting = (more: Partial<Vote>): BlockFields =>
    certified((vote) => certificate({ ...vote, ...more }, framesOf(PBFT, 3, { ...vote, ...more })));
  return [
    right(
      "block-with-all-votes",
      certified((vote) => certificate(vote, framesOf(PBFT, 4, vote).toReversed())),
      PBFT,
    ),
    right(
      "block-with-shared-frame",
      third((vote) => frame(PBFT, 2, [{ ...vote, phase: 1 }, vote]), 1),
      PBFT,
    ),
    right(
      "block-with-unchecked-certificate",
      certified((vote) => certificate({ ...vote, seq: 9 }, [frame(RAFT, 0, [vote], 1)])),
      RAFT,
    ),
    wrong(
      "V1-slot-0",
      certified((vote) => certificate({ ...vote, seq: 0 }, [])),
      RAFT,
    ),
    wrong("V1-too-many-references", referring(1, ...firstIds(4).map((): Reference => [0, 0])), RAFT),
    wrong(
      "V2-stranger",
      certified((vote) => certificate(vote, [frame(RAFT, 3, [vote])])),
      RAFT,
    ),
    wrong(
      "V2-too-many-votes",
      third((vote) =>
        frame(
          PBFT,
          2,
          firstIds(33).map(() => vote),
        ),
      ),
      PBFT,
    ),
    wrong("V2-phase", secondVote({ phase: 3 }), PBFT),
    wrong("V2-slot-0", secondVote({ seq: 0 }), PBFT),
    wrong(
      "V3-frame-twice",
      certified((vote) => certificate(vote, [frame(RAFT, 0, [vote]), frame(RAFT, 0, [vote])])),
      RAFT,
    ),
    wrong("V3-no-such-vote", referring(1, [0, 1]), RAFT),
    wrong("V3-unused-frame", referring(2, [0, 0]), RAFT),
    wrong("V3-order", referring(2, [1, 0], [0, 0], [1, 0]), RAFT),
    wrong("V4-other-slot", allVoting({ seq: 6 }), PBFT),
    wrong("V4-other-batch", allVoting({ digest: H("other") }), PBFT),
    wrong("V5-prepare", thirdVote({ phase: 1 }), PBFT),
    wrong("V5-other-view", thirdVote({ view: 4 }), PBFT),
    wrong("V5-other-slot", thirdVote({ seq: 6 }), PBFT),
    wrong("V5-other-batch", thirdVote({ digest: H("other") }), PBFT),
    wrong(
      "V6-sender-twice",
      certified((vote) => certificate(vote, [...framesOf(PBFT, 3, vote), frame(PBFT, 0, [vote, vote])])),
      PBFT,
    ),
    wrong(
      "V7-other-key",
      third((vote) => frame(PBFT, 2, [vote], 3)),
      PBFT,
    ),
    wrong(
      "V8-too-few",
      certified((vote) => certificate(vote, framesOf(PBFT, 2, vote))),
      PBFT,
    ),
  ];
}

export const chainVectors = (): readonly Vector[] => [
  ...[PBFT, RAFT, PAXOS].map(wholeChain),
  right("block-after-unknown-time", { header: { time: timeOf(9) } }),
  ...blockFaults(),
  ...certificateVectors(),
];
