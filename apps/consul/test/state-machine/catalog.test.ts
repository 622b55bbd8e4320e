/** Tests who may change a node, and that the catalog leaves nothing behind. */
import { testKey } from "narses/testing";
import { expect, test } from "vitest";
import { nodeOf } from "../../src/state-machine/catalog-records.ts";
import type { Operation } from "../../src/state-machine/operations.ts";
import { indexOfTopic, TOPIC } from "../../src/state-machine/topics.ts";
import { checkNamed, newBench, nodeNamed, serviceNamed } from "./bench.ts";

const registration = (node: string, name: string, id = name): Operation => ({
  ...{ type: "register", node: nodeNamed(node), keepsNode: false },
  service: serviceNamed(name, id),
  checks: [checkNamed(`of-${id}`, { serviceId: id }), checkNamed("disk")],
});

test("a key changes the node of another key only while a manager allows it", async () => {
  const { bench } = await newBench({}, true);
  const changes: Operation[] = [
    registration("N1", "web"),
    { type: "report", node: "n1", check: "disk", status: "critical", output: "" },
    { type: "heartbeat", node: "n1", sentAt: 0 },
    { type: "deregister", node: "n1", service: "web", check: "" },
  ];
  const allow = (as: string, key: string, isAllowed: boolean) =>
    bench.apply({ type: "allow", key: testKey(key), isAllowed }, { as });
  const expectRefusals = () => {
    for (const change of [...changes, { type: "join", node: nodeNamed("n1"), sentAt: 0 } as const])
      expect(() => bench.apply(change, { as: "bob" })).toThrow(`narses-consul allow ${testKey("bob")}`);
  };
  expectRefusals();
  expect(() => allow("bob", "bob", true)).toThrow("only a key that may change all nodes");
  allow("admin", "bob", true);
  for (const change of changes) bench.apply(change, { as: "bob" });
  expect(nodeOf(bench.store, "n1")).toMatchObject({ owner: testKey("alice"), checks: ["disk"] });
  allow("admin", "bob", false);
  expectRefusals();
  expect(() => allow("admin", "admin", false)).toThrow("cannot revoke itself");
});

test("removing a node takes its services, checks and sessions, and returns their space", async () => {
  const { bench, view, session } = await newBench();
  const records = () => bench.store.keys().filter((key) => !/^(?:index|retired|budget)\//.test(key));
  const before = { records: records(), bytes: view().meta.bytes };
  const node = "a node with / in its näme";
  for (const id of ["a/1", "x".repeat(600)]) bench.apply(registration(node, "web", id));
  session({ node, checks: ["disk"] });
  bench.apply({ type: "deregister", node, service: "", check: "" });
  expect({ records: records(), bytes: view().meta.bytes }).toEqual(before);
});

test("an instance that takes another name changes both services, and no third one", async () => {
  const { bench, view } = await newBench();
  const indexes = () => ["old", "new", "third"].map((name) => indexOfTopic(view(), TOPIC.service(name)));
  bench.apply(registration("n1", "third"));
  const third = view().meta.index;
  bench.apply(registration("n1", "old", "id"));
  bench.apply(registration("n1", "new", "id"));
  bench.apply(registration("n1", "new", "id"));
  expect(indexes()).toEqual([third + 2, third + 2, third]);
});
