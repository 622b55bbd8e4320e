/**
 * Who leaves a cluster goes last. Its CHECKPOINT for the last slot of the epoch may be one that the others cannot do without, and be lost on its way: as long as it
 * runs it is repeated. So it waits until f + 1 of those who stay have gone on, a correct one among them, who takes everybody else along.
 */
import type { ClientTransport, ReplicaId } from "@narses/core";
import type { Epochs } from "@narses/client";
import { decodePayload, encodePayload } from "@narses/wire";

const REPEAT_MS = 500;

/** Resolves when enough others have links that lead on from epoch `after`, or when the signal ends it. The transport is stopped then. */
export async function othersHaveGoneOn(epochs: Epochs, after: number, transport: ClientTransport, signal: AbortSignal): Promise<void> {
  const { codec } = epochs.current;
  const needed = epochs.of(after)?.quorums.weak ?? 1;
  const connected = new Set<ReplicaId>();
  const gone = new Set<ReplicaId>();
  const question = codec.encodeClient({ type: "call", id: 1, method: "epochs", params: encodePayload({ after }) });
  const repeat = setInterval(() => {
    for (const replica of connected) if (!gone.has(replica)) transport.send(replica, question);
  }, REPEAT_MS);
  try {
    await new Promise<void>((resolve, reject) => {
      signal.addEventListener("abort", () => resolve(), { once: true });
      if (signal.aborted) return resolve();
      transport.start({
        onReplica(replica, up) {
          if (!up) return void connected.delete(replica);
          connected.add(replica);
          transport.send(replica, question);
        },
        onFrame(from, frame) {
          const decoded = codec.decodeToClient(frame);
          if (!decoded.ok || decoded.value.type !== "call-result" || !decoded.value.ok) return;
          const answer = decodePayload(decoded.value.value);
          if (answer.ok && Array.isArray(answer.value) && answer.value.length > 0 && gone.add(from).size >= needed) resolve();
        },
      }).catch(reject);
    });
  } finally {
    clearInterval(repeat);
    await transport.stop();
  }
}
