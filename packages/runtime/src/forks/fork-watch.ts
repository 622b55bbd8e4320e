/**
 * Exchanges block hashes with the peers, and tells the other parts when this replica must sign no results.
 *
 * A contradicted replica still votes and executes. Only a certified checkpoint can repair it, and the other side of an
 * even split needs its votes.
 */
import { seqNum, type ForkReport, type Quorums, type ReplicaId, type StateMessage } from "@narses/core";
import type { Head } from "@narses/execution";
import { blockHash } from "@narses/wire";
import type { Halt } from "../base/halt.ts";
import { BLOCK_REPORT_REPEAT_TICKS, BLOCK_REPORT_TICKS } from "../limits.ts";
import type { ReplicaParts } from "../parts.ts";
import { Comparison, type Difference } from "./comparison.ts";
import {
  differingOperation,
  forkText,
  operationsOf,
  programOf,
  resultHashesOf,
  UNKNOWN_OPERATION,
  UNKNOWN_PROGRAM,
  type Fork,
} from "./fork.ts";

type BlockReport = Extract<StateMessage, { type: "block-report" }>;

export interface ForkWatchOptions extends Pick<ReplicaParts, "cluster" | "state" | "blocks" | "hasher" | "logger"> {
  readonly quorums: Quorums;
  readonly head: () => Head;
  readonly send: (to: ReplicaId, message: BlockReport) => boolean;
  readonly fatal: (error: unknown) => void;
}

/** The results of the block in which a peer differs. */
interface Results {
  readonly seq: number;
  readonly hashes: readonly number[];
  readonly operations: readonly string[];
}

interface Link {
  /** Identifies the last report that the peer was sent. */
  sent: string;
  sentTick: number;
  results: Results | undefined;
}

export class ForkWatch {
  readonly #options: ForkWatchOptions;
  readonly #comparison: Comparison;
  /** The connected peers. */
  readonly #links = new Map<ReplicaId, Link>();
  #tick = 0;
  /** The read of blocks that is under way. There is only one, so a liar cannot pile them up. */
  #reading: Promise<void> | undefined;
  /** The oldest block in the comparison, until the blocks before it have been read. */
  #oldest: Head | undefined;
  #logged: string | undefined;

  constructor(options: ForkWatchOptions) {
    this.#options = options;
    this.#oldest = options.head();
    this.#comparison = new Comparison(options.quorums, { seq: this.#oldest.header.seq, hash: this.#oldest.hash });
  }

  get isContradicted(): boolean {
    return this.#comparison.contradiction !== undefined;
  }

  /** Returns why this replica answers nothing from its state or its latest blocks, if it is contradicted. */
  doubt(): Halt | undefined {
    const { fork } = this;
    return fork && { code: "DIVERGED", reason: `this replica gives no results: ${forkText(fork)}` };
  }

