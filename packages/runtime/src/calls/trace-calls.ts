/**
 * Defines the control calls that show what this replica saw other replicas do: the message trace, if one is kept, and
 * proofs of misbehaviour.
 */
import * as z from "zod";
import type { EvidenceStore } from "../telemetry/evidence.ts";
import type { Trace } from "../telemetry/trace.ts";
import { CallError } from "../base/call-error.ts";

export interface TraceCallOptions {
  readonly trace?: Pick<Trace, "read"> | undefined;
  readonly evidence?: EvidenceStore | undefined;
}

const traceParams = z.strictObject({ after: z.int().min(0) });
const evidenceParams = z.strictObject({ name: z.string().max(256).optional() });

/**
 * Returns the methods that the options enable:
 * - `trace` returns the messages numbered above `after`.
 * - `evidence` returns the names of all proofs, or the bytes of the named proof.
 */
export function traceCalls({
  trace,
  evidence,
}: TraceCallOptions): readonly (readonly [string, (params: unknown) => unknown])[] {
  return [
    ...(trace === undefined
      ? []
      : [["trace", (params: unknown) => trace.read(traceParams.parse(params).after)] as const]),
    ...(evidence?.names === undefined
      ? []
      : [
          [
            "evidence",
            async (params: unknown) => {
              const { name } = evidenceParams.parse(params ?? {});
              if (name === undefined) return evidence.names?.();
              const bytes = await evidence.read?.(name);
              if (bytes === undefined)
                throw new CallError("NOT_FOUND", `there is no evidence ${JSON.stringify(name)} here`);
              return bytes;
            },
          ] as const,
        ]),
  ];
}
