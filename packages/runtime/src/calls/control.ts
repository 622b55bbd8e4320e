/**
 * Defines the control calls, which a client addresses to a single replica. Most answers carry no proof, but blocks
 * chain to certified blocks. `serve-calls.ts` applies the bounds and the access rules to every method here.
 */
import {
  atOnce,
  describeError,
  isSessionNumber,
  seqNum,
  type BlockStore,
  type ClientId,
  type KeyRange,
  type QuestionContext,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import * as z from "zod";
import {
  ABANDON_CALL,
  ARCHIVED_CALL,
  ATTEST_CALL,
  AUTHENTICATE_CALL,
  FOLLOW_CALL,
  FOLLOW_WAIT_MS_MAX,
  MARK_CALL,
  OUTCOMES_CALL,
  pageOfLinks,
  type Epochs,
} from "@narses/client";
import {
  appVersionIn,
  endLease,
  chargeOf,
  leaseReader,
  meterFor,
  workExceeded,
  logLater,
  RETURNED_PROMISE,
  type Executor,
} from "@narses/execution";
import type { Codec, Control } from "../base/port.ts";
import type { AdmissionControl } from "../intake/admission.ts";
import type { Access } from "../access/access.ts";
import { HAND_OVER_CALL } from "../epochs/hand-over-call.ts";
import { CallError } from "../base/call-error.ts";
import type { ClientConnections } from "../replies/client-connections.ts";
import { traceCalls, type TraceCallOptions } from "./trace-calls.ts";
import type { Attest } from "../replies/attest.ts";
import type { Events } from "../replies/events.ts";
import type { Followers } from "../replies/followers.ts";
import { EVENT_WAIT_MS_MAX, OUTCOME_SUBSCRIBERS_MAX } from "../limits.ts";
import type { ArchiveMark } from "../transfer/archive-mark.ts";
import type { ProvenReads } from "../reads/proven-read.ts";
import { noCaller } from "../reads/fast-read.ts";
import type { Reads } from "../reads/reads.ts";
import type { Snapshots } from "../reads/snapshots.ts";
import { serveCalls, type Method, type ServingOptions } from "./serve-calls.ts";
import type { Supervisor } from "../supervision/supervisor.ts";
import type { Halt } from "../base/halt.ts";

export interface ControlOptions extends TraceCallOptions, ServingOptions {
  readonly access: Access;
  readonly codec: Pick<Codec, "encodeToClient" | "encodeBlock">;
  readonly state: StateStore;
  readonly blocks: BlockStore;
  readonly executor: Executor;
  readonly admission: Pick<AdmissionControl, "isOpen">;
  readonly connections: ClientConnections;
  readonly view: () => number;
  readonly app: StateMachine;
  /** True if the cluster keeps an ordered index of the application's keys. */
  readonly ordered: boolean;
  readonly workMax?: number | undefined;
  /** Whether `app-query` and `snapshot` are answered: they show the state to every connection that may read. */
  readonly localQueries: boolean;
  /** Returns why this replica must not answer questions about its state, or undefined if it may. */
  readonly halted: () => Halt | undefined;
  /** Returns why the latest blocks may be wrong, although the replica still executes. */
  readonly doubt?: () => Halt | undefined;
  readonly supervisor?: Pick<Supervisor, "queries"> | undefined;
  /** Answers the call `abandon`. It is absent if nothing supervises the state machine. */
  readonly abandon?: Method | undefined;
  readonly handOver: Method;
  readonly fastRead: Reads["fastRead"];
  readonly provenReads: Pick<ProvenReads, "prove" | "proveRange">;
  readonly archiveMark: Pick<ArchiveMark, "report">;
  readonly events: Pick<Events, "read">;
  readonly followers: Pick<Followers, "answer">;
  readonly attest: Attest;
  readonly mark: Reads["mark"];
  /** The chain of epochs. It is absent if the cluster has a single epoch. */
  readonly epochs?: Pick<Epochs, "linksAfter" | "current"> | undefined;
  /** Whether this replica has executed the last slot of its epoch. */
  readonly hasEnded?: () => boolean;
  /** Whether this replica still needs those that leave, which would stop if it answered with the link. */
  readonly needsLeavers?: () => boolean;
  readonly snapshots: Snapshots;
  /** Additional methods, by name. They may read the state. */
  readonly calls?: Readonly<Record<string, (params: unknown) => unknown>> | undefined;
  /** Returns the answer to `status` as plain data. */
  readonly status: () => unknown;
  /** Returns the answer to `why` as plain data. */
  readonly why: () => unknown;
  /** Resolves when the state is as new as it was before a restart. */
  readonly recovered?: () => Promise<void>;
}

const none = z.strictObject({});
const sessionParams = z.strictObject({
  client: z.string().regex(/^[0-9a-f]{64}$/, "must be 64 lower-case hex digits"),
  session: z.number().refine(isSessionNumber, "must be a session number").optional(),
});
const blockParams = z.strictObject({ seq: z.int().min(0) });
const readParams = z.strictObject({ question: z.instanceof(Uint8Array), full: z.boolean() });
const proveParams = z.strictObject({ key: z.string().min(1).max(512) });
const bound = z.string().max(512).optional();
const rangeParams = z.strictObject({
  prefix: bound,
  from: bound,
  to: bound,
  limit: z.int().min(1).optional(),
  reverse: z.boolean().optional(),
});
const withoutUndefined = (range: z.infer<typeof rangeParams>): KeyRange =>
  Object.fromEntries(Object.entries(range).filter(([, value]) => value !== undefined));
const eventParams = z.strictObject({
  after: z.int().min(0).optional(),
  full: z.boolean(),
  waitMs: z.int().min(0).max(EVENT_WAIT_MS_MAX),
});
const followParams = z.strictObject({
  after: z.int().min(0),
  full: z.boolean(),
  waitMs: z.int().min(0).max(FOLLOW_WAIT_MS_MAX),
});
const epochParams = z.strictObject({ after: z.int().min(0) });
const queryParams = z.strictObject({ question: z.unknown() });

export function createControl(options: ControlOptions): Control {
  options.access.onRevoked((connection) => options.snapshots.release(connection));
  return serveCalls(methodsOf(options), options);
}

function methodsOf(options: ControlOptions): ReadonlyMap<string, Method> {
  const { access, admission, connections, blocks, codec, executor } = options;
  return new Map<string, Method>([
    [AUTHENTICATE_CALL, (params, connection) => access.authenticate(connection, params)],
    [
      "status",
      (params) => {
        none.parse(params ?? {});
        return options.status();
      },
    ],
    [
      "why",
      (params) => {
        none.parse(params ?? {});
        return options.why();
      },
    ],
    [
      "session",
      async (params, connection) => {
        const { client, session } = sessionParams.parse(params);
        if (!access.actsAs(connection, client as ClientId)) {
          throw new CallError("NOT_ALLOWED", "a connection may ask only about the sessions of its own key");
        }
        requireState(options);
        const evidence = access.hasProved(connection, client as ClientId) ? "proven" : "named";
        connections.attach(connection, client as ClientId, evidence);
        await options.recovered?.();
        const open = session === undefined ? undefined : admission.isOpen({ client: client as ClientId, session });
        return {
          seq: executor.head.header.seq,
          ...(open !== undefined && { open }),
          ...(options.epochs?.current.previous !== undefined && { epoch: options.epochs.current.cluster.epoch }),
        };
      },
    ],
    [
      OUTCOMES_CALL,
      (_, connection) => {
        if (connections.subscribe(connection)) return { view: options.view() };
        throw new CallError(
          "OVERLOADED",
          `${OUTCOME_SUBSCRIBERS_MAX} connections get the outcomes of this replica already`,
        );
      },
    ],
    [
      "head",
      (params) => {
        none.parse(params ?? {});
        const { header, hash } = executor.head;
        return { seq: header.seq, block: hash, stateRoot: header.stateRoot, timestampMs: header.timestampMs };
      },
    ],
    [
      "block",
      async (params) => {
        const { seq } = blockParams.parse(params);
        // After a restart the store is ahead of the state, and a block in between may remove this reader.
        const last = access.dependsOnState ? executor.head.header.seq : blocks.head;
        if (last === undefined || seq > last) {
          throw new CallError("NOT_FOUND", `block ${seq} is not there yet: the last one is ${String(last)}`);
        }
        const block = await blocks.get(seqNum(seq));
        if (block === undefined) throw notHere(seq, blocks);
        // Each replica computes block 0 itself and never fetches it. A replica that joined later with a program that
        // lacks the original rules has computed a different block 0.
        const parent = seq === 0 ? (await blocks.get(seqNum(1)))?.header.parent : undefined;
        if (parent !== undefined && parent !== blockHash(hasher, block.header)) {
          throw new CallError(
            "BLOCKS_MISSING",
            "this replica joined with a program that computes a different genesis block than the cluster began with. " +
              "Ask an older replica, or an archive",
          );
        }
        return codec.encodeBlock(block);
      },
    ],
    [
      "read",
      (params) => {
        const { question, full } = readParams.parse(params);
        return options.fastRead(question, full);
      },
    ],
    [ARCHIVED_CALL, (params) => options.archiveMark.report(params)],
    ["prove", (params) => options.provenReads.prove(proveParams.parse(params).key)],
    ["prove-range", (params) => options.provenReads.proveRange(withoutUndefined(rangeParams.parse(params)))],
    [
      "events",
      (params) => {
        const { after, ...question } = eventParams.parse(params);
        return unlessDiverged(options, () =>
          options.events.read({ ...question, ...(after !== undefined && { after }) }),
        );
      },
    ],
    ["epochs", (params) => linksAfter(options, epochParams.parse(params).after)],
    ["app-query", (params) => appQuery(options, queryParams.parse(params).question)],
    [
      "snapshot",
      (params, connection) => {
        if (options.localQueries) return options.snapshots.answer(params, connection);
        throw new CallError(
          "NOT_ALLOWED",
          `this replica does not serve snapshots ("localQueries" in replica.json); ` +
            "stop it and save the snapshot on its machine (--home)",
        );
      },
    ],
    ...(options.abandon === undefined ? [] : [[ABANDON_CALL, options.abandon] as const]),
    [FOLLOW_CALL, (params) => unlessDiverged(options, () => options.followers.answer(followParams.parse(params)))],
    [HAND_OVER_CALL, options.handOver],
    [MARK_CALL, () => options.mark()],
    [
      ATTEST_CALL,
      (params, connection) => {
        requireState(options);
        const refusalFor = (signer: ClientId | undefined): CallError | undefined =>
          access.resultsRefusal(connection, signer);
        return unlessDiverged(options, () => options.attest(params, refusalFor));
      },
    ],
    ...traceCalls(options),
    ...Object.entries(options.calls ?? {}).map(([name, method]): [string, Method] => [
      name,
      (params) => {
        requireState(options);
        return method(params);
      },
    ]),
  ]);
}

/**
 * An empty answer promises that this replica has not signed the end of that epoch. A quorum of empty answers therefore
 * proves that the epoch goes on. @throws CallError UNAVAILABLE while the replica cannot promise that and has no link.
 */
function linksAfter({ epochs, hasEnded, needsLeavers }: ControlOptions, after: number): readonly Uint8Array[] {
  if (needsLeavers?.() === true) {
    throw new CallError("UNAVAILABLE", "this replica is still fetching from the replicas that leave; ask again soon");
  }
  if (after === epochs?.current.cluster.epoch && hasEnded?.() === true) {
    throw new CallError("UNAVAILABLE", `epoch ${after} is ending, and its link is not signed yet; ask again soon`);
  }
  return pageOfLinks(epochs, after);
}

/** @throws CallError while the state is in doubt or being replaced. */
function requireState({ halted }: ControlOptions): void {
  const halt = halted();
  if (halt !== undefined) throw new CallError(halt.code, halt.reason);
}

/** @throws CallError DIVERGED while the latest blocks may be wrong. */
function requireNotDiverged({ halted, doubt }: ControlOptions): void {
  const halt = doubt?.() ?? halted();
  if (halt?.code === "DIVERGED") throw new CallError(halt.code, halt.reason);
}

/** Checks again after the answer, which may have waited for the very block that is wrong. */
async function unlessDiverged<T>(options: ControlOptions, answer: () => T | Promise<T>): Promise<T> {
  requireNotDiverged(options);
  const answered = await answer();
  requireNotDiverged(options);
  return answered;
}

/** Returns the error that explains why a block is missing, and which range of blocks is affected. */
export function notHere(seq: number, blocks: BlockStore): CallError {
  if (blocks.pruned !== undefined && seq <= blocks.pruned) {
    const why = `this replica has removed blocks 1 to ${blocks.pruned}, because of "keepBlocks" in its replica.json`;
    return new CallError("BLOCKS_MISSING", `block ${seq} was pruned: ${why}. Ask a replica that keeps all blocks`, {
      prunedSeq: blocks.pruned,
    });
  }
  const gap = blocks.gaps.find(({ first, last }) => first <= seq && seq <= last);
  if (gap === undefined) return new CallError("NOT_FOUND", `block ${seq} is not kept`);
  const why = `it skipped them in a state transfer or lost them, and is fetching them in the background, from ${gap.last} down`;
  return new CallError(
    "BLOCKS_MISSING",
    `this replica lacks blocks ${gap.first} to ${gap.last}: ${why}. Ask another replica, or try again later`,
  );
}

/** Answers a query with "local" consistency. It reads this replica's latest state, which no other replica confirms. */
function appQuery(options: ControlOptions, question: unknown): unknown {
  const run = (): unknown => runLocalQuery(options, question);
  // Unlike a fast read it runs at once, so that its time counts against the budget of the calls.
  return options.supervisor === undefined ? run() : options.supervisor.queries(run);
}

function runLocalQuery(options: ControlOptions, question: unknown): unknown {
  const { app, state, executor, localQueries, logger } = options;
  if (!localQueries)
    throw new CallError(
      "NOT_ALLOWED",
      `this replica answers no local queries ("localQueries" in replica.json); submit an ordered query`,
    );
  if (app.query === undefined) throw new CallError("METHOD_UNKNOWN", "this state machine answers no queries");
  requireState(options);
  requireNotDiverged(options);
  const { header } = executor.head;
  const meter = meterFor(options.workMax);
  const store = leaseReader(state, options.ordered, meter);
  const asked: QuestionContext = {
    store,
    caller: noCaller,
    charge: chargeOf(meter),
    time: header.timestampMs,
    seq: header.seq,
    version: appVersionIn(state),
  };
  let value: unknown;
  try {
    value = atOnce(app.query(question, asked), RETURNED_PROMISE) ?? null;
    meter?.spend(0); // The application may have caught the error at its limit.
  } catch (error) {
    if (meter?.isExceeded === true) {
      const refusal = workExceeded(meter);
      throw new CallError(refusal.code, refusal.message);
    }
    const { name, code, message } = error as { name?: unknown; code?: unknown; message?: unknown };
    if (name === "AppRejection" && typeof code === "string" && typeof message === "string")
      throw new CallError(code, message);
    logger.warn({ error: describeError(error) }, "the state machine threw an unexpected error from query");
    logLater(logger, {}, error);
    throw new CallError("INTERNAL", "the state machine failed; see the replica's log for the cause");
  } finally {
    endLease(store);
  }
  return { value, seq: header.seq, consistency: "local" };
}
