/** Attaches idempotency keys to operations, and answers a repeated operation with the receipt of its first execution. */
import {
  bytesEqual,
  IDEMPOTENCY_HASH_BYTES,
  KEY_CONFLICT,
  KEY_REPEATED,
  NarsesError,
  parseFirstUse,
  rulesOld,
  withoutDate,
  type FirstUse,
  type Operation,
  type Receipt,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, operationOf } from "@narses/wire";
import type { Membership } from "../cluster/membership.ts";
import type { Epochs } from "../epochs/epochs.ts";
import type { ResolvedOptions } from "../options.ts";
import { untilAborted } from "../support/abort.ts";
import type { Timers } from "../support/timers.ts";
import { openBundle, receiptsOf, resultIn } from "../verify/excerpts.ts";
import { encodeOperation } from "./bundle-size.ts";
import { refusalOfBundle } from "./reply.ts";
import { settleWithResult } from "./result.ts";
import type { SubmitOptions } from "./submit-options.ts";
import type { Submitted } from "./unit.ts";
import { deadline } from "../support/deadline.ts";

/** The longest idempotency key that `submit` accepts, in characters. */
const IDEMPOTENCY_KEY_LENGTH_MAX = 255;

/** Returns the value with its fields in order, because a caller that has restarted may build it in another order. */
export function withSortedFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedFields);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
  const fields = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields.map(([name, field]) => [name, withSortedFields(field)]));
}

const hashOf = (value: unknown): Uint8Array =>
  hasher.sha256(encodeOperation("apply", value).payload).subarray(0, IDEMPOTENCY_HASH_BYTES);

/**
 * The cluster remembers idempotency keys for each signing key, so a retry with a newly generated one would execute again.
 * @throws NarsesError CONFIG_INVALID
 */
export function requireLastingKey(
  { isKeyGenerated }: Pick<ResolvedOptions, "isKeyGenerated">,
  { idempotencyKey }: SubmitOptions,
): void {
  if (idempotencyKey === undefined || !isKeyGenerated) return;
  const message =
    "an idempotencyKey needs a signing key that outlasts this process, or a retry after a restart would execute " +
    'again. Nothing was sent. Pass `key` to connect, as in connect({ cluster, key: "admin.key" })';
  throw new NarsesError("CONFIG_INVALID", message, { field: "key" });
}

/** Encodes an operation. With a key, each `index` in a list of operations counts as a key of its own. */
export function encodeApply(epochs: Epochs, value: unknown, key: string | undefined, index = 0): Operation {
  const operation = encodeOperation("apply", value);
  if (key === undefined) return operation;
  if (typeof key !== "string" || key.length === 0 || key.length > IDEMPOTENCY_KEY_LENGTH_MAX)
    throw new RangeError(`idempotencyKey must be a text of 1 to ${IDEMPOTENCY_KEY_LENGTH_MAX} characters`);
  if ((epochs.current.cluster.parameters.idempotencyMs ?? 0) === 0)
    throw rulesOld("an idempotency key", { field: "parameters.idempotencyMs" });
  return { ...operation, idempotency: Uint8Array.of(...hashOf([key, index]), ...hashOf(withSortedFields(value))) };
}

function resultLost({ seq }: FirstUse, why: string): NarsesError {
  const message = `block ${seq} has executed this operation, but its result is gone, because ${why}; query the state instead`;
  return new NarsesError("NOT_EXECUTED", message, { code: "ALREADY_EXECUTED", message, seq });
}

/** The operations that a fetched receipt shows. */
interface Fetched {
  readonly seq: number;
  readonly publicKey: Uint8Array;
  readonly shown: readonly {
    readonly operation: Operation | undefined;
    readonly result: Uint8Array | undefined;
    readonly receipt: () => Receipt;
  }[];
}

function fetchedIn(receipt: Receipt, membership: Membership): Fetched {
  const { seq } = receipt.header;
  if ("excerpt" in receipt) {
    const { publicKey, kind, payload, result } = receipt.excerpt;
    return { seq, publicKey, shown: [{ operation: operationOf(kind, payload), result, receipt: () => receipt }] };
  }
  const { bundle, tree } = openBundle(receipt, membership);
  const receiptOf = receiptsOf(receipt, tree);
  const shown = bundle.operations.map((operation, i) => ({
    operation,
    result: receipt.results[i],
    receipt: () => receiptOf(i),
  }));
  return { seq, publicKey: bundle.publicKey, shown };
}

