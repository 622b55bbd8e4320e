/**
 * Listens on a UDP port, and replies from the address that was asked (RFC 2181, section 4.1). Node does not tell where
 * a datagram was sent, so a wildcard address becomes one socket for each address of the host.
 */
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { isIPv4 } from "node:net";
import os from "node:os";
import type { Logger } from "narses";

/** The interval at which a wildcard port looks for new addresses of the host. */
const ADDRESS_CHECK_MS = 1_000;
/** Linux takes all of 127.0.0.0/8 as its own without listing it, and resolvers are often pointed at 127.0.0.x. */
const UNLISTED_ADDRESSES = Array.from({ length: process.platform === "linux" ? 254 : 0 }, (_, i) => `127.0.0.${i + 1}`);

/** Returns undefined if `host` is no wildcard, or if a sandbox hides the host's addresses. */
function addressesBehind(host: string): Set<string> | undefined {
  if (host !== "0.0.0.0" && host !== "::") return undefined;
  try {
    const listed = Object.entries(os.networkInterfaces()).flatMap(([name, own = []]) =>
      own.map(({ address, scopeid }) => (scopeid ? `${address}%${name}` : address)),
    );
    return new Set([...listed, ...UNLISTED_ADDRESSES].filter((address) => host === "::" || isIPv4(address)));
  } catch {
    return undefined;
  }
}

/** It never rejects, and gives undefined for a message that gets no reply. */
type Reply = (message: Buffer) => Promise<Buffer | undefined>;

export class UdpPort {
  readonly #port: number;
  readonly #reply: Reply;
  readonly #logger: Logger;
  readonly #sockets = new Map<string, Socket>();
  #timer: NodeJS.Timeout | undefined;
  #lastProblem: string | undefined;

  constructor(port: number, reply: Reply, logger: Logger) {
    this.#port = port;
    this.#reply = reply;
    this.#logger = logger;
  }

  /** `host` is an IP address. The caller must close the port even if this rejects. */
  async listen(host: string): Promise<void> {
    const addresses = addressesBehind(host);
    if (addresses === undefined) return this.#bind(host);
    await this.#cover(addresses);
    this.#timer = setInterval(() => {
      const current = addressesBehind(host);
      if (current !== undefined) this.#cover(current).catch((error: unknown) => this.#note(error as Error));
    }, ADDRESS_CHECK_MS);
  }

  close(): void {
    clearInterval(this.#timer);
    for (const address of this.#sockets.keys()) this.#unbind(address);
  }

  async #cover(addresses: ReadonlySet<string>): Promise<void> {
    for (const address of this.#sockets.keys()) if (!addresses.has(address)) this.#unbind(address);
    const added = [...addresses].filter((address) => !this.#sockets.has(address));
    for (const outcome of await Promise.allSettled(added.map((address) => this.#bind(address)))) {
      const error = outcome.status === "rejected" ? (outcome.reason as NodeJS.ErrnoException) : undefined;
      // An IPv6 address is listed before it can be used. The next check tries it again.
      if (error !== undefined && error.code !== "EADDRNOTAVAIL") throw error;
    }
  }

  async #bind(address: string): Promise<void> {
    const socket = createSocket(isIPv4(address) ? "udp4" : "udp6", (message, client) => {
      void this.#reply(message).then((reply) => {
        // Sending to port 0 throws. A client that has gone away is no error of the gateway.
        if (reply !== undefined && this.#sockets.get(address) === socket && client.port !== 0)
          socket.send(reply, client.port, client.address, () => undefined);
      });
    });
    this.#sockets.set(address, socket);
    try {
      await once(socket.bind(this.#port, address), "listening");
    } catch (error) {
      this.#unbind(address);
      throw error;
    }
    socket.on("error", (error) => this.#note(error));
  }

  #unbind(address: string): void {
    this.#sockets.get(address)?.close();
    this.#sockets.delete(address);
  }

  #note({ message }: Error): void {
    if (message !== this.#lastProblem) this.#logger.error({ problem: message }, "the DNS port failed");
    this.#lastProblem = message;
  }
}
