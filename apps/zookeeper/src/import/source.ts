/** A session with the ZooKeeper from which a tree is copied. It only reads. */
import { connect, type Socket } from "node:net";
import { formatAddress, type Address } from "@narses/coordination/gateway";
import { CommandError, EXIT } from "@narses/cli";
import { FrameSplitter } from "../protocol/frames.ts";
import { JuteReader, JuteWriter } from "../protocol/jute.ts";
import { OP } from "../protocol/requests.ts";
import { PASSWORD_BYTES } from "../protocol/responses.ts";
import { ERROR } from "../state-machine/vocabulary.ts";

/** The longest answer, which is the list of a node's children. A longer one ends the import. */
const ANSWER_BYTES_MAX: number = 256 << 20;
/** The import ends if ZooKeeper has sent nothing for this long. Pings are answered sooner. */
const SILENCE_MS = 30_000;
const PING_INTERVAL_MS = 1_000;

export interface Reply {
  readonly zxid: number;
  readonly error: number;
  readonly body: JuteReader;
}

interface Waiting {
  readonly resolve: (frame: JuteReader) => void;
  readonly reject: (error: Error) => void;
}

export class Source {
  readonly #name: string;
  readonly #socket: Socket;
  readonly #waiting: Waiting[] = [];
  #pings: NodeJS.Timeout | undefined;
  #failure: Error | undefined;
  #xid = 0;

  constructor(address: Address, signal: AbortSignal) {
    this.#name = formatAddress(address);
    this.#socket = connect({ ...address, signal, noDelay: true, timeout: SILENCE_MS });
    const splitter = new FrameSplitter(ANSWER_BYTES_MAX);
    this.#socket.on("data", (chunk: Buffer) => {
      try {
        splitter.push(chunk, (frame) => this.#waiting.shift()?.resolve(new JuteReader(frame)));
      } catch (error) {
        this.#fail((error as Error).message);
      }
    });
    this.#socket.on("error", ({ message }) => this.#fail(message));
    this.#socket.on("timeout", () => this.#fail("it does not answer"));
    this.#socket.on("close", () => this.#fail("it closed the connection"));
  }

  /** Opens the session, and logs in with each `user:password`. */
  async open(logins: readonly string[]): Promise<void> {
    const greeting = new JuteWriter().int(0).long(0).int(SILENCE_MS).session("");
    const deadline = setTimeout(() => this.#fail("it does not answer"), SILENCE_MS);
    await this.#exchange(greeting.buffer(new Uint8Array(PASSWORD_BYTES))).finally(() => clearTimeout(deadline));
    for (const login of logins) await this.call(OP.AUTH, (body) => body.int(0).string("digest").string(login));
    // Only one ping is under way, so a silent server still runs into the socket's timeout.
    const ping = (): void => {
      this.call(OP.PING, (body) => body).then(
        () => (this.#pings = setTimeout(ping, PING_INTERVAL_MS).unref()),
        () => undefined,
      );
    };
    ping();
  }

  async call(op: number, writeBody: (writer: JuteWriter) => JuteWriter): Promise<Reply> {
    const body = await this.#exchange(writeBody(new JuteWriter().int(++this.#xid).int(op)));
    body.int();
    return { zxid: body.long(), error: body.int(), body };
  }

  /** Returns the newest zxid of the whole ensemble. */
  async newestZxid(): Promise<number> {
    const { error } = await this.call(OP.SYNC, (body) => body.string("/"));
    if (error !== ERROR.OK) this.#fail(`it answered sync with the error ${error}`);
    return (await this.call(OP.EXISTS, (body) => body.string("/").boolean(false))).zxid;
  }

  async close(): Promise<void> {
    clearTimeout(this.#pings);
    await this.call(OP.CLOSE_SESSION, (body) => body).catch(() => undefined);
    this.#socket.destroy();
  }

  #exchange(request: JuteWriter): Promise<JuteReader> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== undefined) throw this.#failure;
      this.#waiting.push({ resolve, reject });
      this.#socket.write(request.finish());
    });
  }

  #fail(problem: string): void {
    const message = `cannot read from ZooKeeper at ${this.#name}: ${problem}; check that it serves plain TCP there`;
    this.#failure ??= new CommandError("SOURCE_UNREACHABLE", EXIT.unreachable, message, { address: this.#name });
    this.#socket.destroy();
    for (const { reject } of this.#waiting.splice(0)) reject(this.#failure);
  }
}
