/** The test bench and the simulator admit keys as a replica does. */
import { defineStateMachine, toHex, type Application, type OperationContext } from "@narses/core";
import { verifyingKey } from "@narses/crypto";
import { describe, expect, test } from "vitest";
import { project } from "../../rules/test/project.ts";
import { assertSimulation, createTestBench, simulate, testKey, testSigningKey } from "../src/index.ts";

interface Op {
  readonly enrol?: string;
  readonly remove?: string;
}

const register = defineStateMachine({
  genesis: (founder: unknown, store) => store.put(String(founder), "acme"),
  apply({ enrol, remove }: Op, { store, publicKey }) {
    if (store.get(toHex(publicKey)) === undefined) store.put("stranger", true);
    if (enrol !== undefined) store.put(enrol, "acme");
    if (remove !== undefined) store.delete(remove);
    return toHex(publicKey);
  },
  query: () => "answer",
}) as Application<Op>;
const byParty: Application<Op> = {
  ...register,
  partyOf: (key, { store }) => store.get(toHex(key)) as string | undefined,
};
const byMayRead: Application<Op> = { ...register, mayRead: (key, { store }) => store.get(toHex(key)) !== undefined };
const namingParty: Application<Op> = {
  ...byParty,
  apply: (_, context) => (context as OperationContext).party,
  mayRead: () => false,
};
const genesis = (first: string): string => first;
const DENIED = expect.objectContaining({ code: "ACCESS_DENIED" });
const BOB = { as: "bob" };

function fail(): never {
  throw new RangeError("no register");
}

describe("a test bench", () => {
  test("serves a key only while it has a party", async () => {
    const bench = await createTestBench({ ...byParty, mayRead: () => true }, { genesis });
    for (let round = 0; round < 2; round++) {
      expect(() => bench.apply({}, BOB)).toThrow(DENIED);
      expect(() => bench.query(null, BOB)).toThrow(DENIED);
      expect(bench.mayRead(BOB)).toBe(false);
      bench.apply({ enrol: testKey("bob") });
      expect([bench.query(null, BOB), bench.mayRead(BOB)]).toEqual(["answer", true]);
      bench.apply({ remove: testKey("bob") }, BOB);
    }
    expect(bench.store.get("stranger")).toBeUndefined();
  });

  test("with open clients, serves any key, and asks mayRead who reads", async () => {
    const bench = await createTestBench({ ...byMayRead, partyOf: fail }, { genesis, clients: "open" });
    expect(bench.query(null, BOB)).toBe("answer");
    expect([bench.mayRead(), bench.mayRead(BOB)]).toEqual([true, false]);
    expect((await createTestBench(register)).mayRead(BOB)).toBe(true);
    await expect(createTestBench(byParty, { clients: "listed" as "open" })).rejects.toThrow(TypeError);
  });

  test("takes neither a bare name nor a damaged key for another signer", async () => {
    const bench = await createTestBench(byParty, { genesis });
    expect(() => bench.mayRead("bob" as never)).toThrow(TypeError);
    expect(() => bench.mayRead({ as: `0x${testKey("alice")}` })).toThrow(TypeError);
    expect(() => bench.apply({}, BOB)).toThrow(testKey("bob"));
  });

  test("lets a key with a party read only if mayRead admits it too", async () => {
    const bench = await createTestBench({ ...byParty, mayRead: () => false }, { genesis });
    expect([bench.query(null), bench.mayRead()]).toEqual(["answer", false]);
    expect((await createTestBench(byParty, { genesis })).mayRead()).toBe(true);
  });

  test("gives handlers the caller's party", async () => {
    expect((await createTestBench(namingParty, { genesis })).apply({})).toBe("acme");
  });

  test("shows why partyOf fails", async () => {
    const bench = await createTestBench({ ...register, partyOf: fail });
    expect(() => bench.apply({})).toThrow("RangeError: no register");
    expect(() => bench.mayRead()).toThrow("RangeError: no register");
  });

  test("admits by party from the version that brings partyOf", async () => {
    const first = project({ "app.ts": "export const app = { apply: () => 1 };" });
    await first.build();
    first.write("export const app = { version: 2, apply: () => 2, partyOf: () => undefined };");
    const bench = await createTestBench(await first.load());
    expect([bench.apply(null), bench.mayRead()]).toEqual([1, true]);
    bench.upgrade();
    expect(() => bench.apply(null)).toThrow(DENIED);
  });

  test("takes a public key for that key, in the same session as its name", async () => {
    const bench = await createTestBench(byParty, { genesis });
    const alice = testKey("alice");
    expect(["alice", alice, alice.toUpperCase()].map((as) => bench.apply({}, { as }))).toEqual([alice, alice, alice]);
    expect(() => bench.apply({}, { as: testSigningKey("alice").publicKey as never })).toThrow(TypeError);
  });

  test("has the keys with which a test signs data", () => {
    const message = Uint8Array.of(1, 2, 3);
    const key = verifyingKey(Uint8Array.fromHex(testKey("dave")));
    expect(key.verify(message, testSigningKey("dave").sign(message))).toBe(true);
  });
});

