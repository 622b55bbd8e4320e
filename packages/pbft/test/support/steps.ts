/** Steps that bring one replica of four into a state, and filters for its effects. */
import {
  type Batch,
  type Effect,
  type LogRecord,
  type Memory,
  type NewView,
  type Parameters,
  type PeerMessage,
  type PreparedCertificate,
  type Recalled,
  seqNum,
  type Signed,
  view,
} from "@narses/core";
import {
  batchOf,
  type Bench,
  bench,
  committedOf,
  configOf,
  digestOf,
  GENESIS,
  groundsFor,
  newViewOf,
  prePrepareOf,
  recoveredOf,
  stableOf,
  viewChangeOf,
} from "./helpers.ts";

export const A: Batch = batchOf("a");
export const NONCE: Memory["nonce"] = digestOf("nonce");
export const WIDE_WINDOW = { checkpointInterval: 128, logWindow: 256, pipelineDepth: 8 } as const;

/** Returns replica 3, which is a backup in the first three views. */
export const backup = (parameters: Partial<Parameters> = {}): Bench => bench(configOf(3, 4, parameters));

/** Returns a replica that has restarted and asks its peers what it has signed. */
export const recalling = (records: readonly LogRecord[] = [], memory: Partial<Memory> = {}, self = 3): Bench =>
  bench(configOf(self, 4, { statusIntervalTicks: 2 }), {
    ...recoveredOf(0, ...records),
    memory: { nonce: NONCE, ...memory },
  });

export const recalledOf = (fields: Partial<Recalled> = {}): PeerMessage => ({
  type: "recalled",
  recalled: {
    nonce: NONCE,
    sure: true,
    view: view(0),
    seq: seqNum(0),
    votes: [],
    prePrepares: [],
    viewChange: undefined,
    stable: GENESIS,
    ...fields,
  },
});

export const decisionOf = (seq: number, batch: Batch = A, v = 0): PeerMessage => ({
  type: "decision",
  certificate: committedOf(v, seq, batch.digest, [0, 1, 2]),
  batch,
});

/** Lets the replica learn and execute each slot up to `last`, as decided in view `v`. */
export function executeTo(b: Bench, last: number, v = 0): void {
  for (let seq = b.status().executedSeq + 1; seq <= last; seq++) {
    b.from(2, decisionOf(seq, A, v));
    b.executed(seq);
  }
}

export const proveCheckpoint = (b: Bench, seq: number): readonly Effect[] =>
  b.from(2, { type: "stable", stable: stableOf(seq, [0, 1, 2]) });

/** Proves a checkpoint that is more than a window ahead. */
export const startTransfer = (b: Bench): readonly Effect[] => proveCheckpoint(b, 10);

/** Moves the low watermark to `seq`, and returns the effects of that move. */
export function stabilise(b: Bench, seq: number): readonly Effect[] {
  executeTo(b, seq);
  b.checkpointed(seq);
  return proveCheckpoint(b, seq);
}

/** Returns a NEW-VIEW that begins after slot `base` and carries these certificates over. */
export const beginningOf = (v: number, carried: readonly PreparedCertificate[] = [], base = 0): Signed<NewView> =>
  newViewOf(
    v,
    [0, 1, 2].map((id) => viewChangeOf(id, v, carried, GENESIS, base)),
  );

export const enter = (b: Bench, v: number, carried: readonly PreparedCertificate[] = [], base = 0): readonly Effect[] =>
  b.from(2, { type: "new-view", signed: beginningOf(v, carried, base) });

export const enteredRecord = (signed: Signed<NewView>): LogRecord => ({
  type: "new-view",
  view: signed.body.view,
  ...groundsFor(signed.body.viewChanges),
  signed,
});

export const leftRecord = (v: number): LogRecord => ({
  type: "view-left",
  view: view(v),
  stable: GENESIS,
  prepared: [],
  done: seqNum(0),
});

export const acceptedRecord = (v: number, seq: number, batch: Batch): LogRecord => ({
  type: "pre-prepared",
  view: view(v),
  seq: seqNum(seq),
  digest: batch.digest,
  batch,
  signed: prePrepareOf(v, seq, batch.digest),
});

export const upTo = (last: number): readonly number[] => Array.from({ length: last }, (_, i) => i + 1);

/** Keeps the effects or messages of one type. */
export const only = <T extends { readonly type: string }, K extends T["type"]>(
  type: K,
  all: readonly T[],
): readonly Extract<T, { type: K }>[] => all.filter((one): one is Extract<T, { type: K }> => one.type === type);
