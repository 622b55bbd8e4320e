/**
 * The datacenters that a gateway knows. It follows each other one with a mirror of its own, so their answers are
 * verified like those of its own cluster. A datacenter that is down holds up nothing else.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { GatewayParts } from "@narses/coordination/gateway";
import { NarsesError, type Logger, type StateMachine } from "narses";
import { ConsulError } from "../protocol/errors.ts";
import { createConsulApp } from "../state-machine/app.ts";
import { fold } from "../state-machine/names.ts";
import { Datacenter, type ConsulMirror } from "./datacenter.ts";

/** After a failure, the gateway waits this long before it follows another datacenter again. */
const RETRY_MS = 10_000;

export interface Peer {
  readonly name: string;
  /** A gateway home of the other datacenter's cluster. */
  readonly home: string;
}

const NO_PATH = "No path to datacenter";

/** Returns a logger whose lines name the datacenter. */
function loggerFor(datacenter: string, logger: Logger): Logger {
  const at =
    (level: keyof Logger): Logger["info"] =>
    (fields, message) =>
      logger[level]({ ...fields, datacenter }, message);
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

export class Datacenters {
  readonly local: Datacenter;
  /** The names of the other datacenters, in the order of the options. */
  readonly others: readonly string[];
  readonly #followed = new Map<string, Datacenter>();
  /** Why the mirror of each other datacenter has last stopped or failed to start. */
  readonly #failures = new Map<string, string>();
  readonly #closed = new AbortController();
  readonly #loops: readonly Promise<void>[];

  constructor(local: Datacenter, peers: readonly Peer[], parts: Pick<GatewayParts, "follow" | "logger">) {
    this.local = local;
    this.others = peers.map(({ name }) => name);
    this.#loops = peers.map((peer) => this.#keepFollowing(peer, parts.follow, loggerFor(peer.name, parts.logger)));
  }

  isKnown(name: string): boolean {
    return fold(name) === this.local.name || this.others.includes(fold(name));
  }

  /** Returns undefined if the datacenter is unknown or out of reach. The empty name means the gateway's own. */
  find(name: string): Datacenter | undefined {
    if (name === "" || fold(name) === this.local.name) return this.local;
    const other = this.#followed.get(fold(name));
    return other?.quorum.hasQuorum ? other : undefined;
  }

  get(name: string): Datacenter {
    const found = this.find(name);
    if (found !== undefined) return found;
    const cause = this.#failures.get(fold(name)) ?? `the gateway cannot reach a quorum of ${name}`;
    throw new ConsulError(500, this.isKnown(name) ? `${NO_PATH}: ${cause}` : NO_PATH);
  }

  async close(): Promise<void> {
    this.#closed.abort();
    this.local.close();
    await Promise.all(this.#loops);
  }

  async #keepFollowing(peer: Peer, follow: GatewayParts["follow"], logger: Logger): Promise<void> {
    const { signal } = this.#closed;
    while (!signal.aborted) {
      const failure = await this.#followOnce(peer, follow, logger).catch((error: unknown) => error as Error);
      if (signal.aborted) return;
      const problem = `the gateway cannot follow the datacenter ${peer.name}: ${failure?.message}`;
      this.#failures.set(peer.name, problem);
      logger.error({ home: peer.home }, problem);
      await delay(RETRY_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Resolves when the mirror has stopped, with the cause. */
  async #followOnce({ name, home }: Peer, follow: GatewayParts["follow"], logger: Logger): Promise<Error | undefined> {
    const { signal } = this.#closed;
    const app = createConsulApp();
    const mirror = (await follow(home, app as StateMachine, signal)) as ConsulMirror;
    const stop = (): void => void mirror.close();
    signal.addEventListener("abort", stop);
    let datacenter: Datacenter | undefined;
    try {
      signal.throwIfAborted();
      datacenter = await Datacenter.open(mirror, app, logger);
      if (datacenter.name !== name)
        throw new NarsesError("CONFIG_INVALID", `${home} belongs to the datacenter ${datacenter.name}; correct --peer`);
      this.#followed.set(name, datacenter);
      this.#failures.delete(name);
      logger.info({}, `the gateway follows the datacenter ${name}`);
      return await mirror.stopped;
    } finally {
      signal.removeEventListener("abort", stop);
      this.#followed.delete(name);
      datacenter?.close();
      await mirror.close();
    }
  }
}
