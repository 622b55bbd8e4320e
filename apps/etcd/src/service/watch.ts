/** The Watch service. Each gRPC stream is one stream of the hub. */
import { setTimeout as delay } from "node:timers/promises";
import type { Watcher, WatchHub, WatchStream } from "@narses/coordination/gateway";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import type { Call, EtcdError, Inlet, Outlet } from "../protocol/service.ts";
import type { Meta } from "../state-machine/meta.ts";
import type { Span } from "../state-machine/operations.ts";
import { checkSpan, rightsOf } from "../state-machine/permissions.ts";
import { refusal } from "../state-machine/refusals.ts";
import { isEmpty, rangeOf } from "../state-machine/spans.ts";
import type { Backend } from "./backend.ts";
import type { KeyChange } from "./changes.ts";
import { etcdError, refusalIn, STATUS, streamError, translate } from "./errors.ts";
import { Flow } from "./flow.ts";
import type { Pin } from "./held-history.ts";
import { eventsOf, type EventOptions } from "./watch-events.ts";

/** The most watches of one gateway. A further one is refused. */
const WATCHES_MAX = 100_000;
/** The pause between large responses. A write takes many rounds of the event loop, and must not meet one in each. */
const RESPONSE_PAUSE_MS = 25;
/** The id of a response that belongs to no single watch. */
const NO_WATCH = -1n;

interface Watch extends Watcher<KeyChange>, EventOptions {
  /** The watch has had no event since the last periodic progress notice was due. */
  isQuiet: boolean;
}

/** Words an error as Go prints a gRPC status. The Go client recognizes a void token by this text. */
function statusText({ code, message }: EtcdError): string {
  const name = Object.entries(STATUS).find(([, own]) => own === code)?.[0] ?? "UNKNOWN";
  const words = name.split("_").map((word) => word.charAt(0) + word.slice(1).toLowerCase());
  return `rpc error: code = ${words.join("")} desc = ${message}`;
}

class Session implements Inlet<pb.WatchRequest> {
  readonly #service: WatchService;
  readonly #backend: Backend;
  readonly #call: Call;
  readonly #flow: Flow<pb.WatchResponse>;
  readonly #stream: WatchStream<KeyChange>;
  readonly #watches = new Map<bigint, Watch>();
  readonly #outlet: Outlet<pb.WatchResponse>;
  /** Every watch of the stream has had its events up to the pinned revision. */
  readonly #pin: Pin;
  /** Defined while a batch goes out in several responses. No other response may come between fragments. */
  #sending: Promise<void> | undefined;
  #nextId = 0n;
  #wantsProgress = false;
  #isNoticeDue = false;

  constructor(service: WatchService, call: Call, outlet: Outlet<pb.WatchResponse>) {
    this.#service = service;
    this.#backend = service.backend;
    this.#call = call;
    this.#outlet = outlet;
    this.#flow = new Flow(service.backend, call, outlet);
    this.#pin = service.backend.history.pin(Infinity);
    this.#stream = service.hub.open({
      isBlocked: () => this.#sending !== undefined || this.#flow.drained !== undefined,
      onCaughtUp: (revision) => {
        if (this.#sending !== undefined) return;
        this.#pin.moveTo(revision);
        this.#reportProgress(revision);
      },
    });
    outlet.onDrain(this.#stream.wake);
  }