  get fork(): Fork | undefined {
    const { contradiction, differences } = this.#comparison;
    if (contradiction === undefined) return undefined;
    const { difference, signedSeq } = contradiction;
    const { seq, isFirst, report, replica } = difference;
    const own = this.#links.get(replica)?.results;
    // A report has no results until its sender has read the block.
    const isComparable =
      own?.seq === seq && report?.seq === seq && (report.results.length > 0 || own.hashes.length === 0);
    const others = differences.map((other) => ({
      replica: other.replica,
      program: other.report?.program ?? UNKNOWN_PROGRAM,
    }));
    return {
      seq,
      isFirst,
      operation: isComparable ? differingOperation(own.operations, own.hashes, report.results) : UNKNOWN_OPERATION,
      signedSeq,
      program: programOf(this.#options.state),
      others: others.sort((a, b) => a.replica - b.replica),
    };
  }

  /** Returns the lowest block that is known to differ from the peer's. */
  differsAt(replica: ReplicaId): number | undefined {
    return this.#comparison.differenceWith(replica)?.seq;
  }

  /** Call this before anything about the block is sent. */
  executed(seq: number, hash: Head["hash"]): void {
    this.#comparison.executed({ seq, hash });
  }

  replaced(): void {
    this.#oldest = this.#options.head();
    this.#comparison.reset({ seq: this.#oldest.header.seq, hash: this.#oldest.hash });
    for (const link of this.#links.values()) link.results = undefined;
  }

  message(from: ReplicaId, report: BlockReport): void {
    this.#comparison.reported(from, report);
  }

  peer(replica: ReplicaId, connected: boolean): void {
    const results = this.#links.get(replica)?.results;
    // A lost peer keeps its link while it differs, so that the operation stays known.
    if (connected || results !== undefined) this.#links.set(replica, { sent: "", sentTick: -Infinity, results });
    else this.#links.delete(replica);
  }

  tick(): void {
    if (++this.#tick % BLOCK_REPORT_TICKS !== 0) return;
    for (const [replica, link] of this.#links) this.#report(replica, link);
    this.#log();
  }

  /** Resolves when no block is being read. */
  async idle(): Promise<void> {
    await this.#reading;
  }

  #report(replica: ReplicaId, link: Link): void {
    const { header, hash } = this.#options.head();
    // A replica that joined late may have computed another genesis block, which it never executes on.
    if (header.seq === 0) return;
    const difference = this.#comparison.differenceWith(replica);
    if (difference !== undefined && link.results?.seq !== difference.seq) this.#read();
    const fork = difference && this.#forkReport(difference, link);
    const sent = `${hash} ${fork?.seq} ${fork?.hashes.length} ${fork?.results.length}`;
    if (sent === link.sent && this.#tick - link.sentTick < BLOCK_REPORT_REPEAT_TICKS) return;
    if (this.#options.send(replica, { type: "block-report", seq: header.seq, hash, ...(fork && { fork }) }))
      Object.assign(link, { sent, sentTick: this.#tick });
  }

  #forkReport(difference: Difference, { results }: Link): ForkReport | undefined {
    const hashes = this.#comparison.hashesUpTo(difference);
    if (hashes.length === 0) return undefined;
    const own = results?.seq === difference.seq ? results.hashes : [];
    return { seq: seqNum(difference.seq), hashes, results: own, program: programOf(this.#options.state) };
  }

  #read(): void {
    this.#reading ??= this.#readBlocks()
      .catch(this.#options.fatal)
      .finally(() => (this.#reading = undefined));
  }

  async #readBlocks(): Promise<void> {
    const { blocks, hasher } = this.#options;
    await this.#recall();
    for (const { replica, seq } of this.#comparison.differences) {
      const link = this.#links.get(replica);
      if (link === undefined || link.results?.seq === seq) continue;
      const block = await blocks.get(seqNum(seq));
      link.results = {
        seq,
        hashes: block ? resultHashesOf(hasher, block) : [],
        operations: block ? operationsOf(block) : [],
      };
    }
  }

  /** A fork may have begun before a restart. With PBFT it is no older than the log window. */
  async #recall(): Promise<void> {
    const { blocks, hasher, cluster } = this.#options;
    const oldest = this.#oldest;
    let header = oldest?.header;
    for (let left = cluster.parameters.logWindow; header !== undefined && header.seq > 0 && left > 0; left--) {
      const { seq, parent } = header;
      if (this.#oldest !== oldest) return; // The state was replaced meanwhile.
      this.#comparison.recalled({ seq: seq - 1, hash: parent });
      const before = (await blocks.get(seqNum(seq - 1)))?.header;
      header = before !== undefined && blockHash(hasher, before) === parent ? before : undefined;
    }
    if (this.#oldest === oldest) this.#oldest = undefined;
  }

  /** Logs a fork when it is noticed, and once more when its block and its operation are known. */
  #log(): void {
    const { fork } = this;
    const state = fork && (fork.isFirst && fork.operation !== UNKNOWN_OPERATION ? "known" : "noticed");
    if (state === this.#logged || (state === "noticed" && this.#logged === "known")) return;
    this.#logged = state;
    if (fork === undefined)
      this.#options.logger.info({}, "the fork is over for this replica, so it signs results again");
    else this.#options.logger.error({ code: "FORKED", seq: fork.seq }, `FORKED: ${forkText(fork)}`);
  }
}
