/** The vectors of receipt files and state files. */
import { encodePayload } from "@narses/wire";
import type { Input, Vector } from "../vector.ts";
import { receipt, receiptDocument } from "./build-receipt.ts";
import { totalProof } from "./build-state.ts";
import { cat, fromHex, type Piece } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { OPERATION, result } from "./parts.ts";
import { PBFT, SOLO } from "./signers.ts";

const file = (text: Piece, by = SOLO): Input => ({ form: "receipt-file", cluster: by.text, bytes: cat(text) });
const single = (facts: object, line = 1): object => ({ documents: [{ line, receipt: facts }] });
const nested = (depth: number): unknown => JSON.parse("[".repeat(depth) + "]".repeat(depth));

function documentVectors(): readonly Vector[] {
  const { bytes, facts } = receipt(SOLO);
  const document = (more: object = {}): string => receiptDocument(bytes, more);
  const base64 = bytes.toString("base64");
  const indented = JSON.stringify(JSON.parse(document()), undefined, 2);
  const late = receipt(SOLO, { header: { time: 2 ** 53 - 1 } });
  const pbft = receipt(PBFT);
  return [
    accepted(
      "receipt-file",
      file(`${receiptDocument(pbft.bytes, { cluster: "pbft", block: 5 })}\n`, PBFT),
      single(pbft.facts),
    ),
    accepted("receipt-file-indented", file(indented), single(facts)),
    accepted(
      "receipt-file-with-false-notes",
      file(document({ block: 9, seq: 9, note: nested(63), text: '"'.padEnd(70, "[") })),
      single(facts),
    ),
    accepted("receipt-file-without-padding", file(document({ receipt: base64.replaceAll("=", "") })), single(facts)),
    accepted("receipt-file-with-latest-time", file(receiptDocument(late.bytes)), single(late.facts)),
    accepted("receipt-file-cut-off", file(`\u00a0\n${document()}\r\n${document().slice(0, 50)}`), {
      ...single(facts, 2),
      cutOff: true,
    }),
    accepted("receipt-file-with-byte-order-mark", file(`\uFEFF${document()}`), single(facts)),
    accepted("receipt-file-of-bytes", file(bytes), single(facts)),
    accepted("receipt-file-of-base64", file(`${base64}\n`), single(facts)),
    accepted("receipt-file-of-quoted-base64", file(`"${base64}"\r\n`), single(facts)),
    accepted("receipt-file-without-type", file(JSON.stringify({ receipt: base64 })), single(facts)),
    accepted("receipt-file-indented-twice", file(`${indented}\n\n${indented.replaceAll("\n", "\r\n")}\r\n`), {
      documents: [1, indented.split("\n").length + 2].map((line) => ({ line, receipt: facts })),
    }),
    refused("J1-damaged-middle-line", file(`${document()}\n{\n${document()}`)),
    refused("J2-too-deep", file(document({ note: nested(64) }))),
    refused("J3-infinite-number", file(document({ note: 77 }).replace('"note":77', '"note":1e999'))),
    refused(
      "J4-too-many-values",
      file(document({ note: 77 }).replace('"note":77', `"note":[${"null,".repeat(1 << 20)}0]`)),
    ),
    refused("F2-empty", file("\n")),
    refused("F2-array", file("[]"), "An array has no receipt either."),
    refused("F3-type", file(document({ type: "narses-state-receipt" }))),
    refused("F3-version", file(document({ version: true }))),
    refused("F4-line-break", file(document({ receipt: `${base64}\n` }))),
    refused(
      "W6-on-second-line",
      file(`${document()}\n${receiptDocument(receipt(SOLO, { last: { signer: 1 } }).bytes)}`),
    ),
  ];
}

