/** Removes from an answer what two correct servers may answer differently. */
import { createHash } from "node:crypto";
import type { KeyValue, Outcome, Request, Response } from "../support/client.ts";
import type { Call } from "./random-calls.ts";

const IDS = new Set(["cluster_id", "member_id", "raft_term"]);
const TEXT_MAX = 60;
const SORTED_BY = { VERSION: "version", CREATE: "create_revision", MOD: "mod_revision", VALUE: "value" } as const;

/** Drops the ids, and replaces a long text by its length and hash, so that a failure stays readable. */
export function brief(message: object): unknown {
  const replace = (name: string, value: unknown): unknown => {
    if (IDS.has(name)) return undefined;
    if (typeof value !== "string" || value.length <= TEXT_MAX || name === "message") return value;
    const hash = createHash("sha256").update(value, "latin1").digest("hex").slice(0, 12);
    return `${value.slice(0, 8)}…${value.slice(-4)} (${value.length} bytes, ${hash})`;
  };
  return JSON.parse(JSON.stringify(message, replace));
}

/** etcd's sort is not stable, so tied keys come in any order, and a limit may keep any of the last ones. */
function untied({ sort_target = "KEY" }: Request<"KV.Range">, response: Response<"KV.Range">): Response<"KV.Range"> {
  const { kvs, more } = response;
  if (sort_target === "KEY" || kvs === undefined) return response;
  const field = SORTED_BY[sort_target];
  const runs: KeyValue[][] = [];
  for (const kv of kvs) {
    const run = runs.at(-1);
    if (run !== undefined && run[0]?.[field] === kv[field]) run.push(kv);
    else runs.push([kv]);
  }
  const cut = more === true ? (runs.pop() ?? []) : [];
  const ordered = runs.flatMap((run) => run.sort((a, b) => ((a.key ?? "") < (b.key ?? "") ? -1 : 1)));
  return { ...response, kvs: [...ordered, ...cut.map((kv) => ({ [field]: kv[field] }))] };
}

function untiedTxn(request: Request<"KV.Txn">, response: Response<"KV.Txn">): Response<"KV.Txn"> {
  const operations = (response.succeeded === true ? request.success : request.failure) ?? [];
  const responses = response.responses?.map((part, i) => {
    const { request_range, request_txn } = operations[i] ?? {};
    if (request_range && part.response_range) return { response_range: untied(request_range, part.response_range) };
    if (request_txn && part.response_txn) return { response_txn: untiedTxn(request_txn, part.response_txn) };
    return part;
  });
  return { ...response, responses };
}

function orderless({ name, request }: Call, response: object): object {
  if (name === "KV.Range") return untied(request, response);
  if (name === "KV.Txn") return untiedTxn(request, response);
  if (name === "Lease.LeaseLeases") {
    const { header, leases = [] } = response as Response<typeof name>;
    return { header, leases: leases.map(({ ID }) => String(ID)).sort() };
  }
  if (name === "Lease.LeaseTimeToLive") {
    const { TTL = 0, keys = [], ...rest } = response as Response<typeof name>;
    // The remaining time depends on the moment of the call.
    return { ...rest, TTL: Math.sign(TTL), keys: [...keys].sort() };
  }
  return response;
}

export const comparable = (call: Call, outcome: Outcome<object>): unknown =>
  brief(outcome.error === undefined ? orderless(call, outcome.response) : outcome);
