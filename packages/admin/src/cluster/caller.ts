/** Makes the calls that prove their own key, such as `plans`. They need no session and no right to read. */
import { setTimeout as delay } from "node:timers/promises";
import { replicaId } from "@narses/core";
import type { Epochs } from "@narses/client";
import { createClientTransport } from "@narses/network";
import { decodePayload, encodePayload, PAYLOAD_LIMITS } from "@narses/wire";
import * as z from "zod";
import { visible } from "../text.ts";

/** A replica's unchecked answer, or the reason why there is none. `code` is absent if the replica was silent. */
export type Called =
  { readonly value: unknown; readonly problem?: undefined } | { readonly problem: string; readonly code?: string };

export interface Caller {
  /** Waits for a connection and for the answer, until `signal` is aborted or `timeoutMs` have passed. */
  call(replica: number, method: string, params: unknown, timeoutMs: number, signal: AbortSignal): Promise<Called>;
  /** Returns true if the last attempt to reach the replica has failed. */
  isDown(replica: number): boolean;
  close(): Promise<void>;
}

const POLL_MS = 20;
const refusal = z.object({ code: z.string().max(64), message: z.string() });

/** Dials the members of the last known epoch. A larger answer than `answerBytesMax` counts as unreadable. */
export async function openCaller(epochs: Epochs, answerBytesMax: number): Promise<Caller> {
  const { cluster, clusterId, codec } = epochs.current;
  const transport = createClientTransport({ cluster, clusterId, clientEpoch: epochs.first.cluster.epoch });
  const open = new Map<number, { readonly replica: number; readonly settle: (called: Called) => void }>();
  let calls = 0;
  await transport.start({
    onReplica(replica, isUp) {
      for (const call of isUp ? [] : open.values())
        if (call.replica === replica) call.settle({ problem: "it has closed the connection" });
    },
    onFrame(from, frame) {
      const decoded = codec.decodeToClient(frame);
      if (!decoded.ok || decoded.value.type !== "call-result") return;
      const { id, ok, value } = decoded.value;
      const call = open.get(id);
      if (call?.replica !== from) return;
      const payload = decodePayload(value, { ...PAYLOAD_LIMITS, bytesMax: answerBytesMax });
      if (ok && payload.ok) return call.settle({ value: payload.value });
      const { code = "", message = "its answer cannot be read" } =
        refusal.safeParse(payload.ok && payload.value).data ?? {};
      call.settle({ code, problem: visible(message.slice(0, 300)) });
    },
  });
  const problemOf = (replica: number): string | undefined => {
    const peer = transport.peers()[replica];
    return peer?.connected === true ? undefined : peer?.problem;
  };
  return {
    isDown: (replica) => problemOf(replica) !== undefined,
    close: () => transport.stop(),
    async call(replica, method, params, timeoutMs, signal) {
      const id = ++calls;
      const frame = codec.encodeClient({ type: "call", id, method, params: encodePayload(params) });
      const untilMs = Date.now() + timeoutMs;
      const isOver = (): boolean => signal.aborted || Date.now() > untilMs;
      while (!transport.send(replicaId(replica), frame)) {
        if (isOver()) return { problem: visible(problemOf(replica) ?? "it does not answer") };
        await delay(POLL_MS);
      }
      let watch: NodeJS.Timeout | undefined;
      return new Promise<Called>((settle) => {
        open.set(id, { replica, settle });
        watch = setInterval(() => isOver() && settle({ problem: "it does not answer" }), POLL_MS);
      }).finally(() => {
        clearInterval(watch);
        open.delete(id);
      });
    },
  };
}
