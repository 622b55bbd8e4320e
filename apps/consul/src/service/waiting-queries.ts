/**
 * Holds blocking queries until their own result changes. Equal queries form a group, which is read once after each
 * block that touches its topic. A query wakes only if the answer differs from the one that it would have got at first.
 */
import { createHash } from "node:crypto";
import { NarsesError } from "narses";
import { KEYS, TREES } from "../state-machine/entries.ts";
import type { View } from "../state-machine/work.ts";

/** The groups are read for this long before other clients get a turn. */
const TURN_MS = 10;
/** The most queries that may wait for one datacenter. A further one gets status 429. */
const WAITING_QUERIES_MAX = 32_768;

export interface Result {
  readonly index: number;
  /** Undefined if the key does not exist. */
  readonly body: string | Uint8Array | undefined;
}

export interface Query {
  /** Queries with the same id must have the same results. */
  readonly id: string;
  readonly topic: string;
  /** Whether the query also depends on all topics that begin with its own. */
  readonly isPrefix?: boolean;
  read(view: View): Result;
}

export interface Wait {
  /** The query waits while the index of its result is at most this one. */
  readonly index: number;
  readonly timeoutMs: number;
  /** Whether it goes on waiting without a quorum. */
  readonly allowsStale: boolean;
  /** Calls the listener if the client goes away. */
  onClose(listener: () => void): void;
}

interface Waiter {
  readonly wait: Wait;
  readonly digest: string;
  /** Without a result, the wait has ended with no change. */
  settle(outcome: Result | Error | undefined): void;
}

/** Only the digest of a result is kept, so that the memory of a group is small. */
interface Summary {
  readonly index: number;
  readonly digest: string;
}

interface Group {
  readonly query: Query;
  readonly waiters: Set<Waiter>;
  last: Summary;
}

const summaryOf = ({ index, body }: Result): Summary => ({
  index,
  digest: body === undefined ? "" : createHash("sha256").update(body).digest("base64"),
});

export class WaitingQueries {
  readonly #read: (query: Query) => Result;
  readonly #groups = new Map<string, Group>();
  readonly #byTopic = new Map<string, Set<Group>>();
  /** How many groups wait for a prefix of each length. */
  readonly #prefixLengths = new Map<number, number>();
  readonly #outdated = new Set<Group>();
  #size = 0;
  #turn: NodeJS.Immediate | undefined;

  constructor(read: (query: Query) => Result) {
    this.#read = read;
  }

  /** The number of queries that wait. */
  get size(): number {
    return this.#size;
  }

  /** Resolves with the changed result, or with undefined when the time is over. */
  wait(query: Query, wait: Wait): Promise<Result | undefined> {
    const known = this.#groups.get(query.id);
    let last = known === undefined || this.#outdated.has(known) ? undefined : known.last;
    if (last === undefined || last.index > wait.index) {
      const result = this.#read(query);
      if (result.index > wait.index) return Promise.resolve(result);
      last = summaryOf(result);
    }
    if (this.#size >= WAITING_QUERIES_MAX)
      throw new NarsesError("OVERLOADED", `${WAITING_QUERIES_MAX} queries are waiting in the gateway; try again later`);
    const { digest } = last;
    const group = known ?? this.#open({ query, waiters: new Set(), last });
    return new Promise((resolve, reject) => {
      const settle: Waiter["settle"] = (outcome) => {
        if (!group.waiters.delete(waiter)) return;
        this.#size--;
        clearTimeout(timer);
        if (group.waiters.size === 0) this.#close(group);
        if (outcome instanceof Error) reject(outcome);
        else resolve(outcome);
      };
      const waiter: Waiter = { wait, digest, settle };
      const timer = setTimeout(() => settle(undefined), wait.timeoutMs);
      group.waiters.add(waiter);
      this.#size++;
      wait.onClose(() => settle(new NarsesError("CLOSED", "the client has closed its connection")));
    });
  }

  /** Call this once the state shows the changes of these topics. */
  notify(topics: Iterable<string>): void {
    if (this.#groups.size === 0) return;
    for (const topic of topics) {
      if (topic.startsWith(TREES)) this.#outdateTree(KEYS + topic.slice(TREES.length));
      for (const group of this.#byTopic.get(topic) ?? []) this.#outdate(group);
      for (const length of this.#prefixLengths.keys())
        for (const group of this.#byTopic.get(topic.slice(0, length)) ?? [])
          if (group.query.isPrefix) this.#outdate(group);
    }
  }

  notifyAll(): void {
    for (const group of this.#groups.values()) this.#outdate(group);
  }

  /** Ends the queries that `selects` chooses with an error. */
  fail(error: Error, selects: (wait: Wait) => boolean): void {
    for (const { waiters } of this.#groups.values())
      for (const waiter of waiters) if (selects(waiter.wait)) waiter.settle(error);
  }

  #open(group: Group): Group {
    const { id, topic, isPrefix } = group.query;
    this.#groups.set(id, group);
    this.#byTopic.set(topic, (this.#byTopic.get(topic) ?? new Set<Group>()).add(group));
    if (isPrefix) this.#countPrefix(topic, 1);
    return group;
  }

  #close(group: Group): void {
    const { id, topic, isPrefix } = group.query;
    this.#groups.delete(id);
    this.#outdated.delete(group);
    const siblings = this.#byTopic.get(topic);
    siblings?.delete(group);
    if (siblings?.size === 0) this.#byTopic.delete(topic);
    if (isPrefix) this.#countPrefix(topic, -1);
  }

  #countPrefix({ length }: string, change: number): void {
    const count = (this.#prefixLengths.get(length) ?? 0) + change;
    if (count === 0) this.#prefixLengths.delete(length);
    else this.#prefixLengths.set(length, count);
  }

  #outdateTree(tree: string): void {
    for (const group of this.#groups.values()) {
      const { topic, isPrefix } = group.query;
      if (topic.startsWith(tree) || (isPrefix && tree.startsWith(topic))) this.#outdate(group);
    }
  }

  #outdate(group: Group): void {
    this.#outdated.add(group);
    this.#turn ??= setImmediate(() => this.#takeTurn());
  }

  #takeTurn(): void {
    this.#turn = undefined;
    const endMs = performance.now() + TURN_MS;
    for (const group of this.#outdated) {
      if (performance.now() > endMs) return this.#outdate(group);
      try {
        this.#refresh(group);
      } catch (error) {
        // The mirror is installing a snapshot, after which all groups are read again.
        if (error instanceof NarsesError && error.code === "UNAVAILABLE") return;
        for (const waiter of group.waiters) waiter.settle(error as Error);
      }
    }
  }

  #refresh(group: Group): void {
    const { index, body } = this.#read(group.query);
    const result = { index, body: typeof body === "string" ? Buffer.from(body) : body };
    group.last = summaryOf(result);
    this.#outdated.delete(group);
    for (const { wait, digest, settle } of group.waiters)
      if (index > wait.index && digest !== group.last.digest) settle(result);
  }
}
