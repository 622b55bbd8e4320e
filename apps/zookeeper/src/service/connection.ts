/** Takes a connection from its first bytes to its session, and closes it. */
import type { Socket } from "node:net";
import { FrameSplitter, REQUEST_BYTES_MAX } from "../protocol/frames.ts";
import { readGreeting, readRequest, type Greeting } from "../protocol/requests.ts";
import { greetingFrame, NO_SESSION } from "../protocol/responses.ts";
import { sessions } from "../state-machine/sessions.ts";
import type { Backend } from "./backend.ts";
import { admit } from "./handshake.ts";
import { Session } from "./session.ts";
import { answerWord } from "./words.ts";

/** A connection that has sent no greeting after this long is closed. */
const GREETING_MS = 10_000;
/** A closing connection is destroyed if its client has not taken the last bytes after this long. */
const LINGER_MS = 1_000;

export class Connection {
  readonly #backend: Backend;
  /** The sessions that this gateway serves, by id. */
  readonly #sessions: Map<string, Session>;
  readonly #socket: Socket;
  readonly #client: string;
  readonly #splitter: FrameSplitter;
  readonly #greetingTimer: NodeJS.Timeout;
  /** The first bytes, until there are four. They may be a word instead of a length. */
  #start: Buffer | undefined = Buffer.alloc(0);
  /** The requests that came behind the greeting, before the session was open. */
  #early: Buffer[] | undefined;
  #session: Session | undefined;
  #isClosed = false;

  constructor(backend: Backend, served: Map<string, Session>, socket: Socket) {
    this.#backend = backend;
    this.#sessions = served;
    this.#socket = socket;
    this.#splitter = new FrameSplitter(backend.settings.requestBytesMax ?? REQUEST_BYTES_MAX);
    this.#client = `${socket.remoteAddress}:${socket.remotePort}`;
    this.#greetingTimer = setTimeout(() => this.#close("the client sent no greeting"), GREETING_MS);
    socket.on("data", (chunk: Buffer) => this.#onData(chunk));
    socket.once("close", () => {
      const { pendingBytes } = this.#splitter;
      this.#close(pendingBytes === 0 ? undefined : `the client left after ${pendingBytes} bytes of a frame`);
    });
  }

  #onData(received: Buffer): void {
    if (this.#isClosed) return;
    let chunk = received;
    if (this.#start !== undefined) {
      chunk = Buffer.concat([this.#start, received]);
      this.#start = chunk.length < 4 ? chunk : undefined;
      if (this.#start !== undefined) return;
    }
    try {
      const word = chunk === received ? "" : chunk.toString("latin1", 0, 4);
      if (/^[a-z]{4}$/.test(word)) return this.#close(undefined, answerWord(this.#backend, this.#sessions, word));
      this.#splitter.push(chunk, (frame) => this.#onFrame(frame));
    } catch (error) {
      return this.#fail(error);
    }
    this.#session?.proceed();
  }

  #onFrame(frame: Buffer): void {
    if (this.#session !== undefined) return this.#session.receive(readRequest(frame));
    if (this.#early !== undefined) return void this.#early.push(frame);
    const greeting = readGreeting(frame);
    this.#early = [];
    this.#socket.pause();
    clearTimeout(this.#greetingTimer);
    this.#greet(greeting).catch((error: unknown) => this.#fail(error));
  }

  async #greet(greeting: Greeting): Promise<void> {
    const admitted = await admit(this.#backend, greeting);
    if (typeof admitted === "string") return this.#close(admitted, greetingFrame(greeting, NO_SESSION));
    if (this.#isClosed) return;
    // The notes of later blocks did not reach this connection yet.
    const stored = this.#backend.mirror.read(({ store }) => sessions.get(store, admitted.session));
    if (stored?.generation !== admitted.generation) return this.#close("the session has ended or moved again");
    const session = new Session(this.#backend, {
      ...admitted,
      socket: this.#socket,
      close: (reason) => this.#close(reason),
    });
    this.#session = session;
    this.#sessions.set(admitted.session, session);
    session.greet(greetingFrame(greeting, admitted));
    for (const frame of this.#early?.splice(0) ?? []) session.receive(readRequest(frame));
    session.proceed();
  }

  #fail(error: unknown): void {
    this.#close(this.#backend.explain(error));
  }

  #close(reason?: string, last: Buffer | string = ""): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    clearTimeout(this.#greetingTimer);
    const id = this.#session?.session;
    if (reason !== undefined)
      this.#backend.logger.warn({ client: this.#client, session: id }, `a connection was closed: ${reason}`);
    this.#session?.end();
    if (id !== undefined && this.#sessions.get(id) === this.#session) this.#sessions.delete(id);
    // Unread input would make the system reset the connection, and the client could lose the last answer.
    this.#socket.resume().end(last);
    setTimeout(() => this.#socket.destroy(), LINGER_MS).unref();
  }
}
