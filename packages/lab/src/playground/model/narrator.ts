/** Puts the steps of a run into sentences. They come from what the engines did, so they hold in any run. */
import { CLIENT } from "@narses/scenarios";
import type { Cluster } from "./cluster.ts";
import { groupBy } from "./findings.ts";
import type { LogEntry, Message, Replica, Scene } from "./frame.ts";

const LIST = new Intl.ListFormat("en-GB");

const VERBS: Partial<Record<LogEntry["state"], string>> = {
  prepared: "prepares",
  stored: "stores",
  executed: "executes",
};

const entryText = ({ value, slot, tag }: LogEntry): string =>
  value === "nothing" && tag !== undefined ? tag : `${value} in slot ${slot}`;

const isSame = (a: LogEntry, b: LogEntry): boolean =>
  a.slot === b.slot && a.value === b.value && a.tag === b.tag && a.state === b.state;

export class Narrator {
  private readonly words: Cluster["words"];
  private readonly sites: readonly string[];

  /** A story can name its replicas after `sites`. */
  constructor(words: Cluster["words"], sites: readonly string[] = []) {
    this.words = words;
    this.sites = sites;
  }

  name(id: number): string {
    return id === CLIENT ? "the client" : (this.sites[id] ?? `r${id}`);
  }

  names(ids: readonly number[]): string {
    return LIST.format([...new Set(ids)].sort((a, b) => a - b).map((id) => this.name(id)));
  }

  /** Describes the fate of the copies of one message. */
  landing({ label, from }: Message, copies: readonly Message[]): string {
    const clauses = groupBy(copies, ({ fate }) => fate).map((same) => {
      const verb = same[0].fate === "lost" ? "is lost on its way to" : "reaches";
      return `${verb} ${this.names(same.map(({ to }) => to))}`;
    });
    return `“${label}” from ${this.name(from)} ${clauses.join(", but ")}.`;
  }

  /** Describes what changed. Replicas that did the same share a sentence. */
  outcome(before: Scene, after: Scene): string {
    const known = new Set([...before.inFlight, ...before.bystanders].map(({ id }) => id));
    const fresh = after.inFlight.filter(({ id }) => !known.has(id));
    const deeds = [CLIENT, ...after.replicas.keys()].flatMap((id) => {
      const outgoing = fresh.filter(({ from }) => from === id);
      const relayed = outgoing.flatMap(({ kind, signer }) =>
        signer === undefined ? [] : `${this.name(signer)}'s ${kind}`,
      );
      const sent = outgoing
        .filter(({ signer }) => signer === undefined)
        .map(({ kind, value }) => (value ? `${kind} ${value}` : kind));
      const clauses = this.changes(before.replicas[id], after.replicas[id]);
      if (sent.length > 0) clauses.push(`sends ${LIST.format(new Set(sent))}`);
      if (relayed.length > 0) clauses.push(`passes on ${LIST.format(new Set(relayed))}`);
      if (clauses.length === 0) clauses.push(...newWaits(before.replicas[id], after.replicas[id]));
      return clauses.length === 0 ? [] : [{ id, text: LIST.format(clauses) }];
    });
    const sentences = groupBy(deeds, ({ text }) => text).map((same) => {
      const [{ id, text }] = same;
      if (same.length > 1) return `Each of ${this.names(same.map((deed) => deed.id))} ${text}.`;
      return `${id === CLIENT ? "The client" : this.name(id)} ${text}.`;
    });
    return sentences.join(" ");
  }

  private changes(before: Replica | undefined, after: Replica | undefined): string[] {
    if (before?.view === undefined || after?.view === undefined) return [];
    const clauses: string[] = [];
    if (after.view !== before.view && after.causeOfView !== undefined) clauses.push(after.causeOfView);
    if (after.view !== before.view) clauses.push(`moves to ${this.words.view} ${after.view}`);
    if (after.leads && !before.leads) clauses.push(`becomes the ${this.words.leader}`);
    const cut = before.log.filter(({ tag }) => tag !== undefined && !after.log.some((entry) => entry.tag === tag));
    if (cut.length > 0) clauses.push(`discards ${LIST.format(cut.map(entryText))}`);
    const changed = after.log.filter((entry) => !before.log.some((old) => isSame(old, entry)));
    for (const same of groupBy(changed, ({ state }) => state)) {
      // A change of view uncovers what was prepared earlier, which is no news.
      if (same[0].state === "prepared" && after.view !== before.view) continue;
      const verb = VERBS[same[0].state];
      if (verb !== undefined) clauses.push(`${verb} ${LIST.format(same.map(entryText))}`);
    }
    return clauses;
  }
}

function newWaits(before: Replica | undefined, after: Replica | undefined): readonly string[] {
  // A liar's engine also waits for votes on proposals that it never sent, which would only confuse the reader.
  if (after?.lies === true) return [];
  const old = new Set(before?.waits.map(({ text }) => text));
  return after?.waits.map(({ text }) => text).filter((text) => !old.has(text)) ?? [];
}
