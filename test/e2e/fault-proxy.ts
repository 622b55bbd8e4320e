/**
 * TCP proxies between machines, one for each directed pair. A machine is a loopback port on which a replica may listen.
 * It dials every other machine through a proxy of its own, and dials itself directly. So a replica is near to itself
 * and far from the others, and a test can delay, cut, stall or damage one direction of one pair.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, connect as dial, type AddressInfo, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Tunnels } from "@narses/network";
import { Random } from "../../packages/simulator/src/base/random.ts";

/** One-way delay. Each pair of machines gets a fixed distance in this range, and each chunk gets jitter on top. */
export interface Latency {
  readonly minMs: number;
  readonly maxMs: number;
  /** Chooses the distances and the jitter. */
  readonly seed?: number;
}

/** Machines in one region. Tests that send many operations one after the other use this to stay short. */
export const REGIONAL: Latency = { minMs: 5, maxMs: 15 };
/** Machines on one continent. */
export const CONTINENTAL: Latency = { minMs: 10, maxMs: 50 };
/** The share of a latency range that is jitter. */
const JITTER_SHARE = 0.25;

/** What a link does to the bytes in both directions, in addition to its latency. */
export interface LinkFaults {
  /** Extra delay each way. */
  delayMs: number;
  /** Whether the link closes its connections, including new ones. */
  cut: boolean;
  /** Whether the link holds bytes back instead of passing them on. */
  stalled: boolean;
  /** The number of upcoming chunks in which one bit is flipped. */
  corrupt: number;
}

const NO_FAULTS: Readonly<LinkFaults> = { delayMs: 0, cut: false, stalled: false, corrupt: 0 };

export const loopback = (port: number | undefined): string => `/ip4/127.0.0.1/tcp/${port ?? 0}`;

/** An uplink reads ahead by this time, so that a late timer does not leave it idle. */
const UPLINK_BUFFER_MS = 20;

/** The one line on which all connections of a machine send, in the order in which their chunks were read. */
class Uplink {
  mbit = Infinity;
  #freeMs = 0;

  /** Returns the time until the chunk has left. Its socket is not read meanwhile, which holds the sender back. */
  carry(from: Socket, chunk: Buffer): number {
    const nowMs = performance.now();
    this.#freeMs = Math.max(nowMs, this.#freeMs) + chunk.length / (125 * this.mbit);
    const waitMs = this.#freeMs - nowMs;
    if (waitMs > UPLINK_BUFFER_MS) {
      from.pause();
      setTimeout(() => from.resume(), waitMs - UPLINK_BUFFER_MS);
    }
    return waitMs;
  }
}

/** The uplinks of the machine that dials and of the machine that listens. */
type Ends = readonly [near: Uplink, far: Uplink];

interface Passing {
  readonly chunk: Buffer;
  readonly dueMs: number;
}

/** One direction of a connection. It passes chunks on when they are due, and in order, as TCP does under jitter. */
class Pipe {
  readonly #to: Socket;
  readonly #faults: LinkFaults;
  #queue: Passing[] = [];
  #ended = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(to: Socket, faults: LinkFaults) {
    this.#to = to;
    this.#faults = faults;
  }

  push(chunk: Buffer, latencyMs: number): void {
    this.#queue.push({ chunk, dueMs: performance.now() + latencyMs + this.#faults.delayMs });
    this.flush();
  }

  /** The sender is gone. Bytes that it sent before still arrive, and then the connection closes. */
  end(): void {
    this.#ended = true;
    this.flush();
  }

  flush(): void {
    clearTimeout(this.#timer);
    if (this.#faults.stalled || !this.#to.writable) return;
    for (let first = this.#queue[0]; first !== undefined; first = this.#queue[0]) {
      const waitMs = first.dueMs - performance.now();
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.flush(), Math.ceil(waitMs));
        return;
      }
      this.#queue.shift();
      this.#to.write(this.#damaged(first.chunk));
    }
    if (this.#ended) this.#to.destroySoon();
  }

  #damaged(chunk: Buffer): Buffer {
    if (this.#faults.corrupt === 0) return chunk;
    this.#faults.corrupt -= 1;
    const copy = Buffer.from(chunk);
    const at = copy.length >> 1;
    copy[at] = (copy[at] ?? 0) ^ 1;
    return copy;
  }
}

export class Link {
  readonly #faults: LinkFaults = { ...NO_FAULTS };
  readonly #server: Server;
  readonly #latencyMs: () => number;
  /** Every open socket, with the pipe that writes to it. */
  readonly #pipes = new Map<Socket, Pipe>();
  readonly port: number;

