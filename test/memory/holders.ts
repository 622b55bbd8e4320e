/** Fills each cache and queue with the entries that cost it most, in the form in which they really arrive. */
import { Writable } from "node:stream";
import { piece, replicaId, requestId, seqNum, toHex, type Block, type Digest, type Answers } from "@narses/core";
import { merkleTree } from "@narses/crypto";
import { encodePayload, encodeResult } from "@narses/wire";
import { InstanceCache } from "../../apps/consul/src/service/instances.ts";
import { newBench, nodeNamed, serviceNamed } from "../../apps/consul/test/state-machine/bench.ts";
import { splitObjects } from "../../apps/etcd/src/protocol/json-codec.ts";
import { FrameSplitter } from "../../apps/zookeeper/src/protocol/frames.ts";
import { eventFrame } from "../../apps/zookeeper/src/protocol/responses.ts";
import { Outbox } from "../../apps/zookeeper/src/service/outbox.ts";
import { bytesOfWatch, WATCH, Watches } from "../../apps/zookeeper/src/service/watches.ts";
import { HEARD_OUTCOMES_MAX, HeardOutcomes } from "../../packages/client/src/submit/heard-outcomes.ts";
import { SharedValues } from "../../packages/execution/src/state/shared-values.ts";
import { EventHub, GATEWAY_RECENT_EVENTS_LENGTH_MAX } from "../../packages/gateway/src/http/event-hub.ts";
import { Deliveries } from "../../packages/mirror/src/follow/deliveries.ts";
import { bytesOfEntry, HeldStates } from "../../packages/mirror/src/follow/held-states.ts";
import { bytesOfBlock, lazyBlock } from "../../packages/mirror/src/follow/lazy-block.ts";
import { WriteQueue } from "../../packages/network/src/framing/write-queue.ts";
import { PendingBundles } from "../../packages/runtime/src/intake/pending.ts";
import { Queue } from "../../packages/runtime/src/intake/source.ts";
import { EVENTS_REMEMBERED_BYTES_MAX, RECENT_RESULTS_BYTES_MAX } from "../../packages/runtime/src/limits.ts";
import { createEvents } from "../../packages/runtime/src/replies/events.ts";
import { RecentResults } from "../../packages/runtime/src/replies/recent-results.ts";
import { Places } from "../../packages/storage/src/page-log/places.ts";
import { childName } from "../../packages/storage/src/split/names.ts";
import { SubpageCache } from "../../packages/storage/src/split/subpage-cache.ts";
import { codec, EPOCH, fakeKey } from "../../packages/wire/test/support/cluster.ts";
import { answersWith, block, bundle, header, reply } from "../../packages/wire/test/support/samples.ts";
import { HeldPages } from "../../packages/storage/src/page-log/held-pages.ts";

/** A full holder, and the bytes that it counts. If it bounds the number of its entries, each has a fixed allowance. */
type Filled = readonly [holder: unknown, countedBytes: number];

const MIB = 1 << 20;
const nothing = (): undefined => undefined;
const forever = (): Promise<never> => new Promise(nothing);

function times(count: number, step: (index: number) => unknown): void {
  for (let index = 0; index < count; index++) step(index);
}

function hexOf(index: number, length = 32): Digest {
  const bytes = Buffer.alloc(length);
  bytes.writeUInt32BE(index);
  return toHex(bytes) as Digest;
}

function sharedValues(count: number, valueOf: (index: number) => unknown): Filled {
  const values = new SharedValues(4 * MIB);
  const state = { get: () => encodePayload(0) };
  times(count, (index) => {
    values.read(state, `a/${index}`);
    values.encode(`a/${index}`, valueOf(index));
    values.endOperation(true);
  });
  return [values, 4 * MIB];
}

function subpages(use: (cache: SubpageCache, name: string) => void): Filled {
  const cache = new SubpageCache(() => piece(80));
  times(33_000, (index) => use(cache, childName(index, 2)));
  return [cache, cache.cleanBytes + cache.dirtyBytes];
}

