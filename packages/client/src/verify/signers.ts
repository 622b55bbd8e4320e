/** Checks the signatures with which replicas attest a block. The caller decides how many are enough. */
import type { BlockHeader, Checkpoint, Digest, Outcome, ReplicaId, Signed } from "@narses/core";
import { isSignedBy, type Membership } from "../cluster/membership.ts";
import { checkEpoch } from "../epochs/bounds.ts";
import { invalid } from "./invalid.ts";

/** Checks that distinct replicas, in ascending order, signed this block, and that their epoch may sign it. */
export function checkSigners(
  subject: string,
  membership: Membership,
  kind: "outcome" | "checkpoint",
  block: BlockHeader & { readonly hash: Digest },
  messages: readonly Signed<Outcome | Checkpoint>[],
): readonly ReplicaId[] {
  let last = -1;
  for (const { body, bytes } of messages) {
    const { sender: replica, seq } = body;
    const hash = body.type === "outcome" ? body.block : body.root;
    const refusal = (check: "replica" | "block" | "signature", problem: string): Error =>
      invalid(subject, `${kind}-${check}`, `the ${kind} of replica ${replica} ${problem}`, { replica });
    if (replica <= last) throw refusal("replica", `comes after that of replica ${last}; senders must ascend`);
    if (hash !== block.hash || seq !== block.seq)
      throw refusal("block", `names block ${seq} ${hash}, but the header is of block ${block.seq} ${block.hash}`);
    if (!isSignedBy(membership.codec, membership.keyOf(replica), bytes))
      throw refusal("signature", "is not signed with its key in the cluster file");
    last = replica;
  }
  checkEpoch(subject, membership, kind, block);
  return messages.map(({ body }) => body.sender);
}
