/** Builds the receipt of an operation or event that any client caused, from the signatures of f + 1 replicas. */
import { NarsesError, type Outcome, type Receipt, type ReplicaId, type Signed } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import { isSignedBy } from "../cluster/membership.ts";
import type { Epochs } from "../epochs/epochs.ts";
import { Signal } from "../support/signal.ts";
import type { Timers } from "../support/timers.ts";
import { acceptReceipt } from "../verify/verifier.ts";

export const ATTEST_CALL = "attest";
/** A replica that is behind is asked this many times. */
const TRIES = 10;
const RETRY_MS = 200;

/** An event, by its `seq` and `index`, or an operation, by its position in the `operations` of its block. */
export type ReceiptPlace =
  { readonly seq: number; readonly index: number } | { readonly seq: number; readonly operation: number };

export interface ReceiptSource {
  readonly epochs: Epochs;
  readonly timers: Timers;
  readonly timeoutMs: number;
  readonly ask: (replica: ReplicaId, params: unknown) => Promise<unknown>;
  /** A replica has answered with the keys of an epoch that the client does not know yet. */
  readonly onAhead: (replica: ReplicaId) => void;
  readonly onInvalid: (replica: ReplicaId, problem: string) => void;
}

interface Round {
  readonly epochs: Epochs;
  readonly seq: number;
  /** The signed outcomes so far, by the epoch, block and position that they are about. */
  readonly signatures: Map<string, Signed<Outcome>[]>;
}

/** Counts one answer, and returns the receipt once it is complete. @throws if the answer is invalid. */
function take({ epochs, signatures, seq }: Round, replica: ReplicaId, bytes: unknown): Receipt | undefined {
  if (!(bytes instanceof Uint8Array)) throw new TypeError("its answer is not a receipt");
  // A position in a block has no proof, so f + 1 replicas of the current epoch must agree on it.
  const membership = epochs.current;
  const decoded = membership.codec.decodeReceipt(bytes);
  const outcome = decoded.ok ? decoded.value.outcomes[0] : undefined;
  if (!decoded.ok || outcome?.body.sender !== replica)
    throw new TypeError(`its answer is not a receipt of epoch ${membership.cluster.epoch}`);
  const { header, leafIndex, leafCount, operation } = decoded.value;
  if (header.seq !== seq) throw new TypeError(`its answer is about block ${header.seq}`);
  const hash = blockHash(hasher, header);
  const isSigned = isSignedBy(membership.codec, membership.keyOf(replica), outcome.bytes);
  if (!isSigned || outcome.body.block !== hash || outcome.body.seq !== header.seq)
    throw new TypeError("it did not sign the block");
  const about = `${membership.cluster.epoch} ${hash} ${leafIndex} ${leafCount} ${operation}`;
  const others = signatures.get(about)?.filter(({ body }) => body.sender !== replica) ?? [];
  signatures.set(about, [...others, outcome]);
  const { weak } = membership.quorums;
  if (others.length + 1 < weak) return undefined;
  const outcomes = [...others.slice(0, weak - 1), outcome].sort((a, b) => a.body.sender - b.body.sender);
  return acceptReceipt(epochs, membership.codec.encodeReceipt({ ...decoded.value, outcomes }), { seq }).receipt;
}

const answerOf = (error: unknown): { readonly code?: unknown; readonly message?: unknown } | undefined =>
  error instanceof NarsesError ? (error.data["answer"] as object | undefined) : undefined;
const codeOf = (error: unknown): unknown => answerOf(error)?.code;

/**
 * @throws NarsesError UNAVAILABLE. If f + 1 replicas refuse for the same reason, `data.reason` is their code.
 * @throws NarsesError READ_DENIED if the client's key may not read, and has not signed the operation.
 */
export async function fetchReceipt(source: ReceiptSource, place: ReceiptPlace): Promise<Receipt> {
  const { epochs, timers, timeoutMs, ask } = source;
  const { seq } = place;
  const params =
    "index" in place ? { seq, of: "event", index: place.index } : { seq, of: "operation", index: place.operation };
  const { replicas, quorums } = epochs.current;
  const round: Round = { epochs, seq, signatures: new Map() };
  const failures = new Map<ReplicaId, unknown>();
  const changed = new Signal(timers);
  const state: { receipt: Receipt | undefined; open: number; isOver: boolean } = {
    receipt: undefined,
    open: replicas.length,
    isOver: false,
  };
  const askOne = async (replica: ReplicaId): Promise<void> => {
    for (let tries = 0; tries < TRIES && !state.isOver; tries++) {
      let answer: unknown;
      try {
        answer = await ask(replica, params);
        state.receipt ??= take(round, replica, answer);
        failures.delete(replica);
        return;
      } catch (error) {
        failures.set(replica, error);
        if (answer instanceof Uint8Array && epochs.isAhead(answer)) source.onAhead(replica);
        else if (answer !== undefined) source.onInvalid(replica, (error as Error).message);
        // A correct replica answers in another epoch while one of the two sides is behind.
        const mayPass = answer !== undefined || codeOf(error) === "NOT_FOUND" || codeOf(error) === "OVERLOADED";
        if (!mayPass) return;
        await new Signal(timers).wait(RETRY_MS);
      }
    }
  };
  for (const replica of replicas) {
    void askOne(replica).then(() => {
      state.open--;
      changed.notify();
    });
  }
  const deadline = timers.now() + timeoutMs;
  while (state.receipt === undefined && state.open > 0 && timers.now() < deadline) await changed.wait(RETRY_MS);
  state.isOver = true;
  if (state.receipt !== undefined) return state.receipt;
  const errors = [...failures.values()];
  const isShared = (error: unknown): boolean =>
    codeOf(error) !== undefined && errors.filter((other) => codeOf(other) === codeOf(error)).length >= quorums.weak;
  const shared = errors.find(isShared);
  if (shared instanceof NarsesError && shared.code === "READ_DENIED") throw shared;
  const cause = (shared ?? errors[0]) as Error | undefined;
  const why = (answerOf(shared)?.message ?? cause?.message ?? "too few replicas answered in time") as string;
  const message = `there is no receipt for ${params.of} ${params.index} of block ${seq}: ${why}`;
  throw new NarsesError("UNAVAILABLE", message, { seq, ...(shared !== undefined && { reason: codeOf(shared) }) });
}
