/** Runs the etcd service on the test kit's executor, so that a test decides when each slot and each timer runs. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { AppRejection, NarsesError, silentLogger } from "narses";
import { createTestBench } from "narses/testing";
import { onTestFinished, vi } from "vitest";
import type { Event, PutRequest, RangeRequest, RequestOp, WatchResponse } from "../../src/protocol/messages.ts";
import type { Call } from "../../src/protocol/service.ts";
import { openService, type ServiceOptions } from "../../src/service/index.ts";
import { etcdApp, type Operation } from "../../src/state-machine/index.ts";

export const bytes = (text: string) => Buffer.from(text, "latin1");
export const text = (value?: Uint8Array) => Buffer.from(value ?? []).toString("latin1");

type Bench = Awaited<ReturnType<typeof newBench>>;

export const putRequest = (key: string, value: string, more = {}): PutRequest => ({
  key: bytes(key),
  value: bytes(value),
  lease: 0n,
  prev_kv: false,
  ignore_value: false,
  ignore_lease: false,
  ...more,
});
export const deleteRequest = (key: string, end = "", prev_kv = false) => ({
  key: bytes(key),
  range_end: bytes(end),
  prev_kv,
});
export const rangeRequest = (key: string, end = "", more = {}): RangeRequest => ({
  key: bytes(key),
  range_end: bytes(end),
  limit: 0,
  revision: 0,
  sort_order: "NONE",
  sort_target: "KEY",
  serializable: false,
  keys_only: false,
  count_only: false,
  min_mod_revision: 0,
  max_mod_revision: 0,
  min_create_revision: 0,
  max_create_revision: 0,
  ...more,
});
export const callOf = (more = {}): Call => ({
  token: undefined,
  commonName: undefined,
  requireLeader: false,
  signal: new AbortController().signal,
  ...more,
});

function* allKeys(store: Bench["store"]) {
  for (let page = store.keys({ limit: 500 }); page.length > 0; page = store.keys({ after: page.at(-1)!, limit: 500 }))
    yield* page;
}

/** Gives a bench the part of a mirror's interface that the service uses. */
function mirrorOf(bench: Bench, clusterId: string) {
  const listeners = new Set<() => void>();
  const mirror = {
    seq: 0,
    client: { epochs: { clusterId }, publicKey: new Uint8Array(32).fill(7) },
    sync: () => Promise.resolve(),
    read: (read: (context: object) => unknown): unknown =>
      read({ store: bench.store, time: bench.time, seq: mirror.seq, version: bench.version }),
    /** The held states. A test deletes one to give it up, as a mirror does at its limit of memory. */
    held: new Set<object>(),
    hold() {
      const names = [...allKeys(bench.store)];
      const values = new Map(names.map((key) => [key, bench.store.get(key)]));
      const store = {
        get: (key: string) => values.get(key),
        keys: ({ from = "", to = "\uffff", after = "", limit = Infinity }) =>
          names.filter((key) => key >= from && key > after && key < to).slice(0, limit),
      };
      mirror.held.add(store);
      return {
        read(read: (context: object) => unknown): unknown {
          if (!mirror.held.has(store)) throw new NarsesError("OVERLOADED", "the state of this read is gone");
          return read({ store });
        },
        release: (): void => void mirror.held.delete(store),
      };
    },
    onBlock(listener: () => void) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    onReset: () => () => undefined,
    announce() {
      mirror.seq++;
      for (const listener of listeners) listener();
    },
    submit(operation: Operation): Promise<unknown> {
      try {
        return Promise.resolve({ result: bench.apply(operation) });
      } catch (error) {
        if (!(error instanceof AppRejection)) throw error;
        const { code, message } = error;
        return Promise.reject(new NarsesError("APP_REJECTED", message, { code, message, seq: mirror.seq + 1 }));
      } finally {
        mirror.announce();
      }
    },
  };
  return mirror;
}

export const newBench = (genesis: unknown = null, guard = false) => createTestBench(etcdApp, { genesis, guard });

export async function serve(bench: Bench, clusterId = "ab".repeat(32), more: Partial<ServiceOptions> = {}) {
  // The gateway's clock is the bench's, unless a test says otherwise.
  const clock = vi.spyOn(Date, "now").mockImplementation(() => bench.time);
  const mirror = mirrorOf(bench, clusterId);
  const service = await openService({
    mirror: mirror as never,
    logger: silentLogger,
    name: "test",
    clientUrls: [],
    ...more,
  });
  onTestFinished(() => {
    service.close();
    clock.mockRestore();
  });
  const { KV } = service;
  const etcd = {
    ...service,
    clock,
    mirror,
    meta: () => bench.query(null),
    put: (key: string, value: string, more = {}, call = callOf()) => KV.Put(putRequest(key, value, more), call),
    range: (key: string, end = "", more = {}, call = callOf()) => KV.Range(rangeRequest(key, end, more), call),
    txn: (success: RequestOp[]) => KV.Txn({ compare: [], success, failure: [] }, callOf()),
    compact: (revision: number) => KV.Compact({ revision, physical: false }, callOf()),
    /** Runs the timers of this much time, and lets the gateway react. */
    async advance(ms: number) {
      bench.advance(ms);
      mirror.announce();
      await nextTurn();
    },
    /** Runs the jobs that a call has started, and returns its answer. */
    async finish<T>(answer: Promise<T>) {
      await etcd.advance(0);
      return answer;
    },
    async fill(prefix: string, count: number, more = {}) {
      for (let first = 0; first < count; first += 100) {
        const length = Math.min(100, count - first);
        const puts = Array.from({ length }, (_, i) => ({
          request_put: putRequest(`${prefix}${first + i}`, "v", more),
        }));
        await etcd.txn(puts);
      }
    },
    /** Opens a watch stream. While `isFull` is set, its socket takes no more. */
    watch(call = callOf()) {
      const drains: (() => void)[] = [];
      const stream = {
        responses: [] as WatchResponse[],
        isFull: false,
        events: (): Event[] => stream.responses.flatMap(({ events = [] }) => events),
        create: (key: string, end = "", more = {}): unknown =>
          inlet.receive({
            create_request: {
              ...{ key: bytes(key), range_end: bytes(end), start_revision: 0, watch_id: 0n },
              ...{ progress_notify: false, filters: [], prev_kv: false, fragment: false, ...more },
            },
          }),
        progress: (): unknown => inlet.receive({ progress_request: {} }),
        drain() {
          stream.isFull = false;
          for (const drain of drains) drain();
        },
      };
      const inlet = service.Watch.Watch(call, {
        send: (response): boolean => stream.responses.push(response) > 0 && !stream.isFull,
        onDrain: (listener) => void drains.push(listener),
        end: () => undefined,
      });
      return stream;
    },
  };
  return etcd;
}
