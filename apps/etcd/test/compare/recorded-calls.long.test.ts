/** Replays 108 gRPC calls that were recorded with etcd 3.7.4, and expects the recorded answers. */
import { expect, test } from "vitest";
import { EtcdClient, type Failure, type MethodName, outcomeOf, prefix, type Stream } from "../support/client.ts";
import { methodOf } from "../support/plain.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { startServer } from "../support/servers.ts";
import { readRecords } from "./records.ts";

interface Step {
  readonly send?: object;
  readonly recv?: object;
}

interface Recorded {
  readonly n: number;
  readonly call: MethodName;
  readonly request?: object;
  readonly response?: object;
  readonly error?: Failure;
  readonly stream?: readonly Step[];
}

type Answer = Pick<Recorded, "response" | "error"> | { readonly received: readonly (object | undefined)[] };

const RECORDS = readRecords<Recorded>("etcd-3.7.4.jsonl");

/** The fields that hold ids, addresses, sizes and hashes. Only their presence is compared. `members` lists only the gateway. */
const VARYING = new Set([
  ...["cluster_id", "member_id", "raft_term", "raftTerm", "raftIndex", "raftAppliedIndex"],
  ...["dbSize", "dbSizeInUse", "hash", "members", "token"],
]);

/** Every other difference, by the number of the call. Each entry turns the recorded answer into ours. */
const DIFFERENCES: Readonly<Record<number, (recorded: Recorded) => Answer>> = {
  // The service reports the version whose API it offers. Its sizes count only the data, so they begin at zero.
  1: ({ response }) => ({
    response: { ...response, version: "3.6.0", storageVersion: "3.6.0", dbSize: undefined, dbSizeInUse: undefined },
  }),
  // The text comes from the gRPC library, and clients look only at the code.
  38: () => ({ error: { code: 8, message: expect.stringMatching(/larger than max/) as string } }),
  // A backup is a snapshot that the replicas certify, and not a bbolt file.
  80: () => ({ error: { code: 12, message: expect.stringContaining("narses-etcd snapshot save") as string } }),
};

/** The leases of two seconds that calls 49 and 50 grant. They may have expired by the time call 56 lists them. */
const SHORT_LEASES = [78, 79];

/** Returns an answer in the form in which it is compared. The records hold all 64-bit numbers as text. */
function comparable(value: unknown, name = ""): unknown {
  if (value === undefined) return undefined;
  if (VARYING.has(name) || (name === "leader" && typeof value !== "object")) return "varies";
  if (Array.isArray(value))
    return (value as readonly { readonly ID?: unknown }[])
      .filter((item) => name !== "leases" || !SHORT_LEASES.includes(Number(item.ID)))
      .map((item) => comparable(item));
  if (typeof value === "number" && name !== "code") return String(value);
  if (typeof value !== "object" || value === null || "asymmetricMatch" in value) return value;
  const fields = Object.entries(value).filter(([field]) => field !== "code_name");
  // The remaining time of a lease depends on the speed of the machine, so it is rounded up to a minute.
  const isRemaining = (field: string): boolean => field === "TTL" && "grantedTTL" in value;
  return Object.fromEntries(
    fields.map(([field, item]) => [field, isRemaining(field) ? Math.ceil(Number(item) / 60) : comparable(item, field)]),
  );
}

/** Restores the large values and long lists that the records abbreviate. */
function expanded(request: object): object {
  return JSON.parse(JSON.stringify(request), (_, value: unknown) => {
    const [, bytes] = /^<(\d+) bytes>$/.exec(typeof value === "string" ? value : "") ?? [];
    if (bytes !== undefined) return "x".repeat(Number(bytes));
    if (!Array.isArray(value) || value.at(-1) !== "<129 entries>") return value;
    return Array.from({ length: 129 }, (_item, i) => ({ request_put: { key: `g/m${i}`, value: "y" } }));
  }) as object;
}

/** Replays the records, and makes the calls between them that the records only mention. */
class Replay {
  readonly #client: EtcdClient;
  #token: string | undefined;
  #secondLock: Promise<object> | undefined;

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  async answerTo({ n, call, request = {}, stream }: Recorded): Promise<Answer> {
    const client = this.#client;
    if (call === "KV.RangeStream") return { received: [await this.#firstOf(call, request)] };
    if (stream !== undefined) return { received: await this.#converse(n, call, stream) };
    if (call === "Maintenance.Snapshot") return outcomeOf(this.#firstOf(call));
    if (n === 65) for (const ID of [2001, 2002]) await client.call("Lease.LeaseGrant", { ID, TTL: 600 });
    if (n === 67) await this.#queueForLock();
    if (n === 68 && this.#secondLock !== undefined) return outcomeOf(this.#secondLock);
    const token = n === 100 ? "wrong.1" : this.#token;
    const outcome = await outcomeOf(client.callMethod(methodOf(call), expanded(request), { token }));
    if (outcome.error === undefined && "token" in outcome.response) this.#token = String(outcome.response.token);
    return outcome;
  }

  #firstOf(call: MethodName, request = {}): Promise<object> {
    const stream = this.#client.stream(call) as Stream<object, object>;
    stream.send(request);
    stream.end();
    return stream.next();
  }

  async #queueForLock(): Promise<void> {
    this.#secondLock = this.#client.call("Lock.Lock", { name: "lk", lease: 2002 });
    await eventually(async () => expect((await this.#client.call("KV.Range", prefix("lk/"))).count).toBe(2));
  }

  async #converse(n: number, call: MethodName, steps: readonly Step[]): Promise<readonly object[]> {
    const client = this.#client;
    const stream = client.stream(call) as Stream<object, object>;
    const writes = [
      () => client.call("KV.Put", { key: "g/w1", value: "1" }),
      () => client.call("KV.Put", { key: "g/w1", value: "2" }),
      () =>
        client.call("KV.Txn", {
          success: [{ request_put: { key: "g/w2", value: "x" } }, { request_delete_range: { key: "g/w1" } }],
        }),
    ];
    const received: object[] = [];
    for (const { send, recv } of steps) {
      if (send !== undefined) stream.send(send);
      if (recv === undefined) continue;
      if (n === 58 && "events" in recv) await writes.shift()?.();
      received.push(await stream.next());
    }
    if (call === "Watch.Watch") {
      // The server answers in order, so any message that the record lacks arrives before this refusal.
      stream.send({ create_request: { key: "b", range_end: "a" } });
      const last = await stream.next();
      if (!("cancel_reason" in last)) received.push(last);
    }
    stream.cancel();
    return received;
  }
}

function recordedAnswer({ response, error, stream }: Recorded): Answer {
  if (stream !== undefined) return { received: stream.filter((step) => "recv" in step).map(({ recv }) => recv) };
  return error === undefined ? { response: response ?? {} } : { error };
}

test("the recorded calls get the recorded answers", async () => {
  const { address } = await startServer();
  const replay = new Replay(new EtcdClient(address));
  expect(RECORDS).toHaveLength(108);
  for (const record of RECORDS) {
    const expected = (DIFFERENCES[record.n] ?? recordedAnswer)(record);
    const answer = await replay.answerTo(record);
    expect.soft(comparable(answer), `call ${record.n}, ${record.call}`).toEqual(comparable(expected));
  }
});
