/** Plays the feature "pruning": each machine has its own `keepBlocks`, an archive lags, and replicas stay away for long. */
import { toHex, type SigningKey } from "@narses/core";
import { ARCHIVED_CALL, archiveSigningInput } from "@narses/client";
import type { KeepBlocks } from "@narses/runtime";
import { encodePayload } from "@narses/wire";
import type { Random } from "../base/random.ts";
import { firstKey } from "../epochs/changes.ts";
import { restart } from "../faults/crashes.ts";
import type { ClusterSetup } from "../replica/cluster-setup.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import type { World } from "../world.ts";

export const DAY_MS = 86_400_000;
const ARCHIVE_MEAN_US = 300_000;
const ABSENCES_MAX = 4;
const LONE_KEEPER_PROBABILITY = 0.25;

export class Retention {
  /** The highest block that the archive has reported. */
  archived: number;
  /**
   * In some runs, this founder alone keeps all blocks, and a machine that keeps all blocks replaces it. Independent
   * draws hardly ever remove the only holder of a block.
   */
  readonly loneKeeper: number | undefined;
  private readonly world: World;
  private readonly setup: ClusterSetup;
  private readonly random: Random;
  private readonly archiveKey: SigningKey;
  private readonly settings = new Map<ReplicaNode, KeepBlocks | undefined>();

  constructor(world: World, setup: ClusterSetup) {
    this.world = world;
    this.setup = setup;
    this.random = world.random.split("retention");
    this.archiveKey = setup.cryptography.signingKey("archive");
    const hasLoneKeeper = this.random.split("keepers").chance(LONE_KEEPER_PROBABILITY);
    this.loneKeeper = hasLoneKeeper ? world.plan.quorums.n - 1 : undefined;
    this.archived = world.plan.age?.slot ?? 0;
    this.archiveLater();
    if (world.plan.faults !== "none") this.planAbsences();
  }

  settingOf(node: ReplicaNode): KeepBlocks | undefined {
    if (!this.settings.has(node)) this.settings.set(node, this.draw(node));
    return this.settings.get(node);
  }

  private draw({ id, name, options }: ReplicaNode): KeepBlocks | undefined {
    if (this.loneKeeper !== undefined)
      return id !== this.loneKeeper && options.key === firstKey(id) ? { blocks: 1 } : undefined;
    const random = this.random.split(name);
    const days = random.pick([200, 1_000, 90 * DAY_MS]) / DAY_MS;
    const keep = random.pick([undefined, { blocks: random.int(1, 40) }, { days }, { days }]);
    return keep !== undefined && random.chance(0.3) ? { ...keep, archive: toHex(this.archiveKey.publicKey) } : keep;
  }

  private archiveLater(): void {
    const { world, setup, random } = this;
    world.scheduler.after(random.exponential(ARCHIVE_MEAN_US), () => {
      const head = Math.max(this.archived, ...world.correct.map((node) => node.head?.seq ?? 0));
      const seq = random.int(this.archived, head);
      this.archived = seq;
      const params = encodePayload({ seq, signature: this.archiveKey.sign(archiveSigningInput(setup.clusterId, seq)) });
      const frame = setup.rosters.of(0).codec.encodeClient({ type: "call", id: 1, method: ARCHIVED_CALL, params });
      for (const [node, keep] of this.settings) {
        if (keep?.archive === undefined) continue;
        const link = node.accept("archive", { deliver: () => link?.close(), closed: () => undefined });
        link?.receive(frame);
      }
      this.archiveLater();
    });
  }

  /** Takes one replica after another down, as in a slow rolling restart. */
  private planAbsences(): void {
    const { world } = this;
    const random = this.random.split("absences");
    const absences = random.int(0, ABSENCES_MAX);
    const turnUs = Math.floor((world.plan.chaosMs * 1_000) / (absences + 1));
    for (let turn = 1; turn <= absences; turn++) {
      world.scheduler.after(turn * turnUs, () => {
        const node = random.pick(world.correct);
        world.note(node, "# stays away for long");
        node.crash("kill");
        world.refreshConnections();
        world.scheduler.after(random.int(Math.floor(turnUs / 2), turnUs), () => restart(world, node));
      });
    }
  }
}
