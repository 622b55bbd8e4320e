/** Chooses a replica for a request that any replica can answer. */
import type { Client } from "@narses/client";
import { AdminError } from "@narses/core";

interface Choice {
  readonly wanted: number | undefined;
  readonly asked: readonly number[];
  readonly untilMs: number;
}

const POLL_MS = 50;
/** How long to wait for further replicas that would help but are not needed. */
const STRAGGLERS_MS = 3_000;

/** Waits a short while for this many replicas, or all, to connect, and returns even if they do not. */
export async function untilConnected(client: Client, replicas: number, waitMs: number = STRAGGLERS_MS): Promise<void> {
  const untilMs = Date.now() + waitMs;
  while (client.status().connected.length < replicas && client.status().missing.length > 0 && Date.now() < untilMs) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/**
 * Returns the wanted replica, or else any that was not asked yet, after waiting for its connection. The wanted replica
 * is returned even if it never connects, so that the call to it reports the reason.
 * @throws AdminError NOT_CONNECTED when no replica is wanted and no further one connects in time.
 */
export async function replicaToAsk(client: Client, { wanted, asked, untilMs }: Choice): Promise<number> {
  for (;;) {
    const { connected, missing } = client.status();
    const found =
      wanted === undefined
        ? connected.find((id) => !asked.includes(id))
        : missing.some((id) => id === wanted)
          ? undefined
          : wanted;
    if (found !== undefined) return found;
    if (Date.now() >= untilMs) break;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  if (wanted !== undefined) return wanted;
  throw new AdminError(
    "NOT_CONNECTED",
    "unreachable",
    asked.length === 0 ? "no replica is connected" : `no replica other than ${asked.join(", ")} is connected`,
  );
}
