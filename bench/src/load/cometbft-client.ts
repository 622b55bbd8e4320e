/**
 * A CometBFT client for the load generator. Each operation is a transaction, and operations that are submitted together
 * form one JSON-RPC request.
 */
import { request, type IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { NarsesError } from "@narses/core";
import type { LoadClient } from "@narses/lab/load";

const POLL_MS = 10;
/** The number of keys that the transactions write in turn. */
const KEYS = 800;
/** Counts the transactions of all clients, because a later client may load the same cluster. */
let made = 0;

/** Sends one call for each element of `all` in a single request, and returns the first result. */
async function call<T>(address: string, method: string, all: readonly object[]): Promise<T> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(`http://${address}`, { method: "POST" }, resolve)
      .on("error", reject)
      .end(JSON.stringify(all.map((params, id) => ({ jsonrpc: "2.0", id, method, params }))));
  });
  const answers = [await json(response)].flat() as readonly { readonly result?: T; readonly error?: unknown }[];
  for (const { error } of answers)
    if (error !== undefined) throw new NarsesError("CALL_FAILED", `${method}: ${JSON.stringify(error)}`);
  return answers[0]?.result as T;
}

/** Returns the height of the last executed block. */
export const heightOf = async (address: string): Promise<number> =>
  Number(
    (await call<{ response: { last_block_height?: string } }>(address, "abci_info", [{}])).response.last_block_height ??
      0,
  );

/** Returns the number of validators that are connected to this one. */
export const peersOf = async (address: string): Promise<number> =>
  Number((await call<{ n_peers: string }>(address, "net_info", [{}])).n_peers);

/**
 * Creates a client. With `alone`, it submits one operation at a time and the validator reports when that is committed.
 * Otherwise it polls the blocks. A validator compares every transaction with all that clients are waiting for, and that
 * cost would hide the cost of consensus.
 */
export function cometClient(address: string, alone: boolean): LoadClient {
  const waiting = new Set<string>();
  let height = 0;
  let reading: Promise<void> | undefined;
  const read = async (): Promise<void> => {
    await delay(POLL_MS);
    for (const last = await heightOf(address); height < last; height++) {
      const { block } = await call<{ block: { data: { txs: readonly string[] } } }>(address, "block", [
        { height: String(height + 1) },
      ]);
      for (const tx of block.data.txs) waiting.delete(tx);
    }
  };
  return {
    async submit(payloads, timeoutMs) {
      // Every transaction is unique, because the mempool refuses one that it has seen before.
      const all = payloads.map(({ length }) => ({
        tx: Buffer.from(`${++made % KEYS}=${String(made).padEnd(length, ".")}`).toString("base64"),
      }));
      if (alone) {
        await call(address, "broadcast_tx_commit", all);
        return;
      }
      for (const { tx } of all) waiting.add(tx);
      await call(address, "broadcast_tx_async", all);
      for (
        const endMs = performance.now() + timeoutMs;
        all.some(({ tx }) => waiting.has(tx));
        await (reading ??= read().finally(() => (reading = undefined)))
      ) {
        if (performance.now() > endMs)
          throw new NarsesError("TIMEOUT", `a transaction was not included in a block within ${timeoutMs} ms`);
      }
    },
    resent: () => 0,
    close: () => Promise.resolve(),
  };
}
