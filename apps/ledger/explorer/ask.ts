/** Asks the replicas a question through the gateway. */
import type { Proven as Answer } from "../src/gateway/api.ts";
import { get } from "./gateway.ts";
import { proveReceipt, type Check } from "./proofs.ts";
import { trusted } from "./trust.ts";

export interface Checked<T> {
  readonly result: T;
  readonly seq: number;
  readonly checks: readonly Check[];
}

/**
 * Asks a question and takes the answer from the verified receipt, not from the gateway's JSON.
 * @throws TypeError when the receipt does not verify.
 */
export async function ask<T>(path: string, question: unknown, abort: AbortSignal): Promise<Checked<T>> {
  const { receipt } = await get<Answer<T>>(path, abort);
  if (trusted.value === undefined) throw new TypeError("no cluster is trusted yet");
  const { value, checks } = proveReceipt(receipt, trusted.value.cluster, question);
  if (value?.result.status !== "ok")
    throw new TypeError(
      "the gateway's answer does not verify and is not shown: " +
        (checks.find(({ holds }) => holds === false)?.problem ?? "the query was refused"),
    );
  return { result: value.result.value as T, seq: value.seq, checks };
}
