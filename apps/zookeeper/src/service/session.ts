/**
 * Serves one session on one connection. Requests are answered strictly in order.
 *
 * Consecutive writes travel in one operation, and the next request waits until this mirror has executed it. So the
 * writes keep their order through any change of primary, and a read sees the writes before it and none after it.
 */
import { createHash } from "node:crypto";
import type { Socket } from "node:net";
import { AnswerBuilder, repeatWhileBusy } from "@narses/coordination/gateway";
import { NarsesError } from "narses";
import type { Body, Local, Request, WriteBody } from "../protocol/requests.ts";
import { answerFrame, errorIn, eventFrame, reply } from "../protocol/responses.ts";
import { shownNode } from "../state-machine/endings.ts";
import { nodeAt } from "../state-machine/nodes.ts";
import { IDENTITIES_MAX, WRITES_MAX, type Attachment, type Operation } from "../state-machine/operations.ts";
import { ERROR, type EventType, type Identity } from "../state-machine/vocabulary.ts";
import type { Answer } from "../state-machine/work.ts";
import type { Backend } from "./backend.ts";
import { Liveness } from "./liveness.ts";
import { Outbox } from "./outbox.ts";
import { answerLocally, type Reader, type Reading } from "./reads.ts";
import { isSuper } from "../state-machine/acl.ts";

/** A connection is not read while this many of its requests wait, or while they have this many bytes. */
const QUEUED_REQUESTS_MAX = 4_096;
const QUEUED_BYTES_MAX: number = 4 << 20;
/** While the requests of all connections have this many bytes, no connection with a waiting request is read. */
const GATEWAY_QUEUED_BYTES_MAX: number = 256 << 20;
/** The writes of one operation have at most this many bytes, unless a single one is larger. */
const BATCH_BYTES_MAX: number = 256 << 10;
/** The longest user name for the scheme digest. A longer one fails, and the connection closes. */
const USER_LENGTH_MAX = 256;
/** A session yields to the others after answering for this long. */
const TURN_MS = 10;
/** Clients report this error for the requests that a closed connection leaves unanswered. */
const CONNECTION_LOSS = -4;

interface Queued extends Request {
  readonly arrivedAtMs: number;
}

export interface SessionOptions extends Attachment {
  readonly socket: Socket;
  readonly timeoutMs: number;
  /** When the operation that opened or resumed the session was sent, on the monotonic clock. */
  readonly sentAtMs: number;
  /** Closes the connection, and logs the reason if there is one. */
  readonly close: (reason?: string) => void;
}

export class Session implements Reader {
  readonly session: string;
  readonly generation: number;
  readonly timeoutMs: number;
  /** The address and port of the client. */
  readonly client: string;
  readonly identities: Identity[];
  readonly close: SessionOptions["close"];
  readonly #backend: Backend;
  readonly #socket: Socket;
  readonly #liveness: Liveness;
  readonly #outbox: Outbox;
  /** The requests that have no answer yet. The first `#underWay` of them wait for the cluster or for a turn. */
  readonly #queue: Queued[] = [];
  #underWay = 0;
  /** The most writes of the next operation. It falls while operations exceed the budget of work. */
  #batchSize = WRITES_MAX;
  /** The last read. Its memory counts until the socket has taken the answer. */
  #read: AnswerBuilder | undefined;
  #queuedBytes = 0;
  #isRenewing = false;
  /** The client was heard, and no renewal has been sent for that yet. */
  #wasHeard = false;
  #isWaking = false;
  #isEnded = false;

  constructor(backend: Backend, options: SessionOptions) {
    const { socket } = options;
    this.session = options.session;
    this.generation = options.generation;
    this.timeoutMs = options.timeoutMs;
    this.identities = [["ip", (socket.remoteAddress ?? "").replace(/^::ffff:/, "")]];
    this.client = `${socket.remoteAddress}:${socket.remotePort}`;
    this.close = options.close;
    this.#backend = backend;
    this.#socket = socket;
    this.#liveness = new Liveness(options.timeoutMs, options.sentAtMs);
    this.#outbox = new Outbox(socket);
    socket.on("drain", () => this.proceed());
  }

