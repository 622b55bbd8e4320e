/** Lists what happened in a block. The commands, the gateway's page and the test bench all show this list. */
import { decodedResult, decodedValue } from "@narses/client";
import { behavioursOf, toHex, type Block, type Operation, type Parameters } from "@narses/core";
import type { ExecutedSlot } from "@narses/execution";
import { isRepeated, type OperationResult } from "@narses/wire";

/** One operation or timer of a block. */
export interface OperationReport {
  readonly block: number;
  /** The agreed time, in Unix milliseconds. */
  readonly time: number;
  /** "apply" is an operation of the state machine, "query" an ordered query, and "change" a reconfiguration. */
  readonly kind: Operation["kind"] | "timer";
  /** The position among the block's operations, or among its timers. */
  readonly index: number;
  /** The public key in hex. A timer runs with the key that scheduled it. */
  readonly signer?: string | undefined;
  /** The signer's party at that time, if the cluster admits by party. */
  readonly party?: string | undefined;
  /** The id of the timer. */
  readonly timer?: string | undefined;
  readonly operation: unknown;
  /** The outcome, with the events that the operation emitted. */
  readonly result: OperationResult;
  /** True if the operation is known to have executed earlier. It then changed nothing here, and only repeats its result. */
  readonly repeated: boolean;
}

/** A report whose values are still encoded, so that a search decodes only what it finds. */
export interface EncodedReport extends Omit<OperationReport, "operation" | "result"> {
  readonly operation: Uint8Array | undefined;
  readonly result: Uint8Array;
}

/** What a block does not record, and only its execution shows. */
export interface Execution extends Pick<ExecutedSlot, "timers"> {
  readonly bundles: readonly Pick<ExecutedSlot["bundles"][number], "party" | "repeated">[];
}

/** Lists the timers and then the operations, which is the order in which they ran. */
export function operationsOf(
  { header, batch, results }: Block,
  parameters: Parameters,
  execution?: Execution,
): readonly EncodedReport[] {
  const place = { block: header.seq, time: header.timestampMs };
  const bundles = batch?.bundles ?? [];
  const salted = results[bundles.length] ?? [];
  const ofTimers = behavioursOf(parameters).itemisesResults ? salted.slice(0, -1) : salted;
  const timers = ofTimers.map((result, index): EncodedReport => {
    const timer = execution?.timers?.[index];
    const named = { signer: timer && toHex(timer.publicKey), timer: timer?.id };
    return { ...place, kind: "timer", index, ...named, operation: timer?.payload, result, repeated: false };
  });
  let index = 0;
  const operations = bundles.flatMap((bundle, at) => {
    const { party, repeated = false } = execution?.bundles[at] ?? {};
    const signer = toHex(bundle.publicKey);
    return bundle.operations.map(({ kind, payload }, i): EncodedReport => {
      const result = results[at]?.[i] ?? new Uint8Array(0);
      const outcome = { result, repeated: repeated || isRepeated(result) };
      return { ...place, kind, index: index++, signer, party, operation: payload, ...outcome };
    });
  });
  return [...timers, ...operations];
}

export function reportOf(encoded: EncodedReport): OperationReport {
  const decoded = decodedResult(encoded.result);
  // The events of a repeated result belong to the earlier block.
  const result =
    encoded.repeated && decoded.status === "ok" ? { status: decoded.status, value: decoded.value } : decoded;
  return { ...encoded, operation: encoded.operation && decodedValue(encoded.operation), result };
}
