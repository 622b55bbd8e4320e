/** Checks what the manual promises of the register of keys. */
import { describe, expect, expectTypeOf, test } from "vitest";
import { defineRegister, type Consent, type Holder } from "../src/register.ts";
import { testKey } from "../src/testing.ts";
import { ATTEMPT, HOUR, keysOf, MINUTE, open, register } from "./register-bench.ts";

const refused = (code: string) => expect.objectContaining({ code });
const enrolment = (consent: Consent) =>
  ({ type: "enrolUser", name: "alice", role: "clerk", attempt: ATTEMPT, consent }) as const;

describe("a user's key", () => {
  test("has a party from its enrolment until the user logs in again or is removed", async () => {
    const { bench, enrol, remove, partiesOf } = await open();
    await enrol("alice", "laptop");
    await enrol("alice2", "other");
    const holder = bench.apply({ type: "file" }, { as: "laptop" });
    expect(holder).toEqual({ party: "acme", role: "clerk", name: "alice" });
    expectTypeOf(holder).toEqualTypeOf<Holder<"clerk" | "importer">>();
    await enrol("alice", "phone");
    expect(partiesOf("laptop", "phone", "other")).toEqual([undefined, "acme", "acme"]);
    expect([remove("alice"), remove("alice")]).toEqual(["removed", "had no key"]);
    expect(partiesOf("laptop", "phone", "other")).toEqual([undefined, undefined, "acme"]);
    expect(() => bench.apply({ type: "file" }, { as: "phone" })).toThrow(refused("ACCESS_DENIED"));
  });

  test("expires, and leaves nothing in the state", async () => {
    const { bench, enrol, partiesOf } = await open();
    const before = bench.store.range({});
    await enrol("~".repeat(255), "laptop");
    bench.advance(12 * HOUR - 1);
    expect(bench.apply({ type: "file" }, { as: "laptop" }).party).toBe("acme");
    bench.advance(1);
    expect(partiesOf("laptop")).toEqual([undefined]);
    const own = ({ key }: { key: string }) => !key.startsWith("#") || key.includes("~");
    expect(bench.store.range({}).filter(own)).toEqual(before.filter(own));
  });

  test("does nothing after an outage that outlasted it", async () => {
    const { bench, enrol } = await open();
    await enrol("alice", "laptop");
    bench.outage(12 * HOUR);
    expect(() => bench.apply({ type: "file" }, { as: "laptop" })).toThrow(refused("ACCESS_DENIED"));
  });
});

describe("a role", () => {
  test("reads only if it is among the readers", async () => {
    const { bench, enrol, addWorker } = await open();
    await enrol("alice", "laptop");
    await addWorker("nightly", "importer");
    await addWorker("search", "indexer", "acme manager", "indexer");
    const keys = ["laptop", "importer", "indexer", "acme login", "acme manager", "acme gateway", "stranger"];
    expect(keys.filter((as) => bench.mayRead({ as }))).toEqual(["indexer", "acme gateway"]);
  });

  test("makes no user a reader when a later version gives its name to workers", async () => {
    const { bench, enrol } = await open();
    await enrol("alice", "laptop");
    const later = defineRegister({ workerRoles: ["clerk"], readers: ["clerk"] });
    expect(later.access.mayRead(Uint8Array.fromHex(testKey("laptop")), bench)).toBe(false);
  });

  test("has only its own operations and questions", async () => {
    const { bench, enrol, addWorker, consentOf } = await open();
    await enrol("alice", "clerk");
    await enrol("bob", "auditor", "acme login", "auditor");
    await addWorker("nightly", "indexer", "acme manager", "indexer");
    const consent = await consentOf("phone", "acme login", ATTEMPT);
    const operations: [Parameters<typeof bench.apply>[0], string][] = [
      [enrolment(consent), "acme login"],
      [{ type: "removeUser", name: "alice" }, "acme login"],
      [{ type: "addWorker", name: "other", role: "importer", consent }, "acme manager"],
      [{ type: "removeWorker", name: "nightly" }, "acme manager"],
      [{ type: "replaceKey", role: "manager", consent }, "acme manager"],
      [{ type: "setEncryptionKey", encryptionKey: "age1" }, "acme manager"],
      [{ type: "expireKey", key: testKey("clerk") }, "a timer"],
      [{ type: "file" }, "clerk"],
    ];
    for (const [operation, allowed] of operations)
      for (const as of ["acme login", "acme manager", "acme gateway", "clerk", "auditor", "indexer"])
        if (as !== allowed) expect(() => bench.apply(operation, { as })).toThrow(refused("NOT_ALLOWED"));
    expect(bench.query({ type: "audit" }, { as: "auditor" })).toBe("bob");
    expect(() => bench.query({ type: "audit" }, { as: "clerk" })).toThrow(refused("NOT_ALLOWED"));
  });

  test("cannot be exceeded through the fields of an operation", async () => {
    const { bench, consentOf } = await open();
    const good = enrolment(await consentOf("laptop", "acme login", ATTEMPT));
    const changes = [
      { role: "manager" },
      { role: "indexer" },
      { name: "x".repeat(256) },
      { attempt: "gateway" },
      { consent: null },
      { consent: { ...good.consent, until: "never" } },
      { consent: { ...good.consent, key: good.consent.key.toUpperCase() } },
      { type: "addWorker", role: "login" },
      { type: "replaceKey", role: "clerk" },
      { type: "setEncryptionKey", encryptionKey: "x".repeat(4097) },
      { type: "constructor" },
    ];
    for (const change of changes) {
      const submit = () => bench.apply({ ...good, ...change } as never, { as: "acme login" });
      expect(submit, JSON.stringify(change)).toThrow(refused("OPERATION_INVALID"));
    }
  });

  test.for([
    [{ userRoles: ["manager"] }, '"manager" already'],
    [{ userRoles: ["clerk"], workerRoles: ["clerk"] }, '"clerk" already'],
    [{ workerRoles: ["Bot"] }, "lowercase"],
    [{ readers: ["user"] }, "only servers and workers"],
    [{ userKeyMs: 10 * MINUTE - 1 }, "at least"],
  ] as const)("is checked among the options %j", ([options, message]) => {
    expect(() => defineRegister(options as never)).toThrow(message);
  });
});

