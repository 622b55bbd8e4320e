/**
 * Runs one instance of basic Paxos from `@narses/paxos`. Every replica is an acceptor and a learner, and replica 0 is
 * the proposer. The messages have no wire format.
 */
import { CrashCluster, type Envelope } from "@narses/lab";
import { InvariantViolation, replicaId, type ReplicaId } from "@narses/core";
import {
  answer,
  createLearner,
  createProposer,
  hear,
  learn,
  NEW_ACCEPTOR,
  prepare,
  type Acceptor,
  type Accepted,
  type Answer,
  type Learner,
  type Proposer,
  type Request,
} from "@narses/paxos";

/** The votes that chose a value, forwarded by the proposer that counted them. */
interface Chosen {
  readonly type: "chosen";
  readonly votes: ReadonlyMap<ReplicaId, Accepted>;
}

export type PaxosMessage = Request | Answer | Chosen;

const PROPOSER = replicaId(0);

export class BasicPaxosCluster extends CrashCluster<PaxosMessage> {
  readonly #acceptors: Acceptor[];
  readonly #learners: Learner[];
  readonly #votes = new Map<ReplicaId, Accepted>();
  #proposer: Proposer;
  #wrote = false;

  constructor(n: number) {
    super(n);
    this.#acceptors = this.ids.map(() => NEW_ACCEPTOR);
    this.#learners = this.ids.map(() => createLearner(n));
    this.#proposer = createProposer({ self: PROPOSER, n, value: "value" });
  }

  /** Submits the value, which reaches the proposer in the next round. */
  submit(): void {
    this.ask(() =>
      this.#inTurn(() => {
        const { proposer, request } = prepare(this.#proposer);
        this.#proposer = proposer;
        this.#request(request);
      }),
    );
  }

  /** Lets the proposer notify the others of what was chosen. */
  announce(): void {
    for (const to of this.ids)
      if (to !== PROPOSER) this.send(PROPOSER, to, { type: "chosen", votes: new Map(this.#votes) });
  }

  /** How many replicas know the value. */
  get informed(): number {
    return this.#learners.filter(({ chosen }) => chosen !== undefined).length;
  }

  protected turn(id: ReplicaId, inbox: readonly Envelope<PaxosMessage>[]): void {
    this.#inTurn(() => inbox.forEach(({ from, message }) => this.#receive(id, from, message)));
  }

  #inTurn(act: () => void): void {
    this.#wrote = false;
    act();
    if (this.#wrote) this.count.fsyncs++;
  }

  #receive(id: ReplicaId, from: ReplicaId, message: PaxosMessage): void {
    if (message.type === "chosen") for (const [voter, vote] of message.votes) this.#learn(id, voter, vote);
    else if (message.type === "prepare" || message.type === "accept") this.send(id, from, this.#vote(id, message));
    else this.#hear(from, message);
  }

  #vote(id: ReplicaId, request: Request): Answer {
    const { acceptor, persist, answer: reply } = answer(this.#acceptors[id] as Acceptor, request);
    this.#acceptors[id] = acceptor;
    this.#wrote ||= persist;
    return reply;
  }

  /**
   * Sends a request to all acceptors. The proposer's own acceptor answers first, and that write also makes the
   * proposer's ballot durable.
   */
  #request(request: Request): void {
    const own = this.#vote(PROPOSER, request);
    for (const to of this.ids) if (to !== PROPOSER) this.send(PROPOSER, to, request);
    this.#hear(PROPOSER, own);
  }

  #hear(from: ReplicaId, reply: Answer): void {
    if (reply.type === "nack")
      throw new InvariantViolation(
        `replica ${from} refused ballot ${reply.ballot}, although there is only one proposer`,
      );
    const { proposer, request } = hear(this.#proposer, from, reply);
    this.#proposer = proposer;
    if (request !== undefined) this.#request(request);
    if (reply.type !== "accepted") return;
    this.#votes.set(from, reply);
    const known = this.informed;
    this.#learn(PROPOSER, from, reply);
    if (this.informed > known) this.answer();
  }

  #learn(id: ReplicaId, voter: ReplicaId, vote: Accepted): void {
    this.#learners[id] = learn(this.#learners[id] as Learner, voter, vote);
  }
}
