import { expect, test } from "vitest";
import { FairShare } from "../src/http/fair-share.ts";
import { networkOf } from "../src/listen/address.ts";

/** A caller is written as its names with slashes between them. */
function room(capacity: number) {
  const share = new FairShare(capacity);
  const holders: string[] = [];
  const take = (caller: string, size = 1): boolean => {
    const leave = () => void holders.splice(holders.lastIndexOf(caller), 1);
    return share.take(caller.split("/"), size, leave) !== undefined && holders.push(caller) > 0;
  };
  const fill = (caller: string): void => {
    while (take(caller));
  };
  return { share, take, fill, countOf: (start: string) => holders.filter((each) => each.startsWith(start)).length };
}

test("one caller may fill the room, and each further one then gets an equal part", () => {
  const { fill, countOf } = room(12);
  fill("a");
  expect(countOf("a")).toBe(12);
  for (const caller of ["b", "c", "a", "b"]) fill(caller);
  expect(["a", "b", "c"].map(countOf)).toEqual([4, 4, 4]);
});

test("many keys and addresses do not enlarge the part of a token", () => {
  const { take, fill, countOf } = room(12);
  fill("honest/home/key");
  for (let i = 0; i < 100; i++) take(`greedy/address ${i}/key ${i}`);
  expect(["honest", "greedy"].map(countOf)).toEqual([6, 6]);
});

test("the callers of one token divide its part by address, and then by key", () => {
  const { fill, countOf } = room(16);
  for (const caller of ["page/office/a", "other/home/a", "page/home/a", "page/office/b"]) fill(caller);
  expect(["other", "page/home", "page/office/a", "page/office/b"].map(countOf)).toEqual([8, 4, 2, 2]);
});

test("a caller with a single place is never displaced", () => {
  const { take } = room(2);
  expect(["a", "b", "c", "a"].map((caller) => take(caller))).toEqual([true, true, false, false]);
});

test("a place that is given back twice frees its room once", () => {
  const { share, take } = room(5);
  const release = share.take(["a"], 5, () => undefined);
  release?.();
  release?.();
  expect([take("a", 5), take("a")]).toEqual([true, false]);
});

test.each([
  ["192.0.2.7", "192.0.2.7"],
  ["::ffff:192.0.2.7", "192.0.2.7"],
  ["192.0.2.7:4711", "192.0.2.7"],
  ["2001:db8:1:2:3:4:5:6", "2001:db8:1:2"],
  ["2001:db8::6", "2001:db8:0:0"],
  ["2001::1:2:3:4:5", "2001:0:0:1"],
])("the network of %s is %s", (address, network) => expect(networkOf(address)).toBe(network));
