/**
 * Holds a faulty primary to the three bounds on which the leases of the services rest. Every bundle counts as a renewal.
 * - The agreed time is at most the precision ahead, so a lease ends at most that much early.
 * - A renewal is dated back by no more than the largest allowed lag, which the services add to the lease.
 * - A renewal waits for one term and one change of primary, although slots for the timer go on.
 */
import { TICK_MS, type Digest, type Parameters } from "@narses/core";
import { EPOCH_MS } from "../base/scheduler.ts";
import { fail, TERM_TIMEOUTS, type Oracle } from "./oracle.ts";

/** Every simulated client has sent its bundle to the backups after this time. */
const RETRANSMIT_MS = 400;
/** The time for a view change and the first slots of the new view, while links and disks are quick. */
const VIEW_CHANGE_MS = 200;

export function leasesOracle(nowUs: () => number, p: Parameters): Oracle {
  const nowMs = (): number => EPOCH_MS + Math.floor(nowUs() / 1_000);
  const lagMsMax = p.timestampDelayMs * 2 ** p.backoffExponentMax + p.timestampPrecisionMs;
  const waitMsMax = RETRANSMIT_MS + TERM_TIMEOUTS * p.requestTimeoutTicks * TICK_MS + VIEW_CHANGE_MS;
  const sentAtMs = new Map<Digest, number>();
  return {
    name: "leases",
    onSubmitted: ({ digest }) => void sentAtMs.set(digest, nowMs()),
    onExecuted(_replica, { header, batch }) {
      const hold = (what: string, ms: number, boundMs: number): void => {
        if (ms > boundMs) fail("leases", `slot ${header.seq} ${what} by ${ms} ms, but the bound is ${boundMs} ms`);
      };
      hold("runs the agreed time ahead", header.timestampMs - nowMs(), p.timestampPrecisionMs);
      const [oldestMs = nowMs()] = sentAtMs.values();
      hold("finds a renewal delayed", nowMs() - oldestMs, waitMsMax);
      for (const { digest } of batch?.bundles ?? []) {
        hold("dates a renewal back", (sentAtMs.get(digest) ?? 0) - header.timestampMs, lagMsMax);
        sentAtMs.delete(digest);
      }
    },
  };
}
