/**
 * A bundle is a client's signed group of operations. The same bytes are sent as the request, forwarded by a backup and
 * included in a batch:
 *
 *   [version u8][tag u8][epoch u32][public key 32][session u64][ridFirst u64][ackLow u64]
 *   [count u16] (kind u8, length u32) × count, the payloads one after the other, [signature 64]
 *
 * The kind is 1 (apply), 2 (query) or 3 (change). Every kind has 16 added in a `fifo` bundle, and 32 in a bundle
 * that is a priority request.
 *
 * The payload of an `apply` with an idempotency key begins with 0xc1 and the 32 bytes of `Operation.idempotency`. No
 * msgpack value begins with that byte, so a cluster without such keys rejects the operation in every release.
 *
 * Payloads remain opaque views of these bytes. They are checked as msgpack only when they are executed.
 */
import {
  FRAME_BYTES_MAX,
  IDEMPOTENCY_HASH_BYTES,
  isSessionNumber,
  NarsesError,
  type Bundle,
  type Operation,
  type RequestId,
  type SigningKey,
} from "@narses/core";
import { checkSize, concat, readHeader, writeHeader, type Context } from "../binary/context.ts";
import { clientSigningInput } from "../binary/envelope.ts";
import { hexDigest } from "../binary/hex-digest.ts";
import {
  BUNDLE_BYTES_MIN,
  BUNDLE_OPERATIONS_MAX,
  HEADER_BYTES,
  OPERATION_ENTRY_BYTES,
  PUBLIC_KEY_BYTES,
  SIGNATURE_BYTES,
} from "../limits.ts";
import { Reader } from "../binary/reader.ts";
import { TAG } from "../binary/tags.ts";

/** The operation kinds in the order of their wire numbers, which start at 1. */
const KINDS: readonly Operation["kind"][] = ["apply", "query", "change"];
const FIFO = 16;
const PRIORITY = 32;
const FLAGS = FIFO | PRIORITY;
const KEYED = 0xc1;
const KEYED_PREFIX_BYTES = 1 + 2 * IDEMPOTENCY_HASH_BYTES;

function fromWire(kind: Operation["kind"], bytes: Uint8Array): Operation {
  if (bytes[0] !== KEYED || kind !== "apply" || bytes.length <= KEYED_PREFIX_BYTES) return { kind, payload: bytes };
  return { kind, payload: bytes.subarray(KEYED_PREFIX_BYTES), idempotency: bytes.subarray(1, KEYED_PREFIX_BYTES) };
}

/** Returns the operation with this kind and payload in a bundle, or undefined if the kind is unknown. */
export function operationOf(kind: number, payload: Uint8Array): Operation | undefined {
  const name = KINDS[(kind & ~FLAGS) - 1];
  return name === undefined ? undefined : fromWire(name, payload);
}

function toWire(operation: Operation): Operation {
  const { kind, payload, idempotency } = operation;
  if (idempotency === undefined) return operation;
  if (kind !== "apply" || idempotency.length !== KEYED_PREFIX_BYTES - 1)
    throw new RangeError(`\`idempotency\` must have ${KEYED_PREFIX_BYTES - 1} bytes, and belongs only to an apply`);
  return { kind, payload: concat([Uint8Array.of(KEYED), idempotency, payload]) };
}

function readCount(r: Reader, c: Context): number {
  const { bundleOperationsMax } = c.parameters;
  const count = r.count(
    "bundle operations count",
    r.u16("bundle operations count"),
    bundleOperationsMax,
    OPERATION_ENTRY_BYTES,
  );
  if (count === 0) r.fail("bundle operations count", "0, at least 1");
  return count;
}

/**
 * Checks the operation table, skips the payloads, and returns the bundle's flags. {@link operationsOf}
 * creates the views of the payloads on demand.
 */
function checkOperations(r: Reader, count: number): number {
  let flags = 0;
  let bytes = 0;
  for (let i = 0; i < count; i++) {
    const kind = r.u8("operation kind");
    if (i === 0) flags = kind & FLAGS;
    const plain = kind - flags;
    if (plain < 1 || plain > KINDS.length) {
      r.fail(
        "operation kind",
        `${kind}, must be from ${flags + 1} to ${flags + KINDS.length}${flags === 0 ? "" : ", with the flags of the first one"}`,
      );
    }
    bytes += r.u32("operation length");
  }
  r.skip("operation payloads", bytes);
  return flags;
}

