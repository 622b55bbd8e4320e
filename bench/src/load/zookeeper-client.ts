/** A ZooKeeper client for the load generator. It pipelines its calls on one session, and uses a thousand nodes in turn. */
import { connect, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { NarsesError } from "@narses/core";
import type { LoadClient } from "@narses/lab/load";

const NODES = 1_000;
const TIMEOUT_MS = 40_000;
const PING_MS = 5_000;
/** ZooKeeper may never answer a word that arrives while it starts. */
const WORD_MS = 500;
export const OP = { CREATE: 1, DELETE: 2, GET_DATA: 4, SET_DATA: 5, PING: 11, ADD_WATCH: 106 } as const;
const EVENT_XID = -1;
const ANY_VERSION = -1;
const WATCHED = "/watched";

export type Field = number | string | Uint8Array | Buffer[];

export function encoded(field: Field): Buffer[] {
  if (Array.isArray(field)) return field;
  if (typeof field !== "number") return [...encoded(Buffer.byteLength(field)), Buffer.from(field)];
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeInt32BE(field);
  return [bytes];
}

const frameOf = (fields: readonly Field[]): Buffer => Buffer.concat(encoded(Buffer.concat(fields.flatMap(encoded))));
const FALSE = [Buffer.of(0)];
export const OPEN_ACL: readonly Field[] = [1, 31, "world", "anyone"];

function dial(address: string): Socket {
  const [host = "", port] = address.split(":");
  return connect({ host, port: Number(port), noDelay: true });
}

/** Returns whether the server is ZooKeeper's leader, or a gateway that reaches a quorum. */
export async function takesWrites(address: string): Promise<boolean> {
  const socket = dial(address).setTimeout(WORD_MS, () => socket.destroy());
  socket.write("srvr");
  return /^Mode: (leader|standalone)$/m.test(await text(socket));
}

export class Session {
  readonly opened: Promise<void>;
  onEvent: () => void = () => undefined;
  readonly #socket: Socket;
  readonly #waiting: ((error: number | string) => void)[] = [];
  #unread: Buffer = Buffer.alloc(0);
  #isOpen = false;
  #xid = 0;

  constructor(address: string) {
    this.#socket = dial(address);
    const pings = setInterval(() => void this.call(OP.PING).catch(() => undefined), PING_MS);
    this.#socket.on("data", (chunk: Buffer) => this.#receive(chunk));
    this.#socket.on("error", () => undefined);
    this.#socket.on("close", () => {
      clearInterval(pings);
      for (const settle of this.#waiting.splice(0)) settle("connection loss");
    });
    // The last zxid and the session id are longs, and each takes two zeros.
    this.opened = this.#exchange([0, 0, 0, TIMEOUT_MS, 0, 0, new Uint8Array(16), FALSE]);
  }

  call(op: number, ...fields: readonly Field[]): Promise<void> {
    return this.#exchange([++this.#xid, op, ...fields]);
  }

  close(): void {
    this.#socket.destroy();
  }

  #exchange(fields: readonly Field[]): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = (error: number | string): void =>
        error === 0 ? resolve() : reject(new NarsesError("CALL_FAILED", `a ZooKeeper call failed: ${error}`));
      if (this.#socket.destroyed) return settle("connection loss");
      this.#waiting.push(settle);
      // The calls of one turn leave in one write.
      this.#socket.cork();
      this.#socket.write(frameOf(fields));
      process.nextTick(() => this.#socket.uncork());
    });
  }

  #receive(chunk: Buffer): void {
    let bytes = Buffer.concat([this.#unread, chunk]);
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE(0)) {
      if (bytes.readInt32BE(4) === EVENT_XID) this.onEvent();
      else this.#waiting.shift()?.(this.#isOpen ? bytes.readInt32BE(16) : 0);
      this.#isOpen = true;
      bytes = bytes.subarray(4 + bytes.readInt32BE(0));
    }
    this.#unread = bytes;
  }
}

/** A call of `notifier` is a write, and ends when a second session gets its event. Only one may be in flight. */
export async function zooKeeperClients(address: string): Promise<Record<"writer" | "reader" | "notifier", LoadClient>> {
  const [session, watcher] = [new Session(address), new Session(address)];
  await Promise.all([session.opened, watcher.opened]);
  const paths = Array.from({ length: NODES }, (_, index) => `/node-${index}`);
  await Promise.all([...paths, WATCHED].map((path) => session.call(OP.CREATE, path, "", ...OPEN_ACL, 0)));
  await watcher.call(OP.ADD_WATCH, WATCHED, 0);
  let turn = 0;
  const nextPath = (): string => paths[turn++ % NODES] as string;
  const clientOf = (submit: (payload: Uint8Array) => Promise<void>): LoadClient => ({
    submit: ([payload = new Uint8Array(0)]) => submit(payload),
    resent: () => 0,
    close: () => Promise.resolve([session, watcher].forEach((own) => own.close())),
  });
  const notify = (payload: Uint8Array): Promise<void> =>
    new Promise((resolve, reject) => {
      watcher.onEvent = resolve;
      session.call(OP.SET_DATA, WATCHED, payload, ANY_VERSION).catch(reject);
    });
  return {
    writer: clientOf((payload) => session.call(OP.SET_DATA, nextPath(), payload, ANY_VERSION)),
    reader: clientOf(() => session.call(OP.GET_DATA, nextPath(), FALSE)),
    notifier: clientOf(notify),
  };
}
