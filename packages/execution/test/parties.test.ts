/** With `admitsByParty`, execution asks `partyOf` once for each bundle, and the parties share the table of sessions. */
import {
  dated,
  seqNum,
  toHex,
  type Application,
  type Bundle,
  type CommitCertificate,
  type Parameters,
  type QuestionContext,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash, decodeResult, encodePayload } from "@narses/wire";
import { describe, expect, test } from "vitest";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { FakeState, recordingLogger } from "../../runtime/test/support/fakes.ts";
import { createExecutor } from "../src/executor/executor.ts";
import { ABANDONED, type Intercept } from "../src/executor/intercept.ts";
import { guardDeterminism } from "../src/guard/guard.ts";
import { DeterminismViolation } from "../src/guard/violation.ts";
import { findSession } from "../src/sessions/session-table.ts";
import { decodeSession, encodeSession, newSession } from "../src/sessions/session.ts";
import { apply, clientKey, query, testCluster } from "./support/cluster.ts";

const tools = testCluster(4);
const hex = (name: string) => toHex(clientKey(name).publicKey);

/** An operation stores the party of each key that it names. The key "root" belongs to the party "root". */
const register: Application = {
  apply(entries, { store }) {
    for (const [key, party] of Object.entries(entries as object)) store.put(key, party);
    return "done";
  },
  query: () => "data",
  partyOf: (key, { store }) => (toHex(key) === hex("root") ? "root" : (store.get(toHex(key)) as string | undefined)),
};

function open(app = register, changes: Partial<Parameters> = {}, intercept?: Intercept) {
  const state = new FakeState();
  const header = genesisHeader(state.root());
  const parameters = { ...tools.cluster.parameters, admitsByParty: true, ...changes };
  const head = { header, hash: blockHash(hasher, header) };
  const executor = createExecutor({ state, app, hasher, logger: recordingLogger(), parameters, head, intercept });
  const used = new Map<string, number>();
  const sign = (name: string, ...operations: Bundle["operations"]): Bundle => {
    const ridFirst = (used.get(name) ?? 0) + 1;
    used.set(name, ridFirst - 1 + operations.length);
    // A later session has a higher number, so that it can open after an eviction.
    return tools.bundle(operations, { key: clientKey(name), ridFirst, session: [...used.keys()].indexOf(name) });
  };
  const run = (...bundles: Bundle[]) =>
    executor
      .execute(seqNum(executor.head.header.seq + 1), tools.batch(bundles), {} as CommitCertificate)
      .block.results.flat()
      .map((bytes) => {
        const { value } = decodeResult(bytes) as { value: { code?: string; value?: unknown } };
        return value.code ?? value.value;
      });
  const enrol = (parties: Record<string, string | null>) =>
    sign("root", apply(Object.fromEntries(Object.entries(parties).map(([name, party]) => [hex(name), party]))));
  const holders = () =>
    [...used.keys()].filter((name, session) => {
      const { client } = tools.bundle([apply(null)], { key: clientKey(name) });
      const found = findSession(state, { client, session }, 1e6, parameters.sessionWindow);
      return found.type === "session" && !found.isNew;
    });
  return { executor, sign, run, enrol, holders };
}

test.each([
  [{ executionVersion: 3 }, ["root", "root"]],
  [{ executionVersion: 2 }, ["absent", "absent"]],
  [{ executionVersion: 3, admitsByParty: false }, ["absent", "absent"]],
])("with %j, an operation and a question find the party %j", (parameters, found) => {
  const partyIn = (value: object) => ("party" in value ? value.party : "absent");
  const app: Application = {
    ...register,
    apply: (_, context) => partyIn(context),
    query: (_, context) => partyIn((context as QuestionContext).caller()),
  };
  const { sign, run } = open(app, parameters);
  expect(run(sign("root", apply({}), query(null)))).toEqual(found);
});

test("a key may submit and ask from its enrolment to its removal, also within one block", () => {
  const { sign, run, enrol } = open();
  const visit = () => sign("ann", apply({}), query(null));
  expect(run(visit(), enrol({ ann: "acme" }), visit(), enrol({ ann: null }), visit())).toEqual([
    ...["ACCESS_DENIED", "ACCESS_DENIED", "done"],
    ...["done", "data", "done"],
    ...["ACCESS_DENIED", "ACCESS_DENIED"],
  ]);
});

test("a refused bundle does not execute after the enrolment, and leaves its idempotency key unused", () => {
  const { sign, run, enrol } = open();
  const keyed = { ...apply({}), idempotency: dated(new Uint8Array(32), 1_000) };
  const refused = sign("ann", keyed);
  expect(run(refused)).toEqual(["ACCESS_DENIED"]);
  expect(run(enrol({ ann: "acme" }), refused)).toEqual(["done", "ACCESS_DENIED"]);
  expect(run(sign("ann", keyed))).toEqual(["done"]);
});