function backlog(count: number, sample: Block): Filled {
  const deliveries = new Deliveries({ timers: { set: nothing } } as never);
  const unfinished = forever();
  const listener = () => unfinished;
  let bytes = 0;
  times(count, (index) => {
    const agreed = { block: codec.decodeBlock(codec.encodeBlock(sample)), hash: hexOf(index) } as never;
    deliveries.deliver("block", listener, lazyBlock(agreed), bytesOfBlock(agreed));
    bytes += bytesOfBlock(agreed);
  });
  return [deliveries, bytes];
}

/** Yields the items and then stays open. `drained` resolves when the reader has taken them all. */
function openStream<T>(count: number, itemOf: (index: number) => T) {
  let onDrained: () => void = nothing;
  const drained = new Promise<void>((resolve) => (onDrained = resolve));
  async function* generate(): AsyncGenerator<T> {
    for (let index = 0; index < count; index++) yield itemOf(index);
    onDrained();
    await forever();
  }
  return { items: generate(), drained };
}

export const HOLDERS: Readonly<Record<string, () => Filled | Promise<Filled>>> = {
  "a replica's recent events"() {
    const events = createEvents({ head: () => 0 } as never);
    const results = [[encodeResult({ status: "ok", value: 1, events: [{ paid: 5 }] })]];
    times(60_000, (index) => {
      piece(1_000);
      events.executed({ ...block, header: { ...header, seq: seqNum(index) }, results });
    });
    return [events, EVENTS_REMEMBERED_BYTES_MAX];
  },
  "a replica's recent results"() {
    const recent = new RecentResults();
    times(2_000, (index) => {
      const digests = Array.from({ length: 20 }, (_, leaf) => hexOf(leaf));
      const results = digests.map(() => [piece(10), piece(10)]);
      const tree = merkleTree(digests.map(() => piece(64)));
      recent.add({ header: { ...header, seq: seqNum(index + 1) }, hash: hexOf(index), tree, digests, results });
    });
    return [recent, RECENT_RESULTS_BYTES_MAX];
  },
  "pending bundles"() {
    const pending = new PendingBundles({ pendingBundlesMax: 4_096 }, () => 0.5);
    times(4_096, (index) => pending.add(bundle(index % 256, index + 1), replicaId(0)));
    return [pending, pending.bytes + 1_024 * pending.size];
  },
  "unread frames behind large ones that were read"() {
    const queue = new Queue();
    const push = (bytes: number) =>
      queue.push({ type: "peer", from: replicaId(0), frame: new Uint8Array(bytes) }, 4_096, 64 * MIB);
    times(4_096, (index) => push(index < 32 ? MIB : 80));
    times(32, () => queue.shift());
    return [queue, queue.bytes + 320 * queue.length];
  },
  "small unsent frames"() {
    const queue = new WriteQueue(4 * MIB);
    while (queue.push(new Uint8Array(40)));
    return [queue, queue.bytes];
  },
  "unsent frames behind large ones that were sent"() {
    const queue = new WriteQueue(8 * MIB);
    times(64, () => {
      queue.push(new Uint8Array(MIB));
      while (queue.bytes > 4 * MIB) queue.take();
    });
    return [queue, queue.length * MIB];
  },
  "shared rows": () => sharedValues(30_000, (index) => ({ owner: hexOf(index), balance: index + 0.5, tags: ["a"] })),
  "shared values of many parts": () => sharedValues(3_000, () => Array.from({ length: 50 }, () => [{}])),
  "shared values with names of their own": () => sharedValues(30_000, (index) => ({ [`name ${index}`]: 1 })),
  "shared slices of long texts": () => sharedValues(3_000, (index) => hexOf(index).repeat(200).slice(0, 20)),
  "unchanged subpages": () => subpages((cache, name) => cache.get(name, piece(32))),
  "changed subpages": () => subpages((cache, name) => cache.put(name, cache.take(name, piece(32)).slice())),
  "the places of large values"() {
    const places = new Places();
    times(30_000, (index) => places.set(hexOf(index, 37), { file: 1, offset: index, length: 1 }));
    return [places, 30_000 * 200];
  },
  "a client's heard outcomes"() {
    const outcomes = new HeardOutcomes();
    const frame = answersWith({ ...reply, results: [new Uint8Array(16_000)] });
    times(8_192, (index) => {
      const { answers } = (codec.decodeToClient(frame.slice()) as { value: { answers: Answers } }).value;
      const outcome = { ...answers.outcome, body: { ...answers.outcome.body, block: hexOf(index) } };
      outcomes.add(replicaId(index % 16), { ...answers, outcome }, 0);
    });
    return [outcomes, 1_024 * 16 * HEARD_OUTCOMES_MAX];
  },
  "a mirror's held states"() {
    const states = new HeldStates({ get: () => piece(60), put: nothing } as never);
    states.hold();
    times(30_000, (index) => states.store.put(hexOf(index), piece(1)));
    return [states, 30_000 * bytesOfEntry(hexOf(0), piece(60))];
  },
  "a mirror's backlog of small blocks": () => backlog(2_000, block),
  "a mirror's backlog of small operations"() {
    const operations = Array.from({ length: 16 }, () => ({ kind: "apply" as const, payload: encodePayload(1) }));
    const parts = { session: 1, ridFirst: requestId(1), ackLow: 0, operations };
    const bundles = [1, 2, 3].map((seed) => codec.makeBundle({ ...parts, key: fakeKey(seed) }));
    const batch = codec.makeBatch(EPOCH, header.timestampMs, bundles);
    const results = bundles.map(() => operations.map(() => encodeResult({ status: "ok", value: 1, events: [] })));
    return backlog(1_000, { ...block, header: { ...header, batchDigest: batch.digest }, batch, results });
  },
  async "a gateway's recent events"() {
    const { items, drained } = openStream(90_000, (seq) => ({ seq, index: 0, time: 1_700_000_000_000, event: "€" }));
    const hub = new EventHub({ subscribe: () => items } as never);
    await drained;
    return [hub, GATEWAY_RECENT_EVENTS_LENGTH_MAX];
  },
  "ZooKeeper's watches"() {
    const watches = new Watches<number>();
    times(33_000, (index) => watches.add(0, Buffer.from(`/€${hexOf(index)}`).toString(), WATCH.DATA));
    return [watches, 33_000 * bytesOfWatch(`/€${hexOf(0)}`)];
  },
  "ZooKeeper's events for a client that does not read"() {
    const outbox = new Outbox(new Writable({ write: nothing, highWaterMark: 1_024 }) as never);
    times(100_000, () => {
      outbox.addEvent(eventFrame(1, "/a"));
      outbox.flush();
    });
    return [outbox, 100_000 * eventFrame(1, "/a").length];
  },
  "a ZooKeeper request that arrives in tiny chunks"() {
    const splitter = new FrameSplitter(MIB);
    splitter.push(Buffer.of(0, 16, 0, 0), nothing);
    times(100_000, () => splitter.push(Buffer.alloc(10), nothing));
    return [splitter, splitter.pendingBytes];
  },
  async "an etcd request that arrives in tiny chunks"() {
    const { items, drained } = openStream(100_000, () => Buffer.alloc(10, "{"));
    const objects = splitObjects(items, MIB);
    void objects.next();
    await drained;
    return [objects, 1_000_000];
  },
  async "Consul's decoded instances"() {
    const { bench, view } = await newBench();
    const registration = { type: "register", keepsNode: false, service: serviceNamed("web"), checks: [] } as const;
    times(100, (index) => bench.apply({ ...registration, node: nodeNamed(`n${index}`) }));
    const caches = Array.from({ length: 50 }, () => new InstanceCache());
    const counts = caches.flatMap((cache) => [...cache.of(view(), "web")]);
    return [caches, counts.reduce<number>((sum, bytes) => sum + Number(bytes), 0)];
  },
  "the changed pages of a held checkpoint"() {
    const pages = 70_000;
    const held = new HeldPages();
    held.open();
    for (let id = 0; id < pages; id++) held.replaced(id, { file: 1, offset: 200 * id, length: 200 });
    return [held, 160 * pages];
  },
};
