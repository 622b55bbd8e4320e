/** Polls the replicas for the links to later epochs, until the caller ends the poll. */
import { isThenable, unawaited, type ClientTransport, type ReplicaId } from "@narses/core";
import { CALL_RESULT_BYTES_MAX, decodePayload, encodePayload, PAYLOAD_LIMITS, type Codec } from "@narses/wire";
import type { Timers } from "../support/timers.ts";

/** The control call that returns the links after an epoch. If there are many, it returns only the first ones. */
export const EPOCHS_CALL = "epochs";

/** A replica that has answered is asked again after at most this many milliseconds. */
const POLL_MS = 200;
/** A replica that has not answered is asked again after this many polls, because it may have dropped the call. */
const SILENT_POLLS = 15;

/** Returns the links in a replica's answer to the `epochs` call. They are not verified yet. */
export function linksOf(value: unknown): readonly Uint8Array[] {
  return Array.isArray(value) ? value.filter((link) => link instanceof Uint8Array) : [];
}

/** The options of `pollEpochs`. */
export interface EpochPoll {
  /** A transport that has not been started. The poll stops it when it ends. */
  readonly transport: ClientTransport;
  /** Encodes the calls and decodes their answers. */
  readonly codec: Pick<Codec, "encodeClient" | "decodeToClient">;
  /** The replicas are asked for the links after this epoch. */
  readonly after: number;
  /** The timers that pace the poll. */
  readonly timers: Pick<Timers, "set" | "clear">;
  /** Ends the poll. */
  readonly signal: AbortSignal;
  /** Gets every answer, with unverified links. It returns true to end the poll. */
  readonly onAnswer: (from: ReplicaId, links: readonly Uint8Array[]) => boolean;
}

/**
 * Repeatedly asks every connected replica for the links after an epoch, and passes each answer to `onAnswer`. Resolves
 * when `onAnswer` returns true or the signal is aborted, after the transport has stopped.
 */
export async function pollEpochs({ transport, codec, after, timers, signal, onAnswer }: EpochPoll): Promise<void> {
  const question = codec.encodeClient({ type: "call", id: 1, method: EPOCHS_CALL, params: encodePayload({ after }) });
  /** For each connected replica, the number of polls until it is asked again. */
  const pollsLeft = new Map<ReplicaId, number>();
  let timer: unknown;
  let finished = false;
  let finish = (): void => undefined;

  function ask(replica: ReplicaId): void {
    pollsLeft.set(replica, SILENT_POLLS);
    transport.send(replica, question);
  }

  function poll(): void {
    for (const [replica, left] of pollsLeft) {
      if (left > 0) pollsLeft.set(replica, left - 1);
      else ask(replica);
    }
    timer = timers.set(POLL_MS, poll);
  }

  function onReplica(replica: ReplicaId, connected: boolean): void {
    if (connected) ask(replica);
    else pollsLeft.delete(replica);
  }

  function onFrame(from: ReplicaId, frame: Uint8Array): void {
    const decoded = codec.decodeToClient(frame);
    if (finished || !decoded.ok || decoded.value.type !== "call-result") return;
    if (pollsLeft.has(from)) pollsLeft.set(from, 0);
    if (!decoded.value.ok) return;
    const answer = decodePayload(decoded.value.value, { ...PAYLOAD_LIMITS, bytesMax: CALL_RESULT_BYTES_MAX });
    const isDone: unknown = answer.ok && onAnswer(from, linksOf(answer.value));
    if (isThenable(isDone)) unawaited(isDone.then((late) => late && finish()));
    else if (isDone) finish();
  }

  try {
    await new Promise<void>((resolve, reject) => {
      finish = () => {
        finished = true;
        resolve();
      };
      if (signal.aborted) return finish();
      signal.addEventListener("abort", finish);
      poll();
      transport.start({ onReplica, onFrame }).catch(reject);
    });
  } finally {
    signal.removeEventListener("abort", finish);
    timers.clear(timer);
    await transport.stop();
  }
}
