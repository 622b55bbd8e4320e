/** Finds the instances of a service, and selects among them. */
import type { Steps } from "@narses/coordination/gateway";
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
import { sizeOf, type View } from "../state-machine/work.ts";

/** The most memory for the decoded instances of each datacenter. A gateway forgets all of them when they take more. */
const CACHED_BYTES_MAX: number = 64 << 20;
/** A decoded record takes up to about this many bytes for each character of its JSON. */
const BYTES_PER_CHARACTER = 4;

/** The instances of a service at one index. Readers that come while it is incomplete go on with it together. */
interface Listing {
  readonly index: number;
  readonly instances: Instance[];
  lastId: string;
  isComplete: boolean;
  bytes: number;
}

/** Returns an instance, and the records that it does not share with the `previous` one on the same node. */
function readInstance({ store }: View, id: string, previous: Instance | undefined): [Instance, unknown] {
  const node = previous?.node ?? (nodes.get(store, nodeIdOf(id)) as NodeRecord);
  const read = (check: string): CheckRecord => checkOf(store, node.spec.name, check) as CheckRecord;
  const service = services.get(store, id) as ServiceRecord;
  const own = service.checks.map(read);
  const checks = [...(previous?.checks.slice(0, node.checks.length) ?? node.checks.map(read)), ...own];
  return [{ node, service, checks }, previous === undefined ? [node, service, checks] : [service, own]];
}

const nodeIdOf = (id: string): string => id.slice(0, id.indexOf("/"));

/** An entry is valid while the index of its service stays the same. */
export class InstanceCache {
  readonly #byTopic = new Map<string, Listing>();
  #bytes = 0;

  *of(view: View, service: string): Steps<readonly Instance[]> {
    const topic = TOPIC.service(service);
    const index = indexOfTopic(view, topic);
    let listing = this.#byTopic.get(topic);
    if (listing?.index !== index) {
      this.#bytes -= listing?.bytes ?? 0;
      listing = { index, instances: [], lastId: "", isComplete: false, bytes: 0 };
      this.#byTopic.set(topic, listing);
      this.#count(topic, listing, 512);
    }
    for (const id of listing.isComplete ? [] : instanceIds(view.store, service, listing.lastId)) {
      if (id <= listing.lastId) continue;
      const isSameNode = nodeIdOf(id) === nodeIdOf(listing.lastId);
      const [instance, fresh] = readInstance(view, id, isSameNode ? listing.instances.at(-1) : undefined);
      const bytes = BYTES_PER_CHARACTER * sizeOf(fresh);
      listing.instances.push(instance);
      listing.lastId = id;
      this.#count(topic, listing, bytes);
      yield bytes;
    }
    listing.isComplete = true;
    return listing.instances;
  }

  #count(topic: string, listing: Listing, bytes: number): void {
    if (this.#byTopic.get(topic) !== listing) return;
    listing.bytes += bytes;
    this.#bytes += bytes;
    if (this.#bytes <= CACHED_BYTES_MAX) return;
    this.#byTopic.clear();
    this.#bytes = 0;
  }
}

/** Returns the worst status among the checks that are not ignored. */
export function healthOf({ checks }: Instance, ignored: readonly string[] = []): Status {
  const has = (status: Status): boolean =>
    checks.some(({ spec }) => spec.status === status && !ignored.includes(spec.id));
  if (has("critical")) return "critical";
  return has("warning") ? "warning" : "passing";
}

/** Returns a test of whether the instance has a tag. */
export function tagsOf({ service }: Instance): (tag: string) => boolean {
  let own: Set<string> | undefined;
  return (tag) => {
    own ??= new Set(service.spec.tags.map(fold));
    return own.has(fold(tag));
  };
}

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
