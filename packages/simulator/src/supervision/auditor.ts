/** Collects every receipt that a client can get when the Byzantine replicas help it, and gives them to the oracles. */
import { NarsesError, toHex, type Outcome, type Receipt, type Signed } from "@narses/core";
import { ATTEST_CALL, verifyReceipt, type AppClient } from "@narses/client";
import type { SimNode } from "../node.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";

export interface AuditedWorld {
  readonly nodes: readonly SimNode[];
  onReceipt(receipt: Receipt): void;
}

const CALL_TIMEOUT_MS = 150;

/** A call may fail in many ways while faults are injected. Any other error is a bug. */
export function ignoreFailure(error: unknown): undefined {
  if (error instanceof NarsesError) return undefined;
  throw error;
}

/** Resolves with a replica's answer, or with undefined if it gives none in time. */
export const tryCall = (client: AppClient, replica: number, method: string, params: unknown): Promise<unknown> =>
  client.call(replica, method, params, { timeoutMs: CALL_TIMEOUT_MS }).catch(ignoreFailure);

/** Asks each replica to attest the first operation of a block. The Byzantine replicas sign whatever any other did. */
export async function audit(world: AuditedWorld, client: AppClient, seq: number): Promise<void> {
  const { cluster, replicas, codec, quorums } = client.epochs.current;
  const params = { seq, of: "operation", index: 0 };
  const answers = await Promise.all(replicas.map((replica) => tryCall(client, replica, ATTEST_CALL, params)));
  const attested = answers.flatMap((bytes) => {
    const decoded = bytes instanceof Uint8Array ? codec.decodeReceipt(bytes) : undefined;
    return decoded?.ok === true ? [decoded.value] : [];
  });
  const given = attested.flatMap(({ outcomes }) => outcomes);
  // A machine of another epoch can have the same id, but its key does not sign in this one.
  const liars = (world.nodes as readonly ReplicaNode[]).filter(
    ({ id, options }) =>
      options.fault === "liar" && cluster.replicas[id]?.publicKey === toHex(options.signingKey.publicKey),
  );
  for (const receipt of new Map(attested.map((one) => [one.outcomes[0]?.body.block, one])).values()) {
    const { body } = receipt.outcomes[0] as Signed<Outcome>;
    const lies = liars.map(({ id, options }) => options.signer.sign({ ...body, sender: id }));
    const all = [...given.filter((outcome) => outcome.body.block === body.block), ...lies];
    const outcomes = all
      .filter((outcome, i) => i === all.findIndex((other) => other.body.sender === outcome.body.sender))
      .slice(0, quorums.weak)
      .sort((a, b) => a.body.sender - b.body.sender);
    try {
      verifyReceipt({ ...receipt, outcomes }, client.epochs.file);
      world.onReceipt({ ...receipt, outcomes });
    } catch (error) {
      ignoreFailure(error);
    }
  }
}
