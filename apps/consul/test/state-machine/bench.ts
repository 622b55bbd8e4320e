/** Runs the Consul state machine on the test kit's executor, so that a test decides when each timer fires. */
import { createTestBench, testKey, type TestBench } from "narses/testing";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { entryOf } from "../../src/state-machine/entries.ts";
import type { CheckSpec, NodeSpec, Operation, SessionSpec, Step, Verb } from "../../src/state-machine/operations.ts";
import { metaOf } from "../../src/state-machine/work.ts";
import { serviceOfGateway } from "../../src/agent/identity.ts";

export const nodeNamed = (name: string): NodeSpec => ({
  id: "",
  name,
  address: "10.0.0.1",
  taggedAddresses: [],
  meta: [],
});
export const serviceNamed = (name: string, id = name) => ({ ...serviceOfGateway(80), id, name });
export const checkNamed = (id: string, more: Partial<CheckSpec> = {}): CheckSpec => ({
  ...{ id, name: id, serviceId: "", type: "", notes: "", status: "passing", output: "" },
  ...more,
});
export const stepOf = (verb: Verb, key: string, more: Partial<Step> = {}): Step => ({
  ...{ verb, key, value: Uint8Array.of(1), flags: "0", index: 0, session: "" },
  ...more,
});

/** The key "admin" is the manager, and "alice" has the node n1. */
export const newBench = async (genesis = {}, guard = false) => {
  const bench = await createTestBench(createConsulApp(), { genesis: { manager: testKey("admin"), ...genesis }, guard });
  bench.apply({ type: "register", node: nodeNamed("n1"), keepsNode: false, service: null, checks: [] });
  return helpersOf(bench);
};

export function helpersOf(bench: TestBench<Operation>) {
  let sessions = 0;
  const view = () => ({ store: bench.store, meta: metaOf(bench.store) });
  return {
    bench,
    view,
    entry: (key: string) => entryOf(view(), key),
    write: (verb: Verb, key: string, more: Partial<Step> = {}) =>
      bench.apply({ type: "write", step: stepOf(verb, key, more) }),
    fill(prefix: string, count: number, verb: Verb = "set", more: Partial<Step> = {}) {
      for (let first = 0; first < count; first += 100) {
        const steps = Array.from({ length: Math.min(100, count - first) }, (_, i) =>
          stepOf(verb, `${prefix}${first + i}`, more),
        );
        bench.apply({ type: "txn", ticket: "", steps });
      }
    },
    session(more: Partial<SessionSpec> = {}) {
      const id = `00000000-0000-0000-0000-${String(++sessions).padStart(12, "0")}`;
      const lists = { checks: [], nodeChecks: [], serviceChecks: [] };
      const session = {
        id,
        name: "",
        node: "n1",
        behavior: "release",
        ttl: "",
        ttlMs: 0,
        lockDelayNs: 0,
        ...lists,
        ...more,
      } as const;
      bench.apply({ type: "create-session", session, sentAt: bench.time });
      return id;
    },
  };
}
