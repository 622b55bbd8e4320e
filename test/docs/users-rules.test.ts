/** Checks what the manual promises of the rules of its example with logins. */
import { fromHex, toHex, type QueryContext } from "narses";
import { createTestBench, testKey, testSigningKey } from "narses/testing";
import { describe, expect, test } from "vitest";
import { app } from "../../apps/docs/examples/users/app.ts";
import { CONSENT_MS, KEY_MS, KEYS_PER_PARTY, KEYS_PER_USER } from "../../apps/docs/examples/users/keys.ts";
import { consentText, type Consent, type Op, type Terms } from "../../apps/docs/examples/users/messages.ts";

const ATTEMPT = "a".repeat(64);
const keysOf = (party: string) =>
  Object.fromEntries(["manager", "login", "gateway"].map((role) => [role, testKey(`${party} ${role}`)]));
const refused = (code: string) => expect.objectContaining({ code });

async function open(guard = true) {
  const genesis = { acme: keysOf("acme"), birch: keysOf("birch") };
  const bench = await createTestBench(app, { genesis, guard });
  const consentOf = (name: string, terms: Partial<Terms> = {}): Consent => {
    const key = testSigningKey(name);
    const usual = { clusterId: "", party: "acme", sponsor: testKey("acme login"), purpose: ATTEMPT };
    const all = { ...usual, until: bench.time + CONSENT_MS, ...terms };
    return { key: testKey(name), until: all.until, signature: toHex(key.sign(consentText(all))) };
  };
  const submit = (user: string, consent: Consent, as = "acme login") =>
    bench.apply({ type: "enrol", user, attempt: ATTEMPT, consent }, { as });
  const replacement = (role: "login" | "gateway", name: string): Op => ({
    type: "replace",
    role,
    consent: consentOf(name, { sponsor: testKey("acme manager"), purpose: role }),
  });
  return {
    bench,
    consentOf,
    submit,
    replacement,
    enrol: (user: string, name: string, as = "acme login") =>
      submit(user, consentOf(name, { party: as.split(" ")[0] ?? "", sponsor: testKey(as) }), as),
    remove: (user: string, as = "acme login") => bench.apply({ type: "remove", user }, { as }),
    replace: (role: "login" | "gateway", name: string) => bench.apply(replacement(role, name), { as: "acme manager" }),
    partiesOf: (...names: string[]) =>
      names.map((name) => app.partyOf?.(fromHex(testKey(name)), bench as unknown as QueryContext)),
    rows: () => bench.store.range({ prefix: "key/" }).length,
  };
}

describe("a user's key", () => {
  test("has a party from its enrolment until the user logs in again or is removed", async () => {
    const { bench, enrol, remove, partiesOf } = await open();
    expect(partiesOf("laptop")).toEqual([undefined]);
    enrol("alice", "laptop");
    enrol("alice2", "other");
    bench.apply({ type: "write", text: "hello" }, { as: "laptop" });
    expect(bench.query({ type: "notes" }, { as: "laptop" })).toEqual([{ party: "acme", user: "alice", text: "hello" }]);
    enrol("alice", "phone");
    expect(partiesOf("laptop", "phone", "other")).toEqual([undefined, "acme", "acme"]);
    expect([remove("alice"), remove("alice")]).toEqual(["removed", "had no key"]);
    expect(partiesOf("laptop", "phone", "other")).toEqual([undefined, undefined, "acme"]);
    expect(() => bench.apply({ type: "write", text: "late" }, { as: "phone" })).toThrow(refused("ACCESS_DENIED"));
  });

  test("does not read, and among the servers only the gateway does", async () => {
    const { bench, enrol } = await open();
    enrol("alice", "laptop");
    const names = ["laptop", "acme login", "acme manager", "acme gateway", "stranger"];
    expect(names.filter((as) => bench.mayRead({ as }))).toEqual(["acme gateway"]);
  });

  test("expires, and leaves nothing in the state", async () => {
    const { bench, enrol, partiesOf } = await open();
    const before = bench.store.range({});
    enrol("~".repeat(255), "laptop");
    bench.advance(KEY_MS - 1);
    expect(partiesOf("laptop")).toEqual(["acme"]);
    bench.advance(1);
    expect(partiesOf("laptop")).toEqual([undefined]);
    const own = ({ key }: { key: string }) => !key.startsWith("#") || key.includes("~");
    expect(bench.store.range({}).filter(own)).toEqual(before.filter(own));
  });

  test("writes nothing after an outage that outlasted it", async () => {
    const { bench, enrol, partiesOf } = await open();
    enrol("alice", "laptop");
    bench.outage(KEY_MS);
    expect(() => bench.apply({ type: "write", text: "late" }, { as: "laptop" })).toThrow(refused("ACCESS_DENIED"));
    expect(partiesOf("laptop")).toEqual([undefined]);
  });
});

