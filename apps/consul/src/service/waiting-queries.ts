/**
 * Holds blocking queries until their own result changes. Equal queries form a group, which is read once after each
 * block that touches its topic. A query wakes only if the answer differs from the one that it would have got at first.
 */
import { createHash } from "node:crypto";
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import { NarsesError } from "narses";
import { KEYS, TREES } from "../state-machine/entries.ts";
import { SERVICE_TOPICS, TOPIC } from "../state-machine/topics.ts";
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
  read(view: View): Steps<Result>;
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
  /** Undefined if the result may have changed since it was read. */
  last: Summary | undefined;
  /** A read is under way, and whether the topic has changed since it began. */
  reading: { isOutdated: boolean } | undefined;
}

type Summarized = Result & Summary;
type Read = <T>(read: (view: View) => Steps<T>, answer: AnswerBuilder) => T | Promise<T>;

function* summarize(query: Query, view: View): Steps<Summarized> {
  const { index, body: given } = yield* query.read(view);
  if (given === undefined) return { index, body: undefined, digest: "" };
  // All woken queries share these bytes.
  const body = typeof given === "string" ? Buffer.from(given) : given;
  const hash = createHash("sha256");
  for (let at = 0; at < body.length; at += 2 ** 20) {
    hash.update(body.subarray(at, at + 2 ** 20));
    yield 0;
  }
  return { index, body, digest: hash.digest("base64") };
}

export class WaitingQueries {
  readonly #read: Read;
  readonly #groups = new Map<string, Group>();
  readonly #byTopic = new Map<string, Set<Group>>();
  /** How many groups wait for a prefix of each length. */
  readonly #prefixLengths = new Map<number, number>();
  readonly #outdated = new Set<Group>();
  #size = 0;
  #changes = 0;
  #turn: NodeJS.Immediate | undefined;

  constructor(read: Read) {
    this.#read = read;
  }

  /** The number of queries that wait. */
  get size(): number {
    return this.#size;
  }

  /** Resolves with the changed result, or with undefined when the time is over. */
  async wait(query: Query, wait: Wait): Promise<Result | undefined> {
    let last = this.#groups.get(query.id)?.last;
    const changesBefore = this.#changes;
    if (last === undefined || last.index > wait.index) {
      const answer = new AnswerBuilder();
      wait.onClose(() => answer.release());
      const reading = this.#read((view) => summarize(query, view), answer);
      const result = reading instanceof Promise ? await reading : reading;
      if (result.index > wait.index) return result;
      answer.release();
      last = { index: result.index, digest: result.digest };
    }
    if (this.#size >= WAITING_QUERIES_MAX)
      throw new NarsesError("OVERLOADED", `${WAITING_QUERIES_MAX} queries are waiting in the gateway; try again later`);
    const { digest } = last;
    const group = this.#groups.get(query.id) ?? this.#open({ query, waiters: new Set(), last, reading: undefined });
    // A long read has not seen the blocks since its first turn.
    if (this.#changes !== changesBefore) this.#outdate(group);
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
    for (const topic of topics) {
      this.#changes++;
      if (this.#groups.size === 0) return;
      if (topic === TOPIC.everyService) this.#outdateTree(SERVICE_TOPICS);
      if (topic.startsWith(TREES)) this.#outdateTree(KEYS + topic.slice(TREES.length));
      for (const group of this.#byTopic.get(topic) ?? []) this.#outdate(group);
      for (const length of this.#prefixLengths.keys())
        for (const group of this.#byTopic.get(topic.slice(0, length)) ?? [])
          if (group.query.isPrefix) this.#outdate(group);
    }
  }

  notifyAll(): void {
    this.#changes++;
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
    group.last = undefined;
    if (group.reading === undefined) this.#outdated.add(group);
    else group.reading.isOutdated = true;
    this.#turn ??= setImmediate(() => this.#takeTurn());
  }

  #takeTurn(): void {
    this.#turn = undefined;
    const endMs = performance.now() + TURN_MS;
    for (const group of this.#outdated) {
      if (performance.now() > endMs) return this.#outdate(group);
      this.#outdated.delete(group);
      void this.#refresh(group);
    }
  }

  async #refresh(group: Group): Promise<void> {
    const answer = new AnswerBuilder();
    const reading = { isOutdated: false };
    group.reading = reading;
    let users = 1;
    const leave = (): void => {
      if (--users === 0) answer.release();
    };
    try {
      const result = await this.#read((view) => summarize(group.query, view), answer);
      group.last = { index: result.index, digest: result.digest };
      for (const { wait, digest, settle } of group.waiters) {
        if (result.index <= wait.index || digest === result.digest) continue;
        users++;
        wait.onClose(leave);
        settle(result);
      }
    } catch (error) {
      // The mirror is installing a snapshot, after which all groups are read again.
      const isPassing = error instanceof NarsesError && error.code === "UNAVAILABLE";
      if (!isPassing) for (const waiter of group.waiters) waiter.settle(error as Error);
    }
    leave();
    group.reading = undefined;
    if (reading.isOutdated && group.waiters.size > 0) this.#outdate(group);
  }
}
