/** Tests what a client does with the parameters of a later release. */
import { expect, test } from "vitest";
import { clusterOf } from "../../execution/test/support/members.ts";
import { changeTo, clusterIdOf, judgeChange, parseClusterFile } from "../src/index.ts";

const CLUSTER = clusterOf(4);
const parsedWith = (member: string) =>
  parseClusterFile(JSON.stringify(CLUSTER).replace('"parameters":{', `$&${member},`));

test("every skipped parameter and each of its values gives another cluster id", () => {
  const members = ['"later":1', '"later":"1"', '"later":true', '"later":0', '"other":1', '"constructor":1'];
  expect(new Set([CLUSTER, ...members.map(parsedWith)].map(clusterIdOf)).size).toBe(members.length + 1);
});

test.each(['"criticalLater":1', '"__proto__":1', '"later":null', '"later":{}', '"later":1e999', '"later":"\\ud800"'])(
  "a client does not skip %s",
  (member) => expect(() => parsedWith(member)).toThrow(expect.objectContaining({ code: "CONFIG_INVALID" })),
);

test("replicas refuse a reconfiguration with a parameter that a client would skip", () => {
  const context = { clusterId: clusterIdOf(CLUSTER), current: CLUSTER, isRetired: () => false };
  expect(judgeChange(context, changeTo(parsedWith('"logWindows":64')))).toMatchObject({ code: "CHANGE_INVALID" });
});
