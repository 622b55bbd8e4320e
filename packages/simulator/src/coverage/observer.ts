/** Observes the inputs and effects of correct replicas and counts the protocol rules that they exercise. */
import type { Digest, Effect, Input, LogRecord, ReplicaId, SeqNum, ViewChangeCode } from "@narses/core";
import type { SimBlock } from "../engine/app.ts";
import { habitId } from "../clients/habits.ts";
import { idleOf, operationId, requestIds } from "../history/reference.ts";
import type { EpochBook } from "../epochs/book.ts";
import type { Oracle, Watched } from "../oracles/oracle.ts";
import { deathId, type RuleId, worldFaultsOf } from "./catalogue.ts";
import type { Coverage } from "./coverage.ts";
import { MOMENT_NAMES, type MomentName } from "../faults/moment-names.ts";

/** Maps the code of a `view-left` effect to the rule that caused it. */
const CAUSES: readonly (readonly [ViewChangeCode, RuleId])[] = [
  ["REQUEST_LATE", "view change: a request was left unexecuted"],
  ["ROTATION", "view change: the term of the primary ended"],
  ["PRIMARY_FLOODING", "view change: the primary flooded empty batches"],
  ["PRIMARY_UNREACHABLE", "view change: the connection to the primary was lost"],
  ["PEERS_COMPLAINED", "view change: W others complained"],
  ["PEERS_CANNOT_VOTE", "view change: for the sake of another replica"],
  ["PEERS_AHEAD", "view change: joined W others"],
  ["NEW_VIEW_LATE", "view change: the new view did not come in time"],
  ["PRIMARY_EQUIVOCATED", "view change: the primary signed two proposals for one slot"],
  ["BATCH_INVALID", "view change: the primary proposed an invalid batch"],
  ["NEW_VIEW_INVALID", "view change: the new-view was invalid"],
];

interface Memory {
  view: number;
  low: number;
  /** The view in which this replica last prepared each slot. */
  readonly prepared: Map<SeqNum, number>;
  /** The number of times that the replica has started. */
  incarnation: number;
  /** The votes above the low watermark, each with the value of `incarnation` when it was last cast. */
  readonly votesCast: Map<string, { readonly seq: SeqNum; readonly incarnation: number }>;
  /** The digests of the compact proposals that the replica received, by slot. */
  readonly announced: Map<SeqNum, Digest>;
  /** The peer whose request for bundles is the current input, if any. */
  asking: ReplicaId | undefined;
  /** The moment at which the replica is scheduled to crash. It is cleared when that moment has passed. */
  plannedCrash: MomentName | undefined;
}

