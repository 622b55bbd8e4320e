/**
 * Sends the calls `ready`, `rehearse` and `status` to the replicas of any configuration, including joining and leaving replicas,
 * which ordinary clients do not reach.
 */
import {
  ACCESS_DENIED,
  READ_DENIED,
  AUTHENTICATE_CALL,
  challengeOf,
  proveAccess,
  withSignature,
  type AnySigningKey,
  type ClusterChange,
  type Epochs,
} from "@narses/client";
import { setTimeout as delay } from "node:timers/promises";
import { replicaId, type ClusterConfig, type ReplicaId } from "@narses/core";
import { createClientTransport, type Tunnels } from "@narses/network";
import type { Readiness } from "@narses/host";
import { decodePayload, encodePayload } from "@narses/wire";
import * as z from "zod";

/** One replica's answer, or the reason why there is none. */
export type ReadyAnswer = { readonly replica: number } & (
  | {
      readonly ready: Readiness;
      /** The bounds of how far the replica's clock is ahead of ours. */
      readonly aheadMs: readonly [number, number];
    }
  | {
      readonly ready?: undefined;
      readonly problem: string;
      /** True if the replica was reached, but does not let the asking key read. */
      readonly isDenied?: boolean;
    }
);

/** A question waits up to `connectMs` for a connection, and up to `answerMs` in total. */
interface Timeouts {
  readonly connectMs: number;
  readonly answerMs: number;
}

interface TimedAnswer {
  readonly value: unknown;
  readonly sentMs: number;
  readonly atMs: number;
}

export interface Asker {
  ask(replica: number, timeouts: Timeouts, preflight?: ClusterChange): Promise<ReadyAnswer>;
  /** Returns the replica's unchecked answer to `status`, or undefined if it gives none. */
  status(replica: number, timeouts: Timeouts): Promise<unknown>;
  /** Returns the replica's unchecked answer to a preview of new rules, or undefined if it gives none. */
  rehearse(replica: number, timeouts: Timeouts, preview: ClusterChange): Promise<unknown>;
  close(): Promise<void>;
}

const POLL_MS = 20;
/** A replica drops a question that arrives while it changes epochs. One without a preflight check is cheap to repeat. */
const RESEND_MS = 2_000;
/** Cuts a replica's text to one line of at most 300 characters, so that it is safe to display. */
export const displayText: z.ZodType<string> = z
  .string()
  .transform((text) => text.slice(0, 300).replace(/\p{Cc}.*/su, ""));
const refusal = z.object({ message: displayText, code: z.unknown().optional() });
const readiness: z.ZodType<Readiness> = z.object({
  epoch: z.int(),
  wallMs: z.number(),
  versions: z.object({ oldest: z.int(), latest: z.int(), hashes: z.record(z.string(), displayText).optional() }),
  state: z.object({ version: z.int(), lastSlot: z.int().nullable() }).optional(),
  learning: z.object({ phase: z.enum(["fetching", "done", "refused"]), detail: displayText }).optional(),
  unreached: z.array(z.object({ replica: z.int(), problem: displayText })),
});

/** The questions count from 1, so the answer to a proof is never taken for the answer to one of them. */
const PROOF_ID = 0;

/** Connects to the replicas of `cluster`. `key` authenticates to replicas that restrict reading. */
export async function openAsker(
  epochs: Epochs,
  cluster: ClusterConfig,
  signal: AbortSignal,
  key?: AnySigningKey,
  tunnels?: Tunnels,
): Promise<Asker> {
  const {
    clusterId,
    first,
    current: { codec },
  } = epochs;
  const transport = createClientTransport({ cluster, clusterId, clientEpoch: first.cluster.epoch, tunnels });
  /** The last answer from each replica. */
  const answers = new Map<number, { readonly id: number; readonly value: unknown; readonly atMs: number }>();
  /** The last question to each replica. It is repeated at most once, behind a proof of the key. */
  const repeatable = new Map<number, Uint8Array>();
  const repeatWithProof = (to: ReplicaId, refusal: unknown): boolean => {
    const challenge = challengeOf(refusal);
    const question = repeatable.get(to);
    const networkKey = cluster.replicas[to]?.networkKey;
    if (challenge === undefined || question === undefined) return false;
    if (key === undefined || networkKey === undefined) return false;
    repeatable.delete(to);
    const prove = async (): Promise<void> => {
      const proof = await withSignature(key, (ready) => proveAccess(ready, { clusterId, networkKey, challenge }), {
        signal,
      });
      const params = encodePayload(proof);
      transport.send(to, codec.encodeClient({ type: "call", id: PROOF_ID, method: AUTHENTICATE_CALL, params }));
      transport.send(to, question);
    };
    // If the signer fails, the question stays unanswered, and is asked again.
    prove().catch(() => undefined);
    return true;
  };
  let calls = 0;
  await transport.start({
    onReplica: () => undefined,
    onFrame(from, frame) {
      const decoded = codec.decodeToClient(frame);
      if (!decoded.ok || decoded.value.type !== "call-result") return;
      const payload = decodePayload(decoded.value.value);
      if (decoded.value.id === PROOF_ID || (payload.ok && repeatWithProof(from, payload.value))) return;
      answers.set(from, { id: decoded.value.id, value: payload.ok ? payload.value : undefined, atMs: Date.now() });
    },
  });
  async function call(
    replica: number,
    method: string,
    { connectMs, answerMs }: Timeouts,
    preflight?: ClusterChange,
  ): Promise<TimedAnswer | undefined> {
    const id = ++calls;
    const question = codec.encodeClient({
      type: "call",
      id,
      method,
      params: encodePayload({ ...(preflight && { trial: preflight }) }),
    });
    repeatable.set(replica, question);
    let sentMs: number | undefined;
    let resent = 0;
    for (const startedMs = Date.now(); answers.get(replica)?.id !== id; await delay(POLL_MS)) {
      signal.throwIfAborted();
      if (sentMs === undefined && transport.send(replicaId(replica), question)) sentMs = Date.now();
      const isOverdue = sentMs !== undefined && Date.now() - sentMs > RESEND_MS * 2 ** resent;
      if (isOverdue && preflight === undefined && transport.send(replicaId(replica), question)) {
        repeatable.set(replica, question);
        resent++;
      }
      if (Date.now() - startedMs > (sentMs === undefined ? connectMs : answerMs)) return undefined;
    }
    const { value, atMs = 0 } = answers.get(replica) ?? {};
    return { value, atMs, sentMs: sentMs ?? atMs };
  }
  return {
    close: () => transport.stop(),
    status: async (replica, timeouts) => (await call(replica, "status", timeouts))?.value,
    rehearse: async (replica, timeouts, preview) => (await call(replica, "rehearse", timeouts, preview))?.value,
    async ask(replica, timeouts, preflight) {
      const answer = await call(replica, "ready", timeouts, preflight);
      if (answer === undefined) return { replica, problem: transport.peers()[replica]?.problem ?? "no answer" };
      const { value, sentMs, atMs } = answer;
      const { data: ready } = readiness.safeParse(value);
      if (ready === undefined) {
        const { message = "its answer cannot be read", code } = refusal.safeParse(value).data ?? {};
        const isDenied = code === ACCESS_DENIED || code === READ_DENIED || challengeOf(value) !== undefined;
        return { replica, problem: message, isDenied };
      }
      return { replica, ready, aheadMs: [ready.wallMs - atMs, ready.wallMs - sentMs] };
    },
  };
}
