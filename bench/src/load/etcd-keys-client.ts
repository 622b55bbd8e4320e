/** An etcd client for the load generator that puts and gets a thousand keys in turn, on one connection of grpc-js. */
import { randomBytes } from "node:crypto";
import { Client, credentials } from "@grpc/grpc-js";
import { NarsesError } from "@narses/core";
import type { LoadClient } from "@narses/lab/load";
import { field, fields } from "./grpc.ts";

export const KEYS = 1_000;
const KEY = 1;
const VALUE = 2;
const RANGE_KVS = 2;

const unchanged = (bytes: Buffer): Buffer => bytes;
const keyField = (turn: number): Uint8Array => field(KEY, Buffer.from(`/registry/objects/${turn % KEYS}`));

/** The reader fails unless the writer has written every key. */
export function etcdKeysClient(address: string): { readonly writer: LoadClient; readonly reader: LoadClient } {
  const client = new Client(address, credentials.createInsecure(), { "grpc.enable_http_proxy": 0 });
  const call = (method: string, request: readonly Uint8Array[], timeoutMs: number): Promise<Buffer | undefined> =>
    new Promise((resolve, reject) => {
      const path = `/etcdserverpb.KV/${method}`;
      const options = { deadline: Date.now() + timeoutMs };
      client.makeUnaryRequest(path, unchanged, unchanged, Buffer.concat(request), options, (error, answer) =>
        error === null ? resolve(answer) : reject(error),
      );
    });
  const shared = { resent: () => 0, close: () => Promise.resolve(client.close()) };
  let puts = 0;
  let gets = 0;
  return {
    writer: {
      ...shared,
      async submit([payload], timeoutMs) {
        // The value is random, so that no storage engine gains by compressing it.
        await call("Put", [keyField(puts++), field(VALUE, randomBytes(payload?.length ?? 0))], timeoutMs);
      },
    },
    reader: {
      ...shared,
      async submit(_payloads, timeoutMs) {
        const answer = await call("Range", [keyField(gets++)], timeoutMs);
        if (answer === undefined || !fields(answer).has(RANGE_KVS))
          throw new NarsesError("CALL_FAILED", `the server at ${address} did not return a key that was written`);
      },
    },
  };
}
