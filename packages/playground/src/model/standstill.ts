/** Explains why a cluster has come to rest. */
import type { Scene } from "./frame.ts";

export function explainStandstill({ replicas, inFlight }: Scene, quorum: number): string {
  const running = replicas.filter(({ view }) => view !== undefined);
  const cutOff = running.filter(({ isCutOff }) => isCutOff).length;
  const largestGroup = Math.max(cutOff, running.length - cutOff);
  if (largestGroup < quorum) {
    return (
      `A decision takes ${quorum} replicas, but the largest connected group has ${largestGroup}. ` +
      "The cluster waits rather than risk a fork. Restart or join a replica."
    );
  }
  if (inFlight.some(({ fate }) => fate === "delayed")) return "You still delay a message. Open it to deliver it.";
  return "You can send a request, or cause or repair a fault.";
}
