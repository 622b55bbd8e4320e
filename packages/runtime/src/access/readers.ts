/**
 * Decides which keys are admitted and which may read, from the newest configuration and the state of the application.
 * The two differ only in a cluster that admits by party, where `mayRead` can leave a key with just its own results.
 */
import {
  describeError,
  fromHex,
  rulesAt,
  type AppMembership,
  type Application,
  type ClusterConfig,
} from "@narses/core";
import { appVersionIn, limitsReaders, mayReadIn, membershipOf, type Executor } from "@narses/execution";
import type { ReplicaParts } from "../parts.ts";
import { createLogLimiter, type LogLimiter } from "../telemetry/log.ts";
import type { Parties, Standing } from "./parties.ts";

/** "unknown" means that this replica cannot judge the key now. It shows nothing, and the client may try again. */
export type ReadVerdict = "admitted" | "denied" | "unknown";

export type ReaderParts = Pick<
  ReplicaParts,
  "cluster" | "clusterId" | "epochs" | "app" | "state" | "guests" | "clock" | "logger"
>;

export interface ReaderSources {
  readonly executor: Pick<Executor, "head">;
  readonly parties: Pick<Parties, "of">;
  /** Returns true while the state is in doubt or is being replaced. */
  readonly isHalted: () => boolean;
  /** The slot that this replica had reached before it was restarted. */
  readonly horizon: number;
}

interface KeyLists {
  readonly cluster: ClusterConfig;
  readonly replicas: ReadonlySet<string>;
  readonly clients: ReadonlySet<string>;
}

const verdictOf = ({ party, hasFailed }: Standing): ReadVerdict =>
  party === undefined ? (hasFailed ? "unknown" : "denied") : "admitted";

export class Readers {
  readonly #parts: ReaderParts;
  readonly #sources: ReaderSources;
  readonly #limiter: LogLimiter;
  #lists: KeyLists | undefined;
  /** The application's verdicts for the state after the block `#judgedBlock`. */
  readonly #verdicts = new Map<string, ReadVerdict>();
  readonly #readVerdicts = new Map<string, ReadVerdict>();
  #judgedBlock: string | undefined;

  constructor(parts: ReaderParts, sources: ReaderSources) {
    this.#parts = parts;
    this.#sources = sources;
    this.#limiter = createLogLimiter(() => parts.clock.monotonicMs());
  }

  /** The newest configuration that is known. A replica that is leaving still runs an older one. */
  get cluster(): ClusterConfig {
    return this.#parts.epochs?.current.cluster ?? this.#parts.cluster;
  }

  /** Returns whether the key may submit and ask over its own connection. `key` is a public key as 64 hex digits. */
  judge(key: string): ReadVerdict {
    const { cluster, replicas, clients } = this.#keyLists();
    if (cluster.reads === undefined || replicas.has(key) || this.#isGuest(key)) return "admitted";
    if (cluster.reads === "listed") return clients.has(key) ? "admitted" : "denied";
    if (cluster.clients === "listed" && !clients.has(key)) return "denied";
    return this.#judgeByState(key, this.#verdicts, () => this.#admits(key));
  }

  /** Returns whether a key that `judge` has admitted may also see blocks, state, events and the results of others. */
  judgeReading(key: string): ReadVerdict {
    const { cluster, replicas } = this.#keyLists();
    if (cluster.parameters.admitsByParty !== true || replicas.has(key) || this.#isGuest(key)) return "admitted";
    return this.#judgeByState(key, this.#readVerdicts, () => this.#letsRead(key));
  }

  isReplica(key: string): boolean {
    return this.#keyLists().replicas.has(key);
  }

  /** Drops the cached verdict of a key, so that the cache never outgrows the open connections. */
  forget(key: string): void {
    this.#verdicts.delete(key);
    this.#readVerdicts.delete(key);
  }

  /**
   * Guests are admitted for the preflight check of the next epoch. Once that epoch is known, only its members count.
   */
  #isGuest(key: string): boolean {
    const { cluster, guests } = this.#parts;
    return this.cluster.epoch === cluster.epoch && guests?.has(key) === true;
  }

  #keyLists(): KeyLists {
    const { cluster } = this;
    if (this.#lists?.cluster !== cluster) {
      // A new epoch can begin to ask `mayRead` before it has a block.
      this.#readVerdicts.clear();
      const replicas = new Set(cluster.replicas.map(({ publicKey }) => publicKey));
      this.#lists = { cluster, replicas, clients: new Set(cluster.clientKeys) };
    }
    return this.#lists;
  }

  #judgeByState(key: string, verdicts: Map<string, ReadVerdict>, ask: () => ReadVerdict): ReadVerdict {
    const { executor, isHalted, horizon } = this.#sources;
    const { hash, header } = executor.head;
    // A state transfer replaces the state before it moves the head.
    if (hash !== this.#judgedBlock || isHalted()) {
      this.#verdicts.clear();
      this.#readVerdicts.clear();
    }
    this.#judgedBlock = hash;
    const verdict = verdicts.get(key) ?? this.#askApplication(ask);
    verdicts.set(key, verdict);
    // An outdated state may not know a new member yet, and a denial would end that member's client.
    const isOutdated = isHalted() || header.seq < horizon;
    return verdict === "denied" && isOutdated ? "unknown" : verdict;
  }

  #askApplication(ask: () => ReadVerdict): ReadVerdict {
    try {
      return ask();
    } catch (error) {
      const message = "the state machine could not decide whether a key may read, so the key is refused";
      const { logger } = this.#parts;
      this.#limiter.line("mayRead", (leftOut) => logger.error({ leftOut, error: describeError(error) }, message));
      return "unknown";
    }
  }

  #admits(key: string): ReadVerdict {
    if (this.cluster.parameters.admitsByParty === true) return verdictOf(this.#sources.parties.of(key));
    const app: Application = this.#parts.app;
    if (app.mayRead === undefined) throw new TypeError(`the cluster has reads: "application", but mayRead is missing`);
    return this.#mayRead(key, app, undefined);
  }

  #letsRead(key: string): ReadVerdict {
    const { app, state, clusterId } = this.#parts;
    const version = appVersionIn(state);
    if (!limitsReaders(this.cluster.parameters, app, version)) return "admitted";
    return this.#mayRead(key, rulesAt(app, version), membershipOf(this.cluster, clusterId));
  }

  #mayRead(key: string, app: Application, membership: AppMembership | undefined): ReadVerdict {
    const { state, cluster } = this.#parts;
    const { timestampMs: time, seq } = this.#sources.executor.head.header;
    const ordered = cluster.parameters.orderedKeys === true;
    const context = { app, state, ordered, version: appVersionIn(state), place: { time, seq, membership } };
    return mayReadIn(context, fromHex(key)) ? "admitted" : "denied";
  }
}
