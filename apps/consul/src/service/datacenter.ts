/** One datacenter as a gateway sees it: a verified mirror of its cluster, and the queries that wait for it. */
import { randomUUID } from "node:crypto";
import { AnswerBuilder, QuorumMonitor, Renewals, repeatWhileBusy, type Steps } from "@narses/coordination/gateway";
import { NarsesError, type Logger, type Mirror } from "narses";
import { noLeader, refusalIn } from "../protocol/errors.ts";
import type { Instance } from "../protocol/shapes.ts";
import type { ConsulApp } from "../state-machine/app.ts";
import { servicesOn } from "../state-machine/catalog-records.ts";
import {
  RENEWALS_MAX,
  type Operation,
  type OperationOf,
  type Outcome,
  type Step,
} from "../state-machine/operations.ts";
import type { Collector } from "../state-machine/steps.ts";
import { metaOf, type Meta, type View } from "../state-machine/work.ts";
import { FormerNames } from "./former-names.ts";
import { InstanceCache } from "./instances.ts";
import { QuietPrefixes } from "./quiet-prefixes.ts";
import { WaitingQueries } from "./waiting-queries.ts";

/** A call that the cluster has not answered after this long gets status 500. A write may still take effect. */
const REQUEST_TIMEOUT_MS = 10_000;

export type ConsulMirror = Mirror<Operation, Outcome, unknown, Meta>;

export class Datacenter {
  readonly name: string;
  readonly mirror: ConsulMirror;
  readonly quorum: QuorumMonitor;
  readonly waiting: WaitingQueries = new WaitingQueries((read, answer) => this.#read(read, answer));
  readonly quietPrefixes: QuietPrefixes = new QuietPrefixes();
  readonly #formerNames = new FormerNames();
  readonly #renewals: Renewals;
  readonly #instances = new InstanceCache();
  /** Each of the gateway's own transactions makes a collector when the mirror executes it. */
  readonly #tickets = new Map<string, () => Collector>();
  readonly #closed = new AbortController();

  private constructor(mirror: ConsulMirror, app: ConsulApp, logger: Logger) {
    this.mirror = mirror;
    this.name = this.read(({ meta }) => meta.datacenter);
    this.quorum = new QuorumMonitor(mirror, logger);
    this.#renewals = new Renewals(async (sessions) => {
      const exist = await this.submit({ type: "renew", sessions, sentAt: Date.now() });
      return (exist as readonly boolean[]).map(Number);
    }, RENEWALS_MAX);
    this.quorum.onLost(() => {
      const error = noLeader(`the gateway cannot reach a quorum of the datacenter ${this.name}`);
      this.waiting.fail(error, ({ allowsStale }) => !allowsStale);
    }, this.#closed.signal);
    this.#follow(app);
  }

  /** `app` is the instance of the state machine that the mirror runs. */
  static async open(mirror: ConsulMirror, app: ConsulApp, logger: Logger): Promise<Datacenter> {
    const { result } = await mirror.query(null);
    const { clusterId } = mirror.client.epochs;
    // No client may write to a restored state before its index has been raised.
    if (result.cluster !== clusterId) await mirror.submit({ type: "adopt", cluster: clusterId });
    return new Datacenter(mirror, app, logger);
  }

  #follow(app: ConsulApp): void {
    const changed = new Set<string>();
    const ownKey = this.mirror.client.publicKey;
    app.listen({
      onChange(topics) {
        for (const topic of topics) changed.add(topic);
      },
      collectorFor: (ticket, sender) =>
        Buffer.compare(sender, ownKey) === 0 ? this.#tickets.get(ticket)?.() : undefined,
    });
    this.mirror.onBlock(() => {
      this.waiting.notify(changed);
      changed.clear();
    });
    this.mirror.onReset(() => this.waiting.notifyAll());
  }

  /** Reads the mirror's state as it is. */
  read<T>(read: (view: View) => T): T {
    return this.mirror.read(({ store }) => read({ store, meta: metaOf(store) }));
  }

  /** Like `read`, but other calls run in between. Without `answer`, the memory counts only during the read. */
  async readInTurns<T>(read: (view: View) => Steps<T>, answer?: AnswerBuilder): Promise<T> {
    const builder = answer ?? new AnswerBuilder();
    try {
      return await this.#read(read, builder);
    } finally {
      if (answer === undefined) builder.release();
    }
  }

  #read<T>(read: (view: View) => Steps<T>, answer: AnswerBuilder): T | Promise<T> {
    return answer.read(this.mirror, (store) => read({ store, meta: metaOf(store) }));
  }

  /** A read after this includes every write that was answered before this call, by any gateway. */
  sync(): Promise<void> {
    return this.mirror.sync({ timeoutMs: REQUEST_TIMEOUT_MS });
  }

  *instancesOf(view: View, service: string, selects?: (instance: Instance) => boolean): Steps<Instance[]> {
    const selected: Instance[] = [];
    for (const instance of yield* this.#instances.of(view, service)) {
      if (selects?.(instance) !== false) selected.push(instance);
      yield 0;
    }
    return selected;
  }

  /** A node that is too large for one operation loses its services first. */
  async deregister(subject: Omit<OperationOf<"deregister">, "type">): Promise<Outcome> {
    const operation = { type: "deregister", ...subject } as const;
    try {
      return await this.submit(operation);
    } catch (error) {
      if (refusalIn(error) !== "WORK_EXCEEDED" || subject.service !== "" || subject.check !== "") throw error;
    }
    await this.sync();
    const ids = await this.readInTurns(function* ({ store }) {
      const found: string[] = [];
      for (const { spec } of servicesOn(store, subject.node)) {
        found.push(spec.id);
        yield spec.id.length;
      }
      return found;
    });
    for (const service of ids) await this.submit({ ...operation, service });
    return this.submit(operation);
  }

  /** Call this after registering a node. As in Consul, a node that is renamed loses all that it had. */
  async removeFormerNames(name: string): Promise<void> {
    for (const node of await this.readInTurns((view) => this.#formerNames.of(view, name))) {
      await this.deregister({ node, service: "", check: "" }).catch((error: unknown) => {
        // The node of another running gateway stays.
        if (refusalIn(error) !== "FORBIDDEN") throw error;
      });
    }
  }

  /** Resolves once the mirror shows the operation. */
  async submit(operation: Operation, timeoutMs: number = REQUEST_TIMEOUT_MS): Promise<Outcome> {
    const { signal } = this.#closed;
    return (await repeatWhileBusy(() => this.mirror.submit(operation, { timeoutMs }), { timeoutMs, signal })).result;
  }

  /** `startCollecting` is called each time that the mirror executes the transaction, and the last call counts. */
  async transact(steps: readonly Step[], startCollecting: () => Collector): Promise<void> {
    const ticket = randomUUID();
    this.#tickets.set(ticket, startCollecting);
    await this.submit({ type: "txn", ticket, steps }).finally(() => this.#tickets.delete(ticket));
  }

  /** Returns false if the session has ended. */
  async renew(session: string): Promise<boolean> {
    return (await this.#renewals.renew(session)) !== 0;
  }

  close(): void {
    this.#closed.abort();
    this.quorum.close();
    this.waiting.fail(new NarsesError("CLOSED", "the gateway is stopping"), () => true);
  }
}
