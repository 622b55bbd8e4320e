/**
 * Fails a run in which a block that should be kept is gone. It judges by the disks and by the true chain, and shares no
 * code with the replicas' own decisions.
 */
import type { BlockHeader } from "@narses/core";
import type { KeepBlocks } from "@narses/runtime";
import { Violation } from "../base/violation.ts";
import { isAwaited } from "../faults/budget.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import type { World } from "../world.ts";
import { DAY_MS } from "./retention.ts";

interface Settings {
  readonly settingOf: (node: ReplicaNode) => KeepBlocks | undefined;
  /** Returns the highest block that the archive has reported. */
  readonly archived: () => number;
}

function holds({ disk: { blocks } }: ReplicaNode, seq: number): boolean {
  const { head = 0, pruned = 0, gaps } = blocks;
  return seq > pruned && seq <= head && !gaps.some(({ first, last }) => first <= seq && seq <= last);
}

export class HistoryOracle {
  private readonly world: World;
  private readonly settings: Settings;
  /** The time of each block, from the one after which the run begins. */
  private readonly times: number[] = [0];

  constructor(world: World, settings: Settings) {
    this.world = world;
    this.settings = settings;
  }

  onBlock({ seq, timestampMs }: BlockHeader): void {
    this.times[seq - this.base] = timestampMs;
  }

  /** Called before a replica's store gives up the blocks from `first` to `last`. */
  onRemoval(node: ReplicaNode, first: number, last: number): void {
    const seq = this.blocksUpTo(last).find((one) => one >= first && holds(node, one) && this.mustKeep(node, one));
    if (seq !== undefined) this.fail(node, `removes block ${seq}, which its setting keeps`);
  }

  /** A replica must not take with it the last correct copy of a block that a correct member should keep. */
  onLeft(node: ReplicaNode): void {
    const { book, budget } = this.world;
    const { members, base } = book.ofNode(node.epochs.number);
    const staying = this.nodes.filter(({ options }) => members.includes(options.key));
    const correct = staying.filter(({ options }) => isAwaited(options.fault));
    for (const seq of this.blocksUpTo(base)) {
      if (!holds(node, seq) || !this.mustKeep(node, seq) || correct.some((member) => holds(member, seq))) continue;
      const keeper = correct.find((member) => budget.of(member.id) !== "wiped" && this.mustKeep(member, seq));
      if (keeper !== undefined) return this.fail(node, `leaves with block ${seq}, which ${keeper.name} should keep`);
    }
  }

  /** A removed replica may run on only where pruning has made blocks scarce, and something keeps a member from them. */
  mayStay(node: ReplicaNode): boolean {
    const members = this.world.correct as readonly ReplicaNode[];
    const prunes = this.nodes.some((one) => this.settings.settingOf(one));
    const { base, quorums } = this.world.book.current;
    // With only correct members, the one obstacle is a block that nobody has, because fetching cannot pass it.
    const isHindered = members.length < quorums.n || members.some((member) => member.report()?.backfill !== null);
    return prunes && isHindered && this.blocksUpTo(base).some((seq) => holds(node, seq));
  }

  /** Lists the correct members that could fetch a block which they should keep, and have not. */
  get pending(): readonly string[] {
    const donors = this.nodes.filter((one) => one.up && isAwaited(one.options.fault));
    return (this.world.correct as readonly ReplicaNode[]).flatMap((node) => {
      const { gaps, pruned = 0 } = node.disk.blocks;
      const next = [...gaps.map(({ last }) => last), ...(holds(node, pruned + 1) ? [pruned] : [])];
      const seq = next.find(
        (one) => one > this.base && this.mustKeep(node, one) && donors.some((donor) => holds(donor, one)),
      );
      return seq === undefined ? [] : [`${node.name} has not fetched block ${seq}`];
    });
  }

  private get base(): number {
    return this.world.plan.age?.slot ?? 0;
  }

  /** Lists the blocks of this run. Those of an invented past do not exist. */
  private blocksUpTo(last: number): readonly number[] {
    return Array.from({ length: Math.max(0, last - this.base) }, (_, i) => this.base + i + 1);
  }

  private get nodes(): readonly ReplicaNode[] {
    return this.world.nodes as ReplicaNode[];
  }

  private mustKeep(node: ReplicaNode, seq: number): boolean {
    const keep = this.settings.settingOf(node);
    if (keep === undefined || (keep.archive !== undefined && seq > this.settings.archived())) return true;
    if ("blocks" in keep) return seq > this.base + this.times.length - 1 - keep.blocks;
    return (this.times[seq - this.base] ?? Infinity) >= (this.times.at(-1) ?? 0) - keep.days * DAY_MS;
  }

  private fail(node: ReplicaNode, problem: string): void {
    if (isAwaited(node.options.fault))
      this.world.failure ??= new Violation("safety", "history", `${node.name} ${problem}`);
  }
}
