/**
 * Operations about the cluster itself: judged by the same rules on every replica, and written into the state that all agree on. The next epoch begins after a
 * slot that this decides; until then nothing changes.
 */
import { primaryOf, seqNum, view, type ClusterConfig, type Digest, type SeqNum, type StateReader, type StateStore, type View } from "@narses/core";
import { decodeNextEpoch, encodeNextEpoch, judgeChange, lastSlotFor, VIEWS_PER_EPOCH, type ClusterChange, type EpochStart, type NextEpoch } from "@narses/client";
import { encodeResult, epochKey } from "@narses/wire";
import * as z from "zod";

/** What changes are measured against. */
export interface EpochRules {
  readonly clusterId: Digest;
  /** Of the epoch under way. */
  readonly cluster: ClusterConfig;
  readonly start: EpochStart;
}

/** Keys of replicas that have left are kept for ever: none comes back, as what it signed before could be taken for new. */
const retiredKey = (key: string): string => `c/retired/${key}`;
const HELD = Uint8Array.of(1);

const signature = z.strictObject({ key: z.string().length(64), signature: z.instanceof(Uint8Array) });
export const changeSchema: z.ZodType<ClusterChange> = z.strictObject({ config: z.string().max(1 << 20), signatures: z.array(signature).max(512) });

const rejected = (code: string, message: string): Uint8Array => encodeResult({ status: "rejected", code, message, data: {} });

/** What the state says of the epoch after this one; undefined while nothing is decided. */
export function nextEpochOf(state: StateReader, { cluster }: Pick<EpochRules, "cluster">): NextEpoch | undefined {
  const bytes = state.get(epochKey(cluster.epoch + 1));
  return bytes === undefined ? undefined : decodeNextEpoch(bytes);
}

/** Where the next epoch begins, with a primary that stays: a newcomer has to fetch the state before it can propose, and all would wait until they give it up. */
function firstViewAfter({ cluster, start }: EpochRules, { replicas }: ClusterConfig): View {
  let first = view(start.firstView + VIEWS_PER_EPOCH);
  const stays = (id: number): boolean => replicas[id]?.publicKey === cluster.replicas[id]?.publicKey;
  while (!stays(primaryOf(first, replicas.length))) first = view(first + 1); // Q of them stay, as judged
  return first;
}

/** Executes one change, and returns the encoded result. */
export function runChange(state: Pick<StateStore, "get" | "put">, seq: SeqNum, value: unknown, rules: EpochRules | undefined): Uint8Array {
  const change = changeSchema.safeParse(value);
  if (rules === undefined || !change.success) return rejected("CHANGE_INVALID", "this is no change of a cluster");
  const { cluster, clusterId } = rules;
  const planned = nextEpochOf(state, rules);
  if (planned !== undefined) return rejected("CHANGE_PENDING", `another change is decided, and holds after slot ${planned.from}`);
  const judged = judgeChange({ clusterId, current: cluster, isRetired: (key) => state.get(retiredKey(key)) !== undefined }, change.data);
  if (!judged.ok) return rejected(judged.code, judged.message);
  const { next } = judged;
  const from = lastSlotFor(seq, cluster.parameters, next.parameters) ?? seqNum(0); // judged to exist
  const keys = ({ replicas }: ClusterConfig): readonly string[] => replicas.flatMap(({ publicKey, networkKey }) => [publicKey, networkKey]);
  for (const key of keys(cluster)) if (!keys(next).includes(key)) state.put(retiredKey(key), HELD);
  state.put(epochKey(next.epoch), encodeNextEpoch({ from, firstView: firstViewAfter(rules, next), config: next }));
  return encodeResult({ status: "ok", value: { epoch: next.epoch, lastSlot: from } });
}
