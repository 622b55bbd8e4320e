/**
 * Polls every replica for its status and its view of its peers. Each replica has its own loop, so a hung replica delays
 * no other. The reports are not verified. They are shown to people and compared across replicas.
 */
import { setMaxListeners } from "node:events";
import { NarsesError, quorums, type Client, type ClusterConfig, type Notice } from "narses";
import { confirmedNotices } from "@narses/admin";
import { whyUnanswered, type Connection } from "@narses/cli";
import * as z from "zod";
import { agreementOf, withHead, type Head } from "./agreement.ts";
import type { Arrow, ClusterView, EvidenceView, RejectionView, ReplicaView } from "./api.ts";
import { Arrows } from "./arrows.ts";
import { distrustOf } from "./distrust.ts";
import { NOTICES } from "./notices.ts";
import { isCutOff, summaryOf } from "./voting.ts";

/** The polling intervals while somebody is watching the feed, and while nobody is. */
const LOOK_MS = 250;
const IDLE_MS = 1_000;
/** Rejections and evidence are fetched once in this many polls. */
const DETAILS_EVERY = 4;
const CALL_MS = 1_500;
/** One poll asks a replica for its trace at most this often, even if the replica always claims to have more. */
const TRACE_CALLS_MAX = 16;
const REJECTIONS_SHOWN_MAX = 8;

const whole = z.int().min(0);
const hash = z.string().regex(/^[0-9a-f]{64}$/);
// The schema is not strict, because a newer replica may report more fields.
const STATUS = z.object({
  uptimeMs: z.number(),
  behind: whole,
  prunedSeq: whole.optional(),
  halted: z.string().nullable(),
  voters: z.array(whole),
  notices: NOTICES,
  engine: z.object({
    view: whole,
    active: z.boolean(),
    rotated: z.boolean().optional(),
    primary: whole,
    stableSeq: whole,
    statusRoundMs: whole.optional(),
    silence: z.object({ reason: z.string() }).optional(),
  }),
  head: z.object({ seq: whole, block: hash, stateRoot: hash }),
  peers: z.array(z.object({ replica: whole, connected: z.boolean(), silentMs: z.number().nullable() })),
  transfer: z.object({ phase: z.string(), pagesHere: whole, pagesTotal: whole }).nullish(),
});
const WHY = z.object({
  rejections: z.array(
    z.object({
      from: whole.optional(),
      message: z.string(),
      code: z.string(),
      detail: z.string(),
      count: whole,
      verdict: z.string(),
    }),
  ),
});
const ANCHOR = z.object({ seq: whole });
/** A peer counts as silent after this time. Replicas send a message every second even when idle. */
const SILENT_MS = 3_000;
const NAMES = z.array(z.string().max(256)).max(1_024);

interface Known extends Omit<ReplicaView, "lag"> {
  /** The peers from which this replica receives nothing. */
  readonly misses: readonly number[];
  /** The replica's recent reports of its last block, latest first. */
  readonly heads: readonly Head[];
  readonly notices?: readonly Notice[];
  readonly prunedSeq?: number | undefined;
}

const unanswered = (replica: number): Known => ({ replica, answers: false, rejections: [], misses: [], heads: [] });

/** Returns whether the replica lacks the control call, as one does that keeps no trace. */
const isUnknownCall = (error: unknown): boolean =>
  error instanceof NarsesError &&
  error.code === "CALL_FAILED" &&
  (error.data["answer"] as { readonly code?: unknown } | undefined)?.code === "METHOD_UNKNOWN";

export interface WatchOptions {
  /** Further clients whose rejected answers are reported, such as the banks of the demo. */
  readonly otherClients?: readonly Client[] | undefined;
  /** Returns whether anybody is watching at the moment. */
  readonly watched: () => boolean;
  /** Returns the hash of a block, if the gateway has that block. */
  readonly hashOf: (seq: number) => string | undefined;
  /** Called when the status has changed or there are new messages. */
  readonly onChange: (what: "cluster" | "messages") => void;
}

export class ClusterWatch {
  readonly #connection: Connection;
  readonly #options: WatchOptions;
  readonly #known = new Map<number, Known>();
  #head = 0;
  #renewal: Promise<void> | undefined;
  readonly #evidence = new Map<string, Set<number>>();
  readonly #arrows = new Arrows();
  readonly #stop = new AbortController();
  readonly #loops = new Map<number, Promise<void>>();