export function coverageObserver(coverage: Coverage, book: EpochBook): Oracle {
  const memories = new Map<string, Memory>();
  const named = (name: string): Memory => {
    let memory = memories.get(name);
    if (memory === undefined) {
      memory = {
        view: 0,
        low: 0,
        prepared: new Map(),
        incarnation: 0,
        votesCast: new Map(),
        announced: new Map(),
        asking: undefined,
        plannedCrash: undefined,
      };
      memories.set(name, memory);
    }
    return memory;
  };
  const of = (replica: Watched): Memory => named(replica.name);
  /** The highest slot that any replica has executed. */
  let executed = 0;
  /** The digest of the bundle in which each request took effect, by operation id. */
  const takers = new Map<string, Digest>();
  const contradicts = ({ batch, results }: SimBlock): boolean =>
    (batch?.bundles ?? [])
      .map((bundle, i) => {
        const idle = idleOf(results[i] ?? "");
        return requestIds(bundle)
          .map((rid) => {
            const id = operationId(bundle, rid);
            if (!idle.has(rid)) takers.set(id, bundle.digest);
            return idle.has(rid) && takers.get(id) !== undefined && takers.get(id) !== bundle.digest;
          })
          .includes(true);
      })
      .includes(true);
  const mark = (id: RuleId): void => coverage.sometimes(id);
  return {
    name: "coverage",
    onNote: (line, who) => {
      if (who !== undefined) onCrashOrStart(coverage, named(who), line);
      for (const fault of worldFaultsOf(line)) coverage.sometimes(fault);
    },
    onInput: (replica, input) => onInput(mark, of(replica), input, book),
    onEffect: (replica, effect) => onEffect(mark, of(replica), replica, effect),
    onSigned: (_replica, { body }) => {
      if (body.type === "votes" && body.votes.length > 1) mark("normal: several votes in one frame");
    },
    onExecuted: (_replica, block) => {
      if (block.header.seq <= executed) return;
      executed = block.header.seq;
      if (contradicts(block)) coverage.sometimes(habitId("two-bundles"));
      if (block.results.some((line) => line.includes("duplicate")))
        mark("normal: a request ordered twice takes effect once");
    },
    onStart: (replica, disk) => {
      const memory = of(replica);
      const { base, firstView } = book.of(disk.epoch ?? 0) ?? book.current;
      memory.incarnation++;
      memory.view = Math.max(memory.view, firstView);
      memory.low = Math.max(memory.low, base);
      if (disk.snapshot.seq > 0) mark("restart: from a checkpoint");
      else if (disk.records.length === 0) mark("restart: with nothing on disk");
      const views = disk.records
        .filter((record) => record.type === "view-left" || record.type === "new-view")
        .sort((a, b) => b.view - a.view || Number(b.type === "new-view") - Number(a.type === "new-view"));
      if (views[0]?.type === "view-left") mark("restart: in a view change");
      if (
        views[0]?.type === "new-view" &&
        !views.some(
          (record) => record.type === "new-view" && record.signed !== undefined && record.view === views[0]?.view,
        )
      ) {
        mark("restart: with a new-view that was not signed yet");
      }
      const decided = new Set(
        disk.records.flatMap((record) => (record.type === "committed" ? [record.certificate.seq] : [])),
      );
      const undecided = disk.records.some(
        (record) => record.type === "prepared" && !decided.has(record.certificate.prePrepare.body.seq),
      );
      if (undecided) mark("restart: with a prepared slot that is not decided");
    },
  };
}

