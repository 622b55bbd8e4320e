/** A bare client of ZooKeeper. It never reconnects or repeats a call, so a test sees exactly what the server sent. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { FrameSplitter } from "../../src/protocol/frames.ts";
import { JuteReader, JuteWriter } from "../../src/protocol/jute.ts";
import type { Granted } from "../../src/protocol/responses.ts";
import { PING, readBody, writeBody, type Call, type Fields } from "./calls.ts";

/** The error that clients report when the connection closes before the answer. */
export const CONNECTION_LOSS = -4;
const EVENT_NAMES = ["", "created", "deleted", "changed", "children"];

export interface Reply extends Fields {
  readonly zxid: number;
  readonly error: number;
}

export interface ClientOptions extends Partial<Granted> {
  readonly lastZxid?: number;
  /** The client sends no pings. */
  readonly isSilent?: boolean;
}

export const dial = (port: number): Socket => connect({ host: "127.0.0.1", port, noDelay: true });
export const askWord = (port: number, word: string): Promise<string> => text(dial(port).end(word));

export function greetingOf(options: ClientOptions): Buffer {
  const { lastZxid = 0, timeoutMs = 40_000, session = "", password = new Uint8Array(16) } = options;
  return new JuteWriter()
    .int(0)
    .long(lastZxid)
    .int(timeoutMs)
    .session(session)
    .buffer(password)
    .boolean(false)
    .finish();
}

export class Client {
  readonly socket: Socket;
  /** The events that have arrived, such as "created /a". */
  readonly events: string[] = [];
  readonly closed: Promise<void>;
  /** Resolves with the answer to the greeting, or with undefined if the server closes the connection instead. */
  readonly greeted: Promise<Granted | undefined>;
  granted: Granted | undefined;
  lastZxid: number;
  /** When the last frame arrived, on the monotonic clock. */
  heardAtMs = 0;
  readonly #waiting: { readonly xid: number; readonly op: number; readonly resolve: (reply: Reply) => void }[] = [];
  #xid = 0;

  /** The connection closes with the current test. */
  constructor(server: number | Socket, options: ClientOptions = {}) {
    const socket = typeof server === "number" ? dial(server) : server;
    const splitter = new FrameSplitter(2 ** 28);
    this.socket = socket;
    this.lastZxid = options.lastZxid ?? 0;
    this.closed = new Promise((resolve) => socket.once("close", () => resolve()));
    this.greeted = Promise.race([once(socket, "greeted").catch(() => undefined), this.closed]).then(() => this.granted);
    socket.on("error", () => undefined);
    socket.on("data", (chunk: Buffer) => splitter.push(chunk, (frame) => this.#receive(new JuteReader(frame))));
    socket.write(greetingOf(options));
    const ping = (): void => void (options.isSilent === true || this.send(PING));
    const pings = setInterval(ping, (options.timeoutMs ?? 40_000) / 4);
    socket.once("close", () => {
      clearInterval(pings);
      for (const { resolve } of this.#waiting.splice(0)) resolve({ zxid: 0, error: CONNECTION_LOSS });
    });
    onTestFinished(() => void socket.destroy());
  }

  /** @throws RangeError unless the server grants a session. */
  static async connect(server: number | Socket, options: ClientOptions = {}): Promise<Client> {
    const client = new Client(server, options);
    if (!(await client.greeted)?.session) throw new RangeError("the server has granted no session");
    return client;
  }

  /** Returns the options with which another connection takes this session over. */
  get resumption(): ClientOptions {
    return { ...this.granted, lastZxid: this.lastZxid };
  }

  send(call: Call): Promise<Reply> {
    if (this.socket.destroyed) return Promise.resolve({ zxid: 0, error: CONNECTION_LOSS });
    const xid = ++this.#xid;
    this.socket.write(writeBody(new JuteWriter().int(xid).int(call.op), call).finish());
    return new Promise((resolve) => this.#waiting.push({ xid, op: call.op, resolve }));
  }

  /** Sends all calls without waiting for any answer. */
  pipeline(calls: readonly Call[]): Promise<Reply[]> {
    this.socket.cork();
    const replies = calls.map((call) => this.send(call));
    this.socket.uncork();
    return Promise.all(replies);
  }

  /** Pipelines the calls, and throws if one fails. */
  async must(...calls: readonly Call[]): Promise<Reply[]> {
    const replies = await this.pipeline(calls);
    const failed = replies.findIndex(({ error, parts }) => error !== 0 || parts?.[0]?.op === -1);
    if (failed < 0) return replies;
    throw new RangeError(JSON.stringify([replies[failed], calls[failed]]).slice(0, 500));
  }

  #receive(reader: JuteReader): void {
    this.heardAtMs = performance.now();
    const xid = reader.int();
    if (this.granted === undefined) {
      this.granted = { timeoutMs: reader.int(), session: reader.session(), password: reader.buffer() as Uint8Array };
      return void this.socket.emit("greeted");
    }
    const [zxid, error] = [reader.long(), reader.int()];
    if (xid === -1) {
      const [type] = [reader.int(), reader.int()];
      return void this.events.push(`${EVENT_NAMES[type]} ${reader.string()}`);
    }
    const waiting = this.#waiting.shift();
    // ZooKeeper answers every ping with the xid −2.
    if (waiting === undefined || (xid !== waiting.xid && xid !== -2))
      throw new RangeError(`the answer ${xid} came in place of ${waiting?.xid}`);
    if (zxid > 0 && zxid < this.lastZxid) throw new RangeError(`the zxid went from ${this.lastZxid} back to ${zxid}`);
    this.lastZxid = Math.max(this.lastZxid, zxid);
    const fields = error === 0 ? readBody(reader, waiting.op) : {};
    if (!reader.isAtEnd) throw new RangeError(`the answer to a call of the type ${waiting.op} is too long`);
    waiting.resolve({ zxid, error, ...fields });
  }
}
