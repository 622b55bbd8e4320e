/** Until an epoch has a checkpoint of its own, its newest certified state is the one that it began with: the link to it holds the certificate. */
import type { Epochs } from "@narses/client";
import { CallError } from "../answers/call-error.ts";
import type { ReplicaParts } from "../parts.ts";
import type { CertifiedState, ProvenReads } from "../reads/proven-read.ts";
import type { SnapshotsOptions } from "./give.ts";

/** Undefined in the first epoch, and when that state is not held. */
export function epochStart(epochs: Epochs, state: Pick<ReplicaParts["state"], "checkpoints">): CertifiedState | undefined {
  const before = epochs.current.cluster.epoch - 1;
  const [link] = epochs.linksAfter(before);
  const decoded = link && epochs.of(before)?.codec.decodeEpochLink(link);
  if (decoded?.ok !== true) return undefined;
  const { header, checkpoints } = decoded.value;
  const checkpoint = state.checkpoints.find(({ seq }) => seq === header.seq);
  return checkpoint && { checkpoint, header, checkpoints };
}

/** What snapshots are given from, with that state too. A head is written as the epoch does that signed it. */
export function fromEpochStart(
  { epochs, codec, state }: Pick<ReplicaParts, "epochs" | "codec" | "state">, reads: ProvenReads,
): Pick<SnapshotsOptions, "codec" | "provenReads"> {
  const instead = (error: unknown): CertifiedState => {
    const start = error instanceof CallError && error.code === "UNAVAILABLE" ? epochs && epochStart(epochs, state) : undefined;
    if (start === undefined) throw error;
    return start;
  };
  return {
    codec: { encodeSnapshotHead: (head) => (epochs?.at(head.header.seq).codec ?? codec).encodeSnapshotHead(head) },
    provenReads: { newest: () => reads.newest().catch(instead) },
  };
}
