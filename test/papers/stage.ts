/** Extends the simulator's scripted cluster so that tests can check the paper's claims on what each replica did. */
import {
  compactContents,
  mintVerified,
  replicaId,
  seqNum,
  view,
  type Bundle,
  type Digest,
  type Effect,
  type PeerMessage,
  type PrePrepare,
  type Rejection,
  type ReplicaId,
  type Signed,
  type SignedBody,
  type ViewChange,
  type Votes,
} from "@narses/core";
import { Stage, STAGE_WALL_MS, type StageOptions } from "@narses/simulator";
import { switchesOf, type ReleaseName } from "../support/old-parameters.ts";

/** Small parameters for tests, with K = 2 and L = 4. STATUS is sent so rarely that it does not disturb them. */
const PARAMETERS = {
  checkpointInterval: 2,
  logWindow: 4,
  pipelineDepth: 2,
  requestTimeoutTicks: 10,
  disconnectTimeoutTicks: 4,
  viewChangeTimeoutTicks: 8,
  statusIntervalTicks: 1_000,
};

/** A new cluster has the compact view change. Release 0.3 is the last one with the view change of the paper. */
export const BOTH_FORMS = ["current", "0.3"] as const;

export class Recorded extends Stage {
  readonly effects: ReadonlyMap<ReplicaId, Effect[]>;
  readonly signed: ReadonlyMap<ReplicaId, SignedBody[]>;
  readonly answered: (readonly [ReplicaId, Digest, string])[];

  constructor(
    n: number,
    { release = "current", ...options }: Partial<StageOptions> & { readonly release?: ReleaseName } = {},
  ) {
    const ids = Array.from({ length: n }, (_, id) => replicaId(id));
    const effects = new Map(ids.map((id) => [id, [] as Effect[]]));
    const signed = new Map(ids.map((id) => [id, [] as SignedBody[]]));
    const answered: (readonly [ReplicaId, Digest, string])[] = [];
    super({
      n,
      ...options,
      parameters: { ...switchesOf(release), ...PARAMETERS, ...options.parameters },
      onEffect: (id, effect) => void effects.get(id)?.push(effect),
      onSigned: (id, { body }) => void signed.get(id)?.push(body),
      onAnswer: (id, { answer }) => void answered.push([id, answer.bundle, answer.result]),
    });
    this.effects = effects;
    this.signed = signed;
    this.answered = answered;
  }

  /**
   * In the paper, a backup leaves its view as soon as its timer expires. In Narses it first complains and waits for
   * support. To match the paper, the other backups here always support a complaint.
   */
  override tick(id: number, count = 1): void {
    for (let i = 0; i < count; i++) {
      super.tick(id);
      const agreeing = this.ids.filter((other) => other !== id && other !== this.shell(id).status().primary);
      for (const other of agreeing) this.agree(id, other);
    }
  }

  private agree(id: number, other: ReplicaId): void {
    const { complaint, view: v, primary, executedSeq } = this.shell(id).status();
    if (complaint === undefined) return;
    const viewChanges = new Uint8Array(Math.ceil(this.options.n / 8));
    viewChanges[primary >> 3] = 1 << (primary & 7);
    const status = {
      view: v,
      active: true,
      stableSeq: seqNum(0),
      executedSeq,
      slots: new Uint8Array(0),
      viewChanges,
    };
    this.input(id, { type: "message", from: other, message: mintVerified({ type: "status", status }) });
  }

  /** Returns a replica's effects, without observations and STATUS messages. */
  acts(id: number): readonly Effect[] {
    return (this.effects.get(replicaId(id)) ?? []).filter(
      (e) =>
        e.type !== "rejected" &&
        e.type !== "view-left" &&
        e.type !== "view-entered" &&
        !(e.type === "send" && e.message.type === "status"),
    );
  }

  /** Forgets what was recorded so far. */
  forget(): void {
    for (const list of [...this.effects.values(), ...this.signed.values()]) list.length = 0;
    this.answered.length = 0;
  }

  rejections(id: number): readonly Rejection[] {
    return (this.effects.get(replicaId(id)) ?? []).flatMap((e) => (e.type === "rejected" ? [e.rejection] : []));
  }

  votes(id: number, phase: "prepare" | "commit"): readonly string[] {
    return this.acts(id).flatMap((e) =>
      e.type === "vote" && e.vote.phase === phase ? [`v${e.vote.view} n${e.vote.seq}`] : [],
    );
  }

  executed(id: number): readonly number[] {
    return this.acts(id).flatMap((e) => (e.type === "execute" ? [e.seq] : []));
  }

  /** Returns the view of each running replica. */
  views(): readonly string[] {
    return this.ids
      .filter((id) => this.isUp(id))
      .map((id) => `${this.shell(id).status().view}${this.shell(id).status().active ? "" : " inactive"}`);
  }

  /** Submits a request to the primary of replica 1's view, and delivers all messages that follow from it. */
  order(bundle: Bundle = this.makeBundle()): Bundle {
    this.request(this.shell(1).status().view % this.options.n, bundle);
    this.pass();
    return bundle;
  }

  /** Injects a PRE-PREPARE for these bundles that is signed by `from`, regardless of that replica's state. */
  propose(from: number, to: number, v: number, n: number, bundles: readonly Bundle[]): Signed<PrePrepare> {
    const { epoch } = this.config(from);
    const batch = this.keyring.toolkit.tools.makeBatch(epoch, STAGE_WALL_MS, bundles);
    const signed = this.signer(from).sign<PrePrepare>({
      type: "pre-prepare",
      epoch,
      sender: replicaId(from),
      view: view(v),
      seq: seqNum(n),
      digest: batch.digest,
    });
    this.inject(from, to, { type: "pre-prepare", signed, batch });
    return signed;
  }

  vote(from: number, to: number, phase: "prepare" | "commit", v: number, n: number, digest: Digest): void {
    const { epoch } = this.config(from);
    this.inject(from, to, {
      type: "votes",
      signed: this.signer(from).sign<Votes>({
        type: "votes",
        epoch,
        sender: replicaId(from),
        votes: [{ phase, view: view(v), seq: seqNum(n), digest }],
      }),
    });
  }

  viewChange(from: number, v: number): PeerMessage {
    const { epoch, genesisRoot, parameters } = this.config(from);
    const body: ViewChange = {
      type: "view-change",
      epoch,
      sender: replicaId(from),
      view: view(v),
      stable: { seq: seqNum(0), root: genesisRoot, proof: [] },
      prepared: [],
      ...(parameters.compactViewChange === true && compactContents({ done: seqNum(0), claims: [] })),
    };
    return { type: "view-change", signed: this.signer(from).sign(body) };
  }

  /** Lets the request timer expire at every replica that is not in `except`, so that it suspects the primary. */
  suspect(except: readonly number[] = []): void {
    const bundle = this.makeBundle();
    for (const id of this.ids) {
      if (except.includes(id) || !this.isUp(id)) continue;
      this.request(id, bundle);
      this.tick(id, 10);
    }
  }
}

/** Returns the type of each effect. For `persist`, `vote` and `send` it adds the type of the content. */
export const words = (effects: readonly Effect[]): readonly string[] =>
  effects.map((e) => {
    if (e.type === "persist") return `persist ${e.record.type}`;
    if (e.type === "vote") return `vote ${e.vote.phase}`;
    return e.type === "send" ? `send ${e.message.type}` : e.type;
  });
