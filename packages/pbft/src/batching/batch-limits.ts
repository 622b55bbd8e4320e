/**
 * Holds a primary to the limits that a correct one obeys:
 * - A batch has at most `batchOperationsMax` operations and `batchBytesMax` bytes.
 * - A batch is empty only for a heartbeat, or for work that is due. suspicion.ts limits the rate of heartbeats.
 * - A batch holds no bundle twice, and at most one priority request.
 * - A batch holds no session number above 2^53 − 1 before any can open a session.
 * - At most `pipelineDepth` slots are proposed and not executed.
 *
 * pre-prepare.ts checks the watermarks, timestamps.ts the timestamp, and the runtime each bundle. No backup can tell whether a
 * primary knew that a bundle had executed, so execution makes such a bundle cheap instead.
 */
import { behavioursOf, fitsSlot, type Batch, type SeqNum } from "@narses/core";
import { isPriorityRequest } from "./priority-requests.ts";
import { isDueAt } from "./application-timers.ts";
import type { Replica } from "../state/state.ts";

/**
 * Returns what is wrong with a batch, if anything. The verdict depends only on what all correct replicas share: the
 * size limits, and whether the application had work due after the previous slot. A replica skips the second check
 * unless the previous slot is the last one it executed.
 */
export function checkBatch(r: Replica, batch: Batch, seq: SeqNum): string | undefined {
  const p = r.config.parameters;
  if (batch.epoch !== r.config.epoch) return `batch of epoch ${batch.epoch}`;
  let operations = 0;
  for (const bundle of batch.bundles) operations += bundle.operationCount;
  if (operations === 0 && p.heartbeatTicks === 0 && r.executed === seq - 1 && !isDueAt(r, batch.timestampMs))
    return "the batch is empty, although nothing is due and heartbeats are off";
  if (operations > p.batchOperationsMax) return `${operations} operations, at most ${p.batchOperationsMax}`;
  if (batch.bytes.length > p.batchBytesMax + BATCH_OVERHEAD_BYTES)
    return `${batch.bytes.length} bytes, at most ${p.batchBytesMax}`;
  const priorityRequests = batch.bundles.filter(isPriorityRequest).length;
  const does = behavioursOf(p);
  const priorityMax = does.takesPriorityRequests ? 1 : 0;
  if (priorityRequests > priorityMax) return `${priorityRequests} priority requests, at most ${priorityMax}`;
  if (!batch.bundles.every(({ session }) => fitsSlot(session, seq)))
    return "a session number is too high for this slot";
  if (!does.checksBundlesOfBatches) return undefined;
  const bytes = batch.bundles.reduce((sum, bundle) => sum + bundle.bytes.length, 0);
  if (bytes > p.batchBytesMax) return `${bytes} bytes of bundles, at most ${p.batchBytesMax}`;
  const digests = new Set(batch.bundles.map(({ digest }) => digest));
  return digests.size < batch.bundles.length ? "the batch holds a bundle twice" : undefined;
}

/**
 * The allowance for a batch's header and offset table, which do not count against `batchBytesMax`. The table takes 4
 * bytes for each of at most 65,536 bundles.
 */
const BATCH_OVERHEAD_BYTES = 1 << 19;

/**
 * Returns whether the slot is too far ahead of this replica's execution to be prepared. That proves nothing against the
 * primary, which may execute faster. The slots of a NEW-VIEW were limited in the view that proposed them.
 */
export const isBeyondDepth = ({ config: { parameters }, executed, newViewMaxSeq }: Replica, seq: SeqNum): boolean =>
  behavioursOf(parameters).limitsPipeline && seq > executed + parameters.pipelineDepth && seq > newViewMaxSeq;