/** Counts a crash that was planned for a certain moment, if it happens during that moment. */
function onCrashOrStart(coverage: Coverage, memory: Memory, line: string): void {
  const planned = MOMENT_NAMES.find((moment) => line === `# will die ${moment}`);
  if (planned !== undefined) memory.plannedCrash = planned;
  else if (/^# (?:crashes|dies within a turn) /.test(line)) {
    if (memory.plannedCrash !== undefined) coverage.sometimes(deathId(memory.plannedCrash));
    memory.plannedCrash = undefined;
  } else if (/^# up: /.test(line)) memory.plannedCrash = undefined;
}

function onInput(mark: (id: RuleId) => void, memory: Memory, input: Input, book: EpochBook): void {
  if (input.type === "transferred") {
    mark("state transfer: the state is taken over");
    if (memory.plannedCrash === "in a state transfer") memory.plannedCrash = undefined;
  }
  // The checkpoint is durable, so a later crash no longer counts as "at a checkpoint".
  if (input.type === "checkpointed" && memory.plannedCrash === "at a checkpoint") memory.plannedCrash = undefined;
  memory.asking = input.type === "message" && input.message.type === "fetch-bundles" ? input.from : undefined;
  if (input.type === "message" && input.message.type === "compact-pre-prepare")
    memory.announced.set(input.message.signed.body.seq, input.message.signed.body.digest);
  if (input.type !== "message" || input.message.type !== "pre-prepare") return;
  const { seq, view } = input.message.signed.body;
  const { logWindow } = book.ofView(view).parameters;
  if (view === memory.view && seq > memory.low + logWindow && seq <= memory.low + 2 * logWindow)
    mark("normal: a proposal above the high watermark waits for it");
}

function onEffect(mark: (id: RuleId) => void, memory: Memory, replica: Watched, effect: Effect): void {
  switch (effect.type) {
    case "pre-prepare":
      if ((effect.batch?.bundles.length ?? 0) > 1) mark("normal: several bundles in one batch");
      return;
    case "vote": {
      const { phase, view, seq } = effect.vote;
      const voteKey = `${phase} ${view} ${seq}`;
      if ((memory.votesCast.get(voteKey)?.incarnation ?? memory.incarnation) < memory.incarnation)
        mark("restart: votes are repeated");
      memory.votesCast.set(voteKey, { seq, incarnation: memory.incarnation });
      return;
    }
    case "persist":
      return onPersist(mark, memory, effect.record);
    case "execute":
      if (effect.batch === undefined) mark("execution: a null batch");
      if (effect.batch !== undefined && memory.announced.get(effect.seq) === effect.batch.digest)
        mark("large bundles: a compact proposal is executed");
      if (!memory.prepared.has(effect.seq)) mark("normal: decided here although not prepared here");
      if (effect.certificate.view < memory.view) mark("normal: decided by a certificate of an earlier view");
      return;
    case "truncate":
      memory.low = effect.seq;
      for (const slots of [memory.prepared, memory.announced])
        for (const seq of slots.keys()) if (seq <= effect.seq) slots.delete(seq);
      for (const [key, { seq }] of memory.votesCast) if (seq <= effect.seq) memory.votesCast.delete(key);
      return mark("checkpoint: the log is truncated");
    case "view-left":
      memory.view = effect.view;
      for (const [code, id] of CAUSES) if (effect.code === code) mark(id);
      return;
    case "view-entered":
      memory.view = effect.view;
      if (memory.plannedCrash === "in a view change") memory.plannedCrash = undefined;
      return;
    case "view-change":
      if (effect.prepared.length > 0) mark("view change: a prepared certificate is reported");
      return;
    case "new-view":
      return onNewView(mark, effect);
    case "transfer":
      return mark("state transfer: begins");
    case "memory":
      if (effect.state === "lost") mark("memory: an empty disk is known to have lost votes");
      if (effect.state === "sound") mark("memory: one that forgot votes again");
      return;
    case "send-decisions":
      return mark("retransmission: decisions out of the block store");
    case "send":
      return onSend(mark, memory, replica, effect);
    default:
  }
}

function onPersist(mark: (id: RuleId) => void, memory: Memory, record: LogRecord): void {
  if (record.type !== "prepared") return;
  const { seq, view } = record.certificate.prePrepare.body;
  if ((memory.prepared.get(seq) ?? view) < view) mark("new view: a slot is prepared again");
  memory.prepared.set(seq, view);
}

function onNewView(mark: (id: RuleId) => void, effect: Extract<Effect, { type: "new-view" }>): void {
  if (effect.proposals.length === 0) return mark("new view: settles nothing");
  const preparedIn = new Map<string, number>();
  for (const { prePrepare } of effect.certificates ?? effect.viewChanges.flatMap(({ body }) => body.prepared)) {
    const key = `${prePrepare.body.seq} ${prePrepare.body.digest}`;
    preparedIn.set(key, Math.max(preparedIn.get(key) ?? 0, prePrepare.body.view));
  }
  for (const { seq, digest } of effect.proposals) {
    const from = preparedIn.get(`${seq} ${digest}`);
    if (from === undefined) mark("new view: fills a gap with the null batch");
    else mark("new view: carries a prepared batch over");
    if (from !== undefined && from < effect.view - 1)
      mark("new view: carries a batch over that an earlier view than the last prepared");
  }
}

function onSend(
  mark: (id: RuleId) => void,
  memory: Memory,
  replica: Watched,
  { to, message }: Extract<Effect, { type: "send" }>,
): void {
  switch (message.type) {
    case "view-change":
      if (message.signed.body.sender !== replica.id) mark("retransmission: a relayed view-change");
      return;
    case "new-view":
      return mark("retransmission: a new-view");
    case "pre-prepare":
      return mark("retransmission: a proposal");
    case "votes":
      return mark("retransmission: votes");
    case "decision":
      return mark("retransmission: a decision");
    case "stable":
      return mark("checkpoint: a proof is handed to one who lacks it");
    case "forward":
      return mark(
        to === memory.asking
          ? "large bundles: one is fetched by its digest"
          : "normal: a backup relays a bundle to the primary",
      );
    case "fetch-batch":
      return mark("new view: a payload is fetched by its digest");
    default:
  }
}
