/**
 * Counts what a real replica sends, inside its process. While the replica is paced, its engine gets no ticks, and the
 * frames that arrive wait for the next round. The counts then do not depend on how busy the machine is.
 */
import { subscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { Epochs } from "@narses/client";
import { addTo, typeOf, type Traffic } from "../complexity/index.ts";
import type { ClusterConfig } from "@narses/core";
import { codecOf, engineOf, type Codec, type EngineFactory, type Input } from "@narses/runtime";
import { TAG } from "@narses/wire";
import type { Interceptor } from "./intercept.ts";

/**
 * The network limits of tapped replicas and their clients. A busy machine may starve a process for a long time, and
 * pings would make the bytes at the sockets depend on that time.
 */
export const TAPPED_LIMITS = { dialMs: 300_000, handshakeMs: 300_000, pingMs: 600_000, silenceMs: 1_200_000 } as const;

export interface TapOrder {
  readonly paced?: boolean;
  /** Delivers this many of the waiting frames, except those of the types in `lose`. */
  readonly deliver?: number;
  readonly lose?: readonly string[];
  readonly input?: Input;
  readonly ticks?: number;
  /** Lets the engine hear of its durable checkpoints. */
  readonly checkpoint?: true;
  /** Discards what was counted so far. */
  readonly count?: true;
}

export interface TapSample {
  readonly sent: Traffic;
  /** The clients' traffic, as the types `requests` and `replies`. */
  readonly clients: Traffic;
  /** The number of frames that came from other replicas. */
  readonly arrived: number;
  readonly waiting: number;
  readonly checkpoints: number;
  /** The last slot that the engine has handed to execution. */
  readonly decidedSeq: number;
  /** The bytes in both directions on the TCP connections that other replicas made to this one. */
  readonly socketBytes: number;
}

/** Reports of blocks follow the clock and not the batches, so they are no part of the cost of a decision. */
const isPeriodic = (frame: Uint8Array): boolean => frame[1] === TAG.BLOCK_REPORT;

export class Tap implements Interceptor {
  readonly #cluster: ClusterConfig;
  readonly #codec: Codec;
  readonly #sockets: Socket[] = [];
  readonly #waiting: { readonly type: string; readonly deliver: () => void }[] = [];
  readonly #types = new Map<number | undefined, string>();
  /** The checkpoints that the engine has not heard of. It is undefined once the replica runs freely. */
  #checkpoints: Input[] | undefined = [];
  readonly #inputs: Input[] = [];
  #counts = { sent: {}, clients: {}, arrived: 0, socketBytes: 0 };
  /** This is undefined until the first order about pacing, which comes before any client connects. */
  #paced: boolean | undefined;
  #decidedSeq = 0;

  constructor(cluster: ClusterConfig) {
    this.#cluster = cluster;
    this.#codec = codecOf(new Epochs(cluster));
    subscribe("net.server.socket", (event) => {
      if (this.#paced === undefined) this.#sockets.push((event as { socket: Socket }).socket);
    });
  }

  /** Whether the replica's clock should tick. A tick is the only way to make the runtime take a turn. */
  get needsTicks(): boolean {
    return this.#paced !== true || this.#inputs.length > 0;
  }

  readonly engine: EngineFactory = (...args) => {
    const engine = engineOf(this.#cluster)(...args);
    const ownStep = engine.step.bind(engine);
    const step: typeof ownStep = (input) => {
      const effects = ownStep(input);
      for (const effect of effects) if (effect.type === "execute") this.#decidedSeq = effect.seq;
      return effects;
    };
    engine.step = (input) => {
      if (input.type === "tick")
        return [...this.#inputs.splice(0), ...(this.#paced === true ? [] : [input])].flatMap((one) => step(one));
      if (input.type !== "checkpointed" || this.#checkpoints === undefined) return step(input);
      this.#checkpoints.push(input);
      return [];
    };
    return engine as ReturnType<EngineFactory>;
  };

  arrive(from: "peer" | "client", frame: Uint8Array | undefined, deliver: () => void): void {
    if (frame === undefined || (from === "client" && frame[1] !== TAG.BUNDLE)) return deliver();
    if (from === "peer" && isPeriodic(frame)) return deliver();
    if (from === "peer") this.#counts.arrived++;
    else addTo(this.#counts.clients, "requests", { messages: 1, bytes: frame.length });
    if (this.#paced === true) this.#waiting.push({ type: from === "peer" ? this.#typeOf(frame) : "request", deliver });
    else deliver();
  }

  reply(frame: Uint8Array, send: () => void): void {
    if (frame[1] === TAG.ANSWERS) addTo(this.#counts.clients, "replies", { messages: 1, bytes: frame.length });
    send();
  }

  sent(frame: Uint8Array): void {
    if (!isPeriodic(frame)) addTo(this.#counts.sent, this.#typeOf(frame), { messages: 1, bytes: frame.length });
  }

  /** Resolves when the engine has got the order's inputs. */
  async follow({ paced, deliver = 0, lose = [], input, ticks = 0, checkpoint, count }: TapOrder): Promise<void> {
    this.#paced = paced ?? this.#paced;
    if (count) this.#counts = { sent: {}, clients: {}, arrived: 0, socketBytes: this.#socketBytes };
    for (const frame of this.#waiting.splice(0, paced === false ? Infinity : deliver))
      if (!lose.includes(frame.type)) frame.deliver();
    if (input !== undefined) this.#inputs.push(input);
    for (let tick = 0; tick < ticks; tick++) this.#inputs.push({ type: "tick", wallMs: Date.now() });
    if (checkpoint) this.#inputs.push(...(this.#checkpoints?.splice(0) ?? []));
    if (checkpoint && this.#paced === false) this.#checkpoints = undefined;
    while (this.#inputs.length > 0) await delay(1);
  }

  sample(): TapSample {
    const socketBytes = this.#socketBytes - this.#counts.socketBytes;
    return {
      ...this.#counts,
      socketBytes,
      decidedSeq: this.#decidedSeq,
      waiting: this.#waiting.length,
      checkpoints: this.#checkpoints?.length ?? 0,
    };
  }

  get #socketBytes(): number {
    return this.#sockets.reduce((sum, socket) => sum + socket.bytesRead + socket.bytesWritten, 0);
  }

  #typeOf(frame: Uint8Array): string {
    const tag = frame[1];
    // Only the type of a vote frame depends on more than its tag, and the others can be large.
    const known = tag === TAG.VOTES ? undefined : this.#types.get(tag);
    if (known !== undefined) return known;
    const decoded = this.#codec.decodePeer(frame);
    const type = decoded.ok ? typeOf(decoded.value) : "invalid";
    this.#types.set(tag, type);
    return type;
  }
}
