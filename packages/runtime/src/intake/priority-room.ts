/**
 * Bounds the pending priority requests. Each takes a block of its own, so they must not fill the table of all bundles.
 */
import type { Bundle, Parameters } from "@narses/core";
import { PENDING_BYTES_MAX, PRIORITY_REQUESTS_PER_CLIENT_MAX } from "../limits.ts";
import type { BundleSource, HeldPriorityRequest } from "./pending.ts";

/** The part of the pending bundles, and of their bytes, that the priority requests of clients may take. */
const PRIORITY_SHARE = 1 / 4;

/** Returns why there is no room for this priority request, or undefined if there is room. */
export function priorityRefusal(
  held: readonly HeldPriorityRequest[],
  bundle: Bundle,
  source: BundleSource,
  { pendingBundlesMax, pipelineDepth }: Parameters,
): string | undefined {
  const ofSource = held.filter((request) => request.source === source);
  // A backup times the priority request that it relays, so that one needs room in any case. The backup relays the next
  // one when it has executed the last, and it can be a pipeline ahead of the primary.
  if (typeof source === "number")
    return ofSource.length > pipelineDepth
      ? `this replica has relayed ${ofSource.length} pending priority requests`
      : undefined;
  if (held.filter((request) => request.bundle.client === bundle.client).length >= PRIORITY_REQUESTS_PER_CLIENT_MAX)
    return `this client has ${PRIORITY_REQUESTS_PER_CLIENT_MAX} pending priority requests, which is the limit`;
  // A connection's own priority requests count twice, so it may hold only as much as is free.
  const counted = [...held, ...ofSource];
  const bytes = counted.reduce((sum, request) => sum + request.bundle.bytes.length, 0);
  const isFull = counted.length >= PRIORITY_SHARE * pendingBundlesMax || bytes >= PRIORITY_SHARE * PENDING_BYTES_MAX;
  return isFull
    ? `${held.length} priority requests are waiting, and the line has no room for this connection`
    : undefined;
}
