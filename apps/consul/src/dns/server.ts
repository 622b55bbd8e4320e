/** Serves DNS over UDP and TCP on one port. */
import { lookup } from "node:dns/promises";
import type { Socket } from "node:net";
import { formatAddress, openListener, type Address, type Listener } from "@narses/coordination/gateway";
import { NarsesError, type Logger } from "narses";
import { answerMessage } from "./messages.ts";
import type { Resolve } from "./records.ts";
import { UdpPort } from "./udp-port.ts";

/** The most DNS connections over TCP. A further one is closed at once. */
const DNS_CONNECTIONS_MAX = 1_024;
/** A DNS connection is closed if nothing moves on it for this long. */
const DNS_IDLE_MS = 10_000;
/** If the system chooses the port for TCP, it may be taken for UDP. The gateway then tries this many others. */
const PORT_ATTEMPTS = 8;

export interface DnsServer {
  readonly address: Address;
  close(): void;
}

type Answerer = (message: Buffer, isTcp: boolean) => Promise<Buffer | undefined>;

/** Answers the messages of a connection in order. It reads no further while the client does not take the answers. */
async function serveConnection(socket: Socket, answer: Answerer): Promise<void> {
  let unread = Buffer.alloc(0);
  for await (const chunk of socket) {
    unread = Buffer.concat([unread, chunk as Buffer]);
    while (unread.length >= 2 && unread.length >= 2 + unread.readUInt16BE(0)) {
      const end = 2 + unread.readUInt16BE(0);
      const reply = await answer(unread.subarray(2, end), true);
      if (reply === undefined) return;
      unread = unread.subarray(end);
      const length = Buffer.of(reply.length >> 8, reply.length & 0xff);
      await new Promise((resolve) => socket.write(Buffer.concat([length, reply]), resolve));
    }
  }
}

async function bind(
  { host, port }: Address,
  answer: Answerer,
  attempts: number,
  logger: Logger,
): Promise<[Listener, UdpPort]> {
  const limits = { connectionsMax: DNS_CONNECTIONS_MAX, allowHalfOpen: true, isPublic: true };
  const tcp = await openListener({ ...limits, address: { host, port }, flag: "dns-listen", tls: {}, logger });
  const udp = new UdpPort(tcp.address.port, (message) => answer(message, false), logger);
  try {
    await udp.listen((await lookup(host)).address);
    return [tcp, udp];
  } catch (error) {
    await tcp.close();
    udp.close();
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "EADDRINUSE" && port === 0 && attempts > 1) return bind({ host, port }, answer, attempts - 1, logger);
    const address = formatAddress({ host, port });
    const problem = `the gateway cannot serve DNS on ${address} (${message}); pass another address to --dns-listen, or --no-dns`;
    throw new NarsesError(code === "EADDRINUSE" ? "PORT_IN_USE" : "CONFIG_INVALID", problem, { address });
  }
}

/** @throws NarsesError PORT_IN_USE or CONFIG_INVALID if the address cannot be used. */
export async function serveDns(address: Address, resolve: Resolve, logger: Logger): Promise<DnsServer> {
  const noteDefect = (error: unknown): undefined => {
    if (!(error instanceof NarsesError))
      logger.error({ stack: (error as Error).stack }, "a DNS question failed unexpectedly; please report this defect");
    return undefined;
  };
  const answer: Answerer = (message, isTcp) =>
    answerMessage(message, isTcp, resolve).catch(
      (error: unknown) => noteDefect(error) ?? answerMessage(message, isTcp, () => "SERVFAIL"),
    );
  const [tcp, udp] = await bind(address, answer, PORT_ATTEMPTS, logger);
  tcp.accept((socket) => {
    const end = (): void => void socket.destroy();
    serveConnection(socket.setTimeout(DNS_IDLE_MS, end), answer).then(end, end);
  });
  return {
    address: tcp.address,
    close() {
      udp.close();
      void tcp.close();
    },
  };
}
