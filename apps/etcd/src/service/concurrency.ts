/** The Lock and Election services. */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Steps, WatchHub } from "@narses/coordination/gateway";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { EtcdError, type Call, type EtcdService, type Outlet, type Unary } from "../protocol/service.ts";
import type { Span } from "../state-machine/operations.ts";
import { checkSpan, rightsOf } from "../state-machine/permissions.ts";
import { refusal } from "../state-machine/refusals.ts";
import { NO_BYTES, rangeOf } from "../state-machine/spans.ts";
import type { Backend } from "./backend.ts";
import type { KeyChange } from "./changes.ts";
import { STATUS, streamError } from "./errors.ts";
import { Flow } from "./flow.ts";
import { keyValueOf } from "./history.ts";
import { transact } from "./kv.ts";
import { acquire, contender, deleteOf, putOf, spanOf, whileOwn } from "./queue.ts";

const plain = (text: string): EtcdError => new EtcdError(STATUS.UNKNOWN, text);

/** In these two services etcd reports every refusal with the status UNKNOWN. */
function unary<Q, R>(backend: Backend, handle: (request: Q, call: Call) => Promise<R>): Unary<Q, R> {
  const translated = backend.unary(handle);
  return (request, call) =>
    translated(request, call).catch((error: unknown) => {
      throw error instanceof EtcdError && error.code !== STATUS.UNAVAILABLE ? plain(error.message) : error;
    });
}

function given(leader: pb.LeaderKey | undefined): pb.LeaderKey {
  if (leader === undefined) throw plain('"leader" field must be provided');
  return leader;
}

function* leaderAt(store: OrderedReader, span: Span, revision: number): Steps<pb.KeyValue | undefined> {
  const leader = yield* contender(store, span, revision);
  return leader && keyValueOf(store, leader);
}

/** Sends the leader's key now, and again whenever the leader or its value changes. */
async function observe(
  backend: Backend,
  hub: WatchHub<KeyChange>,
  { span, call, outlet }: { span: Span; call: Call; outlet: Outlet<pb.LeaderResponse> },
): Promise<void> {
  const flow = new Flow(backend, call, outlet);
  if (call.signal.aborted) return;
  const pin = backend.history.pin(Infinity);
  call.signal.addEventListener("abort", () => pin.release());
  let sent: pb.KeyValue | undefined;
  let isReporting = false;
  const report = async (revisions: Iterable<number>): Promise<void> => {
    isReporting = true;
    for (const revision of revisions) {
      call.signal.throwIfAborted();
      const kv = await backend.readPinned({}, revision, (store) => leaderAt(store, span, revision));
      if (kv !== undefined && kv.mod_revision !== sent?.mod_revision)
        flow.send({ header: backend.header(revision), kv });
      sent = kv ?? sent;
      await nextTurn();
    }
    isReporting = false;
  };
  const first = await backend.read((store, { revision }) => {
    checkSpan(rightsOf(store, backend.tokens.callerOf(call)), span, "READ");
    pin.moveTo(revision);
    return revision;
  });
  await report([first]);
  if (call.signal.aborted) return;
  const fail = (error: unknown): void => outlet.end(streamError(error));
  const stream = hub.open({
    isBlocked: () => isReporting || flow.drained !== undefined,
    onCaughtUp: (revision) => {
      if (!isReporting) pin.moveTo(revision);
    },
  });
  outlet.onDrain(stream.wake);
  call.signal.addEventListener("abort", stream.close);
  stream.add({
    range: rangeOf(span),
    start: first + 1,
    deliver: (changes) => void report(new Set(changes.map(({ revision }) => revision))).then(stream.wake, fail),
    lost: () => fail(refusal("COMPACTED")),
  });
}

export const lockService = (backend: Backend): EtcdService["Lock"] => ({
  Lock: unary(backend, async ({ name, lease }, call) => {
    const { place, revision } = await acquire(backend, { name, lease, value: NO_BYTES }, call);
    return { header: backend.header(revision), key: place.key };
  }),
  Unlock: unary(backend, async ({ key }, call) => {
    const { header } = await transact(backend, { compare: [], success: [deleteOf(key)], failure: [] }, call);
    return { header };
  }),
});

export const electionService = (backend: Backend, hub: WatchHub<KeyChange>): EtcdService["Election"] => ({
  Campaign: unary(backend, async (request, call) => {
    const { place, revision } = await acquire(backend, request, call);
    return { header: backend.header(revision), leader: { name: request.name, ...place } };
  }),
  Proclaim: unary(backend, async ({ leader, value }, call) => {
    const own = given(leader);
    const { header, succeeded } = await transact(backend, whileOwn(own, putOf(own.key, value, own.lease)), call);
    if (succeeded !== true) throw plain("election: not leader");
    return { header };
  }),
  Leader: unary(backend, ({ name }, call) =>
    backend.readInTurns(call, function* (store, { revision }) {
      checkSpan(rightsOf(store, backend.tokens.callerOf(call)), spanOf(name), "READ");
      const kv = yield* leaderAt(store, spanOf(name), revision);
      if (kv === undefined) throw plain("election: no leader");
      return { header: backend.header(revision), kv };
    }),
  ),
  Observe({ name }, call, outlet) {
    observe(backend, hub, { span: spanOf(name), call, outlet }).catch((error: unknown) =>
      outlet.end(streamError(error)),
    );
  },
  Resign: unary(backend, async ({ leader }, call) => {
    const own = given(leader);
    const { header } = await transact(backend, whileOwn(own, deleteOf(own.key)), call);
    return { header };
  }),
});