export class FirstResults {
  readonly #epochs: Epochs;
  readonly #publicKey: Uint8Array;
  readonly #fetch: (place: FirstUse) => Promise<Receipt>;
  /** Receipts are fetched one at a time. One from a replica covers its whole bundle, so it often answers the next repeats too. */
  #previous: Promise<unknown> = Promise.resolve();
  #last: Fetched | undefined;

  /** `fetch` must verify the receipt, but need not prove its position in the block. */
  constructor(epochs: Epochs, publicKey: Uint8Array, fetch: (place: FirstUse) => Promise<Receipt>) {
    this.#epochs = epochs;
    this.#publicKey = publicKey;
    this.#fetch = fetch;
  }

  /** Replaces the outcome of each repeated operation with that of its first execution. */
  async replace(
    outcomes: readonly PromiseSettledResult<Submitted>[],
    operations: readonly Operation[],
    {
      timers,
      deadlineMs,
      signal,
    }: { readonly timers: Timers; readonly deadlineMs: number; readonly signal: AbortSignal | undefined },
  ): Promise<readonly PromiseSettledResult<Submitted>[]> {
    if (outcomes.every(({ status }) => status === "fulfilled")) return outcomes;
    const limit = deadline(Math.max(0, deadlineMs - timers.now()), [signal], timers);
    const explain = (error: unknown): never => {
      if (error !== limit.signal.reason || signal?.aborted === true) throw error;
      const problem = "the operation has executed before, but its result did not arrive in time; submit it again";
      throw new NarsesError("TIMEOUT", problem, { sent: true });
    };
    const replaced = await Promise.allSettled(
      outcomes.map(async (outcome, index) =>
        outcome.status === "fulfilled"
          ? outcome.value
          : this.instead(outcome.reason, operations[index] as Operation, limit.signal).catch(explain),
      ),
    );
    limit.end();
    return replaced;
  }

  /** Gives the outcome of the first execution if `error` says that the operation is a repeat, and otherwise throws. */
  async instead(error: unknown, { idempotency }: Operation, signal: AbortSignal): Promise<Submitted> {
    const { code, message } = error instanceof NarsesError && error.code === "NOT_EXECUTED" ? error.data : {};
    if (idempotency === undefined || (code !== KEY_REPEATED && code !== KEY_CONFLICT)) throw error;
    const place = parseFirstUse(String(message));
    if (code === KEY_CONFLICT) {
      const problem = `block ${place.seq} has used this idempotency key for another operation, so nothing was done now`;
      throw new NarsesError(KEY_CONFLICT, `${problem}; use a new key for each operation`, { seq: place.seq });
    }
    if (place.epoch < this.#epochs.first.cluster.epoch) throw resultLost(place, "the cluster was restored since");
    const own = this.#previous.then(() => this.#receiptOf(place, idempotency, signal));
    this.#previous = own.catch(() => undefined);
    const receipt = await untilAborted(own, signal);
    const certified = { seq: receipt.header.seq, block: blockHash(hasher, receipt.header), receipt };
    return new Promise((resolve, reject) => settleWithResult({ resolve, reject }, resultIn(receipt), certified, 0));
  }

  async #receiptOf(place: FirstUse, idempotency: Uint8Array, signal: AbortSignal): Promise<Receipt> {
    signal.throwIfAborted();
    const known = this.#findInLast(place, idempotency);
    if (known !== undefined) return known;
    const receipt = await this.#fetch(place).catch((error: unknown) => {
      const isPruned = error instanceof NarsesError && (error.data["reason"] ?? error.data["code"]) === "BLOCKS_PRUNED";
      throw isPruned ? resultLost(place, "the block is pruned") : error;
    });
    this.#last = fetchedIn(receipt, this.#epochs.current);
    const fetched = this.#findInLast(place, idempotency);
    if (fetched !== undefined) return fetched;
    throw new NarsesError("RECEIPT_INVALID", `the receipt from block ${place.seq} is about another operation`);
  }

  #findInLast({ seq }: FirstUse, idempotency: Uint8Array): Receipt | undefined {
    const last = this.#last;
    if (last?.seq !== seq || !bytesEqual(last.publicKey, this.#publicKey)) return undefined;
    return last.shown
      .find(
        ({ operation, result }) =>
          operation?.idempotency !== undefined &&
          bytesEqual(withoutDate(operation.idempotency), withoutDate(idempotency)) &&
          [undefined, "ABANDONED"].includes(refusalOfBundle(result)),
      )
      ?.receipt();
  }
}
