/** Finds the instances of a service, and selects among them. */
import type { Instance } from "../protocol/shapes.ts";
import {
  checkOf,
  instanceIds,
  nodes,
  services,
  type CheckRecord,
  type NodeRecord,
  type ServiceRecord,
} from "../state-machine/catalog-records.ts";
import { fold } from "../state-machine/names.ts";
import type { Pairs, Status } from "../state-machine/operations.ts";
import { indexOfTopic, TOPIC } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";

/** The most instances that a gateway keeps decoded for each datacenter. It forgets all of them when there are more. */
const CACHED_INSTANCES_MAX = 8_192;

export interface Instances {
  readonly index: number;
  readonly instances: readonly Instance[];
}

function readInstances({ store }: View, name: string): Instance[] {
  return Array.from(instanceIds(store, name), (id) => {
    const node = nodes.get(store, id.slice(0, id.indexOf("/"))) as NodeRecord;
    const service = services.get(store, id) as ServiceRecord;
    const checks = [...node.checks, ...service.checks].map(
      (check) => checkOf(store, node.spec.name, check) as CheckRecord,
    );
    return { node, service, checks };
  });
}

/** An entry is valid while the index of its service stays the same. */
export class InstanceCache {
  readonly #byTopic = new Map<string, Instances>();
  #size = 0;

  of(view: View, service: string): Instances {
    const topic = TOPIC.service(service);
    const index = indexOfTopic(view, topic);
    const cached = this.#byTopic.get(topic);
    if (cached?.index === index) return cached;
    const fresh = { index, instances: readInstances(view, service) };
    this.#size += fresh.instances.length - (cached?.instances.length ?? -1);
    if (this.#size > CACHED_INSTANCES_MAX) {
      this.#byTopic.clear();
      this.#size = fresh.instances.length + 1;
    }
    this.#byTopic.set(topic, fresh);
    return fresh;
  }
}

/** Returns the worst status among the checks that are not ignored. */
export function healthOf({ checks }: Instance, ignored: readonly string[] = []): Status {
  const has = (status: Status): boolean =>
    checks.some(({ spec }) => spec.status === status && !ignored.includes(spec.id));
  if (has("critical")) return "critical";
  return has("warning") ? "warning" : "passing";
}

export const hasTag = ({ service }: Instance, tag: string): boolean =>
  service.spec.tags.some((own) => fold(own) === fold(tag));

export const hasPairs = (held: Pairs, wanted: Pairs): boolean =>
  wanted.every(([key, value]) => held.some(([ownKey, ownValue]) => ownKey === key && ownValue === value));

/** Clients usually take the first instance, so a random order spreads their load. */
export function shuffled<T>(items: readonly T[]): T[] {
  const result = [...items];
  for (let last = result.length - 1; last > 0; last--) {
    const other = Math.floor(Math.random() * (last + 1));
    [result[last], result[other]] = [result[other] as T, result[last] as T];
  }
  return result;
}
