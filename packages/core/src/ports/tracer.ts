/**
 * Defines the port that traces operations from the client through every replica and back. Each bundle has one trace,
 * whose id derives from the bundle's digest. All processes know that digest, so their spans join one trace without any
 * trace context on the wire.
 */
import type { Digest } from "../protocol/ids.ts";
import { atOnce, isThenable } from "../application/synchronous.ts";

/** A named period within the processing of a bundle. */
export interface OperationStep {
  /** The name that appears in the trace. */
  readonly name: string;
  /** The start and the end, by the tracer's clock. */
  readonly startMs: number;
  /** The end, by the same clock. */
  readonly endMs: number;
}

/** The work that one process did for one bundle. */
export interface OperationSpan extends OperationStep {
  /** The trace id as 32 lower-case hex digits, as in W3C Trace Context. */
  readonly traceId: string;
  /** The attributes of the span and of each of its steps. */
  readonly attributes: Readonly<Record<string, string | number>>;
  /** The steps within the span. */
  readonly steps: readonly OperationStep[];
  /** The reason why the bundle failed, if it did. */
  readonly error?: string;
  /** The values that `caller` returned when the operations were submitted. */
  readonly callers?: readonly unknown[];
}

/**
 * Receives spans. It must never block, because it runs on the path of every operation. If it throws, it is disabled.
 */
export interface OperationTracer {
  /** Returns the time in Unix milliseconds, with fractions. The time never goes backwards. */
  nowMs(): number;
  /** Returns whether to record a trace. It must depend only on the id, so that all processes choose the same traces. */
  samples(traceId: string): boolean;
  /** Receives one finished span of a trace that `samples` selected. */
  record(span: OperationSpan): void;
  /** Returns the caller's trace context, if there is one. A client calls this when an operation is submitted. */
  caller?(): unknown;
}

/** Returns the trace id of a bundle, which is the first half of its digest. */
export const traceIdOf = (bundle: Digest): string => bundle.slice(0, 32);

/**
 * Wraps a tracer so that its first exception disables it, because tracing must never stop a replica or a client.
 * `failed` is called once, with that exception.
 */
export function untilItFails(tracer: OperationTracer, failed: (error: unknown) => void): OperationTracer {
  let over = false;
  const fail = (error: unknown): void => {
    if (over) return;
    over = true;
    failed(error);
  };
  const record = (span: OperationSpan): void => {
    const outcome: unknown = tracer.record(span);
    if (isThenable(outcome)) outcome.then(undefined, fail);
  };
  const attempt = <T>(ask: () => T, otherwise: T): T => {
    if (over) return otherwise;
    try {
      return atOnce(ask(), "only the method record of a tracer may be asynchronous");
    } catch (error) {
      fail(error);
      return otherwise;
    }
  };
  return {
    nowMs: () => attempt(() => tracer.nowMs(), 0),
    samples: (traceId) => attempt(() => tracer.samples(traceId), false),
    record: (span) => attempt(() => record(span), undefined),
    caller: () => attempt(() => tracer.caller?.(), undefined),
  };
}
