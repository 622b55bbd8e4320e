/**
 * Finds free local ports for replicas. Seconds may pass before a replica listens, and meanwhile another demo, drill or
 * `dev` could pick the same ports. A process therefore reserves a TCP port by binding the UDP port with the same
 * number. That does not hinder the replica, and the reservation ends with the process.
 */
import { createSocket, type Socket } from "node:dgram";
import { createServer } from "node:net";
import { NarsesError } from "@narses/core";

const FIRST = 21_000;
/** Systems hand out ports for outgoing connections from 32768 on. */
const END = 32_000;
const STEP = 10;
const HOST = "127.0.0.1";

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen({ port, host: HOST, exclusive: true }, () => server.close(() => resolve(true)));
  });

/**
 * Reserves a port, and returns false if it is already reserved. Returns true where UDP is forbidden. The socket is
 * always added to `held`.
 */
const reserve = (port: number, held: Socket[]): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = createSocket("udp4").unref();
    held.push(socket);
    socket.on("error", (error: NodeJS.ErrnoException) => resolve(error.code !== "EADDRINUSE"));
    socket.bind({ port, address: HOST, exclusive: true }, () => resolve(true));
  });

async function take(base: number, count: number): Promise<boolean> {
  const held: Socket[] = [];
  for (let port = base; port < base + count; port++) {
    // Reserve first. Probing binds the TCP port briefly, which could make its owner's `listen` fail.
    if ((await reserve(port, held)) && (await isFree(port))) continue;
    for (const socket of held) socket.close();
    return false;
  }
  return true;
}

/**
 * Returns the first of `count` consecutive free ports. No other call in any process gets them while this process lives.
 * @throws NarsesError PORT_IN_USE when there are none.
 */
export async function freePorts(count: number): Promise<number> {
  for (let base = FIRST + (process.pid % 800) * STEP; base + count <= END; base += STEP) {
    if (await take(base, count)) return base;
  }
  throw new NarsesError(
    "PORT_IN_USE",
    `no ${count} consecutive ports are free from ${FIRST} to ${END}; stop a program that listens in that range`,
  );
}
