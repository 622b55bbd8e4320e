/**
 * Reads the replicas' answers for one scripted client. A replica that attests a block counts as if it had sent each
 * execution that another replica has proved to be in that block.
 */
import type { Answers, Bundle, Digest, ReplicaId } from "@narses/core";
import { isNotExecuted } from "@narses/wire";
import type { SimClient } from "../clients/client.ts";
import type { SignedAnswer } from "../engine/minimal-runtime.ts";
import { answerOf } from "./replies.ts";

/** A client retransmits if the parts of an answer lie further apart. */
const BLOCKS_MAX = 256;

interface Reports {
  readonly executions: Map<Digest, { readonly answer: SignedAnswer["answer"]; readonly leafCount: number }>;
  readonly attestations: Map<ReplicaId, Answers>;
}

export class AttestedAnswers {
  private readonly client: SimClient;
  private readonly submitted: ReadonlyMap<Digest, Bundle>;
  private readonly blocks = new Map<Digest, Reports>();

  constructor(client: SimClient, submitted: ReadonlyMap<Digest, Bundle>) {
    this.client = client;
    this.submitted = submitted;
  }

  take(from: ReplicaId, answers: Answers): void {
    const { executions, attestations } = this.reportsOf(answers.outcome.body.block);
    if (answers.attestedLeaves !== undefined) attestations.set(from, answers);
    for (const reply of answers.replies) {
      const signed = answerOf(reply, this.submitted.get(reply.bundleDigest));
      if (signed === undefined) continue;
      this.client.onAnswer(from, signed);
      if (!reply.results.some(isNotExecuted))
        executions.set(reply.bundleDigest, { answer: signed.answer, leafCount: reply.leafCount });
    }
    for (const { answer, leafCount } of executions.values())
      for (const [sender, { attestedLeaves, outcome, view }] of attestations)
        if (attestedLeaves === leafCount) this.client.onAnswer(sender, { answer, outcome, view });
  }

  private reportsOf(block: Digest): Reports {
    const [oldest] = this.blocks.keys();
    if (this.blocks.size > BLOCKS_MAX && oldest !== undefined) this.blocks.delete(oldest);
    return this.blocks.getOrInsertComputed(block, () => ({ executions: new Map(), attestations: new Map() }));
  }
}
