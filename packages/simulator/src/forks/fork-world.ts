/** A simulated cluster in which some replicas run a program that differs from a drawn slot on. */
import type { Block, Digest, Logger, Signed, SignedBody, StateMachine } from "@narses/core";
import type { Epochs } from "@narses/client";
import { COUNTER } from "../application.ts";
import { Violation } from "../base/violation.ts";
import type { SimNode } from "../node.ts";
import type { RunPlan } from "../options.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import { ReplicaWorld } from "../replica/replica-world.ts";

export interface Deviation {
  readonly fromSeq: number;
  /** A wrong result leaves no trace in the application's state, and a wrong state none in its results. */
  readonly of: "result" | "state";
}

function deviating({ fromSeq, of }: Deviation): StateMachine {
  return {
    ...COUNTER.app,
    apply(operation, context) {
      const result = COUNTER.app.apply(operation, context);
      if (context.seq < fromSeq) return result;
      if (of === "result") return [result];
      context.store.put("stray", context.seq);
      return result;
    },
  };
}

export class ForkWorld extends ReplicaWorld {
  /** The nodes that run the wrong program at their next start. */
  readonly deviants: Set<SimNode> = new Set<SimNode>();
  /** The first block in which two replicas differ, and when the second of them executed it. */
  split: { readonly seq: number; readonly atUs: number } | undefined;
  /** The nodes that have logged a fork. */
  readonly forked: Set<SimNode> = new Set<SimNode>();
  readonly #deviant: StateMachine;
  readonly #hashes = new Map<number, Digest>();

  constructor(plan: RunPlan, deviation: Deviation) {
    super(plan, COUNTER);
    this.#deviant = deviating(deviation);
  }

  override partsOf(epochs: Epochs, node: ReplicaNode): ReturnType<ReplicaWorld["partsOf"]> {
    return { ...super.partsOf(epochs, node), ...(this.deviants.has(node) && { app: this.#deviant }) };
  }

  protected override loggerOf(node: ReplicaNode): Logger {
    return { ...super.loggerOf(node), error: ({ code }) => void (code === "FORKED" && this.forked.add(node)) };
  }

  override onBlock(node: ReplicaNode, block: Block, hash: Digest): void {
    const { seq } = block.header;
    if ((this.#hashes.get(seq) ?? hash) !== hash) this.split ??= { seq, atUs: this.scheduler.now };
    this.#hashes.set(seq, hash);
    super.onBlock(node, block, hash);
  }

  override onSigned(node: SimNode, { body }: Signed<SignedBody>): void {
    if (body.type === "outcome" && (node as ReplicaNode).report()?.fork !== undefined)
      throw new Violation("safety", "forks", `${node.name} signs the results of block ${body.seq} after it has forked`);
  }
}
