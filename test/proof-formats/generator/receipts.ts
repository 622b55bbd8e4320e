/** The vectors of receipts, which also cover prefixes, attestations, bundles and results. */
import { encodePayload } from "@narses/wire";
import type { Input, Vector } from "../vector.ts";
import { receipt, type ReceiptFields } from "./build-receipt.ts";
import { cat, fromHex, H, sized, u16, u32, u8 } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { firstIds, OPERATION, prefix, result, TAG } from "./parts.ts";
import { PAXOS, PBFT, RAFT, SOLO, STRICT, type Signers } from "./signers.ts";

const input = (by: Signers, bytes: Buffer): Input => ({ form: "receipt", cluster: by.text, bytes });
const wrong = (name: string, given: ReceiptFields, by = SOLO, redundant?: string): Vector =>
  refused(name, input(by, receipt(by, given).bytes), redundant);

function right(name: string, given: ReceiptFields, proves: object = {}, by = SOLO): Vector {
  const { bytes, facts } = receipt(by, given);
  return accepted(name, input(by, bytes), { ...facts, ...proves });
}

const NIL = fromHex("c0");
const PAYLOAD = encodePayload(OPERATION);
const KEYED = cat(fromHex("c1"), H("key"), PAYLOAD);
const MIB = 1 << 20;
const withEvents = (status: number, events: readonly Uint8Array[]): Buffer =>
  cat(u8(status), u16(events.length), ...events.map((event) => sized(u32, event)), NIL);
/** Adds operations after the proven one, whose results have these sizes. */
const withOthers = (sizes: readonly number[]): ReceiptFields => ({
  bundle: { payloads: [PAYLOAD, ...sizes.map(() => NIL)] },
  results: [result(1, { total: 12 }), ...sizes.map((size) => Buffer.alloc(size))],
});

const validReceipts = (): readonly Vector[] => [
  right("receipt-pbft", { senders: [1, 3], neighbours: [2, 2] }, {}, PBFT),
  right("receipt-raft", { senders: [2] }, {}, RAFT),
  right("receipt-paxos", {}, {}, PAXOS),
  right("receipt-of-listed-client", {}, {}, STRICT),
  right("receipt-of-unpaired-leaf", { neighbours: [4, 0] }),
  right("receipt-with-other-leaf-count", { neighbours: [1, 0], leafIndex: 32_768, leafCount: 32_769 }),
  right(
    "receipt-of-query-with-flags",
    {
      bundle: { payloads: [fromHex("c1"), PAYLOAD], kinds: [49, 50] },
      results: [u8(9), result(1, { total: 12 })],
      operation: 1,
    },
    { kind: "query" },
  ),
  right("receipt-of-change", { bundle: { kinds: [3] } }, { kind: "change" }),
  right("receipt-with-idempotency-key", { bundle: { payloads: [KEYED] } }),
  right("receipt-with-largest-numbers", {
    bundle: { session: 2n ** 64n - 2n ** 11n, first: 2 ** 53 - 1 },
    header: { time: 2 ** 53 - 1 },
  }),
  right("receipt-beyond-block-limits", withOthers([1, MIB]), {}, STRICT),
  right(
    "receipt-rejected",
    { results: [result(2, ["TOO_LARGE", "no", { most: 3 }])] },
    { result: { status: "rejected", code: "TOO_LARGE", message: "no", data: { most: 3 } } },
  ),
  right(
    "receipt-not-executed",
    { results: [result(3, ["OUT_OF_WINDOW", "late"])] },
    { result: { status: "not-executed", code: "OUT_OF_WINDOW", message: "late" } },
  ),
  ...[4, 5].map((status) =>
    right(
      `receipt-with-status-${status}`,
      { results: [withEvents(status, [encodePayload("added")])] },
      { result: { status: "ok", value: null, events: ["added"] } },
    ),
  ),
];

