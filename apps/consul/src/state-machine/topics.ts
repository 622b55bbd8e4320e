/**
 * A topic is something that a query can wait for, such as one service. Each has the index of its last change.
 *
 * The topic of something deleted is retired: it is kept until enough others have followed it. A topic that is not
 * stored has the floor as its index. Invariant: the floor is at least the index of every forgotten topic, so forgetting
 * a topic does not lower its index.
 */
import { partOf } from "./names.ts";
import type { View, Work } from "./work.ts";

/** The most deletions whose indexes are remembered one by one. All replicas must use the same value. */
const RETIRED_TOPICS_MAX = 4_096;

export const TOPIC_INDEXES = "index/";
export const SERVICE_TOPICS = "service/";

export const TOPIC = {
  nodes: "nodes",
  services: "services",
  /** A change of this topic counts as a change of each service. */
  everyService: "every-service",
  checks: "checks",
  sessions: "sessions",
  queries: "queries",
  node: (name: string): string => `node/${partOf(name)}`,
  service: (name: string): string => SERVICE_TOPICS + partOf(name),
} as const;

export function indexOfTopic({ store, meta }: View, topic: string): number {
  const stored = (name: string): number | undefined => store.get(TOPIC_INDEXES + name) as number | undefined;
  const own = stored(topic) ?? meta.floor;
  return topic.startsWith(SERVICE_TOPICS) ? Math.max(own, stored(TOPIC.everyService) ?? 0) : own;
}

/** Makes the operation count as a change, and tells the gateways to look at a topic. */
export function announce(work: Work, topic: string): void {
  work.meta.index = work.index;
  work.topics.push(topic);
}

/** Gives each topic the index of this operation. */
export function touch(work: Work, ...topics: readonly string[]): void {
  for (const topic of topics) {
    announce(work, topic);
    work.store.put(TOPIC_INDEXES + topic, work.index);
  }
}

/** Stores the last index of a topic whose subject is gone, and forgets the oldest such topic. */
export function retire({ store, meta }: Work, topic: string, index: number): void {
  const slot = `retired/${meta.retired++ % RETIRED_TOPICS_MAX}`;
  const [oldTopic, oldIndex = 0] = (store.get(slot) ?? []) as [string?, number?];
  if (oldTopic !== undefined && store.get(TOPIC_INDEXES + oldTopic) === oldIndex) {
    store.delete(TOPIC_INDEXES + oldTopic);
    meta.floor = Math.max(meta.floor, oldIndex);
  }
  store.put(slot, [topic, index]);
  store.put(TOPIC_INDEXES + topic, index);
}
