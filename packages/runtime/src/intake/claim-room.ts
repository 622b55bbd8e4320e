/** Bounds the pending claims of a turn. Each takes a block of its own, so they must not fill the table of all bundles. */
import type { Bundle, Parameters } from "@narses/core";
import { PENDING_BYTES_MAX, PENDING_CLAIMS_PER_CLIENT_MAX } from "../limits.ts";
import type { BundleSource, HeldClaim } from "./pending.ts";

/** The part of the pending bundles, and of their bytes, that the claims of clients may take. */
const CLAIMS_SHARE = 1 / 4;

/** Returns why there is no room for this claim, or undefined if there is room. */
export function claimRefusal(
  held: readonly HeldClaim[],
  bundle: Bundle,
  source: BundleSource,
  { pendingBundlesMax, pipelineDepth }: Parameters,
): string | undefined {
  const ofSource = held.filter((claim) => claim.source === source);
  // A backup times the claim that it relays, so that one needs room in any case. The backup relays the next one when it
  // has executed the last, and it can be a pipeline ahead of the primary.
  if (typeof source === "number")
    return ofSource.length > pipelineDepth ? `this replica has relayed ${ofSource.length} pending claims` : undefined;
  if (held.filter((claim) => claim.bundle.client === bundle.client).length >= PENDING_CLAIMS_PER_CLIENT_MAX)
    return `this client has ${PENDING_CLAIMS_PER_CLIENT_MAX} pending claims of a turn, which is the limit`;
  // A connection's own claims count twice, so it may hold only as much as is free.
  const counted = [...held, ...ofSource];
  const bytes = counted.reduce((sum, claim) => sum + claim.bundle.bytes.length, 0);
  const isFull = counted.length >= CLAIMS_SHARE * pendingBundlesMax || bytes >= CLAIMS_SHARE * PENDING_BYTES_MAX;
  return isFull ? `${held.length} bundles wait for a turn, and the line has no room for this connection` : undefined;
}
