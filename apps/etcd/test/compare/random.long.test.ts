/**
 * Sends the same random calls to a real etcd and to ours, and compares every answer. NARSES_E2E=full runs more seeds,
 * and NARSES_E2E_SEED chooses the first.
 */
import { describe, expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { Random } from "../../../../test/reads/histories.ts";
import { FULL } from "../../../../test/support/size.ts";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { EtcdClient, eventsUpTo, type Outcome, outcomeOf, type Request, type WatchStream } from "../support/client.ts";
import { newCluster } from "../support/in-process.ts";
import { methodOf } from "../support/plain.ts";
import { startEtcd, startServer } from "../support/servers.ts";
import { brief, comparable } from "./comparable.ts";
import { type Call, RandomCalls, USERS } from "./random-calls.ts";

const FIRST_SEED = Number(process.env["NARSES_E2E_SEED"] ?? 1);
const SEEDS = Array.from({ length: FULL ? 3 : 1 }, (_, i) => FIRST_SEED + i);
const STEPS = 1_500;

interface Side {
  readonly client: EtcdClient;
  readonly tokens: Map<string, string | undefined>;
}

/** A real etcd and ours, which get the same calls. */
class Pair {
  readonly calls: RandomCalls;
  /** How often each call was answered, and each error. It shows that the random calls reach what they should. */
  readonly seen = new Map<string, number>();
  readonly #sides: readonly Side[];
  #sent = 0;

  private constructor(random: Random, sides: readonly Side[]) {
    this.calls = new RandomCalls(random);
    this.#sides = sides;
  }

  static async start(random: Random, ours: Promise<{ address: string }> = startServer()): Promise<Pair> {
    const servers = await Promise.all([startEtcd(), ours]);
    const sides = servers.map(({ address }): Side => ({ client: new EtcdClient(address), tokens: new Map() }));
    return new Pair(random, sides);
  }

  /** Does something on both sides, and expects the same result. Returns etcd's. */
  async same<T>(
    what: object,
    act: (side: Side, index: number) => Promise<T>,
    view: (result: T) => unknown,
  ): Promise<T> {
    const [real, ours] = (await Promise.all(this.#sides.map(act))) as [T, T];
    expect(view(ours), `step ${this.#sent++}: ${JSON.stringify(brief(what))}`).toEqual(view(real));
    return real;
  }

  async send(call: Call, user = "nobody"): Promise<Outcome<object>> {
    const outcome = await this.same(
      { ...call, user },
      ({ client, tokens }) =>
        outcomeOf(client.callMethod(methodOf(call.name), call.request, { token: tokens.get(user) })),
      (result) => comparable(call, result),
    );
    this.#count(outcome.error?.message ?? call.name);
    if (outcome.error !== undefined) return outcome;
    const { header } = outcome.response as { readonly header?: { readonly revision?: number } };
    this.calls.revision = Math.max(this.calls.revision, header?.revision ?? 0);
    if (call.name === "KV.Compact") this.calls.compacted = call.request.revision ?? 0;
    return outcome;
  }

  async logIn(name: string): Promise<void> {
    await this.same(
      { logIn: name },
      async ({ client, tokens }) => {
        const outcome = await outcomeOf(client.call("Auth.Authenticate", { name, password: name }));
        if (outcome.error === undefined) tokens.set(name, outcome.response.token);
        return outcome.error;
      },
      (error) => error,
    );
  }

  /** Opens a watch on both sides. Returns undefined if they refuse it. */
  async watch(create_request: Request<"Watch.Watch">["create_request"]): Promise<readonly WatchStream[] | undefined> {
    const streams = this.#sides.map(({ client }) => client.stream("Watch.Watch"));
    const next = (): Promise<object> =>
      this.same({ create_request }, (_, i) => (streams[i] as WatchStream).next(), brief);
    for (const stream of streams) stream.send({ create_request });
    const isRefused = "canceled" in (await next());
    const start = create_request?.start_revision ?? Infinity;
    if (!isRefused && start >= this.calls.compacted) return streams;
    if (!isRefused) expect(await next()).toHaveProperty("compact_revision");
    for (const stream of streams) stream.cancel();
    return undefined;
  }

  async sameEvents(what: object, streams: readonly WatchStream[], revision: number): Promise<void> {
    // Older releases of etcd lose a deletion at the very revision of a compaction (etcd's issue 18089). We deliver it.
    await this.same(
      what,
      (_, i) => eventsUpTo(streams[i] as WatchStream, revision),
      (events) =>
        brief(events.filter(({ type, kv }) => type !== "DELETE" || kv?.mod_revision !== this.calls.compacted)),
    );
    this.#count("events");
  }

  /** Returns those of the calls and errors that have hardly occurred yet. */
  rare(expected: readonly string[]): readonly string[] {
    return expected.filter((what) => (this.seen.get(what) ?? 0) <= 3);
  }

  #count(what: string): void {
    this.seen.set(what, (this.seen.get(what) ?? 0) + 1);
  }
}

/** Watches a random range from the past. A put and a delete in that range mark the end, whatever the filter is. */
async function watchHistory(pair: Pair): Promise<void> {
  const request = pair.calls.watch();
  const streams = await pair.watch(request);
  if (streams === undefined) return;
  await pair.send({ name: "KV.Put", request: { key: request.key, value: "mark" } });
  await pair.send({ name: "KV.DeleteRange", request: { key: request.key } });
  await pair.sameEvents(request, streams, pair.calls.revision - (request.filters?.includes("NODELETE") ? 1 : 0));
  for (const stream of streams) stream.cancel();
}

async function startInProcess(): Promise<{ address: string }> {
  const cluster = await newCluster();
  await cluster.startReplica();
  return { address: `127.0.0.1:${(await cluster.startGateway()).port}` };
}

describe.runIf(hasPrograms("etcd")).each(SEEDS)("NARSES_E2E_SEED=%i", (seed) => {
  test("keys, transactions, leases, compactions and watches behave as in etcd", async () => {
    const random = new Random(`data ${seed}`);
    const pair = await Pair.start(random);
    const everything = { key: "\0", range_end: "\0", prev_kv: true };
    const live = (await pair.watch(everything)) ?? [];
    let watched = 1;
    const catchUp = async (): Promise<void> => {
      if (pair.calls.revision > watched) await pair.sameEvents(everything, live, pair.calls.revision);
      watched = pair.calls.revision;
    };
    const expected = ["KV.Range", "KV.Put", "KV.Txn", "KV.Compact", "Lease.LeaseRevoke", "events"];
    for (let step = 1; step <= STEPS * (pair.rare(expected).length > 0 ? 2 : 1); step++) {
      if (random.chance(0.03)) await watchHistory(pair);
      for (const call of step % 200 === 0 ? pair.calls.fillAndEmpty() : [pair.calls.dataCall()]) {
        // A compaction would take old values and events away from a watch that lags.
        if (call.name === "KV.Compact") await catchUp();
        await pair.send(call);
      }
    }
    await catchUp();
    await pair.send({ name: "KV.Range", request: { key: "\0", range_end: "\0" } });
    expect(pair.rare(expected)).toEqual([]);
  });

  test("every kind of call gets etcd's answer while deletions are unfinished", async () => {
    const jobs = useTinySteps(backlog, (job) => "revision" in job);
    const random = new Random(`jobs ${seed}`);
    const pair = await Pair.start(random, startInProcess());
    const kinds = [
      ...["KV.Range", "KV.Put", "KV.DeleteRange", "KV.Txn", "KV.Compact", "Watch.Watch"],
      ...["Lease.LeaseGrant", "Lease.LeaseRevoke", "Lease.LeaseTimeToLive", "Lease.LeaseLeases"],
    ];
    for (let step = 0; step < STEPS * (jobs.met.size < kinds.length ? 2 : 0.5); step++) {
      if (step % 8 === 0) for (const call of pair.calls.fillAndThin()) await pair.send(call);
      if (random.chance(0.06)) {
        jobs.note("Watch.Watch");
        await watchHistory(pair);
      }
      const call = pair.calls.dataCall();
      jobs.note(call.name);
      await pair.send(call);
    }
    await pair.send({ name: "KV.Range", request: { key: "\0", range_end: "\0" } });
    expect(jobs.met).toEqual(new Set(kinds));
  });

  test("users, roles and permissions behave as in etcd", async () => {
    const random = new Random(`auth ${seed}`);
    const pair = await Pair.start(random);
    for (let step = 0; step < 40; step++) await pair.send(pair.calls.authCall());
    await pair.send({ name: "Auth.UserAdd", request: { name: "root", password: "root" } });
    await pair.send({ name: "Auth.UserGrantRole", request: { user: "root", role: "root" } });
    await pair.send({ name: "Auth.AuthEnable", request: {} });
    for (const user of ["root", ...USERS]) await pair.logIn(user);
    const expected = ["KV.Range", "KV.Put", "KV.Txn", "etcdserver: permission denied"];
    for (let step = 0; step < STEPS * (pair.rare(expected).length > 0 ? 2 : 0.5); step++) {
      const isAdmin = random.chance(0.2);
      const user = isAdmin && random.chance(0.8) ? "root" : random.pick([...USERS, ...USERS, "root", "nobody"]);
      const { error } = await pair.send(isAdmin ? pair.calls.authCall() : pair.calls.guardedCall(), user);
      if (user !== "nobody" && /invalid auth token|user name is empty/.test(error?.message ?? ""))
        await pair.logIn(user);
    }
    expect(pair.rare(expected)).toEqual([]);
  });
});
