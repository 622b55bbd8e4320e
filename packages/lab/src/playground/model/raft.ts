/** Presents a stage of Raft to the playground, and defines how its leader lies. */
import type { Append, EngineStatus, Entry, RaftMessage } from "@narses/core";
import {
  type Flight,
  formatEntry,
  formatRaftMessage,
  nameOf,
  type RaftStage,
  type RaftTraffic,
  rivalBatch,
} from "@narses/scenarios";
import { type Cluster, describeTimer, Faults, requestContent } from "./cluster.ts";
import type { Content, LogEntry, Wait } from "./frame.ts";

const PURPOSES: Readonly<Record<string, string>> = {
  APPEND: "The leader sends entries. A follower stores them without asking what the others got.",
  HEARTBEAT: "The leader shows that it is alive, and reports which slots are decided. A follower takes its word.",
  APPENDED: "A follower confirms what it has stored. The leader counts these answers until it has a majority.",
  MISMATCH: "A follower refuses an append that does not fit its log or its term.",
  "PRE-VOTE": "A replica has not heard from a leader for a while, and asks whether it could win an election.",
  "VOTE-REQUEST": "A candidate asks for votes in a new term.",
  "VOTE-REPLY": "A replica supports a candidate only if the candidate's log does not end earlier than its own.",
  FORWARD: "A follower passes a client's request on to the leader.",
};

const valueOf = ({ batch }: Entry): string => batch?.bundles.map(({ digest }) => nameOf(digest)).join("+") || "nothing";

function appendDetails(append: Append): Partial<Content> {
  const text = formatRaftMessage(append);
  const last = append.entries.at(-1);
  if (last === undefined) return { kind: "HEARTBEAT", label: `${text}, decided up to slot ${append.commit}` };
  const proposals = append.entries.map((entry) => ({ view: entry.term, slot: entry.seq, value: valueOf(entry) }));
  const value = valueOf(last);
  return {
    phase: "propose",
    // A follower can accept the same append that it refused before.
    shown: "every time",
    slot: last.seq,
    proposals,
    ...(value !== "nothing" && { value, label: `${text} with ${value}` }),
  };
}

function detailsOf(message: RaftMessage): Partial<Content> {
  switch (message.type) {
    case "append":
      return appendDetails(message);
    case "appended":
      return { phase: "commit", slot: message.match, label: `${formatRaftMessage(message)} in term ${message.term}` };
    case "vote-request":
      return { phase: "view-change", ...(message.kind === "ask" && { kind: "PRE-VOTE", shown: "outside tours" }) };
    case "vote-reply": {
      const question = message.to.kind === "ask" ? "pre-vote" : "vote";
      return {
        phase: "view-change",
        label: `${formatRaftMessage(message)} (${question} for term ${message.to.term})`,
        ...(question === "pre-vote" && { shown: "outside tours" }),
      };
    }
    case "forward":
      return { label: `forward ${nameOf(message.bundle.digest)}` };
    default:
      return {};
  }
}

function read({ message }: Flight<RaftTraffic>): Content {
  if (message.type === "request") return requestContent(nameOf(message.bundle.digest));
  const details = detailsOf(message);
  const kind = details.kind ?? message.type.toUpperCase();
  const purpose = PURPOSES[kind] ?? "This message helps a replica to catch up.";
  return { kind, purpose, label: formatRaftMessage(message), phase: "other", ...details };
}

/** Swaps the requests in a leader's entries. A follower sends no entries, so it lies only once it leads. */
function twist(message: RaftMessage): RaftMessage {
  if (message.type !== "append") return message;
  const entries = message.entries.map((entry) => ({ ...entry, batch: entry.batch && rivalBatch(entry.batch) }));
  return { ...message, entries };
}

function waits({ active, slots = [] }: EngineStatus): readonly Wait[] {
  if (!active) return [{ text: "waits for a leader" }];
  // The last slot is enough, because its decision includes all slots before it.
  return slots
    .slice(-1)
    .map(({ phase, seq, have, needed }) =>
      phase === "append"
        ? { text: `has ${have.length} of ${needed} copies of slot ${seq}`, have, needed }
        : { text: `waits for the leader's decision on slot ${seq}` },
    );
}

export function raftCluster(stage: RaftStage): Cluster<RaftTraffic> {
  const faults = new Faults(stage.sizes.n);
  const log = (id: number): readonly LogEntry[] =>
    stage.log(id).map((entry) => ({
      slot: entry.seq,
      value: valueOf(entry),
      tag: formatEntry(entry),
      state: entry.seq <= stage.decided(id) ? "executed" : "stored",
    }));
  return {
    protocol: "Raft",
    words: { view: "term", leader: "leader" },
    stage,
    faults,
    applyFaults() {
      stage.arrives = (flight) => faults.connects(flight);
      stage.intercept = (flight) => (faults.deceives(flight) ? twist(flight.message) : flight.message);
    },
    submit(request, ids) {
      for (const id of ids) stage.submit(id, { request });
    },
    read,
    viewOf: (id) => stage.term(id),
    log,
    waits,
    timerOf: (_, status) => describeTimer(status),
    // Raft has no certificates. A value is backed by those who store it, and by the liars, who claim to.
    quorum: (id, slot) =>
      faults.ids.filter((other) => faults.liars.has(other) || log(other)[slot - 1]?.value === log(id)[slot - 1]?.value),
  };
}
