/** Tests how grants change. All services share this code, and etcd stands for them. */
import { expect, test } from "vitest";
import { etcdApp } from "../../src/state-machine/index.ts";
import { foundService, partyOf, publicKeyOf } from "../../../../test/support/services/parties.ts";

const ALICE = partyOf("alice", ["/a/"]);
const found = () => foundService(etcdApp, { parties: [ALICE] });

test("changing the grants or the quota needs f + 1 replicas that approve the same proposal", async () => {
  const { approve, propose, grants, cluster } = await found();
  const proposal = propose({ quotaBytes: 5, parties: [partyOf("bob", ["/b/"])] });
  expect([approve(0, proposal), approve(0, proposal), approve(1, { ...proposal, quotaBytes: 6 })]).toEqual([
    false,
    false,
    false,
  ]);
  Object.assign(cluster, { f: 2, replicaKeys: [0, 1, 2, 3, 4, 5, 6].map(publicKeyOf) });
  expect([approve(1, proposal), approve(6, proposal)]).toEqual([false, true]);
  expect(grants()).toEqual(proposal);
});

test("an approval counts for one decision, and nobody can submit a withdrawn one again", async () => {
  const { approval, approve, propose, send, decide } = await found();
  const proposal = propose({ quotaBytes: 5 });
  const first = approval(0, proposal);
  expect([send(first), approve(0, null), approve(1, proposal), send(first)]).toEqual([
    false,
    false,
    false,
    "GRANTS_UNSIGNED",
  ]);
  expect(approve(2, proposal)).toBe(true);
  decide({ quotaBytes: 6 });
  const again = propose({ quotaBytes: 5 });
  expect([approve(3, again), approve(0, proposal), send({ ...first, proposal: again })]).toEqual([
    false,
    "GRANTS_INVALID",
    "GRANTS_UNSIGNED",
  ]);
});

test("the approval of a retired replica does not count, nor does one from before a restore", async () => {
  const { approval, approve, propose, send, cluster } = await found();
  const proposal = propose({ quotaBytes: 5 });
  approve(3, proposal);
  cluster.replicaKeys[3] = publicKeyOf(4);
  expect([approve(3, proposal), approve(4, proposal)]).toEqual(["GRANTS_UNSIGNED", false]);
  const old = approval(1, proposal);
  cluster.id = "restored";
  expect([send(old), approve(0, proposal), approve(1, proposal)]).toEqual(["GRANTS_UNSIGNED", false, true]);
});

test("a malformed or oversized proposal is refused", async () => {
  const { approval, propose, send } = await found();
  const good = approval(0, propose({}));
  const changes = [
    { name: "\u001b" },
    { name: ALICE.keys[0] },
    { keys: ["00"] },
    { keys: Array.from({ length: 500 }, (_, i) => String(i).padStart(64, "0")) },
    { rights: ["constructor"] },
    { prefixes: ["x".repeat(193)] },
    { prefixes: Array.from({ length: 257 }, () => "x") },
    { prefix: "/a/" },
  ];
  const lists = [
    [],
    [null],
    [ALICE, { ...ALICE, name: "bob" }],
    [ALICE, { ...ALICE, keys: [] }],
    ...changes.map((own) => [{ ...ALICE, ...own }]),
  ];
  for (const proposal of [7, propose({ quotaBytes: 0 }), ...lists.map((parties) => ({ ...good.proposal, parties }))])
    expect(send({ ...good, proposal })).toBe("GRANTS_INVALID");
  expect(send({ ...good, signature: "none" })).toBe("GRANTS_UNSIGNED");
});

test("only a real restore can be adopted, also without grants", async () => {
  const { bench, send, cluster } = await foundService(etcdApp, {});
  const first = cluster.id;
  expect(send({ type: "adopt", cluster: first })).toEqual({ revision: 1 });
  expect(send({ type: "adopt", cluster: "restored" })).toBe("PERMISSION_DENIED");
  cluster.id = "restored";
  expect(bench.apply({ type: "adopt", cluster: "restored" }).revision).toBeGreaterThan(2 ** 32);
  expect(send({ type: "adopt", cluster: first })).toBe("PERMISSION_DENIED");
});

test("an old cluster keeps its results until it upgrades, and keeps only the newer leases under its first grants", async () => {
  const { bench, send, decide } = await foundService(etcdApp, {}, 1);
  const ids = ["1".repeat(16), "2".repeat(16)] as const;
  const lease = (id: string) => bench.apply({ type: "grant", caller: null, id, ttl: 5, sentAt: 0 });
  const renew = () => bench.apply({ type: "renew", ids, sentAt: 0 }).lifetimes;
  lease(ids[0]);
  expect(bench.store.get(`lease/${ids[0]}`)).toStrictEqual({ ttlMs: 5_000, deadline: 5_000, listedAt: 5_000 });
  expect(send({ type: "approve-grants" })).toBe("OPERATION_INVALID");
  expect(send({ type: "adopt", cluster: "any" })).toEqual({ revision: 1 });
  expect(bench.query("grants")).toEqual(bench.query(null));
  bench.upgrade();
  lease(ids[1]);
  expect(renew()).toEqual([5_000, 5_000]);
  decide({ parties: [ALICE] });
  expect(renew()).toEqual([0, 5_000]);
});

test("one party can neither reset root's password nor slip a reset into another proposal", async () => {
  const { bench, approval, approve, propose, send } = await found();
  const secretOf = (letter: string) => `scrypt:${letter.repeat(22)}==:${letter.repeat(43)}=`;
  const [plain, honest, own] = [propose({}), propose({ repair: secretOf("a") }), propose({ repair: secretOf("b") })];
  expect([approve(3, own), approve(0, plain), approve(1, honest)]).toEqual([false, false, false]);
  expect(send({ ...approval(2, plain), proposal: own })).toBe("GRANTS_UNSIGNED");
  expect(approve(2, propose({ repair: "x".repeat(100_000) }))).toBe("GRANTS_INVALID");
  expect(bench.store.get("user/root")).toBeUndefined();
  expect(approve(2, honest)).toBe(true);
  expect(bench.store.get("user/root")).toMatchObject({ secret: honest.repair });
});
