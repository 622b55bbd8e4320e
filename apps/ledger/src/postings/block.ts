/** Turns a block into plain values, in the form in which `client.blocks` yields them. */
import { toHex, type Block, type BlockOperation, type DecodedBlock, type Digest } from "narses/client";
import { decodePayload, decodeResult } from "@narses/wire";

/** The ledger emits no events. */
export type LedgerBlock = Omit<DecodedBlock, "events">;

function resultOf(bytes: Uint8Array = new Uint8Array()): BlockOperation["result"] {
  const decoded = decodeResult(bytes);
  return decoded.ok ? decoded.value : { status: "not-executed", code: "UNREADABLE", message: decoded.rejection.detail };
}

export function plainBlock({ header, batch, results }: Block, hash: Digest): LedgerBlock {
  const operations = (batch?.bundles ?? []).flatMap((bundle, i) => {
    const signer = { client: bundle.client, publicKey: toHex(bundle.publicKey), session: bundle.session };
    return bundle.operations.map(({ kind, payload }, j) => {
      const decoded = decodePayload(payload);
      const operation = decoded.ok ? decoded.value : undefined;
      return { ...signer, kind, rid: bundle.ridFirst + j, operation, result: resultOf(results[i]?.[j]) };
    });
  });
  return { seq: header.seq, hash, time: header.timestampMs, operations };
}

/** Returns the position of the question that got this answer. The answer does not reflect the operations after it. */
export function positionOfAnswer({ operations }: LedgerBlock, answer: unknown): number {
  const text = JSON.stringify(answer);
  return operations.findIndex(
    ({ kind, result }) => kind === "query" && result.status === "ok" && JSON.stringify(result.value) === text,
  );
}