/** Where the table of operations starts: after header, key, session, ridFirst, ackLow and count. */
export const TABLE_AT: number = HEADER_BYTES + PUBLIC_KEY_BYTES + 3 * 8 + 2;

/** Returns the operations of a bundle that has already been validated. */
function operationsOf(bytes: Uint8Array, count: number): readonly Operation[] {
  const r = new Reader(bytes);
  r.skip("operation table", TABLE_AT + count * OPERATION_ENTRY_BYTES);
  const operations = new Array<Operation>(count);
  for (let i = 0; i < count; i++) {
    const entry = TABLE_AT + i * OPERATION_ENTRY_BYTES;
    const payload = r.take("operation payload", r.u32At(entry + 1));
    operations[i] = operationOf(bytes[entry] ?? 0, payload) as Operation;
  }
  return operations;
}

/**
 * One getter that all bundles share. V8 would allocate a getter in an object literal anew for each bundle, in the old
 * generation, where it would retain its closure until the next full collection.
 */
const OPERATIONS: PropertyDescriptor = {
  enumerable: true,
  get(this: Bundle) {
    return operationsOf(this.bytes, this.operationCount);
  },
};

const withOperations = (bundle: Omit<Bundle, "operations">): Bundle =>
  Object.defineProperty(bundle, "operations", OPERATIONS) as Bundle;

/** Returns the largest `ridFirst` that keeps the last id at most 2^53 − 1. Checking the sum instead would round. */
export const ridFirstMax = (operations: number): number => Number.MAX_SAFE_INTEGER - (operations - 1);

/**
 * Reads the bundle of a receipt. The replicas of one epoch may answer a bundle that an earlier epoch executed under
 * higher limits, so only the limits of the format apply.
 */
export function readExecutedBundle(r: Reader, c: Context): Bundle {
  const parameters = { ...c.parameters, bundleBytesMax: FRAME_BYTES_MAX, bundleOperationsMax: BUNDLE_OPERATIONS_MAX };
  return readBundle(r, { ...c, parameters });
}

/** Reads a bundle that fills all of `r`. */
export function readBundle(r: Reader, c: Context): Bundle {
  checkSize(r, "bundle", c.parameters.bundleBytesMax);
  readHeader(r, c, TAG.BUNDLE, "bundle", c.clientEpoch);
  const publicKey = r.take("bundle public key", PUBLIC_KEY_BYTES);
  const session = r.wideU64("bundle session");
  const ridFirst = r.u64("bundle ridFirst");
  if (ridFirst === 0) r.fail("bundle ridFirst", "0, at least 1");
  const ackLow = r.u64("bundle ackLow");
  if (ackLow >= ridFirst)
    r.fail("bundle ackLow", `${ackLow}, must be below ridFirst ${ridFirst}: no reply comes before its request`);
  const count = readCount(r, c);
  if (ridFirst > ridFirstMax(count)) r.fail("bundle ridFirst", `${ridFirst}, the last id would exceed 2^53 − 1`);
  const flags = checkOperations(r, count);
  r.skip("bundle signature", SIGNATURE_BYTES);
  r.finish("bundle");
  const { bytes } = r;
  return withOperations({
    digest: hexDigest(c.hasher.sha256(bytes)),
    client: c.clientIds.of(publicKey),
    publicKey,
    session,
    ridFirst: ridFirst as RequestId,
    ackLow,
    fifo: (flags & FIFO) !== 0,
    claimsTurn: (flags & PRIORITY) !== 0,
    operationCount: count,
    bytes,
  });
}

/**
 * Returns the same bundle backed by `bytes`, which must be an equal copy. The frame in which the bundle arrived can
 * then be freed. Otherwise a batch that waits for a checkpoint would hold each bundle twice.
 */