  constructor(connection: Connection, options: WatchOptions) {
    this.#connection = connection;
    this.#options = options;
    setMaxListeners(0, this.#stop.signal); // Each open call listens, and the client bounds those calls.
  }

  /** Starts polling every replica that is not polled yet. Call it again when the membership may have changed. */
  start(): void {
    for (const { id } of this.#cluster.replicas) if (!this.#loops.has(id)) this.#loops.set(id, this.#watch(id));
  }

  /** The configuration of the current epoch. */
  get #cluster(): ClusterConfig {
    return this.#connection.epochs.current.cluster;
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#loops.values());
  }

  /** Returns the highest value that f + 1 replicas have reached. At least one of them is correct. */
  #reached(of: (known: Known) => number | undefined): number {
    const values = [...this.#known.values()]
      .flatMap((known) => (known.answers ? [of(known) ?? 0] : []))
      .sort((a, b) => b - a);
    return values[quorums(this.#cluster.replicas.length, this.#cluster.f).weak - 1] ?? 0;
  }

  /** The last block that the cluster is known to have. It never decreases, even while replicas do not answer. */
  get head(): number {
    return this.#head;
  }

  /** Whether enough replicas answer for `head` to mean something. */
  get knowsHead(): boolean {
    return this.#reached(() => 1) === 1;
  }

  /** The last block that f + 1 replicas report as pruned, or 0. */
  get pruned(): number {
    return this.#reached(({ prunedSeq }) => prunedSeq);
  }

  /** The last pruned block of each replica that reports one. Any of them may be false. */
  get prunedClaims(): readonly number[] {
    return [...this.#known.values()].flatMap(({ prunedSeq }) => prunedSeq ?? []);
  }

  /** Refreshes the head. Concurrent callers share one request. Resolves when a quorum has answered or no longer can. */
  renewed(): Promise<void> {
    this.#renewal ??= this.#renew().finally(() => void (this.#renewal = undefined));
    return this.#renewal;
  }

  async #renew(): Promise<void> {
    const { n, strong, weak } = quorums(this.#cluster.replicas.length, this.#cluster.f);
    const heads: number[] = [];
    const { client } = this.#connection;
    await new Promise<void>((resolve) => {
      let missing = n;
      for (const { id } of this.#cluster.replicas) {
        void this.#ask(id, "session", { client: client.id })
          .then((answer) => heads.push(ANCHOR.parse(answer).seq))
          .catch(() => undefined)
          .finally(() => {
            missing--;
            if (heads.length >= strong || heads.length + missing < strong) resolve();
          });
      }
    });
    this.#head = Math.max(this.#head, heads.sort((a, b) => b - a)[weak - 1] ?? 0);
  }

  messages(): readonly Arrow[] {
    return this.#arrows.list();
  }

  view(): ClusterView {
    const { name, epoch, engine, replicas: members, f } = this.#cluster;
    const { n, strong, weak } = quorums(members.length, f);
    const answering = members.flatMap(({ id }) => this.#known.get(id) ?? []).filter(({ answers }) => answers);
    const replicas = members.map(({ id }): ReplicaView => {
      const {
        misses: _misses,
        heads: _heads,
        notices: _notices,
        prunedSeq: _pruned,
        ...known
      } = this.#known.get(id) ?? unanswered(id);
      const unheard = known.answers &&
        isCutOff(id, answering, { n, weak }) && { votes: false, remark: "it has lost contact with other replicas" };
      return { ...known, ...(known.seq !== undefined && { lag: Math.max(0, this.head - known.seq) }), ...unheard };
    });
    const view = this.#reached((known) => known.view);
    const votes = replicas.filter((replica) => replica.votes === true).length;
    const primaries = replicas.flatMap((replica) => (replica.view === view ? (replica.primary ?? []) : []));
    const primary = primaries.find((one) => primaries.filter((other) => other === one).length >= weak) ?? view % n;
    return {
      name,
      clusterId: this.#connection.epochs.clusterId,
      epoch,
      engine: engine ?? "pbft",
      n,
      f,
      quorum: strong,
      view,
      primary,
      head: this.head,
      healthy: votes >= strong,
      summary: summaryOf(replicas, strong, primary),
      replicas,
      agreement: agreementOf(answering, this.#options.hashOf),
      notices: confirmedNotices(
        answering.map(({ notices = [] }) => notices),
        f,
      ),
      distrust: distrustOf([this.#connection.client, ...(this.#options.otherClients ?? [])]),
      evidence: [...this.#evidence].map(
        ([proof, holders]): EvidenceView => ({ name: proof, heldBy: [...holders].sort((a, b) => a - b) }),
      ),
    };
  }

  async #watch(replica: number): Promise<void> {
    for (let turn = 0; !this.#stop.signal.aborted && replica < this.#cluster.replicas.length; turn++) {
      const before = JSON.stringify(this.#known.get(replica));
      const evidence = this.#evidence.size;
      this.#known.set(replica, await this.#look(replica, turn));
      this.#head = Math.max(
        this.#head,
        this.#reached(({ seq }) => seq),
      );
      if (this.#stop.signal.aborted) return;
      this.start(); // Other replicas may have joined.
      if (JSON.stringify(this.#known.get(replica)) !== before || this.#evidence.size !== evidence)
        this.#options.onChange("cluster");
      await this.#pause(this.#options.watched() ? LOOK_MS : IDLE_MS);
    }
    this.#known.delete(replica);
    this.#loops.delete(replica);
  }

  async #look(replica: number, turn: number): Promise<Known> {
    const former = this.#known.get(replica);
    try {
      const { engine, head, transfer, halted, uptimeMs, voters, peers, notices, prunedSeq } = STATUS.parse(
        await this.#ask(replica, "status"),
      );
      const fetching =
        typeof transfer === "object" && transfer !== null
          ? `state transfer in progress: it has ${transfer.pagesHere} of ${transfer.pagesTotal} pages`
          : undefined;
      const traces = await this.#trace(replica, former?.traces);
      const rejections = turn % DETAILS_EVERY === 0 ? await this.#details(replica) : (former?.rejections ?? []);
      const misses = peers.flatMap((peer) =>
        peer.connected &&
        (peer.silentMs ?? 0) < SILENT_MS + (peer.replica === engine.primary ? 0 : (engine.statusRoundMs ?? 0))
          ? []
          : [peer.replica],
      );
      return {
        replica,
        answers: true,
        misses,
        notices,
        prunedSeq,
        heads: withHead(former?.heads ?? [], head),
        view: engine.view,
        primary: engine.primary,
        active: engine.active,
        rotated: engine.rotated,
        stableSeq: engine.stableSeq,
        ...head,
        votes: voters.includes(replica),
        remark: fetching ?? halted ?? engine.silence?.reason,
        traces,
        rejections,
        uptimeMs: Math.floor(uptimeMs / 10_000) * 10_000,
      };
    } catch (error) {
      const problem = whyUnanswered(error, this.#connection.transport.peers()[replica]?.problem);
      return { ...unanswered(replica), problem };
    }
  }

  /**
   * Fetches the replica's message trace and returns whether it traces. After the first call it fetches only while
   * somebody is watching, because each answer costs the replica some work.
   */
  async #trace(replica: number, traced: boolean | undefined): Promise<boolean> {
    if (traced !== undefined && !(traced && this.#options.watched())) return traced;
    try {
      for (let more = true, calls = 0; more && calls < TRACE_CALLS_MAX; calls++) {
        const taken = this.#arrows.take(
          replica,
          await this.#ask(replica, "trace", { after: this.#arrows.after(replica) }),
        );
        if (taken.changed) this.#options.onChange("messages");
        ({ more } = taken);
      }
      return true;
    } catch (error) {
      if (isUnknownCall(error)) return false;
      throw error;
    }
  }

  /** Records which proofs the replica holds, and returns the messages that it rejected as misbehaviour. */
  async #details(replica: number): Promise<readonly RejectionView[]> {
    const names = await this.#ask(replica, "evidence").catch((error: unknown) => {
      if (isUnknownCall(error)) return [];
      throw error;
    });
    const held = new Set(NAMES.parse(names));
    // Only the latest list of each replica is kept, so that invented names cannot pile up.
    for (const [name, holders] of this.#evidence)
      if (!held.has(name) && holders.delete(replica) && holders.size === 0) this.#evidence.delete(name);
    for (const name of held) this.#evidence.set(name, (this.#evidence.get(name) ?? new Set()).add(replica));
    const { rejections } = WHY.parse(await this.#ask(replica, "why"));
    return rejections
      .flatMap(({ verdict, ...rejection }) => (verdict === "misbehaviour" ? [rejection] : []))
      .slice(0, REJECTIONS_SHOWN_MAX);
  }

  #ask(replica: number, method: string, params: unknown = {}): Promise<unknown> {
    return this.#connection.client.call(replica, method, params, { timeoutMs: CALL_MS, signal: this.#stop.signal });
  }

  #pause(ms: number): Promise<void> {
    const { signal } = this.#stop;
    return new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        signal.removeEventListener("abort", done);
        resolve();
      };
      const timer = setTimeout(done, ms);
      signal.addEventListener("abort", done, { once: true });
    });
  }
}