  private constructor(server: Server, target: number, latencyMs: () => number, ends: Ends) {
    this.#server = server;
    this.#latencyMs = latencyMs;
    this.port = (server.address() as AddressInfo).port;
    server.on("connection", (near) => this.#carry(near, target, ends));
  }

  static open(target: number, latencyMs: () => number, ends: Ends): Promise<Link> {
    const server = createServer({ noDelay: true });
    return new Promise((resolve, reject) => {
      server.once("error", reject);
      server.listen(0, "127.0.0.1", () => resolve(new Link(server, target, latencyMs, ends)));
    });
  }

  set(faults: Partial<LinkFaults>): void {
    Object.assign(this.#faults, faults);
    for (const [socket, pipe] of this.#pipes) {
      if (this.#faults.cut) socket.destroy();
      else pipe.flush();
    }
  }

  /** Chunks still to be damaged. */
  get corrupt(): number {
    return this.#faults.corrupt;
  }

  #carry(near: Socket, target: number, ends: Ends): void {
    if (this.#faults.cut) {
      near.destroy();
      return;
    }
    const far = dial({ port: target, host: "127.0.0.1", noDelay: true });
    for (const [from, to, uplink] of [
      [near, far, ends[0]],
      [far, near, ends[1]],
    ] as const) {
      const pipe = new Pipe(to, this.#faults);
      this.#pipes.set(to, pipe);
      from.on("data", (chunk: Buffer) => pipe.push(chunk, uplink.carry(from, chunk) + this.#latencyMs()));
      from.on("error", () => undefined);
      from.on("close", () => {
        this.#pipes.delete(from);
        pipe.end();
      });
    }
  }

  close(): Promise<void> {
    for (const socket of this.#pipes.keys()) socket.destroy();
    return new Promise((resolve) => void this.#server.close(() => resolve()));
  }
}

/** Returns a source of delays for the link between two machines. Both directions have the same distance. */
function delaysBetween(from: number, to: number, { minMs, maxMs, seed = 0 }: Latency): () => number {
  const random = new Random(`${seed}/between ${Math.min(from, to)} and ${Math.max(from, to)}`);
  const jitterMs = (maxMs - minMs) * JITTER_SHARE;
  const distanceMs = minMs + random.float() * (maxMs - minMs - jitterMs);
  const jitter = random.split(`from ${from}`);
  return () => distanceMs + jitter.float() * jitterMs;
}

/** The links between all machines. A machine's number is the index of its port in `listen`. */
export class FaultProxy {
  readonly #listen: readonly number[];
  readonly #links: ReadonlyMap<string, Link>;
  readonly #uplinks: readonly Uplink[];
  readonly #dialLogs = mkdtempSync(join(tmpdir(), "narses-dials-"));
  readonly #audited = new Set<number>();

  private constructor(listen: readonly number[], links: ReadonlyMap<string, Link>, uplinks: readonly Uplink[]) {
    this.#listen = listen;
    this.#links = links;
    this.#uplinks = uplinks;
  }

  static async open(listen: readonly number[], latency: Latency): Promise<FaultProxy> {
    const links = new Map<string, Link>();
    const uplinks = listen.map(() => new Uplink());
    for (const [from, near] of uplinks.entries()) {
      for (const [to, far] of uplinks.entries()) {
        if (from === to) continue;
        links.set(`${from}>${to}`, await Link.open(listen[to] ?? 0, delaysBetween(from, to, latency), [near, far]));
      }
    }
    return new FaultProxy(listen, links, uplinks);
  }

  link(from: number, to: number): Link {
    const link = this.#links.get(`${from}>${to}`);
    if (link === undefined) throw new RangeError(`no link from ${from} to ${to}`);
    return link;
  }

  /** The table that leads a transport on machine `from` through its proxies. */
  tunnelsOf(from: number): Tunnels {
    const entries = this.#others(from).map((to) => [loopback(this.#listen[to]), loopback(this.link(from, to).port)]);
    return Object.fromEntries(entries) as Tunnels;
  }

  /** Puts the replica of this home on a machine, from its next start on. */
  pin(machine: number, home: string): void {
    const file = join(home, "replica.json");
    const settings = JSON.parse(readFileSync(file, "utf8")) as object;
    writeFileSync(file, JSON.stringify({ ...settings, tunnels: this.tunnelsOf(machine) }));
  }

  /** Returns the environment for a process on this machine. It makes the process record its connections. */
  audit(machine: number): NodeJS.ProcessEnv {
    this.#audited.add(machine);
    return { ...process.env, NARSES_E2E_DIAL_LOG: join(this.#dialLogs, String(machine)) };
  }

  /** Lists the connections of audited processes that led neither to their own proxies nor to their own machine. */
  bypasses(): readonly string[] {
    return [...this.#audited].flatMap((machine) => {
      const log = join(this.#dialLogs, String(machine));
      if (!existsSync(log)) return [`machine ${machine} recorded no connection, so its audit does not work`];
      const allowed = [this.#listen[machine], ...this.#others(machine).map((to) => this.link(machine, to).port)];
      const dialled = new Set(readFileSync(log, "utf8").trim().split("\n").map(Number));
      const direct = [...dialled].filter((port) => !allowed.includes(port));
      return direct.map((port) => `machine ${machine} connected to port ${port} without its proxy`);
    });
  }

  /** Sets faults on every link for which `which` holds. */
  set(which: (from: number, to: number) => boolean, faults: Partial<LinkFaults>): void {
    for (const from of this.#listen.keys()) {
      for (const to of this.#others(from)) if (which(from, to)) this.link(from, to).set(faults);
    }
  }

  /** Limits what each machine sends over all its connections together, in Mbit/s. */
  limitUplinks(mbit: number): void {
    for (const uplink of this.#uplinks) uplink.mbit = mbit;
  }

  /** Ends all faults. The latency stays. */
  heal(): void {
    this.set(() => true, NO_FAULTS);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#links.values()].map((link) => link.close()));
    rmSync(this.#dialLogs, { recursive: true, force: true });
  }

  #others(machine: number): readonly number[] {
    return [...this.#listen.keys()].filter((other) => other !== machine);
  }
}
