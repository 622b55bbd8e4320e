/** Four scripted engines under the compact view change, which the oracle `model` watches. One of them may lie. */
import {
  claimsOf,
  compactContents,
  DEFAULT_PARAMETERS,
  epoch,
  quorums,
  replicaId,
  seqNum,
  view,
  type Digest,
  type Memory,
  type NewView,
  type PreparedCertificate,
  type PrePrepare,
  type Signed,
  type ViewChange,
} from "@narses/core";
import { hashText } from "../src/base/hash.ts";
import { Coverage } from "../src/coverage/coverage.ts";
import { Disk } from "../src/engine/disk.ts";
import { type Envelope, type Stage, STAGE_WALL_MS } from "../src/engine/stage.ts";
import { EpochBook, firstEpoch } from "../src/epochs/book.ts";
import { modelOracle } from "../src/oracles/model.ts";
import type { Oracle, Watched } from "../src/oracles/oracle.ts";

type Filter = (envelope: Envelope) => boolean;

export const noCommit: Filter = ({ message }) =>
  message.type !== "votes" || message.signed.body.votes[0]?.phase !== "commit";

const watched = (id: number): Watched => ({ id: replicaId(id), name: `r${id}` });

export class Scene {
  readonly stage: Stage;
  readonly coverage: Coverage = new Coverage();
  readonly #liar: number;
  readonly #oracle: Oracle;
  readonly #reports = new Map<number, Signed<ViewChange>>();
  #memory: Memory | undefined;
  #isReady = false;

  /** The liar runs a real engine, and the script also signs in its name. */
  constructor(Cluster: typeof Stage, liar: number = -1) {
    this.#liar = liar;
    const book = new EpochBook(firstEpoch(quorums(4, 1), DEFAULT_PARAMETERS, []));
    this.#oracle = modelOracle({ book, coverage: this.coverage, isWatched: (id) => id !== liar });
    for (const id of [0, 1, 2, 3]) this.#oracle.onStart?.(watched(id), new Disk());
    this.stage = new Cluster({
      n: 4,
      parameters: { compactViewChange: true, checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 },
      memory: () => this.#memory,
      onInput: (id) => this.#inspect(id),
      onEffect: (id, effect) => this.#oracle.onEffect?.(watched(id), effect),
      onSigned: (id, signed) => {
        if (signed.body.type === "view-change") this.#reports.set(id, signed as Signed<ViewChange>);
        this.#oracle.onSigned?.(watched(id), signed);
      },
    });
    this.#isReady = true;
  }

  #inspect(id: number): void {
    if (this.#isReady) this.#oracle.onTurnEnd?.({ ...watched(id), engine: this.stage.shell(id).engine });
  }

  /** Delivers the matching messages and all matching ones that follow from them. The others are lost. */
  deliver(matches?: Filter): void {
    this.stage.pass(matches);
    this.stage.drop();
    for (const id of this.stage.ids) this.#inspect(id);
  }

  order(primary: number, matches?: Filter): void {
    this.stage.request(primary, this.stage.makeBundle());
    this.deliver(matches);
  }

  /** Makes these replicas leave their view. Their reports stay in flight. */
  leave(...ids: readonly number[]): void {
    for (const id of ids) {
      const replica = this.stage.shell(id).status().primary;
      this.stage.input(id, { type: "misbehaviour", replica, rejection: { code: "SIGNATURE_INVALID", detail: "" } });
    }
  }

  /** Restarts a replica with an empty disk. It knows its last view, and learns its floor from the others. */
  loseDisk(id: number): void {
    this.#memory = { nonce: hashText("nonce"), lost: { view: this.stage.shell(id).status().view } };
    this.stage.disks[id]?.wipe();
    this.stage.start(id);
    this.#memory = undefined;
    this.deliver(({ message }) => message.type === "recall" || message.type === "recalled");
  }

  /** Returns the first prepared certificate in a replica's log. */
  certificateOf(id: number): PreparedCertificate {
    const record = this.stage.disks[id]?.records.find((one) => one.type === "prepared");
    if (record === undefined) throw new RangeError(`replica ${id} has prepared nothing`);
    return record.certificate;
  }

  // ── what the liar signs; every proposal is for slot 1 ──

  #header(inView: number): Pick<PrePrepare, "epoch" | "sender" | "view"> {
    return { epoch: epoch(0), sender: replicaId(this.#liar), view: view(inView) };
  }

  prePrepare(inView: number, digest: Digest): Signed<PrePrepare> {
    return this.stage.signer(this.#liar).sign({ type: "pre-prepare", ...this.#header(inView), seq: seqNum(1), digest });
  }

  propose(to: number, inView: number): void {
    const batch = this.stage.keyring.toolkit.tools.makeBatch(epoch(0), STAGE_WALL_MS, [this.stage.makeBundle()]);
    this.stage.inject(this.#liar, to, { type: "pre-prepare", signed: this.prePrepare(inView, batch.digest), batch });
    this.deliver(({ message }) => message.type === "pre-prepare");
  }

  report(done: number, certificates: readonly PreparedCertificate[] = [], inView: number = 1): Signed<ViewChange> {
    const contents = compactContents({ done: seqNum(done), claims: claimsOf(certificates) });
    return this.stage.signer(this.#liar).sign({ type: "view-change", ...this.#header(inView), ...contents });
  }

  /** Sends r3 a NEW-VIEW for the liar's own view. It rests on the liar's report and on the latest ones of `others`. */
  newView(
    others: readonly number[],
    lie: { done?: number; certificate?: PreparedCertificate; digest?: Digest } = {},
  ): void {
    const liar = this.#liar;
    const certificates = lie.certificate === undefined ? [] : [lie.certificate];
    const signed = this.stage.signer(liar).sign<NewView>({
      type: "new-view",
      ...this.#header(liar),
      viewChanges: [
        this.report(lie.done ?? 0, certificates, liar),
        ...others.flatMap((id) => this.#reports.get(id) ?? []),
      ],
      prePrepares: certificates.map(({ prePrepare }) => this.prePrepare(liar, lie.digest ?? prePrepare.body.digest)),
      certificates,
    });
    this.stage.inject(liar, 3, { type: "new-view", signed });
    this.deliver(({ message }) => message.type === "new-view");
  }
}
