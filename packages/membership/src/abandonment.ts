/**
 * Defines the signed decision that an operation counts as failed, because it never ends or kills the replicas. It
 * travels in the `config` field of a `ClusterChange`, and the approvers of reconfigurations sign it. The text is stored
 * in blocks, so its form must never change.
 */
import type { ClusterConfig, Digest } from "@narses/core";
import type { ClusterChange } from "./change-terms.ts";
import { approversOf, signersOf } from "./change.ts";

/** The name of the control call that shows where a replica is stuck, and that delivers the decision. */
export const ABANDON_CALL = "abandon";

const NUMBER = "(0|[1-9]\\d{0,14})";
const TEXT = new RegExp(
  `^abandon operation ${NUMBER} of (?:bundle ${NUMBER}|the timers) in block ${NUMBER} with batch ([0-9a-f]{64})` +
    "(, and the rest of the block)?$",
);

/** The position of an operation in the chain. */
export interface OperationPlace {
  readonly seq: number;
  /** The digest of the block's batch. */
  readonly batch: string;
  /** The index of the bundle in the batch, or null for the timers, which run first. */
  readonly bundle: number | null;
  /** The index of the operation in its bundle, or among the timers. */
  readonly index: number;
}

export interface Abandonment extends OperationPlace {
  /** True if the later operations of the block are abandoned too. */
  readonly rest: boolean;
}

/** Names an operation in words. */
export const placeText = ({ seq, bundle, index }: Omit<OperationPlace, "batch">): string =>
  `operation ${index} of ${bundle === null ? "the timers" : `bundle ${bundle}`} in block ${seq}`;

/** Returns the unsigned decision. */
export function abandonmentOf(abandonment: Abandonment): ClusterChange {
  const rest = abandonment.rest ? ", and the rest of the block" : "";
  return { config: `abandon ${placeText(abandonment)} with batch ${abandonment.batch}${rest}`, signatures: [] };
}

/** Parses a decision without checking its signatures. Returns undefined for any other text. */
export function parseAbandonment({ config }: Pick<ClusterChange, "config">): Abandonment | undefined {
  const [, index, bundle, seq, batch, rest] = TEXT.exec(config) ?? [];
  if (batch === undefined) return undefined;
  return {
    seq: Number(seq),
    batch,
    bundle: bundle === undefined ? null : Number(bundle),
    index: Number(index),
    rest: rest !== undefined,
  };
}

/** Returns whether the decision applies to the operation at `place`. */
export function abandons(abandonment: Abandonment, place: OperationPlace): boolean {
  if (abandonment.seq !== place.seq || abandonment.batch !== place.batch) return false;
  const order = (place.bundle ?? -1) - (abandonment.bundle ?? -1) || place.index - abandonment.index;
  return order === 0 || (abandonment.rest && order > 0);
}

/** Counts the valid signatures of approvers. `cluster` is the configuration in force at the abandoned block. */
export function approvalsFor(
  change: ClusterChange,
  { clusterId, cluster }: { readonly clusterId: Digest; readonly cluster: ClusterConfig },
): { readonly have: number; readonly needed: number } {
  const { keys, needed } = approversOf(cluster);
  const signatures = change.signatures.filter(({ key }) => keys.includes(key));
  return { have: signersOf(clusterId, { ...change, signatures }).length, needed };
}
