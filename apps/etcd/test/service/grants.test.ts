/** Tests that rights belong to the key that signs, whatever user it claims to act for. */
import { ALL_NAMES, attachedNames, getLease, namesIn } from "@narses/coordination/machine";
import { testKey } from "narses/testing";
import { expect, test } from "vitest";
import { translate } from "../../src/service/errors.ts";
import { authStatusOf } from "../../src/state-machine/accounts.ts";
import { etcdApp, type Operation } from "../../src/state-machine/index.ts";
import { metaOf } from "../../src/state-machine/meta.ts";
import type { Step, Txn } from "../../src/state-machine/operations.ts";
import { headOf, LIVE } from "../../src/state-machine/records.ts";
import { chooser, foundService, misbehave, partyOf, type Draws } from "../../../../test/support/services/parties.ts";
import { bytes, callOf, deleteRequest, serve } from "./on-bench.ts";

const ALICE = partyOf("alice", ["/a/", "/shared/"], ["users", "compact"]);
const MALLORY = partyOf("mallory", ["/m/", "/shared/"]);
const parties = [ALICE, MALLORY];
const LEASE = "a".repeat(16);
const DENIED = "PERMISSION_DENIED";
const caller = { name: "root", loginRevision: null };

const put = (key: string, lease: string | null = ""): Step => ({
  type: "put",
  key: bytes(key),
  value: bytes("v"),
  lease,
  reads: false,
});
const remove = (key: string, end = ""): Step => ({ type: "delete", key: bytes(key), end: bytes(end), reads: false });
const txnOf = (...success: (Step | Txn)[]): Txn => ({ type: "txn", compare: [], success, failure: [] });
const write = (...steps: Step[]): Operation => ({ type: "write", caller, txn: txnOf(...steps) });

async function withLock(genesis: object) {
  const service = await foundService(etcdApp, genesis);
  service.bench.apply({ type: "adopt", cluster: service.cluster.id });
  service.bench.apply({ type: "grant", caller, id: LEASE, ttl: 86_400, sentAt: 0 });
  service.bench.apply(write(put("/a/k"), put("/shared/lock", LEASE)));
  return service;
}

async function play(seed: number, genesis: object): Promise<void> {
  const service = await withLock(genesis);
  const { bench } = service;
  const { store } = bench;
  bench.apply({ type: "auth", caller, change: { type: "add-user", user: "root", secret: "secret" } });
  const choose = chooser(seed);
  const key = () => choose("\0", "/a/k", "/m", "/m/", "/m0", `/m/${"\xff".repeat(300)}`, "/shared/", "/shared/lock");
  const id = () => choose(LEASE, "b".repeat(16));
  const step = () =>
    choose(put(key(), choose("", null, id())), remove(key(), choose("", "\0", "/m0", "/shared0", key())));
  const draws: Draws<Operation> = {
    write: () => ({ caller, txn: choose(txnOf(step()), txnOf(put("/m/k"), txnOf(step()))) }),
    grant: () => ({ caller, id: id(), ttl: choose(2, 60), sentAt: bench.time }),
    revoke: () => ({ caller, id: id() }),
    renew: () => ({ ids: [id(), id()], sentAt: bench.time }),
    compact: () => ({ caller, revision: metaOf(store).revision }),
    alarm: () => ({ caller, isRaised: true }),
    auth: () => ({
      caller,
      change: { type: choose("set-password", "add-user"), user: choose("root", "m"), secret: "" },
    }),
    adopt: () => ({ cluster: choose(service.cluster.id, "other") }),
    "import-begin": () => ({}),
    "import-leases": () => ({ leases: [] }),
    "import-keys": () => ({ keys: [] }),
    "import-end": () => ({ revision: 2 ** 50 }),
    "lease-tick": () => ({}),
    "continue-deletion": () => ({}),
    sweep: () => ({}),
  };
  const observe = () => {
    const { compactRevision, hasNoSpace, importing, cluster } = metaOf(store);
    const names = [...namesIn(store, LIVE, ALL_NAMES)].filter((name) => !name.startsWith("/m/") && name !== "/shared/");
    const lease = [getLease(store, LEASE), ...attachedNames(store, LEASE)];
    return [
      compactRevision,
      hasNoSpace,
      importing,
      cluster,
      authStatusOf(store),
      lease,
      names.map((name) => headOf(store, name)),
    ];
  };
  misbehave(service, { choose, draws, frequent: ["write"], observe });
}

test("one party gains nothing in etcd, whatever it sends and however long it waits", async () => {
  for (const seed of [1, 2]) await play(seed, { parties });
  await expect(play(1, {})).rejects.toThrow("mallory gained something");
});