const framingFaults = (): readonly Vector[] => [
  refused("G1-receipt", input(SOLO, receipt(SOLO).bytes.subarray(0, -1)), "The signature cannot be read."),
  wrong("G2-bundle", { bundle: { after: "x" } }),
  wrong("G3-time", { header: { time: 2 ** 53 } }),
  wrong("G4-receipt", { prefix: prefix(TAG.receipt, 0, 2) }),
  wrong("G4-nested-outcome", { last: { prefix: prefix(TAG.outcome, 0, 2) } }),
  wrong("G4-nested-bundle", { bundle: { prefix: prefix(TAG.bundle, 0, 2) } }),
  wrong("G5-receipt", { prefix: prefix(TAG.state, 0) }),
  wrong("G5-checkpoint-as-outcome", { last: { prefix: prefix(TAG.checkpoint, 0) } }),
  wrong("G6-unknown-epoch", { prefix: prefix(TAG.receipt, 1) }),
  wrong("G6-outcome", { last: { prefix: prefix(TAG.outcome, 1) } }),
  wrong("G6-bundle", { bundle: { prefix: prefix(TAG.bundle, 1) } }),
];

const attestationFaults = (): readonly Vector[] => [
  wrong("W1-outcomes-too-few", { senders: [0] }, PBFT),
  wrong("W1-outcomes-too-many", { senders: [0, 1, 2] }, PBFT),
  wrong("W2-stranger", { senders: [0, 4] }, PBFT, "There is no key to check the signature with."),
  wrong("W3-twice", { senders: [1, 1] }, PBFT),
  wrong("W3-descending", { senders: [1, 0] }, PBFT),
  wrong("W4-other-slot", { last: { seq: 6 } }, PBFT),
  wrong("W4-genesis", { header: { seq: 0 } }),
  wrong("W5-other-block", { last: { hash: H("other") } }, PBFT),
  wrong("W6-other-key", { last: { signer: 2 } }, PBFT),
];

const contentFaults = (): readonly Vector[] => [
  wrong("U2-session", { bundle: { session: 2n ** 53n + 1n } }),
  wrong("U3-acknowledged", { bundle: { acknowledged: 7 } }),
  wrong("U5-last-id", { ...withOthers([1]), bundle: { first: 2 ** 53 - 1, payloads: [PAYLOAD, NIL] } }),
  wrong("U6-kind", { bundle: { kinds: [4] } }),
  wrong("U6-other-flags", { ...withOthers([1]), bundle: { payloads: [PAYLOAD, NIL], kinds: [17, 1] } }),
  wrong("U7-unlisted", { bundle: { client: "mallory" } }, STRICT),
  wrong("U8-other-key", { bundle: { signer: "mallory" } }),
  wrong("T2-result-too-large", withOthers([MIB + 1])),
  wrong("T3-results-too-large", withOthers(firstIds(8).map(() => MIB))),
  wrong("T4-status", { results: [result(7, null)] }),
  wrong("T5-no-events", { results: [withEvents(4, [])] }),
  wrong("T5-too-many-events", {
    results: [
      withEvents(
        4,
        firstIds(4_097).map(() => NIL),
      ),
    ],
  }),
  wrong("T6-length", { results: [result(3, ["CODE", "message", {}])] }),
  wrong("T6-code", { results: [result(3, [1, "message"])] }),
  wrong("T6-data", { results: [result(2, ["CODE", "message", []])] }),
  wrong("M8-in-operation", { bundle: { payloads: [cat(fromHex("81a9"), "__proto__", NIL)] } }),
  wrong("M9-in-result", { results: [fromHex("01 82 a161 00 a161 01")] }),
  wrong("M2-query-with-idempotency-key", { bundle: { payloads: [KEYED], kinds: [2] } }),
  wrong("R1-too-many-leaves", { neighbours: [1, 0], leafIndex: 65_536, leafCount: 65_537 }),
  wrong("R1-index", { leafIndex: 1 }),
  wrong("R2-operation", { operation: 1 }, SOLO, "There is no result to report."),
  wrong("R3-counts-differ", { bundle: { payloads: [PAYLOAD, NIL] } }),
  wrong("R4-other-root", { header: { resultRoot: H("other") } }),
  wrong("R4-spare-hash", { neighbours: [2, 0], path: (honest) => [...honest, H("spare")] }),
];

export const receiptVectors = (): readonly Vector[] => [
  ...validReceipts(),
  ...framingFaults(),
  ...attestationFaults(),
  ...contentFaults(),
];