function importVectors(): readonly Vector[] {
  const payload = encodePayload(OPERATION);
  const results = [0, 1, 2].map(() => result(1, { total: 12 }));
  const built = (operation: number, last: Uint8Array = payload) =>
    receipt(SOLO, { bundle: { payloads: [payload, payload, last], kinds: [1, 1, 2] }, results, operation });
  const line = (payments: unknown): string => receiptDocument(built(0).bytes, { payments });
  const other = receipt(SOLO, { header: { seq: 6 } });
  const documents = [
    { line: 1, payments: { P1: built(0).facts, P2: built(1).facts } },
    { line: 2, payments: { P3: other.facts } },
  ];
  return [
    accepted(
      "import-file",
      file(`${line({ P1: 0, P2: 1 })}\n${receiptDocument(other.bytes, { payments: { P3: 0 } })}\n`),
      { documents },
    ),
    accepted("import-file-with-array", file(line([1])), { documents: [{ line: 1, payments: { 0: built(1).facts } }] }),
    refused("F5-text-as-position", file(line({ P1: "0" }))),
    refused("F6-beyond-the-bundle", file(line({ P1: 3 }))),
    refused("F7-query", file(line({ P1: 2 }))),
    refused(
      "M3-in-unnamed-operation",
      file(receiptDocument(built(0, fromHex("cf 0020000000000000")).bytes, { payments: { P1: 0 } })),
    ),
  ];
}

function answerVectors(): readonly Vector[] {
  const value = { id: fromHex("beef"), total: 12 };
  const ok = receipt(SOLO, { results: [result(1, value)] });
  const no = receipt(SOLO, { results: [result(2, ["TOO_LARGE", "no", {}])] });
  const said = { total: 12, id: "beef" };
  const answer = (more: object = {}): Input =>
    file(JSON.stringify({ result: said, seq: 5, receipt: ok.bytes.toString("base64"), ...more }));
  const refusal = (code: string, more: object = {}): Input =>
    file(
      JSON.stringify({ error: { code, message: "unchecked", seq: 5, receipt: no.bytes.toString("base64") }, ...more }),
    );
  const forwarded = (claimed: unknown): Input =>
    file(
      JSON.stringify({ outcomes: [{ status: "ok", result: claimed, seq: 5, receipt: ok.bytes.toString("base64") }] }),
    );
  const answered = single({ ...ok.facts, result: { status: "ok", value: said } });
  return [
    accepted("answer", answer(), answered),
    accepted("answer-without-seq", answer({ seq: null, error: null, payments: "ignored" }), answered),
    accepted(
      "answer-that-refuses",
      refusal("TOO_LARGE"),
      single({ ...no.facts, result: { status: "rejected", code: "TOO_LARGE", message: "no", data: {} } }),
    ),
    accepted("answer-to-a-forwarded-bundle", forwarded(said), answered),
    refused("F9-other-result-of-a-forwarded-bundle", forwarded(0)),
    refused("F8-other-seq", answer({ seq: 6 })),
    refused("F9-other-result", answer({ result: { ...said, total: 13 } })),
    refused("F9-no-result", answer({ result: undefined })),
    refused("F9-posing-as-receipt-file", answer({ type: "narses-receipt", version: 1, result: 0 })),
    refused("F9-code-beside-result", answer({ code: "REFUSED" })),
    refused("F9-other-code", refusal("OTHER")),
    refused("F9-result-beside-refusal", refusal("TOO_LARGE", { result: null })),
  ];
}

function stateFileVectors(): readonly Vector[] {
  const { bytes, facts } = totalProof(SOLO);
  const base64 = bytes.toString("base64");
  const document = (more: object = {}): string =>
    JSON.stringify({ type: "narses-state-receipt", version: 1, receipt: base64, ...more });
  const stateFile = (text: Piece): Input => ({ form: "state-file", cluster: SOLO.text, bytes: cat(text) });
  return [
    accepted("state-file", stateFile(`${document({ cluster: "solo", block: 128, key: "total" })}\n`), facts),
    accepted("state-file-with-false-notes", stateFile(`\uFEFF${document({ key: "other" })}`), facts),
    accepted("state-file-of-bytes", stateFile(bytes), facts),
    accepted("state-file-of-base64", stateFile(base64), facts),
    refused("F10-too-large", stateFile(document().padEnd((32 << 20) + 1))),
    refused("F11-type", stateFile(document({ type: "narses-proof" }))),
    refused("F11-version", stateFile(document({ version: 2 }))),
    refused("F11-not-base64", stateFile(document({ receipt: ` ${base64}` }))),
    refused("J2-in-state-file", stateFile(document({ note: nested(64) }))),
  ];
}

export const fileVectors = (): readonly Vector[] => [
  ...documentVectors(),
  ...importVectors(),
  ...answerVectors(),
  ...stateFileVectors(),
];