describe("a key's consent", () => {
  test("holds only for its own key, cluster, party, sponsor, attempt and time", async () => {
    const { bench, consentOf, submit } = await open();
    const good = consentOf("laptop");
    const others = [
      { ...consentOf("thief"), key: good.key },
      { ...good, key: "f".repeat(64) },
      { ...good, until: good.until - 1 },
      consentOf("laptop", { clusterId: "another" }),
      consentOf("laptop", { party: "birch" }),
      consentOf("laptop", { sponsor: testKey("birch login") }),
      consentOf("laptop", { purpose: "b".repeat(64) }),
      consentOf("laptop", { until: bench.time }),
      consentOf("laptop", { until: bench.time + CONSENT_MS + 1 }),
    ];
    for (const consent of others) expect(() => submit("alice", consent)).toThrow(refused("NO_CONSENT"));
    expect(() => submit("alice", good, "birch login")).toThrow(refused("NO_CONSENT"));
    expect(submit("alice", good)).toBe("enrolled");
  });

  test("never brings back a removed key", async () => {
    const { bench, consentOf, submit, remove, rows } = await open();
    const consent = consentOf("laptop");
    submit("alice", consent);
    remove("alice");
    bench.advance(CONSENT_MS - 1);
    expect(() => submit("alice", consent)).toThrow(refused("KEY_KNOWN"));
    bench.advance(1);
    expect(rows()).toBe(6);
    for (const as of ["acme login", "birch login"])
      expect(() => submit("alice", consent, as)).toThrow(refused("NO_CONSENT"));
  });

  test("is also needed by a manager, and moves no key from another party", async () => {
    const { bench, consentOf, enrol, replace } = await open();
    const consent = consentOf("laptop");
    expect(() => bench.apply({ type: "replace", role: "gateway", consent }, { as: "acme manager" })).toThrow(
      refused("NO_CONSENT"),
    );
    expect(() => replace("gateway", "birch gateway")).toThrow(refused("KEY_KNOWN"));
    expect(() => enrol("alice", "birch login")).toThrow(refused("KEY_KNOWN"));
  });
});

describe("a party", () => {
  test("cannot end the key of another party's user of the same name", async () => {
    const { enrol, remove, partiesOf } = await open();
    enrol("alice", "laptop");
    expect(remove("alice", "birch login")).toBe("had no key");
    enrol("alice", "phone", "birch login");
    expect(partiesOf("laptop", "phone")).toEqual(["acme", "birch"]);
  });

  test("gives each role only its own operations, and its gateway none", async () => {
    const { bench, enrol, consentOf, replacement, partiesOf } = await open();
    enrol("alice", "laptop");
    const operations: [Op, string][] = [
      [{ type: "enrol", user: "bob", attempt: ATTEMPT, consent: consentOf("phone") }, "acme login"],
      [{ type: "remove", user: "alice" }, "acme login"],
      [replacement("login", "new"), "acme manager"],
      [{ type: "write", text: "hello" }, "laptop"],
      [{ type: "expire", key: testKey("laptop") }, "a timer"],
    ];
    for (const [operation, allowed] of operations)
      for (const as of ["acme login", "acme manager", "acme gateway", "laptop"])
        if (as !== allowed) expect(() => bench.apply(operation, { as })).toThrow(refused("NOT_ALLOWED"));
    expect(partiesOf("acme gateway", "stranger")).toEqual(["acme", undefined]);
  });

  test("replaces its gateway's key, and keeps its users", async () => {
    const { enrol, replace, partiesOf } = await open();
    enrol("alice", "laptop");
    replace("gateway", "second");
    replace("gateway", "third");
    expect(partiesOf("acme gateway", "second", "third", "laptop")).toEqual([undefined, undefined, "acme", "acme"]);
  });

  test("is not exhausted by one user", async () => {
    const { bench, enrol, partiesOf } = await open();
    for (let index = 0; index < KEYS_PER_USER; index++) enrol("alice", `key ${index}`);
    expect(() => enrol("alice", "more")).toThrow(refused("QUOTA"));
    expect(partiesOf(`key ${KEYS_PER_USER - 1}`)).toEqual(["acme"]);
    bench.advance(CONSENT_MS);
    expect(enrol("alice", "more")).toBe("enrolled");
  });

  test("ends a thief's full quota of keys in one small operation, and can use the quota again", async () => {
    const { bench, enrol, replace, partiesOf } = await open(false);
    const stolen = Array.from({ length: KEYS_PER_PARTY }, (_, index) => `stolen ${index}`);
    for (const name of stolen) enrol(name, name);
    expect(() => enrol("alice", "laptop")).toThrow(refused("QUOTA"));
    enrol("bob", "phone", "birch login");

    replace("login", "acme second");
    expect(bench.work).toBeLessThan(2_000);
    expect(new Set(partiesOf("acme login", ...stolen))).toEqual(new Set([undefined]));
    expect(() => enrol("alice", "laptop")).toThrow(refused("ACCESS_DENIED"));
    enrol("alice", "laptop", "acme second");
    expect(partiesOf("laptop", "phone")).toEqual(["acme", "birch"]);
    expect(bench.store.get("party/acme")).toMatchObject({ used: KEYS_PER_PARTY });
    bench.advance(KEY_MS);
    expect(bench.store.get("party/acme")).toMatchObject({ used: 0 });
  });

  test("cannot claim another's key in the genesis", async () => {
    const genesis = { acme: keysOf("acme"), birch: { ...keysOf("birch"), gateway: testKey("acme manager") } };
    await expect(createTestBench(app, { genesis })).rejects.toThrow(testKey("acme manager"));
  });
});