  get queued(): number {
    return this.#queue.length;
  }

  get isSuper(): boolean {
    return isSuper(this.#backend.superDigest, this.identities);
  }

  /** Queues the answer to the greeting. Like every frame, it waits if the session has not been renewed recently. */
  greet(frame: Buffer): void {
    this.#send(frame);
    this.#hear(performance.now());
  }

  /** Call `proceed` after the last request of a chunk. */
  receive(request: Request): void {
    if (this.#isEnded) return;
    this.#queue.push({ ...request, arrivedAtMs: performance.now() });
    this.#count(request.bytes);
    this.#backend.packets.received++;
  }

  /** Answers what can be answered now, and sends it. */
  proceed(): void {
    if (this.#isEnded) return;
    const startMs = performance.now();
    // A client that does not read its answers is not heard, and so loses its session.
    if (this.#queue.length > 0 && !this.#socket.writableNeedDrain) this.#hear(startMs);
    try {
      while (this.#underWay === 0 && this.#queue.length > 0 && !this.#isEnded && !this.#outbox.isCongested) {
        if (performance.now() - startMs > TURN_MS) break;
        this.#begin(this.#queue[0] as Request);
      }
    } catch (error) {
      return this.#fail(error);
    }
    if (this.#isEnded || !this.#liveness.maySend(performance.now())) return this.#regulate();
    this.#outbox.flush();
    if (this.#underWay === 0 && !this.#outbox.isCongested) this.#read?.release();
    if (this.#underWay === 0 && this.#queue.length > 0 && !this.#outbox.isCongested) this.wake();
    this.#regulate();
  }

  /** Calls `proceed` soon, when the notes of the current block have all been handed out. */
  wake(): void {
    if (this.#isWaking) return;
    this.#isWaking = true;
    setImmediate(() => {
      this.#isWaking = false;
      this.proceed();
    });
  }

  notify(event: EventType, path: string): void {
    if (this.#outbox.isOverflowing) return this.close("the client does not read its watch events");
    this.#outbox.addEvent(eventFrame(event, path));
    this.#backend.packets.sent++;
    this.wake();
  }

  /** Takes the answer to the oldest write that is under way. */
  answer(zxid: number, answer: Answer): void {
    const { xid, body } = this.#queue[0] as Request;
    this.#finish(answerFrame(xid, zxid, body as WriteBody, answer));
    this.#underWay--;
    this.#batchSize = Math.min(WRITES_MAX, this.#batchSize + 1);
    this.wake();
  }

  /** The session has ended, and its ephemeral nodes are gone. */
  cleaned(zxid: number): void {
    const [request] = this.#queue;
    if (request?.body.kind !== "close") return this.close("the session has ended");
    this.#finish(reply(request.xid, zxid).finish());
    this.#outbox.flush();
    this.close();
  }

  checkDeadline(nowMs: number): void {
    if (this.#isClosingSession()) return;
    if (!this.#liveness.mustClose(nowMs)) return this.#renewIfDue(nowMs);
    const silent = this.#socket.writableNeedDrain ? "the client does not read" : "the client is silent";
    const cause = this.#isRenewing || this.#wasHeard ? "the cluster does not answer" : silent;
    this.close(`the session was not renewed for ${this.timeoutMs} ms, because ${cause}`);
  }

  /** Frees everything. The connection calls this when it has closed. */
  end(): void {
    if (!this.#isEnded) for (const request of this.#queue) this.#record(request, CONNECTION_LOSS);
    this.#isEnded = true;
    this.#outbox.handOver();
    this.#read?.release();
    this.#count(-this.#queuedBytes);
    this.#backend.watches.removeAll(this);
  }

  #isClosingSession(): boolean {
    return this.#underWay > 0 && this.#queue[0]?.body.kind === "close";
  }

  #count(bytes: number): void {
    this.#queuedBytes += bytes;
    this.#backend.queuedBytes += bytes;
  }

  #regulate(): void {
    if (this.#isEnded) return;
    const isGatewayFull = this.#queue.length > 0 && this.#backend.queuedBytes > GATEWAY_QUEUED_BYTES_MAX;
    if (isGatewayFull || this.#queue.length > QUEUED_REQUESTS_MAX || this.#queuedBytes > QUEUED_BYTES_MAX)
      this.#socket.pause();
    else this.#socket.resume();
  }

  #send(frame: Buffer): void {
    this.#outbox.add(frame);
    this.#backend.packets.sent++;
  }

  /** Answers the oldest request. */
  #finish(frame: Buffer): void {
    if (this.#isEnded) return;
    const oldest = this.#queue.shift() as Queued;
    this.#count(-oldest.bytes);
    this.#backend.latency.add(performance.now() - oldest.arrivedAtMs);
    this.#record(oldest, errorIn(frame));
    this.#send(frame);
  }

  #record({ body, arrivedAtMs }: Queued, error: number): void {
    this.#backend.requests.add(`kind="${body.kind}"`, error, performance.now() - arrivedAtMs);
  }

  /** Answers with an error and closes. If the session may have expired, the client sees only the closing. */
  #refuse(xid: number, error: number, reason: string): void {
    this.#send(reply(xid, 0, error).finish());
    if (this.#liveness.maySend(performance.now())) this.#outbox.flush();
    this.close(reason);
  }

  /** The outcome of a request is unknown, and closing the connection is how ZooKeeper says that. */
  #fail(error: unknown): void {
    this.close(this.#backend.explain(error));
  }

  #hear(nowMs: number): void {
    this.#wasHeard = true;
    this.#renewIfDue(nowMs);
  }

  #renewIfDue(nowMs: number): void {
    if (!this.#wasHeard || this.#isRenewing || this.#isClosingSession()) return;
    this.#wasHeard = false;
    if (!this.#liveness.needsRenewal(nowMs)) return;
    this.#isRenewing = true;
    void this.#backend.renewals
      .renew(this.session)
      .then((lifetimeMs) => {
        if (lifetimeMs === 0) return;
        this.#liveness.confirm(nowMs);
        this.wake();
      })
      // `checkDeadline` tries again, and closes the connection if no renewal gets through.
      .catch(() => (this.#wasHeard = true))
      .finally(() => (this.#isRenewing = false));
  }

  #begin({ xid, body }: Request): void {
    const { zxid, logger } = this.#backend;
    switch (body.kind) {
      case "write":
        return this.#beginWrites();
      case "close":
        return this.#order({ type: "close", session: this.session, generation: this.generation }, 1);
      case "sync":
        return this.#sync(xid, body.path);
      case "auth":
        return this.#authenticate(xid, body);
      case "refused":
        if (body.closes) return this.#refuse(xid, body.error, body.reason);
        logger.warn({ session: this.session }, `a request was refused: ${body.reason}`);
        return this.#finish(reply(xid, zxid, body.error).finish());
      default:
        return this.#beginRead(xid, body);
    }
  }

  #beginRead(xid: number, body: Local): void {
    const { mirror, watches, zxid, endings } = this.#backend;
    const newestNode: Reading["newestNode"] = (path) =>
      mirror.read(({ store }) => shownNode(store, this.#backend, nodeAt(store, path)));
    this.#read?.release();
    this.#read = new AnswerBuilder();
    const answer = this.#read.read(mirror, (store) =>
      answerLocally({ store, newestNode, zxid, endings, reader: this, watches }, xid, body),
    );
    if (!(answer instanceof Promise)) return this.#finish(answer.finish());
    this.#underWay = 1;
    // A missed event must precede the answer to setWatches, whose zxid tells the client that it has missed nothing.
    if (body.kind !== "set-watches") this.#outbox.holdEvents();
    answer.then(
      (writer) => this.#resume(writer.finish()),
      (error: unknown) => this.#fail(error),
    );
  }

  /** Answers the one request that was under way, and goes on with the next. */
  #resume(frame: Buffer): void {
    this.#underWay = 0;
    this.#finish(frame);
    this.proceed();
  }

  #beginWrites(): void {
    const writes: WriteBody["write"][] = [];
    let [parts, bytes] = [0, 0];
    for (const request of this.#queue) {
      if (request.body.kind !== "write" || writes.length === this.#batchSize) break;
      parts += Math.max(1, request.body.partOps?.length ?? 1);
      bytes += request.bytes;
      if (writes.length > 0 && (parts > WRITES_MAX || bytes > BATCH_BYTES_MAX)) break;
      writes.push(request.body.write);
    }
    const { session, generation, identities } = this;
    this.#order({ type: "write", session, generation, identities, writes }, writes.length);
  }

  /** The answers come from the mirror's notes. The submission matters only if it fails. */
  #order(operation: Operation, requests: number): void {
    this.#underWay = requests;
    const { timeoutMs } = this;
    const submit = (): Promise<unknown> => this.#backend.mirror.client.submit(operation, { timeoutMs });
    repeatWhileBusy(submit, { timeoutMs }).catch((error: unknown) => {
      // The parts of a multi take more bytes in an operation than in their request.
      const isTooMuch =
        error instanceof NarsesError && (error.data["code"] === "WORK_EXCEEDED" || error.code === "REQUEST_TOO_LARGE");
      if (isTooMuch && operation.type === "write") this.#splitOrRefuse(String(error.data["message"] ?? error.message));
      else this.#fail(error);
    });
  }

  /** The writes changed nothing. Only one that exceeds a limit alone fails, and ZooKeeper's errors carry no text. */
  #splitOrRefuse(reason: string): void {
    if (this.#underWay > 1) {
      this.#batchSize = this.#underWay >> 1;
      this.#underWay = 0;
      return this.proceed();
    }
    const { logger, zxid } = this.#backend;
    logger.warn({ session: this.session }, `a request was refused: ${reason}`);
    this.#resume(reply((this.#queue[0] as Request).xid, zxid, ERROR.BAD_ARGUMENTS).finish());
  }

  #sync(xid: number, path: string): void {
    this.#underWay = 1;
    this.#backend.mirror.sync({ timeoutMs: this.timeoutMs }).then(
      () => this.#resume(reply(xid, this.#backend.zxid).string(path).finish()),
      (error: unknown) => this.#fail(error),
    );
  }

  /** The password stays here. Replicas get only its digest, which the ACLs hold anyway. */
  #authenticate(xid: number, { scheme, secret }: Body & { readonly kind: "auth" }): void {
    const refuse = (reason: string): void => this.#refuse(xid, ERROR.AUTH_FAILED, reason);
    if (scheme !== "digest" && scheme !== "ip")
      return refuse(`the scheme ${JSON.stringify(scheme.slice(0, 40))} is not offered; use digest`);
    const [user = ""] = Buffer.from(secret).toString().split(":", 1);
    const id = `${user}:${createHash("sha1").update(secret).digest("base64")}`;
    if (scheme === "digest" && !this.identities.some(([, own]) => own === id)) {
      if (user.length > USER_LENGTH_MAX) return refuse(`a user name has over ${USER_LENGTH_MAX} characters`);
      if (this.identities.length === IDENTITIES_MAX)
        return refuse(`the client has ${IDENTITIES_MAX} identities already`);
      this.identities.push(["digest", id]);
    }
    this.#finish(reply(xid, 0).finish());
  }
}