test("a reconfiguration needs no party, and carries no other operation along", () => {
  const { sign, run } = open({ ...register, partyOf: () => undefined });
  const change = { kind: "change", payload: encodePayload(null) } as const;
  expect(run(sign("ann", change))).not.toContain("ACCESS_DENIED");
  expect(run(sign("ann", change, query(null)))).toEqual(["ACCESS_DENIED", "ACCESS_DENIED"]);
});

test("without the parameter, nobody asks partyOf", () => {
  const { sign, run } = open(register, { admitsByParty: false });
  expect(run(sign("ann", apply({})))).toEqual(["done"]);
});

describe("a bundle is refused if partyOf", () => {
  const readsOn: Application["partyOf"] = (_key, { store }) => {
    for (;;) store.get("x");
  };

  test.each<[string, Application["partyOf"], string]>([
    ["is missing", undefined, "INTERNAL"],
    ["throws", () => (undefined as unknown as { party: string }).party, "INTERNAL"],
    ["returns a promise", () => Promise.resolve("acme") as never, "INTERNAL"],
    ["returns true", () => true as never, "INTERNAL"],
    ["returns an empty name", () => "", "INTERNAL"],
    ["returns a long name", () => "x".repeat(65), "INTERNAL"],
    ["returns a name with a line break", () => "a\nb", "INTERNAL"],
    ["keeps reading", readsOn, "WORK_EXCEEDED"],
    [
      "catches the end of its budget",
      (key, context) => {
        try {
          return readsOn(key, context);
        } catch {
          return "acme";
        }
      },
      "WORK_EXCEEDED",
    ],
  ])("%s", (_what, partyOf, code) => {
    const { partyOf: _, ...others } = register;
    const { sign, run } = open({ ...others, ...(partyOf && { partyOf }) }, { workMax: 0 });
    expect(run(sign("ann", apply({}), query(null)))).toEqual([code, code]);
  });

  test("never ends, and the operators abandon its first operation", () => {
    const intercept: Intercept = () => (place, run) => (place.index === 0 && place.bundle === 0 ? ABANDONED : run());
    const { sign, run } = open(register, {}, intercept);
    expect(run(sign("root", apply({}), apply({})), sign("root", apply({})))).toEqual([
      "ABANDONED",
      "ABANDONED",
      "done",
    ]);
  });
});

test("the guard stops a partyOf that is not deterministic, and counts its work once", () => {
  const random = open(guardDeterminism({ ...register, partyOf: () => String(Math.random()) } as Application));
  expect(() => random.run(random.sign("ann", apply({})))).toThrow(DeterminismViolation);
  const outcomesOf = (wrap: (app: Application) => Application) =>
    Array.from({ length: 40 }, (_, i) => {
      const partyOf: Application["partyOf"] = (_key, { store }) => {
        for (let read = 0; read < 8 * i; read++) store.get(`key ${read}`);
        return "acme";
      };
      const { sign, run } = open(wrap({ ...register, partyOf }));
      return run(sign("ann", apply({})))[0];
    });
  const plain = outcomesOf((app) => app);
  expect(new Set(plain)).toEqual(new Set(["done", "WORK_EXCEEDED"]));
  expect(outcomesOf(guardDeterminism)).toEqual(plain);
});

describe("a full table of sessions", () => {
  const crowd = Array.from({ length: 12 }, (_, i) => `user ${i}`);

  test.each([
    ["one party's many keys", "big"],
    ["strangers", null],
  ])("loses only their own sessions to %s", (_who, party) => {
    const { sign, run, enrol, holders } = open(register, { sessionsMax: 6 });
    run(enrol({ ann: "small", ben: "small", ...Object.fromEntries(crowd.map((name) => [name, party])) }));
    for (const name of ["ann", "ben", ...crowd]) run(sign(name, apply({})));
    expect(holders()).toEqual(["root", "ann", "ben", ...crowd.slice(-3)]);
  });

  test.each([false, true])(
    "evicts from the largest party, and then from the entering one (restart: %s)",
    (restarts) => {
      const { executor, sign, run, enrol, holders } = open(register, { sessionsMax: 5 });
      run(enrol(Object.fromEntries(crowd.map((name, i) => [name, i < 5 ? "a" : "b"]))));
      const order = [0, 1, 2, 3, 4, 1, 5, 6, 7].map((i) => crowd[i] as string);
      for (const name of order) {
        if (restarts) executor.reset(executor.head);
        run(sign(name, apply({})));
      }
      expect(holders()).toEqual(["root", "user 1", "user 4", "user 6", "user 7"]);
    },
  );
});

test.each([undefined, { sinceSeq: 7, ridLast: 9 }])("a session keeps its party in the state (%o)", (deferral) => {
  const session = {
    ...newSession(16),
    highest: 3,
    executed: Uint8Array.of(8, 0),
    deferral,
    party: "Müller 株式会社 🏦",
  };
  expect(decodeSession(encodeSession(session), 16)).toEqual(session);
});
