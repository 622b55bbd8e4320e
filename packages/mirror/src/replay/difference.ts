/** Says where a block that was executed again first differs from the block in the chain. */
import { bytesEqual, NarsesError, toHex, type Block, type BlockHeader } from "@narses/core";
import { decodePayload, decodeResult } from "@narses/wire";

const TEXT_LENGTH_MAX = 300;

const COMPARED = [
  "resultRoot",
  "stateRoot",
  "bundleRoot",
  "batchDigest",
  "timestampMs",
  "parent",
  "seq",
] as const satisfies readonly (keyof BlockHeader)[];
const NAMES: Readonly<Record<(typeof COMPARED)[number], string>> = {
  resultRoot: "result root",
  stateRoot: "state root",
  bundleRoot: "transaction root",
  batchDigest: "batch digest",
  timestampMs: "time",
  parent: "parent",
  seq: "number",
};

function show(value: unknown): string {
  const json = JSON.stringify(value, (_key, field: unknown) => (field instanceof Uint8Array ? toHex(field) : field));
  const text = json.replace(/\p{C}/gu, "\uFFFD");
  return text.length <= TEXT_LENGTH_MAX ? text : `${text.slice(0, TEXT_LENGTH_MAX)}…`;
}

function resultText(bytes: Uint8Array | undefined): string {
  const decoded = bytes && decodeResult(bytes);
  return decoded?.ok === true ? show(decoded.value) : "no result";
}

function operationText({ batch }: Block, at: number, index: number): string {
  const bundle = batch?.bundles[at];
  if (bundle === undefined) return `timer ${index}`;
  const payload = decodePayload(bundle.operations[index]?.payload ?? new Uint8Array(0));
  const content = payload.ok ? ` ${show(payload.value)}` : "";
  return `operation ${index} of bundle ${at}${content}, signed by ${toHex(bundle.publicKey)},`;
}

/** Returns a sentence about the first result that differs, if any does. */
function differingResult(expected: Block, computed: Block): string | undefined {
  for (const [at, results] of expected.results.entries()) {
    for (const [index, result] of results.entries()) {
      const own = computed.results[at]?.[index];
      if (own !== undefined && bytesEqual(own, result)) continue;
      return `${operationText(expected, at, index)} gave ${resultText(result)} in the chain, and gives ${resultText(own)} now`;
    }
  }
  return undefined;
}

/** @throws NarsesError RECEIPT_INVALID, which names the first result that differs. */
export function requireSame(expected: Block, computed: Block): void {
  const { header } = expected;
  const field = COMPARED.find((name) => header[name] !== computed.header[name]);
  if (field === undefined) return;
  const advice =
    header.seq === 0
      ? "check that the application is the one that the cluster ran, " +
        "and that it still supports the cluster's first version; if so, do not rely on this block"
      : "do not rely on it";
  const result = differingResult(expected, computed);
  const difference = `executing it again gives ${NAMES[field]} ${computed.header[field]}, but its header says ${header[field]}`;
  throw new NarsesError(
    "RECEIPT_INVALID",
    `block ${header.seq} does not verify: ${difference} [execution]; ${advice}` +
      (result === undefined ? "" : `. The first difference: ${result}`),
    { check: "execution", seq: header.seq, field, expected: header[field], computed: computed.header[field] },
  );
}
