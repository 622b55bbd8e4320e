/** Encodes operations and works out how many of them fit one signed bundle. */
import { NarsesError, type Operation, type Parameters } from "@narses/core";
import { BUNDLE_BYTES_MIN, OPERATION_ENTRY_BYTES, PAYLOAD_LIMITS, encodePayload } from "@narses/wire";
import { withCode } from "./unsendable.ts";

/** Encoding has no size limit, because `splitIntoUnits` enforces the cluster's limit on bundles. */
const OPERATION_LIMITS = { ...PAYLOAD_LIMITS, bytesMax: Number.MAX_SAFE_INTEGER };

/**
 * Encodes a value as an operation.
 * @throws TypeError or RangeError if msgpack cannot encode the value. The error names the field and has a `code`.
 */
export function encodeOperation(kind: Operation["kind"], value: unknown): Operation {
  try {
    return { kind, payload: encodePayload(value, OPERATION_LIMITS) };
  } catch (error) {
    throw withCode(kind, error);
  }
}

/** The size of a bundle without its operations: header, key, ids, count and signature. */
export const BUNDLE_OVERHEAD_BYTES: number = BUNDLE_BYTES_MIN - OPERATION_ENTRY_BYTES;

export const operationBytes = ({ payload, idempotency }: Operation): number =>
  OPERATION_ENTRY_BYTES + payload.length + (idempotency === undefined ? 0 : 1 + idempotency.length);

/** Returns whether these operations fit one bundle under the given parameters. */
export function fitsOneBundle(operations: readonly Operation[], parameters: Parameters): boolean {
  const bytes = operations.reduce((sum, operation) => sum + operationBytes(operation), BUNDLE_OVERHEAD_BYTES);
  return operations.length <= parameters.bundleOperationsMax && bytes <= parameters.bundleBytesMax;
}

/** Explains that a reconfiguration has lowered the limits of a bundle. */
export const loweredLimitsText = ({ bundleOperationsMax, bundleBytesMax }: Parameters): string =>
  `a reconfiguration has limited bundles to ${bundleOperationsMax} operations and ${bundleBytesMax} bytes`;

export interface UnitLimits {
  readonly operationsMax: number;
  readonly bundleBytesMax: number;
}

/**
 * Splits operations, in order, into the fewest consecutive runs that each fit a bundle.
 * @throws NarsesError REQUEST_TOO_LARGE when one operation does not fit a bundle of its own.
 */
export function splitIntoUnits(
  operations: readonly Operation[],
  { operationsMax, bundleBytesMax }: UnitLimits,
): readonly (readonly Operation[])[] {
  const units: Operation[][] = [];
  let unit: Operation[] = [];
  let bytes = BUNDLE_OVERHEAD_BYTES;
  for (const [index, operation] of operations.entries()) {
    const size = operationBytes(operation);
    if (BUNDLE_OVERHEAD_BYTES + size > bundleBytesMax) throw tooLarge(operation, index, bundleBytesMax);
    if (unit.length === operationsMax || bytes + size > bundleBytesMax) {
      units.push(unit);
      unit = [];
      bytes = BUNDLE_OVERHEAD_BYTES;
    }
    unit.push(operation);
    bytes += size;
  }
  if (unit.length > 0) units.push(unit);
  return units;
}

function tooLarge(operation: Operation, index: number, bundleBytesMax: number): NarsesError {
  const bytesMax = bundleBytesMax - BUNDLE_OVERHEAD_BYTES - (operationBytes(operation) - operation.payload.length);
  const text =
    `operation ${index} has ${operation.payload.length} bytes, but the cluster accepts at most ` +
    `${bytesMax} (parameters.bundleBytesMax ${bundleBytesMax}, or the signer's messageBytesMax); split it`;
  return new NarsesError("REQUEST_TOO_LARGE", text, { index, bytes: operation.payload.length, bytesMax });
}
