/** Turns a block into plain values: its operations, their results and their events. */
import { toHex, type ClientId, type Digest, type Operation } from "@narses/core";
import { decodePayload, decodeResult, eventsOf, type OperationResult } from "@narses/wire";
import type { AgreedBlock } from "../verify/verifier.ts";

/** One operation of a block, decoded. */
export interface BlockOperation<Op = unknown> {
  /** "apply" is an operation of the state machine, "query" an ordered query, and "change" a reconfiguration. */
  readonly kind: Operation["kind"];
  readonly client: ClientId;
  /** The client's public key, in hex. */
  readonly publicKey: string;
  readonly session: number;
  readonly rid: number;
  /**
   * What the client submitted, or undefined if that is not valid msgpack. It has the type `Op` only if `kind` is "apply"
   * and the result is "ok".
   */
  readonly operation: Op;
  /**
   * The outcome. A bundle that is ordered twice repeats its results, so a consumer that must see each effect once reads
   * `events` instead.
   */
  readonly result: OperationResult;
}

/** A verified block as plain values. */
export interface DecodedBlock<Op = unknown, Event = unknown> {
  readonly seq: number;
  readonly hash: Digest;
  /** The agreed time, in Unix milliseconds. */
  readonly time: number;
  readonly operations: readonly BlockOperation<Op>[];
  /** The events of the timers and then those of the operations, in the order in which they were emitted. */
  readonly events: readonly Event[];
}

export function decodedValue(bytes: Uint8Array): unknown {
  const decoded = decodePayload(bytes);
  return decoded.ok ? decoded.value : undefined;
}

export function decodedResult(bytes: Uint8Array = new Uint8Array(0)): OperationResult {
  const decoded = decodeResult(bytes);
  return decoded.ok ? decoded.value : { status: "not-executed", code: "UNREADABLE", message: decoded.rejection.detail };
}

export function decodeAgreedBlock({ block: { header, batch, results }, hash }: AgreedBlock): DecodedBlock {
  const bundles = batch?.bundles ?? [];
  const operations = bundles.flatMap(({ client, publicKey, session, ridFirst, operations: own }, i) =>
    own.map(({ kind, payload }, j) => ({
      kind,
      client,
      publicKey: toHex(publicKey),
      session,
      rid: ridFirst + j,
      operation: decodedValue(payload),
      result: decodedResult(results[i]?.[j]),
    })),
  );
  // The results of the timers follow those of the bundles, but the timers ran first.
  const inOrder = [...results.slice(bundles.length), ...results.slice(0, bundles.length)].flat();
  const events = inOrder.flatMap((result) => eventsOf(result)).map(decodedValue);
  return { seq: header.seq, hash, time: header.timestampMs, operations, events };
}
