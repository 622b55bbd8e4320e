/**
 * Reserves loopback ports for this process until it exits. A port that was free a moment ago may be taken by the time a
 * test listens on it, or dials it and expects no answer. So ports are reserved in blocks, and the process that listens
 * on the first port of a block (the guard) may use the others.
 */
import { createServer, type Server } from "node:net";
import { until } from "./wait.ts";

/**
 * The first port of the range. The range is below the ephemeral ports (from 32768 on Linux), and apart from the ports
 * of the demo and the bench (from 21000).
 */
const FIRST = 10_000;
const END = 12_000;
/** The size of a block, including its guard. */
const BLOCK = 40;

function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(undefined));
    server.listen({ port, host: "127.0.0.1", exclusive: true }, () => resolve(server));
  });
}

async function isFree(port: number): Promise<boolean> {
  const server = await listen(port);
  if (server === undefined) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}

/**
 * Takes a block whose ports nobody uses, and returns its first port. The guard listens until this process ends, however
 * it ends.
 */
async function takeBlock(): Promise<number> {
  const blocks = (END - FIRST) / BLOCK;
  for (let i = 0; i < blocks; i++) {
    const first = FIRST + ((process.pid + i) % blocks) * BLOCK;
    const guard = await listen(first);
    if (guard === undefined) continue;
    guard.unref();
    if ((await Promise.all(Array.from({ length: BLOCK - 1 }, (_, at) => isFree(first + 1 + at)))).every(Boolean))
      return first;
    guard.close();
  }
  throw new RangeError(
    `every block of ${BLOCK} loopback ports from ${FIRST} to ${END} is in use; stop the processes that listen there`,
  );
}

let next = 0;
let end = 0;
let turn: Promise<unknown> = Promise.resolve();

/** Returns `count` consecutive ports that were never handed out before in this process. */
export function reservePorts(count: number): Promise<readonly number[]> {
  if (count >= BLOCK) throw new RangeError(`at most ${BLOCK - 1} ports can be reserved at a time`);
  const taken = turn.then(async () => {
    if (next + count > end) {
      next = (await takeBlock()) + 1;
      end = next + BLOCK - 1;
    }
    next += count;
    return Array.from({ length: count }, (_, i) => next - count + i);
  });
  turn = taken.catch(() => undefined);
  return taken;
}

/** Waits until no other process holds this port, and returns the function that releases it. */
async function lock(what: string, port: number): Promise<() => void> {
  const guard = await until(what, () => listen(port), { patienceMs: 3_600_000, pollMs: 500 });
  return () => void guard.close();
}

/** Waits until no other process packs the tarball. Returns the function that lets the next one do so. */
export const lockPacking = (): Promise<() => void> => lock("another process to finish packing", END + 1);

/**
 * Waits until no other test file runs the stored clusters, whose ports are part of their ids. Returns the function that
 * releases those ports. Call it as `beforeAll(reserveStoredPorts, 0)`, because it has its own time limit.
 */
export const reserveStoredPorts = (): Promise<() => void> => lock("the ports of the stored clusters", END);

/** Returns a loopback host with a reserved port. */
export async function reserveAddress(): Promise<string> {
  const [port] = await reservePorts(1);
  return `127.0.0.1:${String(port)}`;
}
