/**
 * Reconfigures a cluster of engines in minimal runtimes. The replicas agree only on the index of a draft, and this
 * class holds the members and parameters of each draft.
 */
import { epoch, replicaId, seqNum, view, type Digest, type Parameters } from "@narses/core";
import { VIEWS_PER_EPOCH } from "@narses/client";
import type { State } from "../engine/app.ts";
import { parametersIn } from "../features/features.ts";
import type { Random } from "../base/random.ts";
import type { EpochSettings } from "./book.ts";
import { type ChangesWorld, draftLimits, startLater } from "./changes.ts";
import { drawChange, drawAgain } from "./draw.ts";

export class EngineChanges {
  private readonly world: ChangesWorld;
  private readonly drawParameters: (random: Random, current: Parameters) => Parameters;
  private readonly drafts: Pick<EpochSettings, "quorums" | "parameters" | "members">[] = [];
  private keysIssued = 0;

  constructor(world: ChangesWorld, drawParameters: (random: Random, current: Parameters) => Parameters) {
    this.world = world;
    this.drawParameters = drawParameters;
  }

  propose(random: Random): void {
    const { world, drafts } = this;
    const { current } = world.book;
    const draft = drawAgain(() => drawChange(random, current, draftLimits(world, this.drawParameters)));
    if (draft === undefined || drafts.length > 255) return;
    const keys = new Map(draft.newMemberIds.map((memberId) => [memberId, `replica ${memberId}.${++this.keysIssued}`]));
    const members = Array.from(
      { length: draft.quorums.n },
      (_, memberId) => keys.get(memberId) ?? (current.members[memberId] as string),
    );
    const parameters = parametersIn(world.plan.features, current.number + 1, draft.parameters);
    drafts.push({ quorums: draft.quorums, parameters, members });
    const { checkpointInterval: a, logWindow } = current.parameters;
    const { checkpointInterval: b } = draft.parameters;
    world.note(undefined, `# an administrator asks for epoch ${current.number + 1}: ${draft.kind}`);
    world.administrator?.change(Uint8Array.of(current.number, drafts.length - 1, Math.max(a, b), logWindow));
    for (const [memberId, key] of keys) startLater(world, random, replicaId(memberId), key);
  }

  /** Returns the settings of the epoch that follows epoch `number`, given the state at the end of that epoch. */
  after(
    number: number,
    { endings, seq, head }: Pick<State, "endings" | "seq"> & { readonly head: Digest },
  ): EpochSettings {
    const ending = endings[number];
    const draft = this.drafts[ending?.draft ?? 0];
    if (ending?.last !== seq || draft === undefined)
      throw new RangeError(`epoch ${number} does not end with slot ${seq}`);
    return {
      ...draft,
      number: epoch(number + 1),
      base: seqNum(seq),
      root: head,
      firstView: view((number + 1) * VIEWS_PER_EPOCH),
    };
  }
}
