/** A reverse proxy whose treatment of each request and each WebSocket a test decides. */
import { once } from "node:events";
import { createServer, request, type IncomingMessage, type ServerResponse } from "node:http";
import { connect, type AddressInfo, type Socket } from "node:net";
import type { Duplex, Readable, Writable } from "node:stream";
import { createGzip } from "node:zlib";
import { onTestFinished } from "vitest";

export interface Fault {
  /** The proxy answers by itself. With `isForwarded`, the gateway handles the request first. */
  readonly invent?: { readonly status: number; readonly body: string; readonly isForwarded: boolean };
  /** After this many bytes of the answer, or this long, the proxy does `then`. */
  readonly afterBytes?: number;
  readonly afterMs?: number;
  readonly then?: "reset" | "end" | "silence";
}

export class Proxy {
  url = "";
  hasUpgrades = true;
  /** Compresses what HTTP allows it to, and holds the bytes back as a compressor does. */
  compresses = false;
  faultOf: (request: IncomingMessage) => Fault = () => ({});
  /** The bytes that have gone to the client. */
  bytes = 0;
  upgrades = 0;
  /** The faults that have taken effect. */
  readonly faults: string[] = [];
  readonly #port: number;
  readonly #sockets = new Set<Duplex>();

  private constructor(target: string) {
    this.#port = Number(new URL(target).port);
  }

  static async before(target: string, settings: Partial<Proxy> = {}): Promise<Proxy> {
    const proxy = Object.assign(new Proxy(target), settings);
    const server = createServer({ keepAliveTimeout: 0 }, (incoming, response) => proxy.#forward(incoming, response));
    server.on("upgrade", (incoming, socket) => proxy.#tunnel(incoming, socket));
    server.on("connection", (socket) => proxy.#track(socket));
    await once(server.listen(0, "127.0.0.1"), "listening");
    proxy.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    onTestFinished(() => {
      server.close();
      proxy.cutAll();
    });
    return proxy;
  }

  cutAll(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on("error", () => undefined).once("close", () => this.#sockets.delete(socket));
  }

  #forward(incoming: IncomingMessage, response: ServerResponse): void {
    const fault = this.faultOf(incoming);
    const invent = ({ status, body }: NonNullable<Fault["invent"]>) => {
      this.faults.push("status");
      response.writeHead(status).end(body);
    };
    if (fault.invent?.isForwarded === false) return invent(fault.invent);
    const { method, url: path, headers } = incoming;
    const onward = request({ port: this.#port, host: "127.0.0.1", method, path, headers, agent: false }, (answer) => {
      if (fault.invent !== undefined) return invent(fault.invent);
      const { "content-length": _length, connection: _connection, ...passed } = answer.headers;
      const isPacked = this.compresses && !passed["cache-control"]?.includes("no-transform");
      response.writeHead(answer.statusCode ?? 502, { ...passed, ...(isPacked && { "content-encoding": "gzip" }) });
      if (fault.afterBytes !== 0) response.flushHeaders();
      answer.on("error", () => response.destroy());
      this.#carry(isPacked ? answer.pipe(createGzip()) : answer, response, fault);
    });
    response.once("close", () => onward.destroy());
    incoming.pipe(onward.on("error", () => response.destroy()));
  }

  #tunnel(incoming: IncomingMessage, near: Duplex): void {
    const fault = this.hasUpgrades ? this.faultOf(incoming) : { invent: { status: 400 } };
    if (fault.invent !== undefined)
      return void near.resume().end(`HTTP/1.1 ${fault.invent.status} No\r\ncontent-length: 0\r\n\r\n`);
    this.upgrades++;
    const far = this.#track(connect(this.#port, "127.0.0.1"));
    const headers = Object.entries(incoming.headers).map((pair) => pair.join(": "));
    far.write(`GET ${incoming.url} HTTP/1.1\r\n${headers.join("\r\n")}\r\n\r\n`);
    near.once("close", () => far.destroy()).pipe(far);
    this.#carry(far, near, fault as Fault);
  }

  #carry(from: Readable, to: Writable, { afterBytes = Infinity, afterMs, then }: Fault): void {
    let left = afterBytes;
    let isBroken = false;
    const breakOff = () => {
      if (isBroken) return;
      isBroken = true;
      this.faults.push(String(then));
      if (then === "reset") to.destroy();
      if (then === "end") to.end();
    };
    const timer = afterMs === undefined ? undefined : setTimeout(breakOff, afterMs);
    to.once("close", () => clearTimeout(timer));
    from.on("data", (chunk: Buffer) => {
      if (isBroken) return;
      const passed = chunk.subarray(0, left);
      left -= passed.length;
      this.bytes += passed.length;
      if (passed.length > 0) to.write(passed);
      if (passed.length < chunk.length) breakOff();
    });
    from.once("end", () => {
      clearTimeout(timer);
      if (!isBroken) to.end();
    });
  }
}