describe("a simulation", () => {
  const options = {
    seed: 1,
    seeds: 1,
    clients: 2,
    faults: "none",
    chaosMs: 500,
    changes: 0,
    genesis,
    operation: () => ({}),
    invariant: (store) => store.get("stranger") === undefined,
  } satisfies Parameters<typeof assertSimulation<Op>>[1];

  test("keeps strangers out by party, unless the cluster is open", async () => {
    await assertSimulation(byParty, options);
    const open = await simulate(byParty, { ...options, parameters: { admitsByParty: false } });
    expect(open).toMatchObject({ outcome: "safety", oracle: "invariant" });
  });

  test("serves clients that may not read, and its reference knows their party", async () => {
    await assertSimulation(namingParty, options);
  });

  test("keeps strangers out with mayRead, if the application decides who reads", async () => {
    await assertSimulation(byMayRead, { ...options, reads: "application" });
    expect(await simulate(byMayRead, options)).toMatchObject({ outcome: "safety", oracle: "invariant" });
    await expect(simulate(register, { ...options, reads: "application" })).rejects.toThrow(RangeError);
  });

  test.each([
    ["partyOf", { ...register, partyOf: fail }],
    ["mayRead", { ...register, mayRead: fail }],
  ])("crashes with the error of %s", async (_name, app) => {
    const run = await simulate(app, { ...options, reads: "application" });
    expect(run).toMatchObject({ outcome: "crash", detail: expect.stringContaining("RangeError: no register") });
  });

  test("follows keys that come and go, through faults and an upgrade", async () => {
    const { results } = await assertSimulation(
      { ...byParty, version: 2, oldestVersion: 1 },
      {
        ...options,
        seeds: 2,
        faults: "all",
        chaosMs: 1_500,
        upgrade: true,
        invariant: undefined, // A bundle that removes its own key runs to its end.
        operation: (random, _client, [, second = ""]) => (random.chance(0.5) ? { enrol: second } : { remove: second }),
      },
    );
    expect(Object.keys(results).sort()).toEqual(["ACCESS_DENIED", "ok"]);
  });
});

test("a simulated upgrade fails if its schema refuses a pending timer, unless that is meant", async () => {
  const rules = project({
    "app.ts": `export const app = { apply: (_, { schedule, time }) => void schedule("far", time + 1e9, "expire") };`,
  });
  await rules.build();
  rules.write(`const validate = (value) => (value === "expire" ? { issues: [{ message: "renamed" }] } : { value });
    export const app = { version: 2, operation: { "~standard": { version: 1, vendor: "test", validate } }, apply: () => 2 };`);
  const app = await rules.load();
  const options = { seeds: 1, faults: "none", upgrade: true, operation: () => "file" } as const;
  await expect(assertSimulation(app, options)).rejects.toThrow('refuses the pending timer "far"');
  await assertSimulation(app, { ...options, failTimers: true });
});