describe("a key's consent", () => {
  test("holds only for its own key, cluster, party, sponsor, attempt and time", async () => {
    const { bench, consentOf } = await open();
    const consent = (changed = {}, key = "laptop") => consentOf(key, "acme login", ATTEMPT, changed);
    const good = await consent();
    const others = [
      { ...(await consent({}, "thief")), key: good.key },
      { ...good, key: "f".repeat(64) },
      { ...good, until: good.until - 1 },
      await consent({ clusterId: "another" }),
      await consent({ party: "birch" }),
      await consent({ sponsor: testKey("birch login") }),
      await consent({ purpose: "b".repeat(64) }),
      await consent({ until: bench.time }),
      await consent({ until: bench.time + 10 * MINUTE + 1 }),
    ];
    for (const other of others)
      expect(() => bench.apply(enrolment(other), { as: "acme login" })).toThrow(refused("NO_CONSENT"));
    expect(() => bench.apply(enrolment(good), { as: "birch login" })).toThrow(refused("NO_CONSENT"));
    expect(bench.apply(enrolment(good), { as: "acme login" })).toBe("enrolled");
  });

  test.for([
    ["user", "acme login", ATTEMPT, 10 * MINUTE],
    ["worker", "acme manager", "importer", HOUR],
    ["server", "acme manager", "gateway", HOUR],
  ] as const)("never brings back the ended key of a %s", async ([kind, as, purpose, lasts]) => {
    const { bench, consentOf, remove, removeWorker, replace } = await open();
    const consent = await consentOf("key", as, purpose, { until: bench.time + lasts });
    const operation = {
      user: enrolment(consent),
      worker: { type: "addWorker", name: "alice", role: "importer", consent } as const,
      server: { type: "replaceKey", role: "gateway", consent } as const,
    }[kind];
    bench.apply(operation, { as });
    remove("alice");
    removeWorker("alice");
    await replace("gateway", "next");
    bench.advance(lasts - 1);
    expect(() => bench.apply(operation, { as })).toThrow(refused("KEY_KNOWN"));
    bench.advance(1);
    expect(() => bench.apply(operation, { as })).toThrow(refused("NO_CONSENT"));
  });

  test("names the role, and moves no key from another party", async () => {
    const { bench, consentOf, enrol, replace } = await open();
    const consent = await consentOf("key", "acme manager", "importer");
    expect(() => bench.apply({ type: "replaceKey", role: "gateway", consent }, { as: "acme manager" })).toThrow(
      refused("NO_CONSENT"),
    );
    await expect(replace("gateway", "birch gateway")).rejects.toThrow(refused("KEY_KNOWN"));
    await expect(enrol("alice", "birch login")).rejects.toThrow(refused("KEY_KNOWN"));
  });
});