export function moveBundle(
  { digest, client, publicKey, session, ridFirst, ackLow, fifo, claimsTurn = false, operationCount }: Bundle,
  bytes: Uint8Array,
): Bundle {
  return withOperations({
    digest,
    client,
    publicKey: bytes.subarray(HEADER_BYTES, HEADER_BYTES + publicKey.length),
    session,
    ridFirst,
    ackLow,
    fifo,
    claimsTurn,
    operationCount,
    bytes,
  });
}

export interface BundleParts {
  readonly key: SigningKey;
  readonly session: number;
  readonly ridFirst: RequestId;
  readonly ackLow: number;
  readonly fifo?: boolean;
  readonly claimsTurn?: boolean;
  readonly operations: readonly Operation[];
}

function checkParts(c: Context, { session, ridFirst, ackLow, operations }: BundleParts): void {
  const wrong = (what: string, value: number, allowed: string): RangeError =>
    new RangeError(`${what} must be an integer ${allowed}, got ${value}`);
  if (!isSessionNumber(session)) throw wrong("session", session, "from 0 to below 2^64");
  if (!Number.isSafeInteger(ridFirst) || ridFirst < 1) throw wrong("ridFirst", ridFirst, "from 1 to 2^53 − 1");
  if (ridFirst > ridFirstMax(operations.length))
    throw wrong("ridFirst", ridFirst, "that leaves the last id at 2^53 − 1 at most");
  if (!Number.isSafeInteger(ackLow) || ackLow < 0 || ackLow >= ridFirst)
    throw wrong("ackLow", ackLow, `from 0 to ridFirst − 1 = ${ridFirst - 1}`);
  const { bundleOperationsMax } = c.parameters;
  if (operations.length < 1 || operations.length > bundleOperationsMax) {
    throw new RangeError(
      `a bundle holds 1 to ${bundleOperationsMax} operations (parameters.bundleOperationsMax), got ${operations.length}`,
    );
  }
}

/**
 * @throws RangeError for ids out of range or too many operations; NarsesError REQUEST_TOO_LARGE when the envelope
 * would exceed `parameters.bundleBytesMax`.
 */
export function makeBundle(c: Context, parts: BundleParts): Bundle {
  checkParts(c, parts);
  const { key } = parts;
  const operations = parts.operations.map(toWire);
  const payloadBytes = operations.reduce((sum, operation) => sum + operation.payload.length, 0);
  const bytes = BUNDLE_BYTES_MIN + (operations.length - 1) * OPERATION_ENTRY_BYTES + payloadBytes;
  const bytesMax = c.parameters.bundleBytesMax;
  if (bytes > bytesMax) {
    const problem = `a bundle of ${operations.length} operations has ${bytes} bytes, the cluster accepts ${bytesMax} (parameters.bundleBytesMax)`;
    throw new NarsesError("REQUEST_TOO_LARGE", `${problem}: send fewer or smaller operations`, { bytes, bytesMax });
  }
  const w = c.writer.begin();
  writeHeader(w, TAG.BUNDLE, c.clientEpoch);
  w.fixed("a public key", key.publicKey, PUBLIC_KEY_BYTES);
  w.wideU64(parts.session);
  w.u64(parts.ridFirst);
  w.u64(parts.ackLow);
  w.u16(operations.length);
  const flags = (parts.fifo === true ? FIFO : 0) | (parts.claimsTurn === true ? PRIORITY : 0);
  for (const { kind, payload } of operations) {
    w.u8(KINDS.indexOf(kind) + 1 + flags);
    w.u32(payload.length);
  }
  const envelope = concat([w.written(), ...operations.map((operation) => operation.payload), NO_SIGNATURE]);
  const unsigned = envelope.subarray(0, -SIGNATURE_BYTES);
  const signature = key.sign(clientSigningInput(c, unsigned));
  if (signature.length !== SIGNATURE_BYTES)
    throw new RangeError(`a signature has ${SIGNATURE_BYTES} bytes, got ${signature.length}`);
  envelope.set(signature, unsigned.length);
  return readBundle(new Reader(envelope), c);
}

const NO_SIGNATURE = new Uint8Array(SIGNATURE_BYTES);
