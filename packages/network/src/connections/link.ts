/**
 * The outgoing connection to one replica. A link dials until it connects, performs the handshake, and dials again when
 * the connection breaks. Each replica of a pair owns its own link, so there is no simultaneous open to resolve.
 */
import type { Libp2p } from "@libp2p/interface";
import type { Multiaddr } from "@multiformats/multiaddr";
import type { Logger } from "@narses/core";
import { describe, reset } from "./describe.ts";
import { decodeHello, encodeHello, helloMismatch, HELLO_BYTES_MAX, isAhead, type Hello } from "../framing/hello.ts";
import type { Member } from "./members.ts";
import { withoutKey } from "./moved-addresses.ts";
import { FramedStream, type Counters, type StreamContext } from "./framed-stream.ts";

/** A connection that lasted this long resets the redial backoff. */
const STEADY_MS = 2_000;
/** `poke` does not abort a dial that is younger than this. */
const DIAL_STALE_MS = 1_000;

/** A replica that starts dials this many peers at once, and then one more after each `FIRST_DIAL_GAP_MS`. */
const FIRST_DIALS = 6;
const FIRST_DIAL_GAP_MS = 50;

/** Spreads the n(n − 1) handshakes of a cluster that starts. Each replica begins with the peers that follow it. */
export const firstDialMs = (self: number, peer: number, n: number): number =>
  Math.max(0, ((peer - self + n) % n) - FIRST_DIALS) * FIRST_DIAL_GAP_MS;

interface LinkOptions {
  readonly node: Libp2p;
  readonly context: StreamContext;
  readonly member: Member;
  readonly protocol: string;
  readonly own: () => Hello;
  readonly counters: Counters;
  readonly queueBytesMax: number;
  readonly sendBytesMax: number;
  readonly receiveBytesMax: number;
  /** Returns the learned addresses of the replica. Dials alternate between them and those in the cluster file. */
  readonly moved: () => readonly Multiaddr[];
  readonly logger: Logger;
  /** `onUp` and `onDown` are called only when the link changes state. `instance` identifies the peer's process. */
  readonly onUp: (instance: string) => void;
  readonly onDown: () => void;
  readonly onFrame: (frame: Uint8Array) => void;
  readonly onHeartbeat: (frame: Uint8Array) => void;
  /** Called when the peer is in a later epoch, so the two replicas cannot exchange messages. */
  readonly onAhead?: () => void;
}

type State = "idle" | "waiting" | "dialling" | "greeting" | "up" | "stopped";

export class Link {
  readonly #options: LinkOptions;
  #state: State = "idle";
  #framed: FramedStream | undefined;
  #instance: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #dial: { readonly abort: AbortController; readonly startedMs: number } | undefined;
  #failures = 0;
  #upSinceMs = 0;
  #problem: string | undefined;
  /** True when the next dial should use the learned addresses, if there are any. */
  #elsewhere = false;
  #movedTo: string | undefined;

  constructor(options: LinkOptions) {
    this.#options = options;
  }

  get up(): boolean {
    return this.#state === "up";
  }

  /** The instance id of the peer's process. Undefined while the link is down. */
  get instance(): string | undefined {
    return this.#instance;
  }

  /** The learned address in use. Undefined while the link is down or uses an address from the cluster file. */
  get place(): string | undefined {
    return this.up ? this.#movedTo : undefined;
  }

  get queuedBytes(): number {
    return this.#framed?.queuedBytes ?? 0;
  }

  /** Why the last attempt failed, or the last connection ended; undefined while up. */
  get problem(): string | undefined {
    return this.#problem;
  }