describe("a party", () => {
  test("keeps a worker's key until its manager removes it", async () => {
    const { bench, addWorker, removeWorker, remove, replace, partiesOf } = await open();
    await addWorker("nightly", "worker");
    await replace("login", "second login");
    await replace("manager", "second manager");
    bench.advance(10_000 * HOUR);
    expect([remove("nightly", "second login"), removeWorker("nightly", "birch manager")]).toEqual([
      "had no key",
      "had no key",
    ]);
    expect(register.workersOf(bench.store, "acme")).toEqual([{ party: "acme", role: "importer", name: "nightly" }]);
    expect(() => removeWorker("nightly")).toThrow(refused("ACCESS_DENIED"));
    expect(removeWorker("nightly", "second manager")).toBe("removed");
    expect(partiesOf("worker")).toEqual([undefined]);
    expect(["acme", "nobody"].flatMap((party) => register.workersOf(bench.store, party))).toEqual([]);
  });

  test("is not exhausted by one user", async () => {
    const { bench, enrol, partiesOf } = await open();
    for (let index = 0; index < 10; index++) await enrol("alice", `key ${index}`);
    await expect(enrol("alice", "more")).rejects.toThrow(refused("QUOTA"));
    expect(partiesOf("key 9")).toEqual(["acme"]);
    bench.advance(10 * MINUTE);
    expect(await enrol("alice", "more")).toBe("enrolled");
  });

  test("ends a thief's full quota of users in one small operation, and can use the quota again", async () => {
    const { bench, enrol, replace, partiesOf } = await open({ guard: false });
    const stolen = Array.from({ length: 1_000 }, (_, index) => `stolen ${index}`);
    for (const name of stolen) await enrol(name, name);
    await expect(enrol("alice", "laptop")).rejects.toThrow(refused("QUOTA"));
    await enrol("bob", "phone", "birch login");

    await replace("login", "acme second");
    expect(bench.work).toBeLessThan(2_000);
    expect(new Set(partiesOf("acme login", ...stolen))).toEqual(new Set([undefined]));
    await enrol("alice", "laptop", "acme second");
    expect(partiesOf("laptop", "phone")).toEqual(["acme", "birch"]);
    expect(bench.store.get("register/party/acme")).toMatchObject({ user: { rows: 1_000 } });
    bench.advance(12 * HOUR);
    expect(bench.store.get("register/party/acme")).toMatchObject({ user: { rows: 0 } });
  });

  test("loses all that a thief of its manager's key has added, through an upgrade", async () => {
    const { bench, enrol, addWorker, replace, partiesOf } = await open({ guard: false });
    const workers = Array.from({ length: 100 }, (_, index) => `worker ${index}`);
    for (const name of workers) await addWorker(name, name);
    await expect(addWorker("more", "more")).rejects.toThrow(refused("QUOTA"));
    const servers = Array.from({ length: 9 }, (_, index) => `gateway ${index}`);
    for (const name of servers) await replace("gateway", name);
    await replace("login", "thief login");
    await enrol("thief", "thief user", "thief login");
    bench.apply({ type: "setEncryptionKey", encryptionKey: "age1thief" }, { as: "acme manager" });
    await replace("manager", "thief manager");
    expect(register.encryptionKeyOf(bench.store, "acme")).toBe("age1thief");

    bench.upgrade();
    const ended = [...workers, ...servers, "thief login", "thief user", "thief manager", "acme manager"];
    expect(new Set(partiesOf(...ended))).toEqual(new Set([undefined]));
    expect(register.encryptionKeyOf(bench.store, "acme")).toBeUndefined();
    expect(await addWorker("nightly", "honest", "new manager")).toBe("added");
    // The thief's replacement has left a timer for the gateway's key, which the upgrade has brought back.
    bench.advance(24 * HOUR);
    expect(partiesOf("acme gateway", "new login", "honest", "cobalt login")).toEqual([
      "acme",
      "acme",
      "acme",
      "cobalt",
    ]);
    expect(register.parties(bench.store)).toEqual(["acme", "birch", "cobalt"]);
  });

  test.for([
    [{ acme: keysOf("acme"), birch: { ...keysOf("birch"), gateway: testKey("acme manager") } }, "gateway key of birch"],
    [{ acme: { ...keysOf("acme"), login: testKey("acme manager") } }, "manager key of acme"],
    [{ acme: { ...keysOf("acme"), login: "zz" } }, "field login of the party acme"],
    [{ Acme: keysOf("acme") }, 'party "Acme"'],
    [{}, "must list the parties"],
  ] as const)("is checked in the genesis, case %#", async ([genesis, message]) => {
    await expect(open({ genesis })).rejects.toThrow(message);
  });
});
