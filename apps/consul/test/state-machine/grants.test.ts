/** Tests that keys, sessions and nodes belong to the party whose key signs. */
import { attachedNames, getLease } from "@narses/coordination/machine";
import { testKey } from "narses/testing";
import { expect, test } from "vitest";
import { chooser, foundService, misbehave, partyOf, type Draws } from "../../../../test/support/services/parties.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { checksOn, nodeOf, servicesOn } from "../../src/state-machine/catalog-records.ts";
import { entriesUnder } from "../../src/state-machine/entries.ts";
import { CHECKS_MAX, WRITE_VERBS, type Operation, type QuerySpec } from "../../src/state-machine/operations.ts";
import { allQueries } from "../../src/state-machine/queries.ts";
import { storedSession, sessions } from "../../src/state-machine/session-records.ts";
import { checkNamed, helpersOf, nodeNamed, serviceNamed, stepOf } from "./bench.ts";

const parties = [partyOf("alice", ["a/", "shared/"], ["queries"]), partyOf("mallory", ["m/", "shared/"])];
const OTHER_ID = "11111111-0000-0000-0000-000000000000";
const QUERY: QuerySpec = {
  ...{ id: OTHER_ID, name: "shop", service: "shop", onlyPassing: false, nearestN: 0, dnsTtl: "" },
  ...{ ignoredChecks: [], tags: [], nodeMeta: [], serviceMeta: [], datacenters: [] },
};

const registration = (name: string, checks = [checkNamed("c")]) =>
  ({ type: "register", node: nodeNamed(name), keepsNode: false, service: serviceNamed("shop"), checks }) as const;

/** Mallory is the first founder, so the genesis names her admin key as the manager. */
async function withNode(genesis: object) {
  const service = await foundService(createConsulApp(), { manager: testKey("mallory-admin"), ...genesis });
  service.bench.apply({ type: "adopt", cluster: service.cluster.id });
  service.bench.apply(registration("n1"));
  return { service, ...helpersOf(service.bench) };
}

async function play(seed: number, genesis: object): Promise<void> {
  const { service, bench, session, write, view } = await withNode(genesis);
  const { store } = bench;
  const { spec, lease } = storedSession(store, session({ ttlMs: 86_400_000, checks: ["c"] }))!;
  expect([write("set", "a/k"), write("lock", "shared/lock", { session: spec.id })]).toEqual([true, true]);
  bench.apply({ type: "put-query", query: QUERY, isNew: true });
  const choose = chooser(seed);
  const id = () => choose(spec.id, OTHER_ID);
  const node = () => choose("n1", "N1", "own", "own");
  const key = () => choose("", "a/k", "m", "m/k", "shared/", "shared/lock");
  const step = () => stepOf(choose(...WRITE_VERBS), key(), { session: id(), value: Uint8Array.of(6) });
  const draws: Draws<Operation> = {
    write: () => ({ step: step() }),
    txn: () => ({ ticket: "", steps: [stepOf("set", "m/k"), step()] }),
    "create-session": () => ({ session: { ...spec, id: id(), node: node(), ttlMs: 10_000, checks: [] }, sentAt: 0 }),
    "destroy-session": () => ({ id: id() }),
    renew: () => ({ sessions: [id(), id()], sentAt: 0 }),
    join: () => ({ node: nodeNamed(node()), sentAt: 0 }),
    heartbeat: () => ({ node: node(), sentAt: 0 }),
    register: () => registration(node(), [checkNamed(choose("c", "d"))]),
    report: () => ({ node: node(), check: "c", status: "critical", output: "" }),
    deregister: () => ({ node: node(), service: choose("", "shop"), check: choose("", "c") }),
    "put-query": () => ({ query: { ...QUERY, service: "other" }, isNew: choose(true, false) }),
    "delete-query": () => ({ id: id() }),
    allow: () => ({ key: testKey("mallory"), isAllowed: true }),
    adopt: () => ({ cluster: choose(service.cluster.id, "other") }),
    "lease-tick": () => ({}),
    "clean-up": () => ({}),
    sweep: () => ({}),
  };
  const observe = () => [
    [...entriesUnder(view(), "")].filter((entry) => entry?.key !== "m/k" && entry?.key !== "shared/"),
    [...sessions.all(store)].filter(({ value }) => value.spec.node !== "own"),
    [getLease(store, lease), ...attachedNames(store, lease)],
    [nodeOf(store, "n1"), ...servicesOn(store, "n1"), ...checksOn(store, "n1")],
    [view().meta.managers, view().meta.cluster, ...allQueries(store)],
  ];
  misbehave(service, { choose, draws, frequent: ["write", "txn"], observe });
}

test("one party gains nothing in Consul, whatever it sends and however long it waits", async () => {
  for (const seed of [1, 2]) await play(seed, { parties });
  await expect(play(1, {})).rejects.toThrow("mallory gained something");
});

test("two parties compete for a lock under a shared prefix", async () => {
  const { service, bench, session, write } = await withNode({ parties });
  const { spec } = storedSession(bench.store, session())!;
  service.send(registration("own"), "mallory");
  service.send({ type: "create-session", session: { ...spec, id: OTHER_ID, node: "own" }, sentAt: 0 }, "mallory");
  const acquire = () =>
    service.send({ type: "write", step: stepOf("lock", "shared/k", { session: OTHER_ID }) }, "mallory");
  expect([write("lock", "shared/k", { session: spec.id }), acquire()]).toEqual([true, false]);
  expect([service.send({ type: "destroy-session", id: spec.id }, "alice-admin"), acquire()]).toEqual([true, true]);
});

test("only its own party removes a node, and only once the node's gateway is dead", async () => {
  const { service, bench } = await withNode({ parties });
  bench.apply({ type: "join", node: nodeNamed("n1"), sentAt: 0 });
  const removeAs = (key: string) => service.send({ type: "deregister", node: "n1", service: "", check: "" }, key);
  expect(removeAs("alice-admin")).toBe("FORBIDDEN");
  bench.advance(11_000);
  expect([removeAs("mallory-admin"), removeAs("alice-admin")]).toEqual(["FORBIDDEN", true]);
});

test("a party whose dead node has no room for serfHealth does not stop the expiry of sessions", async () => {
  const { bench, session } = await withNode({ parties });
  const as = { as: "mallory" };
  bench.apply({ type: "join", node: nodeNamed("own"), sentAt: 0 }, as);
  bench.apply({ type: "deregister", node: "own", service: "", check: "serfHealth" }, as);
  bench.apply(
    registration(
      "own",
      Array.from({ length: CHECKS_MAX }, (_, i) => checkNamed(`c${i}`)),
    ),
    as,
  );
  const id = session({ ttlMs: 10_000 });
  bench.advance(21_000);
  expect(storedSession(bench.store, id)).toBeUndefined();
});

test("a party that loses the race for a lock hears that its index is stale", async () => {
  const { service, session, write, entry } = await withNode({ parties });
  write("lock", "shared/lock", { session: session() });
  const held = entry("shared/lock")!.modifyIndex;
  for (const verb of ["cas", "delete-cas"] as const) {
    const send = (key: string, index: number) =>
      service.send({ type: "write", step: stepOf(verb, key, { index }) }, "mallory");
    expect([0, held - 1, held].map((index) => send("shared/lock", index))).toEqual([false, false, "FORBIDDEN"]);
    expect(send("a/k", 0)).toBe("FORBIDDEN");
  }
});
