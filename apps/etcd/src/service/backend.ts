/** What all calls share: reading from the mirror, ordering operations, and the identity of this gateway. */
import { AnswerBuilder, Conditions, QuorumMonitor, repeatWhileBusy, type Steps } from "@narses/coordination/gateway";
import { toHex, type Logger, type Mirror, type NarsesError, type OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import type { Call, Unary } from "../protocol/service.ts";
import { metaOf, recordedRevision, type Meta } from "../state-machine/meta.ts";
import type { Operation, Outcome } from "../state-machine/operations.ts";
import { refusal } from "../state-machine/refusals.ts";
import { noLeader, noSpace, refusalIn, translate } from "./errors.ts";
import { HeldHistory, type State } from "./held-history.ts";
import { Tokens, type Seal } from "./tokens.ts";

/** A call that the cluster has not answered after this long fails with "request timed out". etcd waits as long. */
const REQUEST_TIMEOUT_MS = 7_000;
/** The longest that a call waits for a large deletion or a compaction. It then fails with "request timed out". */
export const JOB_TIMEOUT_MS = 600_000;
/** Clients only check that the term never falls, and no term of a single server would mean anything here. */
export const RAFT_TERM = 1;

export type EtcdMirror = Mirror<Operation, Outcome, unknown, Meta>;

/** Makes a positive 63-bit id from the beginning of a hash or key. */
const idOf = (hex: string): bigint => BigInt.asUintN(63, BigInt(`0x${hex.slice(0, 16)}`));

function servedMeta(store: OrderedReader): Meta {
  const meta = metaOf(store);
  if (meta.importing !== null) throw refusal("IMPORTING");
  return meta;
}

export type LongRead<T> = (store: OrderedReader, meta: Meta) => Steps<T>;

export class Backend {
  readonly mirror: EtcdMirror;
  readonly tokens: Tokens;
  readonly history: HeldHistory;
  readonly conditions: Conditions;
  readonly quorum: QuorumMonitor;
  readonly cluster: string;
  readonly memberId: bigint;
  readonly #clusterId: bigint;

  constructor(mirror: EtcdMirror, logger: Logger, seal?: Seal) {
    this.tokens = new Tokens(seal);
    this.mirror = mirror;
    this.history = new HeldHistory(mirror);
    this.conditions = new Conditions(mirror);
    this.quorum = new QuorumMonitor(mirror, logger);
    this.cluster = mirror.client.epochs.clusterId;
    this.#clusterId = idOf(this.cluster);
    this.memberId = idOf(toHex(mirror.client.publicKey));
  }

  header(revision?: number): pb.ResponseHeader {
    return { cluster_id: this.#clusterId, member_id: this.memberId, revision, raft_term: RAFT_TERM };
  }

  /** Wraps the handler of a call, so that its failures become etcd's errors. */
  unary<Q, R>(handle: (request: Q, call: Call) => R | Promise<R>): Unary<Q, R> {
    return async (request, call) => {
      if (call.requireLeader && !this.quorum.hasQuorum) throw noLeader();
      try {
        return await handle(request, call);
      } catch (error) {
        throw translate(error);
      }
    };
  }

  /** Reads the mirror's state as it is. */
  readLocal<T>(read: (store: OrderedReader, meta: Meta) => T): T {
    return this.mirror.read(({ store }) => read(store, servedMeta(store)));
  }

  /** Reads a state that includes every write that was answered before this call, by any gateway. */
  async read<T>(read: (store: OrderedReader, meta: Meta) => T): Promise<T> {
    await this.mirror.sync({ timeoutMs: REQUEST_TIMEOUT_MS });
    return this.readLocal(read);
  }

  /** Like `readLocal`, but other calls run in between. Without `answer`, the memory counts only during the read. */
  async readLocalInTurns<T>(
    { answer }: Pick<Call, "answer">,
    read: LongRead<T>,
    state: State = this.mirror,
  ): Promise<T> {
    const builder = answer ?? new AnswerBuilder();
    try {
      return await builder.read(state, (store) => read(store, servedMeta(store)));
    } finally {
      if (answer === undefined) builder.release();
    }
  }

  /** Like `readLocalInTurns`, on a state that has a pinned revision. It fails with COMPACTED if none is left. */
  readPinned<T>(call: Pick<Call, "answer">, revision: number, read: LongRead<T>): Promise<T> {
    if (revision < this.history.oldest) return Promise.reject(refusal("COMPACTED"));
    return this.readLocalInTurns(call, read, this.history.stateWith(revision));
  }

  /** Like `read`, but other calls run in between. */
  async readInTurns<T>(call: Call, read: LongRead<T>): Promise<T> {
    await this.mirror.sync({ timeoutMs: REQUEST_TIMEOUT_MS });
    return this.readLocalInTurns(call, read);
  }

  /** Orders an operation, and resolves once its whole effect is visible on the mirror. */
  async submit(operation: Operation, call?: Call): Promise<Outcome> {
    const wait = { timeoutMs: JOB_TIMEOUT_MS, ...(call && { signal: call.signal }) };
    const submitOnce = async (): Promise<Outcome> => {
      try {
        return (await this.mirror.submit(operation, { timeoutMs: REQUEST_TIMEOUT_MS })).result;
      } catch (error) {
        if (refusalIn(error)?.code !== "BUSY") throw error;
        // Versions 1 and 2 of the rules leave only a short gap between two deletions, which a pause would miss.
        const refusedAt = Number((error as NarsesError).data["seq"]);
        await this.conditions.until(({ seq }) => seq >= refusedAt, wait);
        if (!this.readLocal((_store, meta) => meta.isDeleting)) throw error;
        await this.conditions.until(({ store }) => !metaOf(store).isDeleting, wait);
        return submitOnce();
      }
    };
    const outcome = await repeatWhileBusy(submitOnce, wait);
    if (outcome.noSpace === true) throw noSpace();
    if (outcome.isPending === true)
      await this.conditions.until(({ store }) => recordedRevision(metaOf(store)) >= outcome.revision, wait);
    return outcome;
  }

  close(): void {
    this.quorum.close();
    this.conditions.close();
    this.history.close();
  }
}