  start(delayMs: number = 0): void {
    if (this.#state === "idle") this.#wait(delayMs);
  }

  send(frame: Uint8Array, bulk = false): boolean {
    return this.#state === "up" && this.#framed !== undefined && this.#framed.send(frame, bulk);
  }

  /** Sends a frame that overtakes no bulk frame. */
  sendInOrder(frame: Uint8Array): boolean {
    this.#framed?.barrier();
    return this.send(frame);
  }

  /** Call this when the peer has proved to be alive. It skips the redial delay, or aborts a dial that has stalled. */
  poke(): void {
    if (this.#state === "waiting") this.#wait(0);
    else if (
      this.#state === "dialling" &&
      this.#dial !== undefined &&
      performance.now() - this.#dial.startedMs > DIAL_STALE_MS
    ) {
      this.#failures = 0;
      this.#dial.abort.abort();
    }
  }

  /** Ends the present connection, if any; the link dials again. */
  drop(reason: string): void {
    this.#framed?.close(reason);
  }

  async stop(): Promise<void> {
    const framed = this.#framed;
    this.#state = "stopped";
    clearTimeout(this.#timer);
    this.#dial?.abort.abort();
    await framed?.finish("stopped");
  }

  #wait(ms: number): void {
    this.#state = "waiting";
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#connect(), ms);
  }

  #retry(reason: string): void {
    if (this.#state === "stopped") return;
    const { redialMsMin, redialMsMax } = this.#options.context.limits;
    // The delay doubles only with every fourth failure. Processes that start together therefore connect soon (a delay
    // stays near a quarter of the time that has passed), and a dead peer still costs little.
    const delay = Math.min(redialMsMax, redialMsMin * 2 ** Math.min(this.#failures / 4, 20));
    const { logger, member } = this.#options;
    const fields = { replica: member.replica, reason, failures: this.#failures };
    // A repeated reason is logged only at debug level, so that a long outage does not flood the log.
    if (reason === this.#problem) logger.debug(fields, `cannot reach replica ${member.replica}: ${reason}`);
    else logger.info(fields, `cannot reach replica ${member.replica}: ${reason}; dialling again until it answers`);
    this.#problem = reason;
    this.#failures += 1;
    this.#elsewhere = !this.#elsewhere;
    this.#wait(delay * (0.5 + 0.5 * Math.random()));
  }

  /** Never rejects. */
  async #connect(): Promise<void> {
    const { node, member, protocol, context } = this.#options;
    const dial = { abort: new AbortController(), startedMs: performance.now() };
    this.#state = "dialling";
    this.#dial = dial;
    const { signal } = dial.abort;
    const moved = this.#elsewhere ? this.#options.moved() : [];
    let overdue = false;
    const timeout = setTimeout(() => {
      overdue = true;
      dial.abort.abort();
    }, context.limits.dialMs);
    try {
      const connection = await node.dial([...(moved.length > 0 ? moved : member.addresses)], { signal, force: true });
      this.#movedTo = moved.length > 0 ? withoutKey(connection.remoteAddr) : undefined;
      try {
        const stream = await connection.newStream(protocol, { signal });
        if (this.#stopped()) return reset(connection, "stopped");
        this.#greet(
          new FramedStream(
            context,
            {
              connection,
              stream,
              counters: this.#options.counters,
              queueBytesMax: this.#options.queueBytesMax,
              sendBytesMax: this.#options.sendBytesMax,
              onClose: (reason) => this.#closed(reason),
            },
            HELLO_BYTES_MAX,
          ),
        );
      } catch (problem) {
        reset(connection, describe(problem));
        throw problem;
      }
    } catch (problem) {
      // A timeout means lost packets, or a suspended or hung process whose kernel still accepts connections.
      this.#retry(
        overdue
          ? `no answer to a connection attempt for ${context.limits.dialMs / 1_000} s: its ` +
              "process may hang, or the network may be dropping packets"
          : describe(problem),
      );
    } finally {
      clearTimeout(timeout);
      this.#dial = undefined;
    }
  }

  #greet(framed: FramedStream): void {
    this.#state = "greeting";
    this.#framed = framed;
    framed.onFrame = (frame) => this.#greeted(framed, frame);
    framed.send(encodeHello(this.#options.own()));
    framed.run();
  }

  #greeted(framed: FramedStream, frame: Uint8Array): void {
    const { member, logger, context } = this.#options;
    const own = this.#options.own();
    const decoded = decodeHello(frame);
    const refusal = decoded.ok
      ? helloMismatch(own, decoded.hello, { role: "replica", replica: member.replica })
      : decoded.rejection;
    if (decoded.ok && own.role === "replica" && isAhead(own, decoded.hello)) this.#options.onAhead?.();
    if (!decoded.ok || refusal !== undefined) {
      const reason = refusal?.detail ?? "handshake";
      if (reason !== this.#problem)
        logger.warn({ replica: member.replica, reason }, `refused replica ${member.replica}: ${reason}`);
      framed.close(reason);
      return;
    }
    framed.open(this.#options.receiveBytesMax);
    framed.onFrame = this.#options.onFrame;
    framed.onHeartbeat = this.#options.onHeartbeat;
    this.#state = "up";
    this.#upSinceMs = context.clock.ms;
    this.#problem = undefined;
    this.#instance = decoded.hello.instance;
    this.#options.onUp(decoded.hello.instance);
  }

  #closed(reason: string): void {
    const wasUp = this.#state === "up";
    this.#framed = undefined;
    this.#instance = undefined;
    if (wasUp && this.#options.context.clock.ms - this.#upSinceMs >= STEADY_MS) this.#failures = 0;
    this.#retry(reason);
    if (wasUp) this.#options.onDown();
  }

  #stopped(): boolean {
    return this.#state === "stopped";
  }
}
