/**
 * Refuses valid reconfigurations after which no further one could be ordered. The replicas do not check this, because
 * their refusals are agreed results, and the rules must stay the same for existing blocks.
 */
import { AdminError, TICK_MS, traitsOf, type ClusterConfig } from "@narses/core";
import { changeTo } from "@narses/client";

/**
 * The smallest timeout and clock tolerance that a plan may set. A slow disk or a stalled process must not make every
 * attempt fail.
 */
const TIMEOUT_MS_MIN = 200;
/** Generous estimates for one signature in a reconfiguration, and for one more replica plus the enclosing bundle. */
const SIGNATURE_BYTES = 160;
const SPARE_BYTES = 1_024;

/** The longest that a decision or an election may take. Only PBFT doubles its timeouts. */
const longestTimeoutMs = ({ engine, parameters: p }: ClusterConfig): number =>
  Math.min(p.requestTimeoutTicks, p.viewChangeTimeoutTicks) *
  TICK_MS *
  (traitsOf({ engine }).backsOff ? 2 ** p.backoffExponentMax : 1);

function locksOut(current: ClusterConfig, next: ClusterConfig, submitter: string | undefined): string | undefined {
  const { bundleBytesMax, timestampPrecisionMs } = next.parameters;
  if (longestTimeoutMs(next) < Math.min(TIMEOUT_MS_MIN, longestTimeoutMs(current)))
    return (
      `replicas would time out after at most ${longestTimeoutMs(next)} ms; ` +
      `set requestTimeoutTicks and viewChangeTimeoutTicks to at least ${TIMEOUT_MS_MIN} ms`
    );
  if (timestampPrecisionMs < Math.min(TIMEOUT_MS_MIN, current.parameters.timestampPrecisionMs))
    return (
      `replicas would refuse each other's proposals when one stalls for ${timestampPrecisionMs} ms; ` +
      `set timestampPrecisionMs to at least ${TIMEOUT_MS_MIN}`
    );
  const bytes =
    Buffer.byteLength(changeTo(next).config) +
    SIGNATURE_BYTES * (next.admins?.keys ?? next.replicas).length +
    SPARE_BYTES;
  if (bundleBytesMax < bytes)
    return `a reconfiguration must fit into one bundle; set bundleBytesMax to at least ${bytes}`;
  if (next.clients === "open" && next.reads !== "listed") return undefined;
  if (next.clientKeys.length === 0) return "no client would be admitted; admit the key with which you apply plans";
  if (submitter === undefined || next.clientKeys.includes(submitter)) return undefined;
  return (
    `the key that applies this plan would not be admitted; plan again and admit ${submitter}, ` +
    "or apply the plan with the key of a client that stays admitted"
  );
}

/**
 * `submitter` is the public key of the client that submits the reconfiguration, if it is known.
 * @throws AdminError CHANGE_UNSAFE when the cluster could not be reconfigured again.
 */
export function refuseLockOut(current: ClusterConfig, next: ClusterConfig, submitter?: string): void {
  const reason = locksOut(current, next, submitter);
  if (reason !== undefined)
    throw new AdminError(
      "CHANGE_UNSAFE",
      "lock-out",
      `this plan could make further reconfigurations impossible, because ${reason}`,
    );
}
