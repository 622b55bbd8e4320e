/** Compares the register with a plain list of the valid keys, over random histories of two parties. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { testKey } from "../src/testing.ts";
import { HOUR, MINUTE, open, register } from "./register-bench.ts";

const PARTIES = ["acme", "birch"] as const;
const SERVERS = ["manager", "login", "gateway"] as const;

const step = fc.record({
  action: fc.constantFrom("enrol", "enrol", "remove", "addWorker", "removeWorker", "wait", ...SERVERS),
  party: fc.constantFrom(...PARTIES),
  // Users, workers and servers share these names, and must still not end each other's keys.
  name: fc.constantFrom("alice", "login"),
  ms: fc.constantFrom(10 * MINUTE, HOUR, 11 * HOUR),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

interface Entry {
  readonly key: string;
  readonly party: string;
  readonly role: string;
  readonly name: string;
  readonly until?: number;
}

async function compare(steps: readonly Step[]): Promise<void> {
  const { bench, enrol, remove, addWorker, removeWorker, replace } = await open({ guard: false });
  let valid: Entry[] = PARTIES.flatMap((party) =>
    SERVERS.map((role) => ({ key: `${party} ${role}`, party, role, name: role })),
  );
  const all = valid.map(({ key }) => key);
  for (const [index, { action, party, name, ms }] of steps.entries()) {
    const key = `key ${index}`;
    all.push(key);
    const server = (role: string) => valid.find((entry) => entry.party === party && entry.role === role)?.key;
    function end(role: string, only?: string): void {
      valid = valid.filter(
        (entry) => entry.party !== party || entry.role !== role || (only ?? entry.name) !== entry.name,
      );
    }
    if (action === "wait") {
      bench.advance(ms);
      valid = valid.filter(({ until = Infinity }) => until > bench.time);
    } else if (action === "enrol" || action === "remove") {
      await (action === "enrol" ? enrol(name, key, server("login")) : Promise.resolve(remove(name, server("login"))));
      end("clerk", name);
      if (action === "enrol") valid.push({ key, party, role: "clerk", name, until: bench.time + 12 * HOUR });
    } else if (action === "addWorker") {
      await addWorker(name, key, server("manager"));
      end("importer", name);
      valid.push({ key, party, role: "importer", name });
    } else if (action === "removeWorker") {
      removeWorker(name, server("manager"));
      end("importer", name);
    } else {
      await replace(action, key, server("manager"));
      end(action);
      if (action === "login") end("clerk");
      valid.push({ key, party, role: action, name: action });
    }
    const found = all.flatMap((each) => {
      const holder = register.holderOf(bench.store, Uint8Array.fromHex(testKey(each)));
      return holder === undefined ? [] : [{ key: each, ...holder }];
    });
    expect(found).toEqual(valid.map(({ until: _until, ...entry }) => entry));
  }
  bench.advance(12 * HOUR);
  const lasting = valid.filter(({ until }) => until === undefined);
  expect(bench.store.range({ prefix: "register/key/" })).toHaveLength(lasting.length);
}

test("exactly the latest key of each holder is valid, and ended keys leave the state", async () => {
  const histories = fc.array(step, { minLength: 10, maxLength: 25 });
  await fc.assert(fc.asyncProperty(histories, compare), { seed: 128, numRuns: 40 });
});