test("a party may compact, import and raise the alarm only with that right", async () => {
  const { bench, decide } = await foundService(etcdApp, { parties });
  const operations: Record<string, Operation> = {
    compact: { type: "compact", caller, revision: 1 },
    alarm: { type: "alarm", caller, isRaised: true },
    import: { type: "import-begin" },
  };
  for (const [right, operation] of Object.entries(operations)) {
    expect(() => bench.apply(operation, { as: "mallory" })).toThrow("permission denied");
    decide({ parties: [{ ...MALLORY, rights: [right] }] });
    expect(bench.apply(operation, { as: "mallory" }).revision).toBe(1);
  }
  expect(() => bench.apply({ type: "sweep" }, { as: "mallory" })).toThrow("permission denied");
});

test("a party keeps its leases when it replaces a key, and its locks only while it has the prefix", async () => {
  const { send, decide } = await withLock({ parties });
  decide({ parties: [{ ...ALICE, keys: [testKey("new")] }, MALLORY] });
  const renewal = { type: "renew", ids: [LEASE], sentAt: 0 };
  expect([send(renewal), send(renewal, "new")]).toMatchObject([DENIED, { lifetimes: [86_400_000] }]);
  expect(send(write(remove("/shared/lock")), "mallory")).toBe(DENIED);
  decide({ parties: [{ ...ALICE, prefixes: ["/a/"] }, MALLORY] });
  expect(send(write(remove("/shared/lock")), "mallory")).toMatchObject({ wrote: true });
});

test("leases expire after the party that started their timer is removed", async () => {
  const { bench, decide } = await foundService(etcdApp, { parties });
  bench.apply({ type: "grant", caller, id: LEASE, ttl: 2, sentAt: 0 });
  decide({ parties: [MALLORY] });
  bench.advance(3_000);
  expect(getLease(bench.store, LEASE)).toBeUndefined();
});

test("a write beyond the quota raises no alarm for the others, and fits once the quota is raised", async () => {
  const { send, decide } = await foundService(etcdApp, { parties, quotaBytes: 300 });
  const large = write(put("/m/1"), put("/m/2"));
  expect([send(large, "mallory"), send(write(put("/a/k")))]).toMatchObject([{ noSpace: true }, { wrote: true }]);
  decide({ quotaBytes: 1_000 });
  expect(send(large, "mallory")).toMatchObject({ wrote: true });
});

test("a put without a grant gets etcd's own permission error", async () => {
  const etcd = await serve((await foundService(etcdApp, { parties })).bench);
  expect(await etcd.put("/m/k", "v").catch(translate)).toMatchObject({
    code: 7,
    message: "etcdserver: permission denied",
  });
});

test("a deletion by range is limited only where several parties write", async () => {
  const etcd = await serve((await foundService(etcdApp, { parties })).bench);
  for (const prefix of ["/a/", "/shared/"]) await etcd.fill(prefix, 1_001);
  const clear = (key: string, end: string) => etcd.KV.DeleteRange(deleteRequest(key, end), callOf());
  await expect(clear("/shared/", "/shared0")).rejects.toThrow("permission denied");
  expect(await etcd.finish(clear("/shared/1", "/shared0"))).toMatchObject({ deleted: 1_000 });
  expect(await etcd.finish(clear("/a/", "/a0"))).toMatchObject({ deleted: 1_001 });
});

test("a lease locks nothing under a prefix of lifetimes, which needs version 3 of the rules", async () => {
  const changes = { parties: [{ ...ALICE, lifetimes: ["/shared/events/", "/a/"] }, MALLORY] };
  const { send, decide } = await withLock({ parties });
  const isDenied = (step: Step) => send(write(step), "mallory") === DENIED;
  send(write(put("/shared/events/1", LEASE), put("/shared/events/2", LEASE)));
  const changesOfEvents = [put("/shared/events/1"), remove("/shared/events/", "/shared/events0")];
  expect(changesOfEvents.map(isDenied)).toEqual([true, true]);
  decide(changes);
  expect(changesOfEvents.map(isDenied)).toEqual([false, false]);
  expect([put("/shared/lock"), remove("/shared/", "/shared0"), put("/a/k")].map(isDenied)).toEqual([true, true, true]);
  const old = await foundService(etcdApp, { parties }, 2);
  expect(old.approve(0, old.propose(changes))).toBe("GRANTS_INVALID");
});

test("a party that has lost its lease and its lock hears of the lease", async () => {
  const { send } = await withLock({ parties });
  expect(send(write(put("/shared/lock", "b".repeat(16))), "mallory")).toBe("LEASE_NOT_FOUND");
});