  async receive({ create_request, cancel_request, progress_request }: pb.WatchRequest): Promise<void> {
    while (this.#sending !== undefined) await this.#sending;
    if (this.#call.signal.aborted) return;
    try {
      if (create_request !== undefined)
        this.#backend.readLocal((store, meta) => this.#create(store, meta, create_request));
      if (cancel_request !== undefined) this.#cancel(cancel_request.watch_id);
    } catch (error) {
      throw translate(error);
    }
    if (progress_request !== undefined) {
      this.#wantsProgress = true;
      this.#stream.wake();
    }
    await this.#flow.drained;
  }

  /** Watches go on after the client's last request. */
  halfClose(): void {
    return undefined;
  }

  noticeProgress(): void {
    this.#isNoticeDue = true;
    this.#stream.wake();
  }

  close(): void {
    this.#stream.close();
    this.#pin.release();
    this.#service.watches -= this.#watches.size;
    this.#watches.clear();
  }

  /** Returns etcd's reason for refusing a watch, if there is one. */
  #objection(
    store: OrderedReader,
    span: Span,
    { watch_id, start_revision }: pb.WatchCreateRequest,
  ): string | undefined {
    if (start_revision < 0) return streamError(refusal("COMPACTED")).message;
    try {
      checkSpan(rightsOf(store, this.#backend.tokens.callerOf(this.#call)), span, "READ");
    } catch (error) {
      if (refusalIn(error) === undefined) throw error;
      return statusText(streamError(error));
    }
    if (isEmpty(span)) return "mvcc: watcher range is empty";
    if (watch_id !== 0n && this.#watches.has(watch_id)) return "mvcc: duplicate watch ID provided on the WatchStream";
    if (this.#service.watches >= WATCHES_MAX) return `etcdserver: this gateway already serves ${WATCHES_MAX} watches`;
    return undefined;
  }

  #create(store: OrderedReader, meta: Meta, request: pb.WatchCreateRequest): void {
    const header = this.#backend.header(meta.revision);
    // As in etcd, an empty key stands for the lowest key.
    const span = { key: request.key.length === 0 ? Uint8Array.of(0) : request.key, end: request.range_end };
    const cancel_reason = this.#objection(store, span, request);
    if (cancel_reason !== undefined)
      return this.#flow.send({ header, watch_id: NO_WATCH, created: true, canceled: true, cancel_reason });
    const id = request.watch_id === 0n ? this.#unusedId() : request.watch_id;
    this.#flow.send({ header, watch_id: id, created: true });
    const start = request.start_revision === 0 ? meta.revision + 1 : request.start_revision;
    if (start < meta.compactRevision) return this.#sendCompacted(id);
    const watch: Watch = {
      request,
      range: rangeOf(span),
      start,
      compactRevision: meta.compactRevision,
      isQuiet: true,
      deliver: (changes, through) => this.#deliver(id, watch, changes, through),
      lost: () => {
        this.#remove(id);
        this.#sendCompacted(id);
      },
    };
    this.#watches.set(id, watch);
    this.#service.watches++;
    this.#pin.moveTo(Math.min(this.#pin.revision, start - 1));
    this.#stream.add(watch);
  }

  #unusedId(): bigint {
    while (this.#watches.has(this.#nextId)) this.#nextId++;
    return this.#nextId++;
  }

  #remove(id: bigint): boolean {
    const watch = this.#watches.get(id);
    if (watch === undefined) return false;
    this.#watches.delete(id);
    this.#service.watches--;
    this.#stream.remove(watch);
    return true;
  }

  #cancel(id: bigint): void {
    if (!this.#remove(id)) return;
    const header = this.#backend.readLocal((_store, meta) => this.#backend.header(meta.revision));
    this.#flow.send({ header, watch_id: id, canceled: true });
  }

  #sendCompacted(id: bigint): void {
    const compact_revision = this.#backend.readLocal((_store, meta) => meta.compactRevision);
    this.#flow.send({ header: this.#backend.header(), watch_id: id, canceled: true, compact_revision });
  }

  #deliver(watch_id: bigint, watch: Watch, changes: readonly KeyChange[], through: number): void {
    const { filters } = watch.request;
    const hides = { PUT: filters.includes("NOPUT"), DELETE: filters.includes("NODELETE") };
    const wanted = changes.filter(({ type }) => !hides[type]);
    if (wanted.length === 0) return;
    watch.isQuiet = false;
    let sent = 0;
    const sendNext = (): void => {
      const events = eventsOf(this.#backend.history, watch, wanted, sent);
      if (events.length === 0) return watch.lost();
      sent += events.length;
      const next = wanted[sent]?.revision;
      const fragment = next !== undefined && next === wanted[sent - 1]?.revision;
      const header = this.#backend.header(next === undefined ? through : wanted[sent - 1]?.revision);
      this.#flow.send({ header, watch_id, events, fragment });
    };
    const sendRest = async (): Promise<void> => {
      while (sent < wanted.length && this.#watches.has(watch_id)) {
        await this.#flow.drained;
        await delay(RESPONSE_PAUSE_MS);
        // This waits while the mirror installs a snapshot.
        await this.#backend.conditions.until(() => true, { signal: this.#call.signal });
        sendNext();
      }
    };
    sendNext();
    if (sent === wanted.length) return;
    this.#sending = sendRest()
      // A client opens its stream again after this status, and asks for the unfinished revision again.
      .catch((error: unknown) => this.#outlet.end(etcdError("UNAVAILABLE", (error as Error).message)))
      .finally(() => {
        this.#sending = undefined;
        this.#stream.wake();
      });
  }

  /** Every event up to `revision` has been sent. A watch that starts later must not hear of an earlier revision. */
  #reportProgress(revision: number): void {
    if (!this.#wantsProgress && !this.#isNoticeDue) return;
    // The events of a long deletion and of the writes after it are still to come, and the report follows them.
    if (this.#backend.readLocal((_store, meta) => meta.revision) > revision) return;
    const header = this.#backend.header(revision);
    const hasStarted = ({ request }: Watch): boolean => request.start_revision <= revision;
    if (this.#wantsProgress && this.#watches.size > 0 && [...this.#watches.values()].every(hasStarted))
      this.#flow.send({ header, watch_id: NO_WATCH });
    for (const [watch_id, watch] of this.#isNoticeDue ? this.#watches : []) {
      if (watch.request.progress_notify && watch.isQuiet && hasStarted(watch)) this.#flow.send({ header, watch_id });
      watch.isQuiet = true;
    }
    this.#wantsProgress = false;
    this.#isNoticeDue = false;
  }
}

export class WatchService {
  readonly backend: Backend;
  readonly hub: WatchHub<KeyChange>;
  readonly #sessions = new Set<Session>();
  readonly #timer: NodeJS.Timeout;
  watches = 0;

  constructor(backend: Backend, hub: WatchHub<KeyChange>, progressNotifyMs: number) {
    this.backend = backend;
    this.hub = hub;
    this.#timer = setInterval(() => {
      for (const session of this.#sessions) session.noticeProgress();
    }, progressNotifyMs);
  }

  open(call: Call, outlet: Outlet<pb.WatchResponse>): Inlet<pb.WatchRequest> {
    const session = new Session(this, call, outlet);
    const close = (): void => {
      session.close();
      this.#sessions.delete(session);
    };
    this.#sessions.add(session);
    if (call.signal.aborted) close();
    else call.signal.addEventListener("abort", close);
    return session;
  }

  close(): void {
    clearInterval(this.#timer);
  }
}
